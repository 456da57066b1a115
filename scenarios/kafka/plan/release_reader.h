// Which Kafka release and control plane a [cluster] runs.
#pragma once

#include "scenarios/kafka/plan/cluster_reader.h"
#include "sim/base/properties_text.h"

namespace logquake::scenario {

/// After the brokers and their properties are read.
void read_release(TableReader& table, const std::string& usual_version,
                  const PropertiesText& parsed, ClusterSettings& cluster);

}  // namespace logquake::scenario
