// The checkers that watch a Kafka platform: always, or because its scenario asks for them. To add
// one, see checkers/catalog.cc of its system.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/document/table_reader.h"
#include "harness/scenario/checker.h"
#include "harness/scenario/choice.h"
#include "scenarios/common/plan/kafka_plan.h"

namespace logquake::scenario {

/// Those that an [[expect]] may name, with the other keys of its table.
std::vector<Choice> kafka_checkers();

/// Those that watch every run of the plan.
std::vector<CheckerFactory> standing_checkers(const KafkaPlan& plan);

/// The one that an [[expect]] names, with the table's other keys. The route of `rows-converge`
/// becomes a part of the plan: the run waits for its rows. Nothing after a problem.
std::optional<CheckerFactory> read_checker(const std::string& name, TableReader& parameters,
                                           KafkaPlan& plan);

}  // namespace logquake::scenario
