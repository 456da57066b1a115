// What a server knows of its part in replication. Statements change it, the threads of
// replication/ act on it, and the redo log keeps what must last. Source: C-DB-70 to 74.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>

#include "models/database/binlog/binary_log.h"
#include "sim/base/time.h"

namespace logquake::database {

/// What CHANGE MASTER TO has said.
struct PrimaryLink {
  enum class UseGtid : std::uint8_t { no, current_pos, slave_pos };
  std::string host{};  // empty: the server is no replica
  std::int64_t port = 3306;
  std::string user{};
  std::string password{};
  std::int64_t connect_retry_seconds = 60;
  std::int64_t delay_seconds = 0;
  UseGtid use_gtid = UseGtid::slave_pos;
};

/// How far a replica has come in its primary's log.
struct ReplicaPosition {
  Gtids gtids{};
  BinlogPosition end{};
};

/// A group in the relay log. Without events it only moves the position.
struct RelayedGroup {
  EventGroup events{};
  BinlogPosition end{};

  const Gtid& gtid() const { return events.front().as<GtidEvent>()->gtid; }
};

struct ReplicaThread {
  bool runs = false;
  std::string state{};  // as SHOW SLAVE STATUS words it
  std::int32_t error_number = 0;
  std::string error{};
};

/// Those that SET GLOBAL may change are lost with the process.
struct ReplicationSettings {
  bool is_read_only = false;
  bool logs_updates = false;  // log_slave_updates
  bool starts_itself = true;  // no skip_slave_start
  std::int64_t net_timeout_seconds = 60;
  bool awaits_replicas = false;  // rpl_semi_sync_master_enabled
  std::int64_t await_milliseconds = 10'000;
  bool awaits_before_commit = false;  // AFTER_SYNC
  bool acknowledges = false;          // rpl_semi_sync_slave_enabled
};

/// The status variables Rpl_semi_sync_master_*.
struct SemiSyncStatus {
  bool has_given_up = false;
  std::int64_t replicas = 0;
  std::int64_t acknowledged = 0;
  std::int64_t unacknowledged = 0;
  std::int64_t times_given_up = 0;
};

struct ReplicationState {
  ReplicationSettings settings{};
  PrimaryLink link{};
  ReplicaPosition applied{};
  ReplicaPosition received{};
  std::deque<RelayedGroup> relay_log{};
  ReplicaThread reader{};   // the I/O thread
  ReplicaThread applier{};  // the SQL thread
  bool is_connected = false;
  bool is_moved = false;  // by the last statement
  std::uint32_t primary_id = 0;
  std::int64_t seconds_ahead = 0;  // of the primary's clock, when it connected
  std::int64_t to_skip = 0;        // sql_slave_skip_counter
  std::int64_t definitions = 0;    // applied since the start
  std::int64_t transactions = 0;
  SemiSyncStatus semi_sync{};

  bool is_replica() const { return !link.host.empty(); }
  /// What the relay log has is fetched again.
  void forget_relay_log() {
    relay_log.clear();
    received = applied;
  }
  /// The position once that group is applied.
  ReplicaPosition behind(const RelayedGroup& group) const {
    ReplicaPosition position{applied.gtids, group.end};
    if (!group.events.empty()) advance(position.gtids, group.gtid());
    return position;
  }
};

}  // namespace logquake::database
