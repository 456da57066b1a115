// Quartz with its clustered JDBC job store: the machines share the triggers' rows, and each firing is
// one machine's. Source: S-SCH-4 to S-SCH-7.
#pragma once

#include <vector>

#include "models/scheduling/connection_pool.h"
#include "models/scheduling/task_scheduler.h"

namespace logquake::scheduling {

/// Makes its tables where they are missing, and never returns. Each job has a cron trigger, or one of
/// a fixed rate, which repeats for ever.
[[noreturn]] void run_quartz(sim::Node& node, const std::vector<ScheduledJob>& jobs,
                             ConnectionPool& pool);

}  // namespace logquake::scheduling
