#include "scenarios/services/views/service_monitor.h"

#include "models/queue/facts.h"
#include "models/services/facts.h"
#include "reports/plain_text.h"

namespace logquake::scenario {
namespace {

class ServiceMonitor final : public Monitor {
 public:
  void on_event(const sim::TraceEvent& event, TroubleLog& log) override {
    constexpr Concern about{Concern::Kind::application};
    if (const auto* work = event.as<services::WorkEnded>()) {
      if (!work->failure.empty()) log.fail(event, about, report::without_numbers(work->failure));
    } else if (const auto* call = event.as<services::CallFailed>()) {
      log.fail(event, about, report::without_numbers(call->why));
    } else if (const auto* stopped = event.as<services::ListenerStopped>()) {
      log.fail(event, {Concern::Kind::group, stopped->group}, stopped->error);
    } else if (const auto* closed = event.as<queue::ChannelClosed>()) {
      log.fail(event, about, report::without_numbers(closed->why));
    }
  }
};

}  // namespace

std::unique_ptr<Monitor> service_monitor() { return std::make_unique<ServiceMonitor>(); }

}  // namespace logquake::scenario
