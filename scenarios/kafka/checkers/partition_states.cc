// ZooKeeper mode: checks the controller's decisions and requests against the partition states that
// ZooKeeper has accepted.
#include <algorithm>
#include <map>
#include <set>

#include "harness/scenario/step_checker.h"
#include "models/broker/facts.h"
#include "models/broker/metadata/reassignment.h"
#include "models/broker/zookeeper/zookeeper_schema.h"
#include "models/protocol/alter_partition.h"
#include "models/protocol/control.h"
#include "models/protocol/partition_reassignments.h"
#include "models/protocol/request_steps.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/common/disk_damage.h"
#include "scenarios/common/nodes.h"
#include "scenarios/kafka/checkers/broker_steps.h"
#include "scenarios/zookeeper/views/first_told.h"
#include "sim/base/contains.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::kafka::checks {
namespace {

using scenario::Findings;

class PartitionStatesAreValid : public scenario::StepChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<RequestTaken, RequestHandled, zookeeper::ZnodeCreated,
                       zookeeper::ZnodeChanged, LiveBrokersChanged, LeaderElected, IsrAltered,
                       ReplicasAssigned, sim::NodeLostDisk, sim::FaultStruck>();
    if (const auto* handled = event.as<RequestHandled>()) return check_request(*handled, findings);
    if (const auto* taken = event.as<RequestTaken>()) return note_reassignments(*taken);
    if (told_.is_gap(event)) {
      is_complete_ = false;
      for (auto& [id, history] : partitions_) history.is_latest_known = false;
    } else if (const auto* created = event.as<zookeeper::ZnodeCreated>()) {
      if (told_.is_news(event.node_name, created->zxid))
        store(created->path, 0, created->data, findings);
    } else if (const auto* changed = event.as<zookeeper::ZnodeChanged>()) {
      if (told_.is_news(event.node_name, changed->zxid))
        store(changed->path, changed->version, changed->data, findings);
    } else if (const auto* brokers = event.as<LiveBrokersChanged>()) {
      live_[event.node] = brokers->live;
    } else if (const auto* elected = event.as<LeaderElected>()) {
      check_election(*elected, live_[event.node], findings);
    } else if (const auto* altered = event.as<IsrAltered>()) {
      if (!replicas_without(altered->isr, live_[event.node]).empty())
        findings.violation(
            "K-ISR-6",
            Phrase("{}: the controller accepts the ISR {} with a broker that is not alive",
                   altered->partition, text_of_list(altered->isr)));
    } else if (const auto* assigned = event.as<ReplicasAssigned>()) {
      check_assignment(*assigned, findings);
    } else if (const auto* lost = event.as<sim::NodeLostDisk>()) {
      note_damage(lost->node);
    } else if (const auto* fault = event.as<sim::FaultStruck>();
               fault != nullptr && scenario::DiskDamage::is_lie(*fault)) {
      for (const auto& node : fault->nodes) note_damage(node);
    }
  }

  void at_end(const scenario::Ending& /*ending*/, Findings& findings) override {
    if (changes_ > 0)
      findings.promise(
          "K-REP-40",
          Phrase("{} partition states, each a valid successor of the one before", changes_));
  }

 private:
  struct History {
    std::vector<LeaderAndIsr> states;  // also those of earlier topics of that name
    bool is_latest_known = false;
    Replicas catching_up;  // being added, and never in the ISR since
  };

  // A ZooKeeper that has lost transactions uses their zxids and versions again.
  void note_damage(std::string_view node) {
    if (scenario::broker_of_node(node)) return;
    is_damaged_ = true;
    is_complete_ = false;
  }

  void note_reassignments(const RequestTaken& taken) {
    const auto* request = taken.request.body.as<AlterPartitionReassignmentsRequest>();
    if (request == nullptr) return;
    for (const auto& topic : request->topics) reassigned_.insert(topic.name);
  }

  static Phrase described(const LeaderAndIsr& state) {
    return Phrase("leader {}, epoch {}, ISR {}, version {}", state.leader, state.leader_epoch,
                  text_of_list(state.isr), state.version);
  }

  /// Of "/brokers/topics/orders/partitions/0/state".
  static std::optional<TopicPartition> partition_at(std::string_view path) {
    constexpr std::string_view middle = "/partitions/";
    constexpr std::string_view tail = "/state";
    if (!path.starts_with(znode::topics) || !path.ends_with(tail)) return std::nullopt;
    path.remove_suffix(tail.size());
    const auto at = path.rfind(middle);
    if (at == std::string_view::npos) return std::nullopt;
    return parse_topic_partition(
        std::string(path).replace(at, middle.size(), "-").erase(0, znode::topics.size() + 1));
  }

  void store(const std::string& path, std::int32_t version, std::string_view data,
             Findings& findings) {
    const auto id = partition_at(path);
    if (!id || is_damaged_) return;
    auto state = znode::read_state(data);
    if (!state) {  // longer than the trace event shows
      is_complete_ = false;
      return;
    }
    state->version = version;
    auto& history = partitions_[*id];
    if (std::exchange(history.is_latest_known, true) &&
        history.states.back().version + 1 == version)
      check_change(*id, history.states.back(), *state, findings);
    std::erase_if(history.catching_up,
                  [&](BrokerId each) { return version == 0 || contains(state->isr, each); });
    history.states.push_back(std::move(*state));
  }

  void check_change(const TopicPartition& id, const LeaderAndIsr& before, const LeaderAndIsr& after,
                    Findings& findings) {
    ++changes_;
    const auto require = [&](bool holds, const char* clause, const Phrase& what) {
      if (!holds)
        findings.violation(clause, Phrase("{}: {}: ({}) replaces ({})", id, what, described(after),
                                          described(before)));
    };
    if (after.leader_epoch == before.leader_epoch)
      return require(after.leader == before.leader && contains(after.isr, after.leader), "K-INV-15",
                     Phrase("the leader changes or leaves the ISR within its epoch"));
    require(after.leader_epoch == before.leader_epoch + 1, "K-INV-13",
            Phrase("the leader epoch does not rise by one"));
    require(
        after.leader != before.leader || after.isr != before.isr || reassigned_.contains(id.topic),
        "K-REP-40", Phrase("an election changes neither the leader nor the ISR"));
    require(replicas_without(after.isr, before.isr).empty() || after.isr == Replicas{after.leader},
            "K-REP-40", Phrase("an election adds followers to the ISR"));
  }

  void check_election(const LeaderElected& fact, const Replicas& live, Findings& findings) {
    if (!is_complete_) return;
    const auto& states = partitions_[fact.partition].states;
    if (states.size() < 2 || states.back().leader_epoch != fact.epoch) return;
    const auto& before = states[states.size() - 2];
    if (before.leader_epoch + 1 != fact.epoch || fact.leader == before.leader ||
        fact.leader == no_broker)
      return;
    const auto require = [&](bool holds, const Phrase& what) {
      if (!holds)
        findings.violation(
            "K-REP-40", Phrase("{}: the controller elects broker {} {}, after ({})", fact.partition,
                               fact.leader, what, described(before)));
    };
    require(contains(live, fact.leader) && contains(fact.replicas, fact.leader),
            Phrase("although it is no live replica"));
    require(fact.unclean != contains(before.isr, fact.leader),
            fact.unclean ? Phrase("uncleanly although it is in the ISR")
                         : Phrase("from outside the ISR in a clean election"));
  }

  void check_assignment(const ReplicasAssigned& fact, Findings& findings) {
    if (!is_complete_) return;
    auto& history = partitions_[fact.partition];
    for (const BrokerId each : history.catching_up) {
      if (contains(fact.replicas, each) && !contains(fact.adding, each))
        findings.violation(
            "K-REP-43", Phrase("{}: a reassignment completes before broker {} has joined the ISR",
                               fact.partition, each));
    }
    if (!history.states.empty())
      history.catching_up = replicas_without(fact.adding, history.states.back().isr);
  }

  void check_request(const RequestHandled& step, Findings& findings) {
    if (const auto* roles = step.request.body.as<LeaderAndIsrRequest>()) {
      check_sent(*roles, &LeaderAndIsrPartition::partition_epoch, findings);
    } else if (const auto* metadata = step.request.body.as<UpdateMetadataRequest>()) {
      check_sent(*metadata, &UpdateMetadataPartition::zk_version, findings);
    } else if (const auto* response = step.response.as<AlterPartitionResponse>()) {
      check_alterations(*step.request.body.as<AlterPartitionRequest>(), *response, findings);
    }
  }

  template <class Request, class State>
  void check_sent(const Request& request, std::int32_t State::*version, Findings& findings) {
    if (!is_complete_) return;
    for (const auto& topic : request.topic_states) {
      topics_.try_emplace(topic.topic_id, topic.topic_name);
      TopicPartition id{topic.topic_name, 0};
      for (const State& sent : topic.partition_states) {
        id.partition = sent.partition_index;
        if (sent.leader != leader_during_delete && !is_stored(id, sent, sent.*version))
          findings.violation(
              "K-CTL-8",
              Phrase("{}: the controller sends a state that ZooKeeper never had ({})", id,
                     described({sent.leader, sent.leader_epoch, sent.isr, {}, sent.*version})));
      }
    }
  }

  template <class State>
  bool is_stored(const TopicPartition& id, const State& state, std::int32_t version) {
    const auto& states = partitions_[id].states;
    return std::any_of(states.rbegin(), states.rend(), [&](const LeaderAndIsr& each) {
      return each.version == version && each.leader == state.leader &&
             each.leader_epoch == state.leader_epoch && each.isr == state.isr;
    });
  }

  void check_alterations(const AlterPartitionRequest& request,
                         const AlterPartitionResponse& response, Findings& findings) {
    for (std::size_t t = 0; is_complete_ && t < response.topics.size(); ++t) {
      const auto topic = topics_.find(response.topics[t].topic_id);
      const auto& results = response.topics[t].partitions;
      for (std::size_t p = 0; topic != topics_.end() && p < results.size(); ++p) {
        const auto& asked = request.topics.at(t).partitions.at(p);
        const TopicPartition id{topic->second, asked.partition_index};
        LeaderAndIsr wanted{
            request.broker_id, asked.leader_epoch, {}, {}, results[p].partition_epoch};
        for (const auto& member : asked.new_isr_with_epochs) wanted.isr.push_back(member.broker_id);
        if (results[p].error_code == ErrorCode::none && !is_stored(id, wanted, wanted.version))
          findings.violation(
              "K-ISR-6", Phrase("{}: the controller confirms a state that ZooKeeper never had ({})",
                                id, described(wanted)));
      }
    }
  }

  scenario::FirstTold told_;
  std::map<TopicPartition, History> partitions_;
  std::map<Uuid, std::string> topics_;
  std::set<std::string> reassigned_;      // topics; a reassignment raises leader epochs by itself
  std::map<sim::NodeId, Replicas> live_;  // as each controller knows them
  bool is_complete_ = true;               // the trace has shown every write
  bool is_damaged_ = false;
  std::int64_t changes_ = 0;
};

}  // namespace
}  // namespace logquake::kafka::checks

namespace logquake::scenario {

CheckerFactory partition_states_are_valid() {
  return factory_of<kafka::checks::PartitionStatesAreValid>("partition-states-are-valid");
}

}  // namespace logquake::scenario
