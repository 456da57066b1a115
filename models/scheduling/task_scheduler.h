// Spring's scheduler as it comes: one thread for all jobs, and no memory. Source: S-SCH-1, S-SCH-2.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "models/scheduling/connection_pool.h"
#include "models/scheduling/job.h"
#include "sim/node.h"

namespace logquake::scheduling {

struct ScheduledJob {
  Job job{};
  std::function<void()> work{};
};

/// States that the job is due; the number of that run.
std::int64_t begin_attempt(sim::Node& node, const std::string& job, std::int64_t tick);
/// Does the work between the facts that tell of it.
void run_job(sim::Node& node, const ScheduledJob& scheduled, std::int64_t run);

/// Never returns. There is a job, and a pool where one has a lock.
[[noreturn]] void run_scheduler(sim::Node& node, const std::vector<ScheduledJob>& jobs,
                                ConnectionPool* pool);

}  // namespace logquake::scheduling
