// What a group of workers shares out: connectors and tasks. Pure.
#pragma once

#include <set>
#include <string>

#include "models/connect/data/task_id.h"
#include "models/connect/stores/config_fold.h"

namespace logquake::connect {

/// A connector's own instance counts as its task -1.
using Work = std::set<TaskId>;

inline TaskId connector_job(std::string name) { return {std::move(name), -1}; }
inline bool is_connector(const TaskId& job) { return job.task < 0; }

Work without(Work work, const Work& other);
Work common(const Work& work, const Work& other);
/// All connectors, and the tasks of those that are consistent.
Work configured_work(const ConfigFold& fold);

}  // namespace logquake::connect
