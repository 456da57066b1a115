// What a healed platform still waits for and, by the system's own rules, will never get.
#pragma once

#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "harness/scenario/kit.h"
#include "scenarios/common/progress.h"
#include "scenarios/connect/views/captured_changes.h"
#include "scenarios/connect/views/obstacles.h"
#include "scenarios/connect/views/row_tracker.h"
#include "scenarios/kafka/views/cluster_view.h"
#include "scenarios/kafka/views/inherited_shares.h"
#include "scenarios/kafka/views/replica_logs.h"
#include "scenarios/kafka/views/stuck_followers.h"
#include "scenarios/platform/plan/kafka_plan.h"

namespace logquake::scenario {

/// What a group has yet to read of a partition.
struct GroupBehind {
  std::string group;
  std::string partition;
  std::string line;
};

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
};

/// The kinds of Pending that dead ends explain, beside pending_replicas, each with its subject.
inline constexpr std::string_view pending_group = "group";      // "billing/orders-0"
inline constexpr std::string_view pending_sink = "sink";        // the partition
inline constexpr std::string_view pending_table = "rows";       // "shop.users>copy.users"
inline constexpr std::string_view pending_capture = "capture";  // the connector
inline constexpr std::string_view pending_producers = "producers";
inline constexpr std::string_view pending_final_read = "final-read";

/// What of `platform.pending` never ends. A dead end without a pending line says that a partition
/// takes or gives no more records: applications on the platform may wait for it.
std::vector<Hopeless> dead_ends(const PlatformAtEnd& platform);
/// Whether a dead end of the platform may keep services and Streams from their work, too.
bool holds_up_applications(const Hopeless& dead_end);

/// The pending lines that are made in two places.
std::string line_of_missing(const RowTracker& rows, const std::string& first, std::int64_t count);
inline constexpr std::string_view unfinished_producer =
    "a producer waits for its last records to be acknowledged";
inline constexpr std::string_view unfinished_final_read =
    "a fresh consumer has not read everything";

}  // namespace logquake::scenario
