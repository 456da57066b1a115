#include "scenarios/kafka/checkers/kraft_partitions.h"

#include <algorithm>

#include "models/broker/metadata/control_plane.h"
#include "models/broker/replication_facts.h"
#include "sim/base/phrase.h"
#include "sim/base/setting_values.h"

namespace logquake::kafka::kraft::checks {
namespace {

bool is_subset(const Replicas& some, const Replicas& all) {
  return std::ranges::all_of(some, [&](BrokerId id) { return has(all, id); });
}

struct PartitionRecordRules {
  const MetadataState& state;  // with the brokers and settings of the whole batch
  const ControllerDecided& decided;
  const sim::Payload& request;
  const PartitionRecord& after;
  scenario::Findings& findings;

  void require(bool holds, const char* clause, const char* what) const {
    if (holds || !findings.violations().empty()) return;
    findings.violation(
        clause,
        Phrase("{}: the controller {} (leader {}, epoch {}, replicas {}, ISR {}, ELR {})",
               after.id(), what, after.leader, after.leader_epoch, text_of_list(after.replicas),
               text_of_list(after.isr), text_of_list(after.elr)));
  }

  bool has_elr() const { return decided.config.release.features.eligible_leader_replicas; }

  /// The active replicas among `candidates`, in the order of the assignment.
  Replicas electable(const Replicas& candidates) const {
    auto found = after.replicas;
    std::erase_if(found, [&](BrokerId id) { return !has(candidates, id) || !state.is_active(id); });
    return found;
  }

  /// K-REP-61, K-KR-44: the replicas that have all committed records.
  Replicas complete_replicas(const PartitionRecord& before) const {
    const auto* registration = request.as<BrokerRegistration>();
    auto found = after.replicas;
    std::erase_if(found, [&](BrokerId id) {
      return (!has(before.isr, id) && !has(before.elr, id)) ||
             (registration != nullptr && registration->broker.id == id &&
              !state.broker(id)->was_clean);
    });
    return found;
  }

  void check_creation() const {
    require(state.topics.contains(after.topic) && !after.isr.empty() &&
                after.isr == electable(after.replicas) && after.leader == after.isr.front(),
            "K-KR-40",
            "creates a partition whose ISR is not its active replicas, led by the first");
  }

  void check_change(const PartitionRecord& before) const {
    const bool is_new_epoch =
        after.leader != before.leader || !is_subset(before.replicas, after.replicas);
    require(after.partition_epoch == before.partition_epoch + 1 &&
                after.leader_epoch == before.leader_epoch + (is_new_epoch ? 1 : 0),
            "K-INV-13", "changes a partition with a wrong partition epoch or leader epoch");
    require(after.leader == no_broker ||
                (has(after.isr, after.leader) && is_subset(after.isr, after.replicas)),
            "K-INV-15", "chooses a leader outside the ISR, or an ISR outside the replicas");
    if (request.as<ConfigRecord>() != nullptr) return;
    const auto* alter = request.as<AlterPartitionRequest>();
    if (alter != nullptr) check_alteration(before, *alter);
    const bool is_last_resort = alter == nullptr && check_election(before);
    check_assignment(before);
    if (!has_elr()) return;
    const bool is_short =
        after.isr.size() < state.min_isr(after, decided.config.topic_defaults.min_insync_replicas);
    require(after.elr == (is_short && !is_last_resort
                              ? replicas_without(complete_replicas(before), after.isr)
                              : Replicas()),
            "K-REP-61", "stores an ELR that does not follow from the previous ISR and ELR");
    const BrokerId last = before.leader == no_broker ? before.last_known_leader : before.leader;
    require(after.last_known_leader == (after.leader == no_broker ? last : no_broker), "K-REP-62",
            "stores a wrong last known leader");
  }

  void check_alteration(const PartitionRecord& before, const AlterPartitionRequest& alter) const {
    const auto is_current = [&](BrokerId id, BrokerEpoch epoch) {
      return state.broker(id) != nullptr && state.broker(id)->epoch == epoch;
    };
    require(alter.broker_id == before.leader && is_current(alter.broker_id, alter.broker_epoch),
            "K-ISR-6", "accepts AlterPartition from another broker or incarnation than the leader");
    Replicas wanted;
    for (const auto& topic : alter.topics) {
      const auto asked = std::ranges::find(topic.partitions, after.index,
                                           &AlterPartitionPartition::partition_index);
      if (topic.topic_id != state.topics.at(after.topic) || asked == topic.partitions.end())
        continue;
      require(asked->leader_epoch == before.leader_epoch &&
                  asked->partition_epoch == before.partition_epoch,
              "K-ISR-6", "accepts AlterPartition for another leader epoch or partition epoch");
      for (const auto& [id, epoch] : asked->new_isr_with_epochs) {
        require(state.is_active(id) && (epoch == no_broker_epoch || is_current(id, epoch)),
                "K-ISR-6", "accepts an ineligible replica into the ISR");
        if (has(after.replicas, id)) wanted.push_back(id);
      }
    }
    require(after.isr == wanted, "K-ISR-6", "stores another ISR than the leader asked for");
  }

  bool allows_unclean() const {
    const auto* election = request.as<ElectLeader>();
    return election != nullptr
               ? election->is_unclean
               : boolean_value(state.setting_of(after.topic, "unclean.leader.election.enable"))
                     .value_or(decided.config.topic_defaults.unclean_leader_election_enable);
  }

  /// Whether the leader comes from neither the ISR nor the ELR.
  bool check_election(const PartitionRecord& before) const {
    const auto in_sync = electable(before.isr);
    // The timer's preferred elections are never unclean.
    if (after.leader == no_broker && (!request.empty() || !decided.batch.brokers.empty()))
      require(!allows_unclean() || electable(after.replicas).empty(), "K-REP-63",
              "elects nobody although an unclean election is allowed");
    if (after.leader == no_broker || has(before.isr, after.leader)) {
      require(
          is_subset(after.isr, before.isr) && is_subset(in_sync, after.isr) && !after.is_unclean,
          "K-REP-40",
          "adds a replica to the ISR, or drops an active one, without being asked by the leader");
      require(after.leader == before.leader || !has(in_sync, before.leader) ||
                  after.leader == after.replicas.front(),
              "K-REP-42", "replaces an active leader by one that is not preferred");
      return false;
    }
    require(in_sync.empty() && after.isr.size() == 1, "K-REP-63",
            "elects a leader outside the ISR although the ISR is not empty");
    if (has(before.elr, after.leader)) return false;
    require(electable(before.elr).empty() &&
                (after.is_unclean ? allows_unclean()
                                  : after.leader == before.last_known_leader &&
                                        complete_replicas(before).empty()),
            "K-REP-63", "holds an unclean election that is not allowed or not needed");
    return true;
  }

  void check_assignment(const PartitionRecord& before) const {
    if (const auto* reassign = request.as<Reassign>()) {
      require(
          after.assignment().target() == reassign->target.value_or(before.assignment().origin()) &&
              is_subset(replicas_without(after.replicas, before.replicas), after.adding),
          "K-REP-43", "stores another reassignment than was asked for");
    } else if (after.assignment() != before.assignment()) {
      require(after.assignment() == ReplicaAssignment{before.assignment().target(), {}, {}} &&
                  is_subset(before.adding, after.isr),
              "K-KR-48", "completes a reassignment before all added replicas are in the ISR");
    }
  }

  // K-KR-34, K-KR-44, K-REP-63: for every partition, once a broker has come or gone.
  void check_leadership() const {
    if (after.leader != no_broker)
      return require(electable(after.isr).size() == after.isr.size(), "K-INV-85",
                     "keeps a broker in the ISR that is fenced or shutting down");
    require(electable(after.isr).empty() && electable(after.elr).empty(), "K-REP-63",
            "elects nobody although a member of the ISR or the ELR is active");
  }
};

void replay_all_but_partitions(MetadataState& state, const MetadataBatch& batch) {
  for (const auto& broker : batch.brokers) state.brokers[broker.id] = broker;
  for (const auto& topic : batch.topics) {
    state.topics.erase(topic.name);
    state.configs.erase(topic_entity(topic.name));
    std::erase_if(state.partitions,
                  [&](const auto& each) { return each.first.topic == topic.name; });
    if (!topic.id.is_none()) state.topics[topic.name] = topic.id;
  }
  for (const auto& config : batch.configs) state.configs[config.entity] = config.values();
  if (batch.next_producer_id > 0) state.next_producer_id = batch.next_producer_id;
}

}  // namespace

void replay(MetadataState& state, const MetadataBatch& batch) {
  replay_all_but_partitions(state, batch);
  for (const auto& partition : batch.partitions) state.partitions[partition.id()] = partition;
}

void check_partition_records(MetadataState& state, const ControllerDecided& decided,
                             const sim::Payload& request, scenario::Findings& findings) {
  replay_all_but_partitions(state, decided.batch);
  for (const auto& after : decided.batch.partitions) {
    const PartitionRecordRules rules{state, decided, request, after, findings};
    auto& known = state.partitions[after.id()];
    if (known.replicas.empty()) {
      rules.check_creation();
    } else {
      rules.check_change(known);
    }
    known = after;
  }
  if (decided.batch.brokers.empty()) return;
  for (const auto& [id, partition] : state.partitions)
    PartitionRecordRules{state, decided, request, partition, findings}.check_leadership();
}

}  // namespace logquake::kafka::kraft::checks
