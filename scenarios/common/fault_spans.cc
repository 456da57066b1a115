#include "scenarios/common/fault_spans.h"

#include <algorithm>

#include "scenarios/common/nodes.h"

namespace logquake::scenario {

void FaultSpans::on_fact(const sim::TraceEvent& event) {
  if (const auto* struck = event.as<sim::FaultStruck>()) {
    strike(*struck, event.at);
  } else if (const auto* healed = event.as<sim::FaultHealed>()) {
    for (auto& span : spans_) {
      if (healed->is_everything && !span.is_downtime) span.to = std::min(span.to, event.at);
    }
  } else if (const auto* started = event.as<sim::NodeStarted>()) {
    end_downtime(started->node, event.at);
  } else if (const auto* resumed = event.as<sim::NodeResumed>()) {
    end_downtime(resumed->node, event.at);
  } else if (const auto* paused = event.as<sim::NodePaused>()) {
    spans_.push_back({.nodes = {paused->node}, .from = event.at, .is_downtime = true});
  } else if (const auto node = machine_lost(event); !node.empty()) {
    spans_.push_back({.nodes = {node}, .from = event.at, .is_downtime = true});
  }
}

bool FaultSpans::overlaps(Instant from, Instant to, const NodeFilter& is_on_path) const {
  return std::ranges::any_of(spans_, [&](const Span& span) {
    return span.from <= to && from <= span.to &&
           (span.nodes.empty() || std::ranges::any_of(span.nodes, std::cref(is_on_path)));
  });
}

void FaultSpans::strike(const sim::FaultStruck& struck, Instant now) {
  const auto* step = sim::find_step(*plan_, static_cast<int>(struck.step));
  // A fault outside the plan has no known duration, and counts until it is healed.
  const auto fault = step != nullptr ? step->what : sim::fault_named(struck.fault);
  for (auto& span : spans_) {
    if (span.undone_by == struck.fault) span.to = std::min(span.to, now);
  }
  if (!fault || sim::only_undoes(*fault) || struck.fault == sim::Pause::key) return;

  auto duration = sim::duration_of(*fault);
  if (const auto* invoke = std::get_if<sim::Invoke>(&*fault);
      invoke != nullptr && invoke->action.starts_with("fail-"))
    duration = Duration::zero();  // these actions install a lasting fault
  const auto end = duration == Duration::zero()
                       ? Instant::max()
                       : deadline_after(now, duration.value_or(Duration::zero()));
  spans_.push_back({struck.nodes, now, end, false, sim::traits_of(*fault).undone_by});
}

void FaultSpans::end_downtime(const std::string& node, Instant now) {
  for (auto& span : spans_) {
    if (span.is_downtime && span.nodes.front() == node) span.to = std::min(span.to, now);
  }
}

}  // namespace logquake::scenario
