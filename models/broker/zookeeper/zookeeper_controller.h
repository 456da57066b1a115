// The controller in ZooKeeper mode: the broker's registration, the election, and, while it is the
// active one, the carrying out of controller.h's rules. One event loop, one event at a time.
// Source: K-CTL-3 to 17, Z-KZ-3 to 11.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "models/broker/config.h"
#include "models/broker/controller/controller.h"
#include "models/broker/metadata/local_controller.h"
#include "models/broker/zookeeper/control_channels.h"
#include "models/broker/zookeeper/zookeeper_store.h"
#include "models/protocol/alter_partition.h"
#include "models/protocol/create_partitions.h"
#include "models/protocol/elect_leaders.h"
#include "models/zookeeper/wire/watch_event.h"
#include "sim/node.h"
#include "sim/schedule/sync.h"

namespace logquake::kafka {

/// Owned by the broker's main task, which outlives the tasks that start() spawns.
class ZookeeperController : public LocalController {
 public:
  struct Settings {
    BrokerId self;
    BrokerEndpoint endpoint;
    bool auto_leader_rebalance = true;
    std::int32_t imbalance_percentage = 10;
    Duration imbalance_check_interval = 300s;
    Duration socket_timeout = 30s;
    bool unclean_by_default = false;   // unclean.leader.election.enable of the broker
    bool watches_directories = false;  // where a broker may outlive one
  };
  ZookeeperController(sim::Node& node, ZookeeperStore& store, Settings settings);
  ZookeeperController(const ZookeeperController&) = delete;
  ZookeeperController& operator=(const ZookeeperController&) = delete;

  /// Registers the broker; waits for at most `patience` while an earlier life's znode is still
  /// there (Kafka's brokers do not wait). Blocks. Errors: node_exists (another session owns the
  /// znode: an earlier life's, or somebody else uses this broker id), session_expired.
  zookeeper::Status register_broker(Duration patience);
  /// The broker is registered under this epoch: what register_broker() finds out by itself.
  void note_registration(BrokerEpoch epoch);
  /// Spawns the event loop, which begins with an election.
  void start();
  /// Moves a broker's leaderships to others and takes it out of every ISR, so that it can stop
  /// without anybody waiting (K-CTL-14). Blocks until its turn has come.
  ControlledShutdownResponse shut_down(const ControlledShutdownRequest& request);
  /// Stores the ISRs that a leader asks for, and tells all brokers (K-ISR-6). Blocks likewise.
  AlterPartitionResponse alter(const AlterPartitionRequest& request);
  // ---- admin operations: administration.cc ----
  Outcome<std::int32_t> grow(const CreatePartitionsTopic& wanted, bool validate_only) override;
  Elections elect(ElectionType type, const std::set<TopicPartition>& partitions) override;
  std::map<TopicPartition, Outcome<>> reassign(
      const std::map<TopicPartition, std::optional<Replicas>>& targets) override;
  std::optional<std::map<TopicPartition, ReplicaAssignment>> reassignments() override;

  /// This broker has heard of new settings of a topic, or, without a name, of all: if it is the
  /// controller, it elects by them (K-REP-41). Does not block.
  void note_settings(const std::string& topic, bool unclean_by_default);
  /// What the ZooKeeper client's watcher is to call. Blocks while an expired session is replaced.
  void on_watch_event(const zookeeper::WatchEvent& event);

  bool is_active() const override { return active_.has_value(); }
  /// Whom this broker believes to be the controller; -1 for nobody.
  BrokerId controller_id() const { return controller_id_; }
  /// The czxid of the last registration (K-CTL-3).
  BrokerEpoch broker_epoch() const override { return broker_epoch_; }

 private:
  enum class Kind : std::uint8_t {
    startup,
    controller_changed,  // /controller has other content
    reelect,             // /controller is gone
    brokers_changed,
    topics_changed,
    deletions_changed,
    isr_changed,  // by a leader itself
    isr_altered,  // by this controller
    replicas_deleted,
    directory_failed,
    replicas_offline,
    rebalance,
    settings_changed,
    asked,
    expired,
    registered_anew,
  };
  struct Event {
    Kind kind{};
    sim::EventId cause;
  };
  /// What somebody asked for and waits for: an administrator, a leader, a broker that stops.
  struct Asked {
    std::function<void()> deed;
    std::optional<bool> was_done;  // no: this is not the controller
  };
  /// What an active controller has beyond what every broker has.
  struct Active {
    Active(BrokerId self, ControllerTerm won) : term(won), rules(self, won.epoch) {}
    ControllerTerm term;
    Controller rules;
    std::map<std::string, std::set<BrokerId>>
        deleting;                       // topics, and who has yet to delete its replicas
    std::set<std::string> fresh{};      // topics whose first leaders are not all stored yet
    std::vector<std::string> listed{};  // as last seen, each known to the rules; empty: look at all
    std::set<TopicPartition> gone_offline{};  // on some broker; nobody has been told yet
  };
  /// Defects; right as they stand.
  struct Mistakes {
    bool resigns_late = false;
    bool hands_over_hastily = false;
    bool watches_late = false;
    bool reads_early = false;                             // before it has won the election
    std::map<TopicPartition, LeaderAndIsr> read_early{};  // the states that it then goes by
  };
  /// Whether a step went well; if not, the event is over.
  enum class [[nodiscard]] Step : bool{failed, done};

  void run();
  void put(Kind kind);
  void process(Kind kind);
  Step failed(const zookeeper::Error& error);

  void elect();
  /// What a controller must not go by: the partition states as they are before the election.
  Step read_early();
  Step take_over();
  Step check_controller();
  void resign(std::string_view why);

  Step on_brokers_changed();
  Step on_topics_changed();
  Step settle_fresh();
  Step on_isr_changed();
  Step on_rebalance();
  Step learn_topics(zookeeper::Watch watch);
  Step learn_topic(const std::string& name, std::vector<TopicPartition>& partitions);
  Step learn_states(const std::vector<TopicPartition>& partitions);
  /// Stores what is planned until nothing is left to change; adds what changed.
  using Plan = std::function<std::vector<StateChange>()>;
  Step carry_out(const Plan& plan, std::set<TopicPartition>& changed,
                 std::set<TopicPartition>& created);
  /// The same for every partition whose state does not fit the brokers that are alive.
  Step settle(std::set<TopicPartition>& changed, std::set<TopicPartition>& created);
  Step store(const std::vector<StateChange>& plan, std::set<TopicPartition>& changed,
             std::set<TopicPartition>& created, bool& conflicted);
  /// carry_out(), then tells the brokers.
  Step carry_out_and_tell(const Plan& plan);
  // topic_deletion.cc
  Step on_deletions_changed();
  Step resume_deletions();
  void on_stopped(BrokerId broker, const StopReplicaRequest& request,
                  const StopReplicaResponse& response);
  Step on_replicas_deleted();
  // offline_replicas.cc
  Step on_directory_failed();
  void on_roles_taken(BrokerId broker, const LeaderAndIsrResponse& response);
  Step on_replicas_offline();
  // leaving_broker.cc
  ControlledShutdownResponse let_go(const ControlledShutdownRequest& request);
  // isr_changes.cc
  AlterPartitionResponse alter_now(const AlterPartitionRequest& request);
  Outcome<LeaderAndIsr> store_isr(const TopicPartition& partition, BrokerId leader,
                                  const AlterPartitionPartition& asked,
                                  std::set<TopicPartition>& changed);

  // administration.cc
  /// Runs `deed` as an event of the active controller; whether it was one, and still is.
  bool in_turn(std::function<void()> deed);
  void on_asked();
  void refuse_asked();
  static Error not_controller();
  Error answer_to(const zookeeper::Error& error);
  Outcome<std::int32_t> grow_now(const CreatePartitionsTopic& wanted, bool validate_only);
  Step store_assignment(const TopicPartition& partition, const ReplicaAssignment& assignment);
  /// One step on the partition's way, the last one where all of the target have caught up.
  Step advance_move(const TopicPartition& partition, const ReplicaAssignment& next);
  Step finish_move(const TopicPartition& partition, const Replicas& target,
                   const Replicas& leaving);
  Step remove_replicas(const TopicPartition& partition, const Replicas& leaving);
  /// Looks at all that is on its way: what has arrived, and what `newcomers` are to have.
  Step continue_moves(const std::set<BrokerId>& newcomers = {});
  // changed_settings.cc
  Step on_settings_changed();
  zookeeper::Result<bool> allows_unclean(const std::string& topic);

  void state_live_brokers();

  sim::Node& node_;
  ZookeeperStore& store_;
  Settings settings_;
  ControlChannels channels_;
  std::deque<Event> events_;
  std::deque<std::shared_ptr<Asked>> asked_;  // one for each such event
  std::set<std::string> reconfigured_;  // topics whose settings the controller has yet to read
  sim::Signal changed_;
  Mistakes mistakes_;
  BrokerEpoch broker_epoch_ = no_broker_epoch;
  BrokerId controller_id_ = no_broker;
  std::optional<Active> active_;
};

}  // namespace logquake::kafka
