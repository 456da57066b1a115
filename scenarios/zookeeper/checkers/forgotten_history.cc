#include "scenarios/zookeeper/checkers/forgotten_history.h"

#include <algorithm>
#include <memory>

#include "harness/scenario/hazard_watch.h"
#include "models/zookeeper/ensemble_facts.h"
#include "scenarios/zookeeper/excuses.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

class ForgottenHistory : public HazardWatch {
 public:
  void on_fact(const sim::TraceEvent& event, Findings&) override {
    event.subscribe_to<sim::FaultStruck, zookeeper::TransactionCommitted,
                       zookeeper::LeaderEstablished>();
    if (const auto* struck = event.as<sim::FaultStruck>()) {
      const bool empties = struck->fault == "wipe_disk" || struck->fault == "restore_disk";
      if (empties && !struck->nodes.empty() && struck->nodes.front().starts_with("zookeeper-"))
        wipe_ = {&excuses::forgotten_history, struck->nodes.front(), {event.id}};
    } else if (const auto* commit = event.as<zookeeper::TransactionCommitted>()) {
      committed_ = std::max(committed_, commit->zxid);
    } else if (const auto* leader = event.as<zookeeper::LeaderEstablished>()) {
      if (wipe_ && leader->epoch <= epoch_)
        old_epoch_ = after_wipe(Phrase("has epoch {} again", leader->epoch), event.id);
      if (wipe_ && leader->zxid < committed_)
        lost_commits_ = after_wipe(Phrase("lacks committed writes"), event.id);
      epoch_ = std::max(epoch_, leader->epoch);
    }
  }

  // ZooKeeper's own checkers know which lost commits a lost disk explains. Kafka's do not.
  Grant explain(const report::Violation& violation) const override {
    const bool is_of_kafka = violation.clause.starts_with("K-") || violation.clause == "Z-INV-27";
    if (is_of_kafka && lost_commits_) return lost_commits_;
    return is_of_kafka || violation.clause.starts_with("Z-") ? old_epoch_ : Grant{};
  }

 private:
  Grant after_wipe(const Phrase& what, sim::EventId established) const {
    return {wipe_.excuse,
            Phrase("{} lost its disk, and a later ZooKeeper leader {}", wipe_.why, what),
            {wipe_.evidence.front(), established}};
  }

  Grant wipe_;
  Grant old_epoch_;
  Grant lost_commits_;
  zookeeper::Zxid committed_{};
  std::int64_t epoch_ = 0;
};

}  // namespace

CheckerFactory forgotten_history() {
  return {"zookeeper-hazards", [] { return std::make_unique<ForgottenHistory>(); }};
}

}  // namespace logquake::scenario
