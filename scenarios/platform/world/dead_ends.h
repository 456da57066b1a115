// What a healed platform still waits for and, by the system's own rules, will never get.
#pragma once

#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "harness/scenario/kit.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/common/progress.h"
#include "scenarios/connect/views/captured_changes.h"
#include "scenarios/connect/views/obstacles.h"
#include "scenarios/connect/views/row_tracker.h"
#include "scenarios/connect/world/connect_world.h"
#include "scenarios/kafka/views/cluster_view.h"
#include "scenarios/kafka/views/inherited_shares.h"
#include "scenarios/kafka/views/replica_logs.h"
#include "scenarios/kafka/views/stuck_followers.h"
#include "scenarios/kafka/world/cluster_world.h"

namespace logquake::scenario {

/// A platform that has had its time to converge, with all that is known of it; lent for one call.
struct PlatformAtEnd {
  const KafkaPlan& plan;
  const ClusterView& view;
  const ReplicaLogs& logs;
  const Obstacles& obstacles;
  const StuckFollowers& stuck_followers;
  const InheritedShares& inherited_shares;
  const std::vector<std::shared_ptr<const RowTracker>>& rows;
  const std::vector<std::shared_ptr<Progress>>& producers;  // as in the plan
  const std::vector<std::shared_ptr<Progress>>& consumers;  // group after group
  std::vector<std::string> consumer_nodes;                  // likewise
  std::vector<GroupBehind> behind;
  const std::set<kafka::BrokerId>& gone;  // never to come back
  std::vector<std::shared_ptr<const CapturedChanges>> captures{};
  std::vector<Pending> pending{};  // with kind and subject
  Duration since_healing{};
};

/// What of `platform.pending` never ends. A dead end without a pending line says that a partition
/// takes or gives no more records: applications on the platform may wait for it.
std::vector<DeadEnd> find_dead_ends(const PlatformAtEnd& platform);
/// Whether a dead end of the platform may keep services and Streams from their work, too.
bool holds_up_applications(const DeadEnd& dead_end);

}  // namespace logquake::scenario
