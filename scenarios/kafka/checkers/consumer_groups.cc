#include "scenarios/kafka/checkers/consumer_groups.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "harness/scenario/run_facts.h"
#include "models/broker/consumer_group_facts.h"
#include "models/broker/facts.h"
#include "models/broker/request_faults.h"
#include "models/client/member_facts.h"
#include "models/protocol/internal_topics.h"
#include "scenarios/kafka/views/clean_history.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/contains.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {

namespace {

class ConsumerGroupsReconcile : public Checker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    history_.on_fact(event);
    follow_cluster(event);
    if (const auto* update = event.as<Update>()) return on_update(*update, event, findings);
    if (const auto* failed = event.as<kafka::client::HeartbeatFailed>())
      return on_failure(*failed, findings);
    if (const auto* injected = event.as<kafka::RequestFailed>();
        injected != nullptr && injected->error == kafka::ErrorCode::fenced_member_epoch)
      fenced_by_fault_.insert(injected->client);
    if (const auto* joined = event.as<kafka::GroupMemberJoined>()) {
      member_ids_[{joined->group, joined->client_id}] = joined->member;
    } else if (const auto* leaving = event.as<kafka::client::LeavingGroup>()) {
      on_leaving(*leaving, findings);
    }
    if (groups_.empty()) return;
    if (const auto* commit = event.as<kafka::MemberCommitAdmitted>()) {
      check_commit(*commit, findings);
    } else if (const auto* assigned = event.as<kafka::client::PartitionsAssigned>()) {
      on_assigned(*assigned);
    } else if (const auto* revoked = event.as<kafka::client::PartitionsRevoked>()) {
      on_revoked(*revoked, findings);
    } else if (const auto* converted = event.as<kafka::GroupConverted>()) {
      end_life(converted->group, converted->coordinator);
    } else if (const auto* changed = event.as<kafka::GroupStateChanged>()) {
      if (changed->to == "Dead") end_life(changed->group, changed->coordinator);
    }
    if (is_undisturbed_ && event.at >= next_look_) check_progress(event.at, findings);
  }

  void at_end(const Ending&, Findings& findings) override {
    if (updates_ > 0)
      findings.promise(
          "K-INV-94",
          Phrase("{} changes of KIP-848 groups, each with at most one owner per partition",
                 updates_));
  }

 private:
  using Update = kafka::ConsumerGroupUpdated;
  using Share = kafka::ConsumerShare;
  using Partitions = std::vector<kafka::TopicPartition>;

  /// What one coordinator has in memory. A deposed one may go on for a while.
  struct Copy {
    Update state;
    std::map<std::pair<std::string, kafka::TopicPartition>, std::int32_t>
        assigned_in;  // by member and partition
  };
  struct Group {
    std::map<kafka::BrokerId, Copy> copies;
    kafka::BrokerId coordinator;  // the latest
    kafka::LeaderEpoch loaded_in{-1};
    kafka::TopicPartition partition;
    std::string served_by;  // its node, while it has the group loaded
    Instant changed_at{};
    std::int32_t shown_epoch = 0;  // the highest that a consumer has acted on
    std::map<std::string, std::set<kafka::TopicPartition>>
        reading;  // by member, as its consumer sees it
  };

  static Partitions held_by(const Share& share) {
    Partitions held = share.assigned;
    held.insert(held.end(), share.revoking.begin(), share.revoking.end());
    return held;
  }
  static const Share* share_in(const Update& state, const std::string& member) {
    const auto found = std::ranges::find(state.members, member, &Share::member);
    return found == state.members.end() ? nullptr : &*found;
  }

  /// At the latest coordinator; null if the group is not judged.
  const Update* current(const std::string& name) const {
    const auto group = groups_.find(name);
    if (group == groups_.end() || history_->excuse(group->second.partition) != nullptr)
      return nullptr;
    const auto copy = group->second.copies.find(group->second.coordinator);
    return copy == group->second.copies.end() ? nullptr : &copy->second.state;
  }
  const Share* current(const std::string& name, const std::string& member) const {
    const auto* state = current(name);
    return state == nullptr ? nullptr : share_in(*state, member);
  }

  void follow_cluster(const sim::TraceEvent& event) {
    if (const auto* elected = event.as<kafka::LeaderElected>()) {
      if (partitions_.insert(elected->partition).second) cluster_changed_at_ = event.at;
    } else if (const auto deleting = TopicIncarnation::deleting_at(event)) {
      deleted_.insert(deleting->name());
    } else if (const auto ended = TopicIncarnation::ended_at(event)) {
      deleted_.insert(ended->name());
      if (ended->name() == kafka::offsets_topic) groups_.clear();
    } else if (const auto* struck = event.as<sim::FaultStruck>()) {
      if (struck->fault != "invoke") is_undisturbed_ = false;
    } else if (event.as<sim::Buggified>() != nullptr) {
      is_undisturbed_ = false;
    } else if (const auto* phase = event.as<PhaseBegan>();
               phase != nullptr && phase->phase == "healing") {
      is_undisturbed_ = true;
      cluster_changed_at_ = event.at;
    } else if (const auto* unloaded = event.as<kafka::GroupsUnloaded>()) {
      stop_serving(std::string(event.node_name), unloaded->partition);
    } else if (const auto* exited = event.as<sim::NodeExited>()) {
      stop_serving(exited->node, {});
    } else if (const auto* crashed = event.as<sim::NodeCrashed>()) {
      stop_serving(crashed->node, {});
    } else if (const auto* powerless = event.as<sim::NodeLostPower>()) {
      stop_serving(powerless->node, {});
    }
  }

  /// An empty partition means all.
  void stop_serving(const std::string& node, const kafka::TopicPartition& partition) {
    for (auto& [name, group] : groups_) {
      if (group.served_by == node && (partition.empty() || partition == group.partition))
        group.served_by.clear();
    }
  }

  void end_life(const std::string& name, kafka::BrokerId coordinator) {
    const auto group = groups_.find(name);
    if (group == groups_.end()) return;
    group->second.copies.erase(coordinator);
    group->second.copies.erase(group->second.coordinator);
    group->second.shown_epoch = 0;
    group->second.reading.clear();
  }

  // ---- the coordinator ----

  void on_update(const Update& fact, const sim::TraceEvent& event, Findings& findings) {
    Group& group = groups_[fact.group];
    group.partition = fact.partition;
    if (history_->excuse(fact.partition) != nullptr) return;
    ++updates_;
    Copy before = std::exchange(group.copies[fact.coordinator], {fact, {}});
    if (before.state.loaded_in != fact.loaded_in) before = {};
    for (const auto& share : fact.members) {
      // What was loaded or inherited came at an unknown epoch.
      const bool is_known = share_in(before.state, share.member) != nullptr && share.epoch > 0;
      for (const auto& partition : held_by(share)) {
        const std::pair key{share.member, partition};
        group.copies[fact.coordinator].assigned_in[key] =
            is_known ? before.assigned_in.try_emplace(key, share.epoch).first->second : 0;
      }
    }
    const auto report = [&](const char* clause, const Phrase& problem) {
      if (!problem.empty())
        findings.violation(clause,
                           Phrase("group {}, epoch {}: {}", fact.group, fact.epoch, problem));
    };
    report("K-INV-94", state_problem(before.state, fact));
    if (!fact.assignor.empty()) {
      report("K-INV-94", target_problem(fact));
      report("K-INV-98", balance_problem(before.state, fact));
    }
    if (fact.loaded_in < group.loaded_in) return;
    group.loaded_in = fact.loaded_in;
    group.coordinator = fact.coordinator;
    group.served_by = event.node_name;
    group.changed_at = event.at;
    if (fact.assignment_epoch < group.shown_epoch)
      report("K-INV-99",
             Phrase("broker {} has assignment epoch {}, but a member was already given epoch {}",
                    fact.coordinator, fact.assignment_epoch, group.shown_epoch));
    report("K-INV-95", handover_problem(group, fact));
  }

  static Phrase state_problem(const Update& before, const Update& now) {
    if (now.epoch < before.epoch || now.assignment_epoch < before.assignment_epoch ||
        now.assignment_epoch > now.epoch)
      return Phrase("assignment epoch {} follows epoch {} with assignment epoch {}",
                    now.assignment_epoch, before.epoch, before.assignment_epoch);
    std::map<kafka::TopicPartition, std::string> owners;
    for (const auto& share : now.members) {
      const auto* old = share_in(before, share.member);
      if (share.epoch > now.assignment_epoch ||
          (old != nullptr && share.epoch >= 0 && share.epoch < old->epoch))
        return Phrase("member epoch {} of {} has decreased or is above the assignment epoch",
                      share.epoch, share.member);
      for (const auto& partition : held_by(share)) {
        if (!owners.emplace(partition, share.member).second)
          return Phrase("{} is owned by both {} and {}", partition, owners[partition],
                        share.member);
      }
    }
    return {};
  }

  static Phrase target_problem(const Update& now) {
    std::set<kafka::TopicPartition> left(now.assignable.begin(), now.assignable.end());
    for (const auto& share : now.members) {
      for (const auto& partition : share.target) {
        if (left.erase(partition) == 0 || !contains(share.topics, partition.topic))
          return Phrase(
              "the target of {} has {}, which is unknown, not subscribed or in another target",
              share.member, partition);
      }
    }
    return left.empty() ? "" : Phrase("{} is in no member's target", *left.begin());
  }

  static bool is_balanced(const Update& state) {
    const auto [least, most] = std::ranges::minmax_element(
        state.members, {}, [](const Share& share) { return share.target.size(); });
    return most->target.size() - least->target.size() <= 1;
  }

  Phrase balance_problem(const Update& before, const Update& now) const {
    if (now.members.empty() || std::ranges::count(now.members, now.members[0].topics,
                                                  &Share::topics) != std::ssize(now.members))
      return {};
    if (now.assignor == "range") return range_problem(now);
    if (!is_balanced(now)) return Phrase("the targets differ by more than one partition");
    if (std::ranges::any_of(
            deleted_, [&](const auto& topic) { return contains(now.members[0].topics, topic); }))
      return {};
    Update unchanged = now;
    for (auto& share : unchanged.members) {
      const auto* old = share_in(before, share.member);
      share.target = old == nullptr ? Partitions{} : old->target;
    }
    const bool was_fine = target_problem(unchanged).empty() && is_balanced(unchanged);
    return was_fine && unchanged.members != now.members
               ? Phrase("the uniform assignor changed a target that was complete and balanced")
               : "";
  }

  static Phrase range_problem(const Update& now) {
    std::map<std::string, int> sizes;
    for (const auto& partition : now.assignable) ++sizes[partition.topic];
    std::map<std::pair<int, std::int32_t>, std::string>
        owners;  // by topic size and partition number
    for (const auto& share : now.members) {
      for (const auto& partition : share.target) {
        const auto topic = partition.topic;
        if (owners.try_emplace({sizes[topic], partition.partition}, share.member).first->second !=
            share.member)
          return Phrase("the range assignor divides {} differently from another topic of its size",
                        topic);
      }
    }
    return {};
  }

  // Source: K-GRP-52.
  void check_commit(const kafka::MemberCommitAdmitted& fact, Findings& findings) {
    if (current(fact.group) == nullptr || !groups_[fact.group].copies.contains(fact.coordinator))
      return;
    const Copy& copy = groups_[fact.group].copies.at(fact.coordinator);
    const auto* share = share_in(copy.state, fact.member);
    const auto was_assigned = [&](const kafka::TopicPartition& partition) {
      const auto since = copy.assigned_in.find({fact.member, partition});
      return since != copy.assigned_in.end() && since->second <= fact.epoch;
    };
    const bool is_valid =
        share == nullptr
            ? fact.epoch < 0 && copy.state.members.empty()
            : fact.epoch == share->epoch ||
                  (fact.epoch < share->epoch && std::ranges::all_of(fact.partitions, was_assigned));
    if (is_valid) return;
    findings.violation(
        "K-INV-96",
        Phrase("group {} accepts a commit at member epoch {} from {}, which {}", fact.group,
               fact.epoch, fact.member,
               share == nullptr
                   ? Phrase("is not a member")
                   : Phrase("has another epoch and has not owned the partitions since then")));
  }

  // ---- the consumers ----

  void on_failure(const kafka::client::HeartbeatFailed& fact, Findings& findings) {
    if (fact.error == kafka::ErrorCode::network_exception ||
        fact.error == kafka::ErrorCode::request_timed_out)
      out_of_order_.insert(fact.member);
    if (fact.error == kafka::ErrorCode::fenced_member_epoch &&
        fenced_by_fault_.erase(fact.client) == 0 && fact.epoch == 0)
      findings.violation("K-INV-97",
                         Phrase("{} cannot rejoin group {}: its join with epoch 0 is fenced",
                                fact.client, fact.group));
  }

  void on_assigned(const kafka::client::PartitionsAssigned& fact) {
    const auto* share = current(fact.group, fact.member);
    if (share == nullptr || share->is_classic || share->epoch < fact.generation.value()) return;
    Group& group = groups_[fact.group];
    group.shown_epoch = std::max(group.shown_epoch, fact.generation.value());
    for (const auto& partition : fact.partitions) {
      if (contains(held_by(*share), partition)) group.reading[fact.member].insert(partition);
    }
  }

  void on_revoked(const kafka::client::PartitionsRevoked& fact, Findings& findings) {
    const auto* share = current(fact.group, fact.member);
    if (share == nullptr) return;
    for (const auto& partition : fact.partitions) {
      if (groups_[fact.group].reading[fact.member].erase(partition) == 0 || fact.is_lost) continue;
      if (contains(share->assigned, partition) && !out_of_order_.contains(fact.member))
        findings.violation(
            "K-INV-95", Phrase("group {}: {} revokes {}, which is still assigned to it", fact.group,
                               fact.client, partition));
    }
  }

  Phrase handover_problem(Group& group, const Update& now) const {
    // A member that was removed or replaced reads on until it is told (N-K11).
    std::erase_if(group.reading, [&](const auto& each) {
      const auto* share = share_in(now, each.first);
      return share == nullptr || share->epoch < 0 || out_of_order_.contains(each.first);
    });
    for (const auto& share : now.members) {
      for (const auto& partition : share.assigned) {
        for (const auto& [reader, partitions] : group.reading) {
          if (reader != share.member && partitions.contains(partition) &&
              !deleted_.contains(partition.topic))
            return Phrase("{} is assigned to {} before {} has revoked it", partition, share.member,
                          reader);
        }
      }
    }
    return {};
  }

  void on_leaving(const kafka::client::LeavingGroup& fact, Findings& findings) {
    const auto* share = current(
        fact.group, fact.member.empty() ? member_ids_[{fact.group, fact.client}] : fact.member);
    if (share == nullptr) return;
    groups_[fact.group].reading.erase(share->member);
    if (fact.has_left && share->epoch >= 0 && !out_of_order_.contains(share->member))
      findings.violation("K-INV-97",
                         Phrase("{} has closed, but stays in group {} until its session expires",
                                fact.client, fact.group));
  }

  // Within one session every member sends a heartbeat or is removed, and either changes a group that has work left.
  void check_progress(Instant now, Findings& findings) {
    constexpr Duration slack = 5s;  // chosen: the assignment interval, and metadata on its way
    next_look_ = now + 1s;
    for (const auto& [name, group] : groups_) {
      const auto* state = current(name);
      if (state == nullptr || group.served_by.empty() ||
          now - std::max(group.changed_at, cluster_changed_at_) <=
              state->session_timeout_ms * 1ms + slack)
        continue;
      if (const auto work = work_left(*state); !work.empty())
        findings.violation(
            "K-INV-97", Phrase("group {} has not changed for a whole session timeout, although {}",
                               name, work));
    }
  }

  Phrase work_left(const Update& state) const {
    std::set<std::string> topics;
    std::set<kafka::TopicPartition> assigned;
    Phrase work;
    for (const auto& share : state.members) {
      if (share.is_classic || !share.revoking.empty()) return {};  // it has its rebalance timeout
      if (share.epoch != state.epoch || share.assigned != share.target)
        work = Phrase("{} has not reached its target", share.member);
      topics.insert(share.topics.begin(), share.topics.end());
      assigned.insert(share.assigned.begin(), share.assigned.end());
    }
    for (const auto& partition : partitions_) {
      const auto topic = partition.topic;
      if (topics.contains(topic) && !deleted_.contains(topic) && !assigned.contains(partition))
        return Phrase("{} is assigned to no member", partition);
    }
    return work;
  }

  sim::SharedView<CleanHistory> history_;
  std::map<std::string, Group> groups_;
  std::map<std::pair<std::string, std::string>, std::string> member_ids_;  // by group and client.id
  // Members that gave up on a heartbeat. It may still arrive, and report what they owned earlier.
  std::set<std::string> out_of_order_;
  std::set<std::string> fenced_by_fault_;  // clients whose next error is from `fail-requests`
  std::set<kafka::TopicPartition> partitions_;
  std::set<std::string> deleted_;  // these names may mean more than one topic
  bool is_undisturbed_ = true;
  Instant cluster_changed_at_{};
  Instant next_look_{};
  std::int64_t updates_ = 0;
};

}  // namespace

CheckerFactory consumer_groups_reconcile() {
  return {"consumer-groups-reconcile", [] { return std::make_unique<ConsumerGroupsReconcile>(); }};
}

}  // namespace logquake::scenario
