#include "sim/faults/model_faults.h"

#include <utility>
#include <vector>

#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/faults/fault_context.h"
#include "sim/injector.h"
#include "sim/schedule/site_holds.h"
#include "sim/simulation.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::sim {

Phrase Invoke::sentence() const {
  const auto name = action.empty() ? Phrase("nothing is invoked") : Phrase::translatable(action);
  // English shows the step as it is typed.
  return argument.empty() ? name
                          : Phrase("{}: {}", name, argument).spelt(format("{} {}", name, argument));
}

void Invoke::strike(const FaultContext& context) const {
  const auto& actions = context.injector().actions();
  const auto found = actions.find(action);
  const Status done = found == actions.end()
                          ? Status(Error{ErrorCode::not_found, "no model registered this action"})
                          : found->second(argument);
  if (!done) context.miss(sentence(), to_string(done.error()));
}

Phrase Hold::sentence() const {
  return Phrase("{} held at {}{}{}{}", node == "*" ? Phrase("tasks are") : Phrase("{} is", node),
                site, task.empty() ? "" : Phrase(" in its task {}", task),
                until.kind.empty() ? "" : Phrase(" until {}", to_string(until)), lasting(duration));
}

void Hold::strike(const FaultContext& context) const {
  Simulation& simulation = context.simulation();
  std::vector<NodeId> nodes;
  if (node != "*") nodes = context.resolve(node);
  const auto hold = simulation.site_holds().begin(
      {.site = site, .nodes = std::move(nodes), .task = task, .cause = context.cause()});
  const auto end = [&simulation, hold, where = site](EventId cause) {
    if (simulation.site_holds().end(hold))
      simulation.record(FaultHealed{format("the hold at {} is over", where)}, cause);
  };
  context.later(duration, [end, cause = context.cause()] { end(cause); });
  if (!until.kind.empty()) context.injector().once(until, end);
}

std::string HealAll::sentence() const { return "everything heals"; }

void HealAll::strike(const FaultContext& context) const {
  context.injector().heal_all(context.cause());
}

}  // namespace logquake::sim
