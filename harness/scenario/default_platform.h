// The Kafka release of a scenario that states none.
#pragma once

#include <string>
#include <string_view>

#include "harness/document/value.h"

namespace logquake::scenario {

inline constexpr std::string_view default_kafka_version = "4.3";
/// The release of scenarios that name ZooKeeper, and of those with the former defaults.
inline constexpr std::string_view zookeeper_kafka_version = "3.7";

/// Writes `cluster.version` if the document needs ZooKeeper. The key keeps the platform when
/// shrinking or a fix removes what has asked for it.
void name_zookeeper_platform(Value& document);

/// Whether the file of a scenario that was read has a cluster, but neither a version nor `defaults`.
bool leaves_platform_open(const Value& document);

/// Returns `cluster.version`. The default is that of an older `cluster.release`, or else 4.3.
std::string kafka_version_of(const Value& document);

}  // namespace logquake::scenario
