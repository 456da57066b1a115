// Database servers, their replicas and SQL clients as a part of a kit.
#pragma once

#include <memory>

#include "harness/scenario/subsystem.h"
#include "scenarios/common/database_users.h"
#include "scenarios/database/plan/database_plan.h"

namespace logquake::scenario {

/// The whole plan and `users` must outlive it.
std::unique_ptr<Subsystem> database_subsystem(const DatabaseDraft& plan, DatabaseUsers& users);

}  // namespace logquake::scenario
