// The attacks of the fault family `aimed` on ZooKeeper.
#pragma once

#include "harness/scenario/attack.h"

namespace logquake::scenario {

/// Forces an election; the new leader or a follower loses power while they synchronize.
inline Attack zookeeper_sync_attack() {
  return kill_in_recovery("zk-leader",
                          {{"zookeeper.epoch-acknowledged", "zookeeper"},
                           {"zookeeper.learner-synchronized", "zookeeper"},
                           {"zookeeper.epoch-adopted", "zookeeper"},
                           {"zookeeper.new-leader-acked", "zookeeper"}},
                          Kill::power);
}

/// All servers lose power right after a write was acknowledged.
inline Duration cut_zookeeper_power(AttackScript& script) {
  script.on({"zookeeper.write-acknowledged", "zookeeper"}, 0s, sim::PowerLoss{"all zookeeper"});
  const auto downtime = script.span(200ms, 3s);
  script.then(downtime, sim::Restart{"all zookeeper"});
  return downtime + 5s;
}

}  // namespace logquake::scenario
