// Which brokers a text of settings means by `bootstrap.servers`.
#pragma once

#include <string>
#include <vector>

#include "harness/document/problems.h"
#include "harness/document/table_reader.h"
#include "models/cluster.h"
#include "sim/base/properties_text.h"

namespace logquake::scenario {

/// All brokers where the setting is missing, or names the machines of somewhere else, which is told
/// after `path`.
std::vector<sim::Address> bootstrap_servers(const ClusterSettings& cluster,
                                            const PlacedText& properties,
                                            const PropertiesText& parsed, const std::string& path,
                                            Problems& problems);

/// "broker-1:9092,broker-2:9092"
std::string addresses_text(const std::vector<sim::Address>& addresses);

/// The brokers that a command means by "localhost:9092"; nothing where it names machines of
/// somewhere else.
std::optional<std::string> servers_named(const ClusterSettings& cluster, const std::string& named);

}  // namespace logquake::scenario
