// The cluster as its facts tell it: who leads, who is in sync, who controls, how far everybody has
// read. Settles the roles that faults name and tells what a healed cluster still waits for.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "models/broker/facts.h"
#include "models/protocol/ids.h"
#include "models/zookeeper/facts.h"
#include "scenarios/common/nodes.h"
#include "scenarios/kafka/views/doomed_topics.h"
#include "scenarios/kafka/views/transaction_log.h"
#include "scenarios/kafka/views/unheard_settings.h"
#include "sim/base/cached_map.h"
#include "sim/base/phrase.h"
#include "sim/trace/fact.h"
#include "sim/trace/kind_filter.h"

namespace logquake::scenario {

class ClusterView {
 public:
  struct Partition {
    kafka::BrokerId leader{-1};
    kafka::LeaderEpoch epoch{-1};
    std::vector<kafka::BrokerId> isr;
    std::int32_t replicas = 0;
    kafka::Offset high_watermark{};
    kafka::Offset readable{};  // as its leader has it, which may be less after a restart
    kafka::Offset log_start{};
    kafka::Offset log_end{};
    kafka::LeaderEpoch led_in{-1};  // the epoch that a leader has taken up last
    /// Its only replica lost power. No election shows that, and the loss shows only when it leads again.
    bool is_reloading = false;
    // Its leader took over once more in the same epoch, with less than it had given away: to the
    // others nothing tells their records from those that it writes now (K-REP-37).
    bool has_lost_history = false;
    bool has_had_records = false;  // committed ones, which may be lost by now
    std::map<kafka::BrokerId, kafka::Offset> replica_starts{};  // each applies retention itself
  };

  void on_fact(const sim::TraceEvent& event);

  const std::map<kafka::TopicPartition, Partition>& partitions() const {
    return partitions_.entries();
  }
  const TransactionLog& transactions() const { return *transactions_; }
  bool has_topic(std::string_view name) const { return replicas_.contains(std::string(name)); }
  std::optional<kafka::BrokerId> controller() const { return controller_; }
  /// The node of the ZooKeeper server that leads, or is alone; empty while there is none.
  const std::string& zookeeper_leader() const { return zookeeper_leader_; }
  std::optional<kafka::BrokerId> leader_of(const kafka::TopicPartition& partition) const;
  /// Brokers that serve requests in their present life.
  const std::set<kafka::BrokerId>& serving() const { return serving_; }
  const std::set<std::string>& started_databases() const { return databases_; }  // their nodes

  /// K-INV-80: partitions without a leader, or whose ISR is not all its replicas, as far as those
  /// are not `gone`.
  /// What is wrong, by partition.
  std::map<kafka::TopicPartition, Phrase> unsettled_partitions(
      const std::set<kafka::BrokerId>& gone = {}) const;
  /// K-OPS-41: brokers that serve and have not heard of settings that were changed meanwhile.
  std::vector<Phrase> unheard_settings() const { return settings_.lines(); }
  /// Whether each partition could go on without the brokers of `gone`: one of the others is in
  /// sync and serves, and `min_insync` replicas are left (K-REP-40).
  bool can_spare(const std::set<kafka::BrokerId>& gone, int min_insync) const;
  /// Whether the partition is the one of __consumer_offsets that the group's records live in.
  bool coordinates(const kafka::TopicPartition& partition, const std::string& group) const;
  /// Partitions whose every replica in sync is in `gone`, and what their ISR is (K-REP-40).
  std::map<kafka::TopicPartition, std::vector<kafka::BrokerId>> orphaned_by(
      const std::set<kafka::BrokerId>& gone) const;
  /// Below which offset `group` (or, without a group, the client) has read the partition, or begins
  /// after it by its settings.
  kafka::Offset delivered(const std::string& group, const kafka::TopicPartition& partition) const;
  /// The same for a group that reads again whatever its transactions have not committed.
  kafka::Offset committed_in_transactions(const std::string& group,
                                          const kafka::TopicPartition& partition) const;
  /// The offset from which the group has yet to commit.
  kafka::Offset committed(const std::string& group, const kafka::TopicPartition& partition) const;
  /// Below which offset a sink has put the partition's records, or left them out.
  kafka::Offset put(const kafka::TopicPartition& partition) const;
  /// What sinks have yet to put of these topics: a line for each partition.
  std::map<kafka::TopicPartition, Phrase> sinks_behind(
      const std::vector<std::string>& topics) const;
  /// The machine of the group's member that has the partition; empty where none has.
  std::string reader_of(const std::string& group, const kafka::TopicPartition& partition) const;
  /// Whether the client that came to life last on the machine knows of no broker but those of
  /// `gone`: it never asks the bootstrap servers again (K-CON-13).
  bool is_stranded(const std::string& machine, const std::set<kafka::BrokerId>& gone) const;

  /// Whether somebody has won an election, lives, and has not resigned.
  bool has_controller() const { return !in_office_.empty(); }
  /// Those of all topics that are neither Kafka's own nor being deleted, with their high watermarks.
  std::map<kafka::TopicPartition, kafka::Offset> partitions_of_users() const;

 private:
  void note_commits();
  void note_commit(const kafka::OffsetCommitted& commit);
  /// A leader took over with less than was committed.
  struct Loss {
    std::set<kafka::BrokerId> rewritten;          // whose logs are not what they were before
    std::map<std::string, kafka::Offset> read{};  // before, by reader
    kafka::Offset put{};                          // before, by sinks
  };

  void note_isr(const kafka::TopicPartition& partition, kafka::LeaderEpoch epoch,
                const std::vector<kafka::BrokerId>& isr);
  void note_stored_state(const zookeeper::ZnodeChanged& changed);
  void take_untold_elections();
  void read_fact(const sim::TraceEvent& event);
  void on_client_fact(const sim::TraceEvent& event);
  bool on_administration(const sim::TraceEvent& event);
  bool is_under_way(const kafka::TopicPartition& partition,
                    const std::set<kafka::BrokerId>& gone) const;
  void take_over(const kafka::BecameLeader& fact);
  void note_rewritten(const kafka::TopicPartition& partition, kafka::BrokerId broker);
  void take_back(const kafka::BecameLeader& fact);
  std::int32_t replicas_of(const kafka::TopicPartition& partition) const;

  CachedMap<kafka::TopicPartition, Partition> partitions_;
  std::map<std::string, std::int32_t> replicas_;  // by topic
  /// Where a partition is to be, once it was assigned anew (K-REP-43).
  struct Assigned {
    std::vector<kafka::BrokerId> target;
    bool is_moving = false;
    bool has_arrived = false;  // all but the last write is done
  };
  std::map<kafka::TopicPartition, Assigned> assigned_;
  std::map<kafka::TopicPartition, std::string>
      stored_;  // states in ZooKeeper, since the last controller came
  zookeeper::Zxid stored_up_to_{};
  UnheardSettings settings_;
  CachedMap<std::pair<std::string, kafka::TopicPartition>, kafka::Offset> delivered_;
  sim::KindFilter kinds_;
  std::map<std::pair<std::string, kafka::TopicPartition>, kafka::Offset> read_before_loss_;
  std::multimap<kafka::TopicPartition, Loss> losses_;
  std::map<std::pair<std::string, kafka::TopicPartition>, std::string>
      readers_;                                         // by group and partition
  std::map<kafka::TopicPartition, kafka::Offset> put_;  // by sinks
  struct Client {
    std::string id;
    std::vector<kafka::BrokerId> brokers;  // that it knows
  };
  std::map<std::string, Client> clients_;  // the latest of each machine
  std::optional<kafka::BrokerId> controller_;
  std::set<kafka::BrokerId> serving_;
  std::set<std::string> databases_;
  std::string zookeeper_leader_;
  std::set<kafka::BrokerId> in_office_;  // as they believe: a paused one may be wrong
  DoomedTopics doomed_;
  std::map<std::pair<std::string, kafka::TopicPartition>, kafka::Offset> transacted_;
  struct Commits {
    kafka::Offset offset{};
    std::set<kafka::Offset> given_up;  // by the consumer
    kafka::Offset set_while_idle{};    // the last commit while no member had the partition
    sim::EventId newest_transaction{};
  };
  CachedMap<std::pair<std::string, kafka::TopicPartition>, Commits>
      commits_;  // by group and partition
  sim::SharedView<TransactionLog> transactions_;
};

}  // namespace logquake::scenario
