// What an event about a partition concerns.
#pragma once

#include "harness/scenario/monitor.h"
#include "models/protocol/ids.h"

namespace logquake::scenario {

inline Concern concern_of(const kafka::TopicPartition& partition) {
  return {Concern::Kind::topic, partition.topic, partition.partition};
}

}  // namespace logquake::scenario
