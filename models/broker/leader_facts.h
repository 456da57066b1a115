// What a leader says when it can do no more for a partition.
#pragma once

#include <string>
#include <string_view>

#include "models/protocol/ids.h"
#include "sim/base/format.h"
#include "sim/trace/fact.h"
#include "sim/trace/fact_list.h"

namespace logquake::kafka {

/// The controller that was asked for another ISR does not know the partition. The leader asks no
/// more until it is sent a new state of it. Source: K-ISR-7.
struct IsrChangeAbandoned {
  static constexpr std::string_view kind = "broker.isr-change-abandoned";
  static constexpr sim::Level level = sim::Level::info;
  TopicPartition partition;
  BrokerId leader;
  LeaderEpoch epoch;
  std::string controller;  // its machine
  LOGQUAKE_FIELDS(partition, leader, epoch, controller);
  std::string sentence() const {
    return logquake::format(
        "broker {} gives up changing the in-sync replicas of {}: the controller on {} does not "
        "know "
        "that partition",
        leader, partition, controller);
  }
};

using LeaderFacts = sim::FactList<IsrChangeAbandoned>;

}  // namespace logquake::kafka
