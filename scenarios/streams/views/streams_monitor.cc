#include "scenarios/streams/views/streams_monitor.h"

#include "models/streams/facts.h"
#include "reports/plain_text.h"

namespace logquake::scenario {
namespace {

class StreamsMonitor final : public Monitor {
 public:
  void on_event(const sim::TraceEvent& event, TroubleLog& log) override {
    const Work work{event.node_name, "streams", -1};
    if (const auto* failed = event.as<streams::ThreadFailed>()) {
      log.fail(event, {Concern::Kind::group, failed->application},
               report::without_numbers(failed->why), work);
    } else if (const auto* lost = event.as<streams::TransactionLost>()) {
      log.fail(event, {Concern::Kind::group, lost->application}, lost->exception, work);
    } else if (event.as<streams::TasksCommitted>() != nullptr) {
      log.succeed(event, work);
    }
  }
};

}  // namespace

std::unique_ptr<Monitor> streams_monitor() { return std::make_unique<StreamsMonitor>(); }

}  // namespace logquake::scenario
