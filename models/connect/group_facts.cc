#include "models/connect/group_facts.h"

#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::connect {

std::string GroupJoined::sentence() const {
  return format(
      "{} has {} in generation {} under {}{}", worker,
      tasks.empty() ? "no task" : (tasks.size() == 1 ? "the task " : "the tasks ") + joined(tasks),
      generation, leader,
      delay == Duration::zero() ? "" : format("; the next rebalance is in {}", to_text(delay)));
}

std::string CoordinatorLost::sentence() const {
  return format("{} finds no coordinator of its group, and gives up its connectors and tasks",
                worker);
}

}  // namespace logquake::connect
