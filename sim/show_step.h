// How a model shows a step to the checkers.
#pragma once

#include "sim/node.h"
#include "sim/simulation.h"
#include "sim/trace/step.h"

namespace logquake::sim {

[[gnu::noinline]] inline void show_step(Node& node, const FactType& type, const void* step) {
  if (node.is_current_task_dead()) return;
  TraceEvent inner{.id = {},
                   .cause = node.cause(),
                   .at = node.simulation().now(),
                   .node = node.id(),
                   .node_name = node.name(),
                   .node_hash = 0,
                   .type = &type,
                   .fact = step,
                   .machine = &node};
  const StepShown shown{.step = inner};
  TraceEvent outer = inner;
  outer.type = &fact_type<StepShown>;
  outer.fact = &shown;
  node.simulation().trace().state(outer);
}

/// Gives `step` to every StepChecker that subscribes to its kind. Does not block.
template <FactLike Step>
void show_step(Node& node, const Step& step) {
  show_step(node, fact_type<Step>, &step);
}

}  // namespace logquake::sim
