// The state of a simulated platform at one instant, as plain values. Reading it sends no request.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/fields.h"

namespace logquake::scenario {

/// Values by column, as the command-line client prints them; no value is NULL.
using TableRow = std::map<std::string, std::optional<std::string>>;

/// Kafka's and Connect's internal topics are left out.
struct PlatformState {
  struct LogRecord {
    std::int64_t offset = 0;
    std::int32_t epoch = 0;  // of the leader that wrote it
    std::optional<std::string> key{};
    std::optional<std::string> value{};
    bool is_marker = false;  // ends a transaction, and has neither key nor value
    bool is_aborted =
        false;  // this replica has the marker that aborts its transaction, or it is that marker
    bool operator==(const LogRecord&) const = default;
    LOGQUAKE_FIELDS(offset, epoch, key, value, is_marker, is_aborted);
  };

  /// A broker that is down shows the log that it had last, although a power loss may have cut it.
  struct Replica {
    std::int64_t log_start = 0;
    std::int64_t log_end = 0;
    std::vector<LogRecord> log{};
    bool operator==(const Replica&) const = default;
    LOGQUAKE_FIELDS(log_start, log_end, log);
  };

  struct Partition {
    std::string leader{};  // as the controller has it, even if that broker is down; empty for none
    std::int32_t leader_epoch = 0;
    std::vector<std::string> isr{};
    std::int64_t high_watermark = 0;
    std::map<std::string, Replica> replicas{};  // by broker
    bool operator==(const Partition&) const = default;
    LOGQUAKE_FIELDS(leader, leader_epoch, isr, high_watermark, replicas);
  };

  /// A ZooKeeper server or a KRaft node, as it sees itself.
  struct QuorumMember {
    std::string role{};  // in lower case: "leader", "follower", "observer", "down" ...
    std::int64_t epoch = 0;
    bool operator==(const QuorumMember&) const = default;
    LOGQUAKE_FIELDS(role, epoch);
  };

  struct Group {
    std::string state{};  // "Stable", "PreparingRebalance", "Empty" ...
    std::int64_t members = 0;
    /// The last accepted commit by partition, or what a coordinator failover has left of it: an
    /// earlier one, or -1.
    std::map<std::string, std::int64_t> committed{};
    bool operator==(const Group&) const = default;
    LOGQUAKE_FIELDS(state, members, committed);
  };

  struct ShareRecord {
    std::int64_t offset = 0;
    std::string state{};  // "acquired", "available", "acknowledged" or "archived"
    std::int32_t deliveries = 0;
    std::string holder{};  // the node that has its lock; empty for none
    bool operator==(const ShareRecord&) const = default;
    LOGQUAKE_FIELDS(offset, state, deliveries, holder);
  };

  /// It is as the partition's latest leader has it.
  struct SharePartition {
    std::int64_t start_offset = 0;
    std::vector<ShareRecord> records{};  // from the start offset on, those that were delivered
    bool operator==(const SharePartition&) const = default;
    LOGQUAKE_FIELDS(start_offset, records);
  };

  struct ShareGroup {
    std::int64_t members = 0;
    std::map<std::string, SharePartition> partitions{};
    bool operator==(const ShareGroup&) const = default;
    LOGQUAKE_FIELDS(members, partitions);
  };

  struct Connector {
    std::string state{};               // "RUNNING", "PAUSED", "FAILED" ...
    std::vector<std::string> tasks{};  // their states
    bool operator==(const Connector&) const = default;
    LOGQUAKE_FIELDS(state, tasks);
  };

  std::map<std::string, std::string> nodes{};     // "up", "paused" or "down"
  std::map<std::string, Partition> partitions{};  // "orders-0"
  std::string controller{};                       // empty for none
  std::map<std::string, QuorumMember> quorum{};   // by node
  std::map<std::string, Group> groups{};
  std::map<std::string, Connector> connectors{};
  /// The committed rows, by "shop.orders". The tables of a server that is down are missing.
  std::map<std::string, std::vector<TableRow>> tables{};
  /// By `name{label="value"}`, and the total of each by its name alone. docs/metrics.md lists them.
  std::map<std::string, std::int64_t> metrics{};
  std::map<std::string, ShareGroup> share_groups{};
  bool operator==(const PlatformState&) const = default;
  LOGQUAKE_FIELDS(nodes, partitions, controller, quorum, groups, connectors, tables, metrics,
                  share_groups);
};

}  // namespace logquake::scenario
