// Which instance runs which task, and which keeps a copy of its state. Source: S-ASG-1, S-ASG-2.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "models/streams/runtime/config.h"
#include "models/streams/runtime/task_id.h"

namespace logquake::streams {

struct Candidate {
  std::int64_t threads = 0;
  std::map<TaskId, std::int64_t> lags{};  // of every task that has state
};

struct Placement {
  std::map<TaskId, std::string> active{};
  std::map<TaskId, std::set<std::string>> standby{};  // those that warm up among them
  bool needs_probing = false;                         // a task is not where it is to be
};

/// `candidates` by their process ids; there is at least one.
Placement place_tasks(const std::map<std::string, Candidate>& candidates,
                      const std::set<TaskId>& stateful, const std::set<TaskId>& stateless,
                      const StreamsConfig& config);

}  // namespace logquake::streams
