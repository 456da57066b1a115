// What runs behind a Consumer: group membership, positions and fetches, with their tasks.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "models/client/cluster_client.h"
#include "models/client/consumer.h"
#include "models/client/consumer_heartbeat.h"
#include "models/client/consumer_positions.h"
#include "models/client/group_membership.h"
#include "models/client/read_replicas.h"
#include "models/client/topic_pattern.h"
#include "models/groups/assignors.h"
#include "models/groups/member_memory.h"
#include "models/protocol/fetch_session_handler.h"
#include "models/protocol/list_offsets.h"
#include "sim/schedule/sync.h"

namespace logquake::kafka {

/// Shared by the consumer and its tasks, which end by themselves once it is closed.
class ConsumerCore : public std::enable_shared_from_this<ConsumerCore> {
 public:
  ConsumerCore(sim::Node& node, const ConsumerConfig& config);
  /// Starts the tasks; apart from construction because they share ownership.
  void start();
  void note_unknown_setting(const std::string& setting);

  // As in Consumer.
  Outcome<> subscribe(std::vector<std::string> topics, RebalanceListener listener);
  Outcome<> subscribe_matching(const std::string& pattern, RebalanceListener listener);
  void assign_by(OwnAssignor assignor) { own_assignor_ = std::move(assignor); }
  void enforce_rebalance() {
    if (group_) group_->request_rejoin();
  }
  std::optional<std::int64_t> current_lag(const TopicPartition& partition) const {
    return positions_.lag(partition);
  }
  std::vector<std::string> subscription() const { return {topics_.begin(), topics_.end()}; }
  Outcome<> assign(const std::vector<TopicPartition>& partitions);
  void unsubscribe();
  ConsumerGroupMetadata group_metadata() const { return group_metadata_; }
  std::vector<TopicPartition> assignment() const { return positions_.assigned(); }
  Outcome<std::vector<ConsumerRecord>> poll(Duration timeout);
  Outcome<> seek(const TopicPartition& partition, Offset offset);
  Outcome<> seek_by(const TopicPartition& partition, OffsetReset policy);
  Outcome<> set_paused(const std::vector<TopicPartition>& partitions, bool paused);
  Outcome<Offset> position(const TopicPartition& partition);
  Outcome<> commit(const std::optional<Offsets>& offsets);
  Outcome<> commit_async(const std::optional<Offsets>& offsets, CommitCallback callback);
  Outcome<Offsets> committed(const std::vector<TopicPartition>& partitions);
  Outcome<std::map<TopicPartition, Offset>> list_offsets(
      const std::vector<TopicPartition>& partitions, Timestamp timestamp);
  Outcome<std::map<TopicPartition, OffsetAndTimestamp>> offsets_for_times(
      const std::map<TopicPartition, Timestamp>& times);
  Outcome<std::int32_t> partitions_for(const std::string& topic);
  void close(Duration timeout);
  void abandon();  // without blocking

 private:
  enum class Mode : std::uint8_t { idle, subscribed, assigned };
  /// Defects; right as they stand.
  struct Mistakes {
    bool commits_before_delivery = false;
    bool never_polls = false;
    bool keeps_revoked = false;
    bool assigns_at_once = false;
    bool resets_at_new_leader = false;
    bool sticks_at_any_price = false;
    std::vector<TopicPartition> still_read{};  // of what it says it has given up
    std::optional<Uuid> late_topic{};
  };
  struct AsyncCommit {
    Offsets offsets{};
    CommitCallback callback{};
    std::optional<Outcome<>> result{};  // once it is known
    bool is_expired = false;            // it fails, unless it is already being sent
  };
  // One broker: the task that resets, validates and fetches there.
  struct Link {
    explicit Link(sim::Node& node) : work(node, "partitions to fetch") {}
    BrokerId broker{};
    FetchSessionHandler session{};
    sim::Signal work;
  };

  // Tasks.
  void keep_metadata();
  void keep_offsets();
  void keep_committing();
  void fetch_from(Link& link);

  // Group.
  Outcome<> keep_group();
  std::vector<JoinGroupProtocol> offered_protocols() const;
  std::vector<TopicPartition> owned() const;  // as a member
  void prepare_join();
  void prepare_leave();
  void commit_before_revocation();
  void revoke(const std::vector<TopicPartition>& revoked);
  void lose_partitions();
  Outcome<> take_assignment();
  void start_reading(const std::vector<TopicPartition>& assigned,
                     const std::vector<TopicPartition>& added);
  void leave_group(Duration timeout);
  void watch_topics_of(const std::vector<JoinGroupMember>& members);
  std::map<std::string, Bytes> assign_members(const std::string& protocol,
                                              const std::vector<JoinGroupMember>& members);
  std::map<std::string, Bytes> assign_by_own(const std::vector<JoinGroupMember>& members);
  std::map<std::string, std::int32_t> partition_counts(const std::set<std::string>& topics) const;
  void commit_automatically();
  void settle_next_commit();
  void tell_commits();
  void await_async_commits(Duration timeout);

  // With group.protocol=consumer.
  void extract_remote_regex();
  void run_heartbeats();
  Outcome<> keep_consumer_group();
  ConsumerHeartbeat::Owned named_target();
  void reconcile();

  // Positions and fetches; whether something was done, nothing where it failed.
  std::vector<TopicPartition> led_by(BrokerId broker,
                                     const std::vector<TopicPartition>& partitions) const;
  /// What is to be fetched there now: what it leads, or what leaders have sent us to it for.
  std::vector<TopicPartition> fetched_from(BrokerId broker) const;
  bool fetches_from(BrokerId broker) const;
  bool is_fetched_from(BrokerId broker, const TopicPartition& partition) const;
  /// Whether the answer is about where to read, and no more.
  bool is_sent_elsewhere(BrokerId broker, const TopicPartition& partition,
                         const FetchPartitionResult& result);
  std::optional<bool> reset_positions(BrokerId broker, BrokerConnection& connection);
  std::optional<bool> validate_positions(BrokerId broker, BrokerConnection& connection);
  std::optional<bool> fetch(Link& link, BrokerConnection& connection);
  using ListedOffsets = std::map<TopicPartition, ListOffsetsPartitionResult>;
  Outcome<ListedOffsets> look_up_offsets(const std::map<TopicPartition, Timestamp>& wanted);
  Outcome<ListedOffsets> look_up_once(const std::map<TopicPartition, Timestamp>& wanted);
  void follow_metadata();
  void tell_changes();
  void wake();
  void want_topics();
  bool reads(const std::string& topic) const;
  void match_topics();
  void forget_pattern();

  sim::Node& node_;
  ConsumerConfig config_;
  ClusterClient cluster_;
  ConsumerPositions positions_;
  ReadReplicas read_replicas_;
  Mistakes mistakes_;
  sim::Signal changed_;                      // what poll() waits for
  std::unique_ptr<GroupMembership> group_;   // none without group.id
  std::vector<const Assignor*> assignors_;   // offered, the first liked best
  std::optional<OwnAssignor> own_assignor_;  // offered instead
  RebalanceProtocol protocol_ = RebalanceProtocol::eager;
  MemberMemory memory_;
  std::unique_ptr<ConsumerHeartbeat> heartbeat_;  // only with group.protocol=consumer
  std::string remote_regex_;
  ConsumerGroupMetadata group_metadata_;
  Mode mode_ = Mode::idle;
  std::set<std::string> topics_;         // subscribed
  std::optional<TopicPattern> pattern_;  // by which topics_ are chosen
  bool has_matched_ = false;             // the pattern has met the cluster's topics
  std::set<std::string> joined_topics_;  // as the group was told
  std::set<std::string> group_topics_;   // of all members, while this one leads
  std::map<std::string, std::int32_t> assigned_counts_;
  RebalanceListener listener_;
  bool is_prepared_ = false;  // gave up what it had to for the join under way
  Instant next_auto_commit_{};
  std::optional<Offsets> to_commit_;
  std::deque<AsyncCommit> async_commits_;  // in their order; their callbacks are not told yet
  sim::Signal commit_wanted_;
  sim::Signal offsets_wanted_;
  std::map<TopicPartition, std::int64_t> sessions_;
  std::map<BrokerId, std::unique_ptr<Link>> links_;  // never removed: tasks refer to them
  // Records have come that no poll() has looked at: it alone lets the next fetches go, so that
  // these ask for all partitions and not for those without records only (K: AbstractFetch).
  bool has_news_ = false;
  bool is_in_on_assigned_ = false;
  bool is_closed_ = false;
};

}  // namespace logquake::kafka
