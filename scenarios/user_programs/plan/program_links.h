// The keys by which programs find each other: `hosts`, `ports` and `after`.
#pragma once

#include <vector>

#include "harness/document/table_reader.h"
#include "harness/endpoint/door.h"
#include "scenarios/user_programs/plan/program_plan.h"

namespace logquake::scenario {

/// `programs` were read from `tables`, in their order.
void read_program_links(std::vector<TableReader>& tables, const std::vector<Door>& doors,
                        std::vector<ProgramPlan>& programs);

/// The server that localhost has at that port, or null. 9093 is the second broker.
const Door* door_on_localhost(const std::vector<Door>& doors, int port);

}  // namespace logquake::scenario
