// The controller's rules: which partition is led by whom as brokers come and go, and what every
// broker has to be told. Pure: what ZooKeeper holds comes in, changes to store and requests to send
// come out (zookeeper_controller.h carries them). Source: K-CTL-6 to 18, K-REP-40 to 42.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "models/broker/metadata/cluster_metadata.h"
#include "models/broker/metadata/placement.h"
#include "models/broker/metadata/reassignment.h"
#include "models/protocol/control.h"
#include "models/protocol/elect_leaders.h"
#include "models/protocol/errors.h"
#include "models/protocol/ids.h"
#include "sim/base/time.h"

namespace logquake::kafka {

/// A broker that is registered; its epoch is the czxid of its znode (K-CTL-3).
struct LiveBroker {
  BrokerEpoch epoch;
  BrokerEndpoint endpoint;
  bool operator==(const LiveBroker&) const = default;
};

/// A new state that is to be stored for one partition.
struct StateChange {
  TopicPartition partition;
  LeaderAndIsr state;  // `version` is that which the znode must still have; unused for a creation
  bool is_creation = false;
  bool is_unclean = false;
  bool operator==(const StateChange&) const = default;
};

/// What one broker is to be sent, in this order (K-CTL-8).
struct Orders {
  std::optional<LeaderAndIsrRequest> leader_and_isr;
  std::optional<UpdateMetadataRequest> update_metadata;
  std::optional<StopReplicaRequest> stop_replica;
};
using OrdersOf = std::map<BrokerId, Orders>;

/// The first leader: the first replica that is alive; in sync are all that are (K-CTL-16). Nothing
/// while none is.
std::optional<LeaderAndIsr> initial_state(const Replicas& replicas, std::span<const BrokerId> live);

/// What has to become of a partition when these brokers are alive: a new leader if its own is gone,
/// an ISR without the dead (K-REP-40, K-REP-41, K-CTL-13). Nothing if it may stay as it is. The
/// leader epoch of the result is one higher; version and controller epoch are the current state's.
struct NextState {
  LeaderAndIsr state;
  bool is_unclean = false;
};
std::optional<NextState> next_state(const LeaderAndIsr& current, const Replicas& replicas,
                                    std::span<const BrokerId> live, bool unclean_allowed);

/// The preferred replica takes over if it is alive and in sync and does not lead already
/// (K-REP-42).
std::optional<LeaderAndIsr> preferred_state(const LeaderAndIsr& current, const Replicas& replicas,
                                            std::span<const BrokerId> live);

/// place_replicas() for brokers without racks, at least as many as replicas.
std::vector<Replicas> assign_replicas(std::span<const BrokerId> brokers, std::int32_t partitions,
                                      std::int32_t replication_factor, std::size_t start,
                                      std::size_t shift, std::int32_t first_partition = 0);

/// What an active controller knows, and what follows from it. One life per controller epoch.
class Controller {
 public:
  Controller(BrokerId self, ControllerEpoch epoch) : self_(self), epoch_(epoch) {}

  // ---- what it learns ----
  void set_broker(BrokerId id, LiveBroker broker) { brokers_[id] = std::move(broker); }
  void remove_broker(BrokerId id) {
    brokers_.erase(id);
    shutting_down_.erase(id);
    offline_.erase(id);
  }
  /// The broker is about to stop: it is still there, and gets no leadership any more (K-CTL-14).
  void begin_shutdown(BrokerId id) { shutting_down_.insert(id); }
  void set_topic(const std::string& topic, TopicAssignment assignment, bool unclean_allowed);
  /// Whether somebody out of sync may lead where nobody else is left.
  void allow_unclean(const std::string& topic, bool is_allowed);
  void forget_topic(const std::string& topic);
  void set_state(const TopicPartition& partition, const LeaderAndIsr& state);
  void mark_for_deletion(const std::string& topic) { deleting_.insert(topic); }

  // ---- what it wants stored ----
  /// Every partition whose state does not fit the brokers that are alive. Topics being deleted are
  /// left alone.
  std::vector<StateChange> plan() const;
  /// The same for these topics only: where no broker has come or gone, the others fit.
  std::vector<StateChange> plan(const std::set<std::string>& topics) const;
  /// Preferred replicas to hand leadership back to, if more than `imbalance_percentage` of the
  /// partitions a broker is preferred for are led by others (K-REP-42).
  std::vector<StateChange> plan_preferred(std::int32_t imbalance_percentage) const;
  /// Hands what a broker leads that is shutting down to the first replica that is alive, in sync
  /// and stays; what nobody can take over is left alone (K-CTL-14).
  std::vector<StateChange> plan_handover(BrokerId leaving, bool only_in_sync = true) const;
  /// Takes it out of the ISRs of what others lead.
  std::vector<StateChange> plan_departure(BrokerId leaving) const;
  /// What it leads still although there are other replicas.
  std::vector<TopicPartition> still_led_by(BrokerId leaving) const;
  /// Topics marked for deletion none of whose partitions is on its way (K-CTL-17).
  std::vector<std::string> deletable_topics() const;

  // ---- log directories that fail: offline_replicas.cc ----
  /// The broker lives, but this replica counts as dead until it registers anew; whether that is
  /// news (K-CTL-19).
  bool mark_offline(BrokerId broker, const TopicPartition& partition);
  /// LeaderAndIsr for all that it hosts: its answer tells what is offline.
  void tell_hosted(OrdersOf& orders, BrokerId broker) const;

  // ---- what leaders ask for: isr_changes.cc ----
  /// Null for an id that no topic has.
  const std::string* topic_with(const Uuid& id) const;
  /// What is to be stored for a leader that wants this state; the current one where it says so
  /// already. Errors: those of K-ISR-6.
  Outcome<LeaderAndIsr> altered(const TopicPartition& partition, LeaderAndIsr wanted) const;

  // ---- what administrators ask for: administration_rules.cc ----
  /// Errors: ELECTION_NOT_NEEDED, PREFERRED_LEADER_NOT_AVAILABLE, ELIGIBLE_LEADERS_NOT_AVAILABLE,
  /// UNKNOWN_TOPIC_OR_PARTITION, INVALID_TOPIC_EXCEPTION (the topic is being deleted).
  Outcome<StateChange> elect(ElectionType type, const TopicPartition& partition) const;
  /// The topic has more partitions than before.
  void grow(const std::string& topic, TopicAssignment assignment);
  /// Without replicas where there is no such partition.
  ReplicaAssignment assignment(const TopicPartition& partition) const;
  void assign(const TopicPartition& partition, const ReplicaAssignment& assignment);
  /// Partitions that are on their way to other brokers.
  std::vector<TopicPartition> moving() const;
  /// The partition on its way to `target`, or, without, back where it came from. Errors:
  /// INVALID_REPLICA_ASSIGNMENT, NO_REASSIGNMENT_IN_PROGRESS, UNKNOWN_TOPIC_OR_PARTITION.
  Outcome<ReplicaAssignment> reassigned(const TopicPartition& partition,
                                        const std::optional<Replicas>& target) const;
  std::vector<StateChange> plan_new_epoch(const TopicPartition& partition) const;
  /// One of `target` leads from now on; nothing where nobody can (reassignment.h).
  std::vector<StateChange> plan_arrival(const TopicPartition& partition,
                                        const Replicas& target) const;
  std::vector<StateChange> plan_removal(const TopicPartition& partition,
                                        const Replicas& leaving) const;
  /// LeaderAndIsr to all who have the partition or are to have it, and the news to everybody.
  void tell_newly_assigned(OrdersOf& orders, const TopicPartition& partition) const;
  /// StopReplica with deletion.
  void tell_removal(OrdersOf& orders, const TopicPartition& partition,
                    const Replicas& leaving) const;

  // ---- what brokers are to be told ----
  /// Changed partitions: LeaderAndIsr to their live replicas, UpdateMetadata to all live brokers.
  void tell_changed(OrdersOf& orders, const std::set<TopicPartition>& changed,
                    const std::set<TopicPartition>& created = {}) const;
  /// StopReplica without deletion for all that the broker follows.
  void tell_to_stop_following(OrdersOf& orders, BrokerId leaving) const;
  /// As tell_changed(), but for LeaderAndIsr to the broker itself, which would follow again.
  void tell_departure(OrdersOf& orders, const std::set<TopicPartition>& changed,
                      BrokerId leaving) const;
  /// UpdateMetadata alone, for partitions whose leaders changed the ISR (K-ISR-9).
  void tell_metadata(OrdersOf& orders, const std::set<TopicPartition>& changed) const;
  /// Newcomers get all they host and all metadata, the others the list of the living (K-CTL-13).
  void tell_newcomers(OrdersOf& orders, const std::set<BrokerId>& newcomers) const;
  /// Everything to everybody: after winning the election (K-CTL-6).
  void tell_everything(OrdersOf& orders) const;
  /// The topic is being deleted: leader -2 to all, StopReplica with deletion to its replicas
  /// (K-CTL-17).
  void tell_deletion(OrdersOf& orders, const std::string& topic) const;

  ControllerEpoch epoch() const { return epoch_; }
  const std::map<BrokerId, LiveBroker>& brokers() const { return brokers_; }
  const std::map<std::string, TopicAssignment>& topics() const { return topics_; }
  const std::set<std::string>& topics_to_delete() const { return deleting_; }
  std::vector<BrokerId> live() const;
  Racks racks() const;
  const LeaderAndIsr* state(const TopicPartition& partition) const;
  /// Nothing for an unknown partition.
  const Replicas* replicas(const TopicPartition& partition) const;

 private:
  Orders& orders_of(OrdersOf& orders, BrokerId broker) const;
  StateChange changed(const TopicPartition& partition, LeaderAndIsr state) const;
  void plan_topic(const std::string& topic, const TopicAssignment& assignment,
                  std::vector<StateChange>& changes) const;
  void add_leader_and_isr(OrdersOf& orders, BrokerId to, const TopicPartition& partition,
                          bool is_new) const;
  void add_metadata(OrdersOf& orders, BrokerId to, const TopicPartition& partition,
                    bool is_deletion) const;
  void add_live_brokers(OrdersOf& orders, BrokerId to) const;
  void add_stop(OrdersOf& orders, BrokerId to, const TopicPartition& partition, LeaderEpoch epoch,
                bool is_deletion) const;
  /// Those of live() that may be given a leadership.
  std::vector<BrokerId> staying() const;
  /// Of these brokers those whose replica of the partition is not offline.
  std::vector<BrokerId> online(std::vector<BrokerId> brokers,
                               const TopicPartition& partition) const;
  bool is_online(BrokerId broker, const TopicPartition& partition) const;
  /// Calls `each` with what a controlled shutdown acts on: the partitions of `broker` that have
  /// other replicas and a state, and are not being deleted.
  template <class Each>
  void for_shared_partitions(BrokerId broker, Each each) const;

  BrokerId self_;
  ControllerEpoch epoch_;
  std::map<BrokerId, LiveBroker> brokers_;
  std::set<BrokerId> shutting_down_;  // Invariant: all of them are in brokers_, until they are gone
  std::map<BrokerId, std::set<TopicPartition>> offline_;
  std::map<std::string, TopicAssignment> topics_;
  std::map<TopicPartition, LeaderAndIsr> states_;
  std::set<std::string> unclean_topics_;
  std::set<std::string> deleting_;
};

}  // namespace logquake::kafka
