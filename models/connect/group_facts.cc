#include "models/connect/group_facts.h"

#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::connect {

std::string GroupJoined::sentence() const {
  return format(
      "{} is assigned {} in generation {} by the leader {}{}", worker,
      tasks.empty() ? "no task" : (tasks.size() == 1 ? "the task " : "the tasks ") + joined(tasks),
      generation, leader,
      delay == Duration::zero() ? "" : format("; the next rebalance is in {}", to_text(delay)));
}

std::string CoordinatorLost::sentence() const {
  return format("{} cannot reach its group coordinator and stops its connectors and tasks", worker);
}

}  // namespace logquake::connect
