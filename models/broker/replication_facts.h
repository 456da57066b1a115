// What is stated about a partition and its replicas: who leads, who is in sync, what is committed.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "models/protocol/ids.h"
#include "sim/trace/fact.h"
#include "sim/trace/fact_list.h"

namespace logquake::kafka {

/// "[1 2 3]", as sentences have it.
std::string text_of_list(const std::vector<BrokerId>& brokers);

/// The controller wrote a new leader (or none: -1) for a partition (K-REP-40, K-REP-41, K-CTL-16).
struct LeaderElected {
  static constexpr std::string_view kind = "broker.leader-elected";
  static constexpr sim::Level level = sim::Level::info;
  TopicPartition partition;
  BrokerId leader;  // -1: nobody
  LeaderEpoch epoch;
  std::vector<BrokerId> isr;
  ControllerEpoch controller_epoch;
  bool unclean = false;              // the leader was not in sync: records may be gone (K-REP-41)
  std::vector<BrokerId> replicas{};  // all that were assigned, the preferred leader first
  bool may_lack_isr = false;  // with eligible leader replicas the ISR can be empty (K-REP-61)
  LOGQUAKE_FIELDS(partition, leader, epoch, isr, controller_epoch, unclean);
  template <class Io>
  void follows(Io& io) {
    io("replicas", replicas);
  }
  std::string sentence() const;
  std::string subject() const;
  std::string state() const;
};

/// This broker took up the leadership of a partition (K-REP-3).
struct BecameLeader {
  static constexpr std::string_view kind = "broker.became-leader";
  static constexpr sim::Level level = sim::Level::debug;
  TopicPartition partition;
  BrokerId leader;
  LeaderEpoch epoch;
  std::vector<BrokerId> isr;
  Offset epoch_start;  // its log end when it took over
  Offset high_watermark;
  LOGQUAKE_FIELDS(partition, leader, epoch, isr, epoch_start, high_watermark);
  std::string sentence() const;
  std::string subject() const;
  std::string state() const;
};

/// This broker follows a leader (K-REP-4).
struct BecameFollower {
  static constexpr std::string_view kind = "broker.became-follower";
  static constexpr sim::Level level = sim::Level::debug;
  TopicPartition partition;
  BrokerId broker;
  BrokerId leader;  // -1: nobody leads
  LeaderEpoch epoch;
  Offset log_end;
  LOGQUAKE_FIELDS(partition, broker, leader, epoch, log_end);
  std::string sentence() const;
};

/// This broker gave a partition up and deleted its log (K-CTL-11).
struct ReplicaDeleted {
  static constexpr std::string_view kind = "broker.replica-deleted";
  static constexpr sim::Level level = sim::Level::debug;
  BrokerId broker;
  TopicPartition partition;
  LOGQUAKE_FIELDS(broker, partition);
  std::string sentence() const;
};

/// The controller stored the ISR that a leader asked for; the leader has yet to hear of it (K-ISR-6).
struct IsrAltered {
  static constexpr std::string_view kind = "controller.isr-altered";
  static constexpr sim::Level level = sim::Level::debug;
  TopicPartition partition;
  BrokerId leader;
  LeaderEpoch epoch;
  std::vector<BrokerId> isr;
  LOGQUAKE_FIELDS(partition, leader, epoch, isr);
  std::string sentence() const;
};

/// The leader dropped members that lag from the set that counts; stated once it is stored (K-ISR-1,
/// 8).
struct IsrShrank {
  static constexpr std::string_view kind = "broker.isr-shrank";
  static constexpr sim::Level level = sim::Level::info;
  TopicPartition partition;
  BrokerId leader;
  LeaderEpoch epoch;
  std::vector<BrokerId> isr;  // what is left
  std::vector<BrokerId> removed;
  LOGQUAKE_FIELDS(partition, leader, epoch, isr, removed);
  std::string sentence() const;
  std::string subject() const;
  std::string state() const;
};

/// The leader took back a member that caught up; stated once it is stored (K-ISR-2, 8).
struct IsrExpanded {
  static constexpr std::string_view kind = "broker.isr-expanded";
  static constexpr sim::Level level = sim::Level::info;
  TopicPartition partition;
  BrokerId leader;
  LeaderEpoch epoch;
  std::vector<BrokerId> isr;
  std::vector<BrokerId> added;
  Offset epoch_start;     // K-INV-16: each member added has fetched from here or above,
  Offset high_watermark;  // and from here or above
  Offset follower_end;    // the least log end among those added, as the leader knows it
  LOGQUAKE_FIELDS(partition, leader, epoch, isr, added, epoch_start, high_watermark, follower_end);
  std::string sentence() const;
  std::string subject() const;
  std::string state() const;
};

/// The leader's high watermark moved (K-REP-20): all below `offset` is committed. On one leader
/// within one epoch it never falls (K-INV-7).
struct HighWatermarkAdvanced {
  static constexpr std::string_view kind = "broker.high-watermark-advanced";
  static constexpr sim::Level level = sim::Level::debug;
  TopicPartition partition;
  BrokerId leader;
  LeaderEpoch epoch;
  Offset offset;
  Offset log_end;
  LOGQUAKE_FIELDS(partition, leader, epoch, offset, log_end);
  std::string sentence() const;
  std::string subject() const;
  std::string state() const;
};

/// A follower took over its leader's high watermark (K-REP-15); this one may fall.
struct FollowerHighWatermarkMoved {
  static constexpr std::string_view kind = "broker.follower-high-watermark-moved";
  static constexpr sim::Level level = sim::Level::trace;
  TopicPartition partition;
  BrokerId broker;
  LeaderEpoch epoch;  // in which it follows
  Offset offset;
  Offset log_end;
  LOGQUAKE_FIELDS(partition, broker, epoch, offset, log_end);
  std::string sentence() const;
};

/// This broker cut its log: everything from `to` on is gone (K-REP-31, K-REP-34, K-REP-35).
struct LogTruncated {
  static constexpr std::string_view kind = "broker.truncated";
  static constexpr sim::Level level = sim::Level::info;
  TopicPartition partition;
  BrokerId broker;
  LeaderEpoch epoch;  // the leader epoch in which it does so
  Offset to;
  Offset from;  // its log end before
  Offset
      high_watermark;  // its own, before; `to` below it is legal only on unclean history (K-INV-17)
  bool is_leader = false;  // K-INV-10: never
  std::string why;
  LOGQUAKE_FIELDS(partition, broker, epoch, to, from, high_watermark, is_leader, why);
  std::string sentence() const;
  std::string subject() const;
  std::string state() const;
};

/// The leader is about to answer a producer with success (K-REP-26).
struct ProduceAcknowledged {
  static constexpr std::string_view kind = "broker.produce-acknowledged";
  static constexpr sim::Level level = sim::Level::debug;
  TopicPartition partition;
  BrokerId leader;
  LeaderEpoch epoch;
  Offset base_offset;
  Offset last_offset;
  std::int16_t acks = 0;
  LOGQUAKE_FIELDS(partition, leader, epoch, base_offset, last_offset, acks);
  std::string sentence() const;
};

/// The leader refused a producer, or could not promise what it asked (K-REP-26, 27).
struct ProduceRefused {
  static constexpr std::string_view kind = "broker.produce-refused";
  static constexpr sim::Level level = sim::Level::debug;
  TopicPartition partition;
  BrokerId broker;
  std::string error;               // "NOT_ENOUGH_REPLICAS"
  bool appended = false;           // the record is in the log all the same: the outcome is open
  Offset last_offset = no_offset;  // of what was appended
  LOGQUAKE_FIELDS(partition, broker, error, appended, last_offset);
  std::string sentence() const;
};

/// All that this file declares.
using ReplicationFacts =
    sim::FactList<LeaderElected, BecameLeader, BecameFollower, ReplicaDeleted, IsrAltered,
                  IsrShrank, IsrExpanded, HighWatermarkAdvanced, FollowerHighWatermarkMoved,
                  LogTruncated, ProduceAcknowledged, ProduceRefused>;

}  // namespace logquake::kafka
