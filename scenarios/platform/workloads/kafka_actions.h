// What `invoke` may do to the platform, as its operator would: over the network, through the same
// interfaces.
#pragma once

#include <memory>
#include <vector>

#include "harness/scenario/kit.h"
#include "models/database/values/engine_kind.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "sim/base/fields.h"

namespace logquake::scenario {

inline constexpr std::string_view run_sql_action = "run-sql";
/// The server that its argument, "database-2: STOP SLAVE", names. Errors: not_found, for another
/// server than the plan has and for a statement that does not parse.
Result<const ClusterDatabaseServer*> server_for_sql(const KafkaPlan& plan,
                                                    const std::string& argument);

/// All of them, for lists and suggestions.
std::vector<Choice> kafka_actions();

/// Registers them. Each does its work in a task of the operator's node, and states what came of it
/// as the fact `operator.acted`; the fault itself is missed where the argument names nothing.
void add_kafka_actions(sim::Simulation& simulation, const KafkaPlan& plan);

/// The server that has the database, as the operator connects to it.
std::optional<database::ConnectionSettings> connection_to(const KafkaPlan& plan,
                                                          std::string_view database);

/// The statements of a script; they point into it.
std::vector<std::string_view> statements_in(std::string_view script,
                                            const database::EngineKind& engine);

}  // namespace logquake::scenario
