// Names of nodes and partitions, and nodes as fault targets.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "harness/document/table_reader.h"
#include "harness/scenario/kit.h"
#include "models/protocol/ids.h"

namespace logquake::scenario {

/// A name that machines are called after: letters, digits and '-'.
std::string machine_name(TableReader& table, std::string_view key);

/// Adds "GROUP-1" ... that faults of a plan may name, and swarms leave alone.
void add_bystanders(FaultTargets& targets, const std::string& group, std::size_t count);

/// "broker-2", and back from the name of a node.
std::string broker_node(kafka::BrokerId broker);

std::optional<kafka::BrokerId> broker_of_node(std::string_view node);

/// Returns "app" for the node "app-2".
inline std::string_view without_number(std::string_view name) {
  return name.substr(0, name.rfind('-'));
}

/// Why a client's process exits if it was told to stop.
inline constexpr std::string_view orderly_exit = "it was stopped in order";

/// The machine that a fact says is down; empty for any other fact.
std::string machine_lost(const sim::TraceEvent& event);

}  // namespace logquake::scenario
