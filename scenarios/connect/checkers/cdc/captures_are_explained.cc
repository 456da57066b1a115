// A change that the ledger misses in its topic, and has no cause for, is a violation.
#include <utility>

#include "scenarios/common/checker_factory.h"
#include "scenarios/connect/checkers/cdc/wal_checkers.h"
#include "scenarios/connect/ledger/connector_flows.h"
#include "sim/base/phrase.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

class CapturesAreExplained : public Checker {
 public:
  explicit CapturesAreExplained(std::string database) : database_(std::move(database)) {}

  void on_fact(const sim::TraceEvent& event, Findings&) override {
    if (!std::exchange(is_linked_, true)) link_.on_fact(event);
  }

  void at_end(const Ending& ending, Findings& findings) override {
    if (!link_->at_end || !ending.healed || !ending.pending.empty()) return;
    link_->at_end([&](const ledger::ConnectorFlows& flows) {
      for (const auto& capture : flows.captures()) {
        if (capture.name().starts_with(database_ + ".")) judge(capture.flow(false), findings);
      }
    });
  }

 private:
  static void judge(const report::Flow& flow, Findings& findings) {
    for (const auto& cause : flow.causes) {
      if (cause.allowed_by.empty())
        findings.violation("PG-INV-9",
                           Phrase("{} differs from {} in {} of {} {}s: {}", flow.to, flow.from,
                                  cause.count, flow.total, flow.unit, cause.why),
                           cause.facts);
    }
  }

  std::string database_;
  sim::SharedView<ledger::ConnectorFlowsLink> link_;
  bool is_linked_ = false;
};

}  // namespace

CheckerFactory captures_are_explained(std::string database) {
  return factory_of<CapturesAreExplained>("changes-are-captured", std::move(database));
}

}  // namespace logquake::scenario
