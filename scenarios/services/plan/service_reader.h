// Reads [[service]] with its endpoints, listeners and jobs.
#pragma once

#include <string>

#include "scenarios/services/plan/apps_plan.h"
#include "scenarios/services/plan/statement_trial.h"

namespace logquake::scenario {

void read_services(TableReader& root, const KafkaPlan& kafka, const NamedHandlers& handlers,
                   StatementTrial& trial, AppsPlan& plan);

/// Why nobody answers that; empty where somebody does.
std::string missing_endpoint(const AppsPlan& plan, const std::string& service,
                             const std::string& path);

}  // namespace logquake::scenario
