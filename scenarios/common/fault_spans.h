// When each node was down or under a fault. Where no trace event shows what happened to an item, a
// cause needs at least a fault on the item's path while it was in flight.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/fault.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

class FaultSpans {
 public:
  using NodeFilter = std::function<bool(std::string_view node)>;

  /// Borrows the injector's plan, which has the faults' durations.
  explicit FaultSpans(const sim::FaultPlan& plan) : plan_(&plan) {}

  void on_fact(const sim::TraceEvent& event);
  /// Whether one of those nodes was affected at any time from `from` to `to`.
  bool overlaps(Instant from, Instant to, const NodeFilter& is_on_path) const;

 private:
  struct Span {
    std::vector<std::string> nodes;  // none: all
    Instant from;
    Instant to = Instant::max();
    bool is_downtime = false;  // it ends when the node runs again
    std::string_view undone_by{};
  };

  void strike(const sim::FaultStruck& struck, Instant now);
  void end_downtime(const std::string& node, Instant now);

  const sim::FaultPlan* plan_;
  std::vector<Span> spans_;
};

}  // namespace logquake::scenario
