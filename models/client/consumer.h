// The consumer as applications use it, in blocking style. Source: K-CON-1 to K-CON-12.
#pragma once

#include <concepts>
#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "models/client/config.h"
#include "models/protocol/errors.h"
#include "models/protocol/ids.h"
#include "models/protocol/record.h"
#include "sim/base/time.h"
#include "sim/node.h"

namespace logquake::kafka {

struct ConsumerRecord {
  TopicPartition partition{};
  Offset offset{};
  LeaderEpoch leader_epoch = no_leader_epoch;
  Record record{};
  /// The fact that says that it was delivered: the cause of what an application does with it.
  sim::EventId delivered{};
};

// Programs may take a record apart into its first four members, all that it had when they were
// written: auto& [partition, offset, leader_epoch, record].
template <std::size_t index, class Delivered>
requires std::same_as<std::remove_cvref_t<Delivered>, ConsumerRecord>
constexpr auto&& get(Delivered&& delivered) {
  if constexpr (index == 0) {
    return std::forward<Delivered>(delivered).partition;
  } else if constexpr (index == 1) {
    return std::forward<Delivered>(delivered).offset;
  } else if constexpr (index == 2) {
    return std::forward<Delivered>(delivered).leader_epoch;
  } else {
    return std::forward<Delivered>(delivered).record;
  }
}

/// What is committed: the next offset to read, and the epoch of the record before it.
struct OffsetAndMetadata {
  Offset offset{};
  LeaderEpoch leader_epoch = no_leader_epoch;
  std::string metadata{};
  bool operator==(const OffsetAndMetadata&) const = default;
};
using Offsets = std::map<TopicPartition, OffsetAndMetadata>;

/// Lets the group coordinator fence a transaction whose consumer has lost its partitions (KIP-447).
struct ConsumerGroupMetadata {
  std::string group_id{};
  Generation generation = no_generation;
  std::string member_id{};
  std::optional<std::string> group_instance_id{};
};

/// The first record of a partition that is as young as it was asked for.
struct OffsetAndTimestamp {
  Offset offset{};
  Timestamp timestamp{};
  LeaderEpoch leader_epoch = no_leader_epoch;
  bool operator==(const OffsetAndTimestamp&) const = default;
};

/// Told how commit_async() has ended, inside a later poll(), commit_sync() or close().
using CommitCallback = std::function<void(const Offsets&, const Outcome<>&)>;

/// Told of rebalances, inside poll(). Any may be empty; `on_lost` falls back to `on_revoked`, as
/// Kafka's interface does. With cooperative assignors each is told only of what comes or goes.
struct RebalanceListener {
  std::function<void(const std::vector<TopicPartition>&)> on_assigned{};
  std::function<void(const std::vector<TopicPartition>&)> on_revoked{};
  std::function<void(const std::vector<TopicPartition>&)> on_lost{};
};

/// An assignor of the application's own, as Kafka Streams has one (ConsumerPartitionAssignor).
struct OwnAssignor {
  struct Member {
    std::string member_id{};
    std::vector<TopicPartition> owned{};
    Bytes user_data{};
  };
  struct Share {
    std::vector<TopicPartition> partitions{};
    Bytes user_data{};
  };
  std::string name{};  // as members offer it in JoinGroup
  /// What this member tells the leader when it joins.
  std::function<Bytes()> user_data{};
  /// On the group's leader, beside poll(): the share of each member, by its id. May block.
  std::function<std::map<std::string, Share>(const std::vector<Member>&)> assign{};
  /// Inside poll(), after what was revoked and before what is added.
  std::function<void(ByteView user_data)> on_assignment{};
};

class ConsumerCore;

/// Reads records on one node. Settings carry Kafka's names ("group.id", "auto.offset.reset"). One
/// task calls it; heartbeats and fetches run beside it. Its background tasks end some time after it
/// is closed or destroyed.
class Consumer {
 public:
  /// Errors: INVALID_CONFIG, in Kafka's words. Does not block.
  static Outcome<Consumer> create(sim::Node& node, const Config& config);
  Consumer(Consumer&&) = default;
  Consumer& operator=(Consumer&& other) noexcept {
    std::swap(core_, other.core_);
    return *this;
  }
  ~Consumer();  // without leaving the group: its session expires

  /// Reads `topics` as a member of the group. Errors: INVALID_GROUP_ID (no group.id),
  /// INVALID_REQUEST (partitions were assigned by hand).
  Outcome<> subscribe(std::vector<std::string> topics, RebalanceListener listener = {});
  /// The same with every topic whose whole name matches a regular expression, also with those that
  /// come later; internal topics need exclude.internal.topics=false. Errors: as above,
  /// INVALID_REQUEST (no regular expression).
  Outcome<> subscribe_matching(const std::string& pattern, RebalanceListener listener = {});
  /// Before subscribe(): offers `assignor` instead of those of partition.assignment.strategy, which
  /// still say whether members keep their partitions while they join.
  void assign_by(OwnAssignor assignor);
  /// The next poll() joins the group again.
  void enforce_rebalance();
  /// The topics that it reads as a member, in order.
  std::vector<std::string> subscription() const;
  /// Reads exactly these partitions, without group membership. Errors: INVALID_REQUEST
  /// (subscribed).
  Outcome<> assign(std::vector<TopicPartition> partitions);
  void unsubscribe();
  /// For Producer::send_offsets_to_transaction(): the membership as of the last assignment.
  ConsumerGroupMetadata group_metadata() const;
  std::vector<TopicPartition> assignment() const;

  /// The next records, at most max.poll.records; none where none came within `timeout`. Joins the
  /// group, keeps it, commits automatically and moves the position past what it returns.
  /// Errors: OFFSET_OUT_OF_RANGE (no reset policy), FENCED_INSTANCE_ID,
  /// INCONSISTENT_GROUP_PROTOCOL, GROUP_MAX_SIZE_REACHED, CORRUPT_MESSAGE, and others that no retry
  /// mends.
  Outcome<std::vector<ConsumerRecord>> poll(Duration timeout);

  /// Until they are resumed, poll() returns no records of these partitions, and none are fetched.
  /// It goes on keeping the membership. A partition that is assigned anew is not paused. Errors:
  /// INVALID_REQUEST (not assigned).
  Outcome<> pause(const std::vector<TopicPartition>& partitions);
  Outcome<> resume(const std::vector<TopicPartition>& partitions);

  /// Moves the position of an assigned partition; buffered records of it are dropped (K-CON-11).
  /// Errors: INVALID_REQUEST (not assigned).
  Outcome<> seek(const TopicPartition& partition, Offset offset);
  Outcome<> seek_to_beginning(const TopicPartition& partition);
  Outcome<> seek_to_end(const TopicPartition& partition);
  /// The next offset to be returned by poll(). Blocks until there is one, at most
  /// default.api.timeout.ms.
  Outcome<Offset> position(const TopicPartition& partition);
  /// How far the position is behind the end that the last fetch told; nothing before the first.
  std::optional<std::int64_t> current_lag(const TopicPartition& partition) const;

  /// Commits the positions, or `offsets`. Blocks; retries what can be retried for
  /// default.api.timeout.ms. Errors: ILLEGAL_GENERATION, UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID,
  /// REBALANCE_IN_PROGRESS (all CommitFailedException and its kin: the partitions may be another
  /// member's), INVALID_GROUP_ID.
  Outcome<> commit_sync();
  Outcome<> commit_sync(const Offsets& offsets);
  /// Commits the positions, or `offsets`, without waiting for the answer; tries once. Commits
  /// arrive in their order. Errors: INVALID_GROUP_ID; all others go to the callback.
  Outcome<> commit_async(CommitCallback callback = {});
  Outcome<> commit_async(const Offsets& offsets, CommitCallback callback = {});
  /// The group's committed offsets of `partitions`; those without one are left out. Blocks.
  Outcome<Offsets> committed(const std::vector<TopicPartition>& partitions);

  /// The first and the end offsets that the leaders know. Block.
  Outcome<std::map<TopicPartition, Offset>> beginning_offsets(
      const std::vector<TopicPartition>& partitions);
  Outcome<std::map<TopicPartition, Offset>> end_offsets(
      const std::vector<TopicPartition>& partitions);
  /// Of each partition the first record of that time or later; those without one are left out.
  /// Blocks. Errors: INVALID_REQUEST (a negative time).
  Outcome<std::map<TopicPartition, OffsetAndTimestamp>> offsets_for_times(
      const std::map<TopicPartition, Timestamp>& times);
  Outcome<std::int32_t> partitions_for(const std::string& topic);

  /// Commits automatically where configured, leaves the group, closes. Blocks for at most
  /// `timeout`.
  void close(Duration timeout = 30s);

 private:
  explicit Consumer(std::shared_ptr<ConsumerCore> core);
  std::shared_ptr<ConsumerCore> core_;
};

}  // namespace logquake::kafka

template <>
struct std::tuple_size<logquake::kafka::ConsumerRecord> : std::integral_constant<std::size_t, 4> {};
template <std::size_t index>
struct std::tuple_element<index, logquake::kafka::ConsumerRecord>
    : std::remove_cvref<decltype(logquake::kafka::get<index>(
          std::declval<logquake::kafka::ConsumerRecord&>()))> {};
