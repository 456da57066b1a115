// A schema registry as a program for a node, and how converters reach it. Source: C-CNV-14.
#pragma once

#include <cstdint>
#include <string_view>

#include "models/connect/data/avro_converter.h"
#include "sim/node.h"

namespace logquake::connect {

/// There is one: whatever `schema.registry.url` says means it.
inline constexpr std::string_view registry_node = "schema-registry";
inline constexpr std::uint16_t registry_port = 8081;

/// Runs until the process dies. What it has answered is on its disk.
void run_schema_registry(sim::Node& node);

/// `node` is lent for the life of what is returned.
RegistryAccess registry_access(sim::Node& node);

}  // namespace logquake::connect
