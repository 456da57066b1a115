#include "scenarios/program_traffic/views/traffic_monitor.h"

#include "scenarios/kafka/views/concerns.h"
#include "scenarios/program_traffic/facts.h"

namespace logquake::scenario {
namespace {

class TrafficMonitor final : public Monitor {
 public:
  void on_event(const sim::TraceEvent& event, TroubleLog& log) override {
    const auto writes = [](const auto& batch) {
      return Work{batch.program, batch.partition.topic, batch.partition.partition};
    };
    const auto commits = [](const auto& commit) { return Work{commit.program, commit.group, -2}; };
    if (const auto* refused = event.as<traffic::ProduceFailed>()) {
      log.retry(event, concern_of(refused->partition), refused->error, writes(*refused));
    } else if (const auto* written = event.as<traffic::ProduceAcknowledged>()) {
      log.succeed(event, writes(*written));
    } else if (const auto* failed = event.as<traffic::CommitFailed>()) {
      log.fail(event, {Concern::Kind::group, failed->group}, failed->error, commits(*failed));
    } else if (const auto* committed = event.as<traffic::CommitAcknowledged>()) {
      log.succeed(event, commits(*committed));
    }
  }
};

}  // namespace

std::unique_ptr<Monitor> traffic_monitor() { return std::make_unique<TrafficMonitor>(); }

}  // namespace logquake::scenario
