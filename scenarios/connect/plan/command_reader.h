// Commands of Kafka's tools in a scenario: what is wrong with them, and what they change about what
// a run may promise.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "harness/document/table_reader.h"
#include "models/tools/typed_commands.h"
#include "scenarios/common/plan/kafka_plan.h"

namespace logquake::scenario {

/// Tells everything that is wrong, each at its place, after `path`. What the tool itself refuses is
/// no problem of the scenario's, but something to know.
std::vector<kafka::tools::TypedCommand> read_commands(const PlacedText& text,
                                                      const std::string& path,
                                                      const ClusterSettings& cluster,
                                                      Problems& problems);

/// What follows the option in the command, each time that it stands there.
std::vector<std::string> values_of(const kafka::tools::TypedCommand& command,
                                   std::string_view option);

/// What `invoke` calls to have one typed at the operator's terminal.
inline constexpr std::string_view run_command_action = "run-command";
/// Reads those of the scenario's faults, and prepares for them.
void read_invoked_commands(const Value& document, KafkaPlan& plan, Problems& problems);

/// As prepare_for() of admin_orders.h does for what `invoke` has done.
void prepare_for(const std::vector<kafka::tools::TypedCommand>& commands, KafkaPlan& plan);

}  // namespace logquake::scenario
