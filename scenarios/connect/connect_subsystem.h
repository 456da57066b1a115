// Connect workers, connectors and typed commands as a part of a kit.
#pragma once

#include <memory>

#include "harness/scenario/subsystem.h"
#include "scenarios/common/database_users.h"
#include "scenarios/connect/plan/connect_plan.h"

namespace logquake::scenario {

/// The whole plan and `users` must outlive it.
std::unique_ptr<Subsystem> connect_subsystem(const ConnectDraft& plan, DatabaseUsers& users);

}  // namespace logquake::scenario
