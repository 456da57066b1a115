// Reports the steps of a task that leave no trace event: yield sites, probes and disk operations.
#pragma once

#include <cstdint>
#include <functional>
#include <string_view>

#include "sim/trace/trace.h"

namespace logquake::sim {

enum class SilentStep : std::uint8_t { yield, probe, write, sync, file_change };

/// An EventLog::listener that also gets the steps between the kernel's events. Neither function may
/// block or change the run.
struct StepListener {
  std::function<void(const EventLog::Entry&)> on_event;
  /// Called before the step takes effect, with the name of the site, probe or file.
  std::function<void(SilentStep, NodeId, std::string_view)> on_step;

  void operator()(const EventLog::Entry& event) const { on_event(event); }
};

inline void report_step(const Trace& trace, SilentStep step, NodeId node, std::string_view name) {
  if (trace.event_log() == nullptr) [[likely]]
    return;
  if (const auto* listener = trace.event_log()->listener.target<StepListener>())
    listener->on_step(step, node, name);
}

}  // namespace logquake::sim
