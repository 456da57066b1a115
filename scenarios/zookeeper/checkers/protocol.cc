#include <memory>
#include <string>

#include "harness/scenario/grants.h"
#include "models/zookeeper/ensemble_facts.h"
#include "scenarios/zookeeper/checkers/checkers.h"
#include "scenarios/zookeeper/excuses.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

class Protocol : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<zookeeper::LearnerSynchronized, sim::NodeLostDisk,
                       zookeeper::ProtocolViolated>();
    if (event.as<zookeeper::LearnerSynchronized>() != nullptr) {
      ++synchronized_;
    } else if (event.as<sim::NodeLostDisk>() != nullptr) {
      disk_was_lost_ = true;
    } else if (const auto* violated = event.as<zookeeper::ProtocolViolated>()) {
      auto message =
          Phrase("{} reports a protocol violation by its peer: {}", event.node_name, violated->why);
      if (disk_was_lost_) {
        findings.breach({"Z-INV-24", Harm::divergence, std::move(message)},
                        {&excuses::lost_zookeeper_disk});
      } else {
        findings.violation("Z-INV-24", std::move(message));
      }
    }
  }
  void at_end(const Ending&, Findings& findings) override {
    findings.checked("Z-INV-24", synchronized_, Phrase("learners synchronised"));
  }

 private:
  bool disk_was_lost_ = false;
  std::int64_t synchronized_ = 0;
};

}  // namespace

CheckerFactory zookeeper_protocol() {
  return {"zookeeper-protocol", [] { return std::make_unique<Protocol>(); }};
}

}  // namespace logquake::scenario
