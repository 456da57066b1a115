// Follows each replica through its trace events, and checks the preconditions of its steps.
#include <algorithm>
#include <memory>
#include <set>

#include "harness/scenario/step_checker.h"
#include "models/broker/facts.h"
#include "models/broker/replication/partition.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/common/disk_damage.h"
#include "scenarios/common/nodes.h"
#include "scenarios/kafka/checkers/broker_steps.h"
#include "scenarios/kafka/checkers/replica_files.h"
#include "scenarios/kafka/checkers/replica_responses.h"
#include "sim/base/contains.h"
#include "sim/base/phrase.h"
#include "sim/node.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::kafka::checks {
namespace {

class ReplicaStepsAreValid : public scenario::StepChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<sim::NodeStarted, sim::FaultStruck>();
    if (take_any_of<FetchHandled, ReplicaFetchTaken, BatchAppended, FollowerHighWatermarkMoved,
                    HighWatermarkAdvanced, RequestTaken, RequestHandled, BecameLeader,
                    BecameFollower, IsrProposed, IsrShrank, IsrExpanded, PartitionHosted, LogLoaded,
                    LogTruncated, LogStartMoved, SegmentDeleted, ReplicaDeleted, LogsClosed,
                    LogDirectoryFailed, BrokerRegistered>(event, findings))
      return;
    if (event.as<sim::NodeStarted>() != nullptr) {
      start(event);
    } else if (event.as<sim::FaultStruck>() != nullptr) {
      damage_.on_fact(event);
      // What a broker has read from a disk that lies cannot be known.
      for (auto& life : lives_) {
        if (life && damage_.has_lied(life->node->name())) life.reset();
      }
    }
  }

  void at_end(const scenario::Ending& /*ending*/, Findings& findings) override {
    if (commits_ > 0)
      findings.promise(
          "K-REP-20",
          Phrase("{} high watermark updates, each after fetches from the whole ISR", commits_));
  }

 private:
  using Role = TrackedReplica::Role;
  struct Life : TrackedBroker {
    const sim::Node* node = nullptr;
    CheckpointTexts checkpoints;  // as it found them
    std::vector<std::pair<const RequestEnvelope*, sim::EventId>> handling;
  };
  struct Step {
    Life& broker;
    sim::EventId id;
    Findings& findings;

    ReplicaFiles files(TrackedReplica& replica) const {
      return {replica, broker.node->disk(), findings};
    }
  };

  template <class... Facts>
  bool take_any_of(const sim::TraceEvent& event, Findings& findings) {
    event.subscribe_to<Facts...>();
    const auto node = static_cast<std::size_t>(event.node.value());
    if (node >= lives_.size() || !lives_[node]) return false;
    const Step step{*lives_[node], event.id, findings};
    const auto take_as = [&](const auto* fact) {
      if (fact != nullptr) this->take(*fact, step);
      return fact != nullptr;
    };
    return (take_as(event.as<Facts>()) || ...);
  }

  void start(const sim::TraceEvent& event) {
    const auto id = scenario::broker_of_node(event.node_name);
    if (!id || event.machine == nullptr || damage_.has_lied(event.node_name)) return;
    const auto node = static_cast<std::size_t>(event.node.value());
    if (node >= lives_.size()) lives_.resize(node + 1);
    auto& life = *(lives_[node] = std::make_unique<Life>());
    life.id = *id;
    life.node = event.machine;
    life.checkpoints = read_checkpoints(event.machine->disk());
  }

  // ---- requests ----

  static void take(const FetchHandled& fetch, const Step& step) {
    check_fetch(step.broker, fetch, step.findings);
  }

  static void take(const ReplicaFetchTaken& fetch, const Step& step) {
    const BrokerId follower = fetch.request.replica_id;
    for (const auto& topic : fetch.request.topics) {
      for (const auto& asked : topic.partitions) {
        auto& all = step.broker.replica(topic.topic, asked.partition).fetches;
        auto known = std::ranges::find_if(all, [&](const auto& each) {
          return each.follower == follower && each.epoch == asked.current_leader_epoch;
        });
        if (known == all.end())
          known = all.insert(all.begin(), {follower, asked.current_leader_epoch});
        known->highest = std::max(known->highest, asked.fetch_offset);
      }
    }
  }

  static void take(const RequestTaken& taken, const Step& step) {
    if (is_about_replicas(taken.request.api_key))
      step.broker.handling.emplace_back(&taken.request, step.id);
  }

  static void take(const RequestHandled& handled, const Step& step) {
    auto& handling = step.broker.handling;
    const auto found = std::ranges::find_if(
        handling, [&](const auto& each) { return each.first == &handled.request; });
    if (found == handling.end()) return;
    check_response(step.broker, handled, {found->second, step.id}, step.findings);
    handling.erase(found);
  }

  static void take(const BrokerRegistered& fact, const Step& step) {
    step.broker.broker_epoch = {fact.epoch, step.id};
  }

  // ---- roles and the ISR ----

  static void take(const PartitionHosted& hosted, const Step& step) {
    auto& replica = step.broker.replica(hosted.partition.id());
    replica.hosted = &hosted.partition;
    step.broker.lag_time_max = hosted.lag_time_max;
    if (hosted.stores_topic_id && replica.end > Offset{})
      step.files(replica).check_topic_id(hosted.partition.topic_id());
  }

  static void change_role(TrackedReplica& replica, Role role, LeaderEpoch epoch, const Step& step) {
    replica.require(epoch != replica.epoch, "K-REP-3", "takes a role twice in one leader epoch",
                    step.findings);
    // K-REP-3: only who leads on keeps what it knows of its followers.
    if (!replica.leads())
      std::erase_if(replica.fetches, [epoch](const auto& each) {
        return each.epoch != no_leader_epoch && each.epoch < epoch;
      });
    replica.role = role;
    replica.epoch = epoch;
    replica.role_changed = step.id;
    replica.is_role_checked = false;
  }

  // A truncation is traced before it has the log's lock, so retention or compaction can come between.
  static void settle_truncation(TrackedReplica& replica, Offset end) {
    replica.end = end;
    replica.start = std::min(replica.start, end);
    replica.high_watermark = std::min(replica.high_watermark, end);
  }

  static void take(const BecameLeader& fact, const Step& step) {
    auto& replica = step.broker.replica(fact.partition);
    change_role(replica, Role::leader, fact.epoch, step);
    replica.isr = fact.isr;
    replica.epoch_start = fact.epoch_start;
    if (replica.is_truncated) settle_truncation(replica, fact.epoch_start);
    if (fact.epoch_start != replica.end || fact.high_watermark != replica.high_watermark)
      replica.report("K-REP-3",
                     format("starts its epoch at offset {} with high watermark {}",
                            fact.epoch_start, fact.high_watermark),
                     step.findings);
    step.files(replica).check_epoch({fact.epoch, replica.end});
    if (std::exchange(replica.is_truncated, false)) step.files(replica).check_segments();
  }

  static void take(const BecameFollower& fact, const Step& step) {
    change_role(step.broker.replica(fact.partition), Role::follower, fact.epoch, step);
  }

  static bool has_fetched(const TrackedReplica& leader, BrokerId follower, Offset offset) {
    return follower == leader.broker || std::ranges::any_of(leader.fetches, [&](const auto& each) {
             return each.follower == follower && each.epoch <= leader.epoch &&
                    each.highest >= offset;
           });
  }

  static void take(const IsrProposed& proposed, const Step& step) {
    const auto& replica = step.broker.replica(proposed.partition);
    const std::set<BrokerId> members(proposed.isr.begin(), proposed.isr.end());
    replica.require(replica.leads() && members.contains(replica.broker) &&
                        members.size() == proposed.isr.size(),
                    "K-INV-15", "proposes an ISR without being its leader, or with a member twice",
                    step.findings);
    for (const BrokerId member : members) {
      if (contains(replica.isr, member)) continue;
      replica.require(contains(proposed.live, member), "K-ISR-3",
                      "proposes an ineligible broker for the ISR", step.findings);
      // K-ISR-2. in-sync-means-caught-up compares with the start of the epoch.
      replica.require(
          has_fetched(replica, member, replica.high_watermark), "K-INV-16",
          "proposes a follower for the ISR that has not fetched up to the high watermark",
          step.findings);
    }
    // The last but one: a late fetch on an old connection can hide the last from the leader.
    const Instant limit = step.broker.node->now() - step.broker.lag_time_max;
    for (const auto& each : replica.fetches) {
      if (each.epoch == replica.epoch && contains(replica.isr, each.follower) &&
          !members.contains(each.follower))
        replica.require(
            each.caught_up[1] < limit, "K-ISR-1",
            "drops a follower from the ISR that was caught up within replica.lag.time.max.ms",
            step.findings);
    }
  }

  static void take(const IsrShrank& fact, const Step& step) {
    auto& replica = step.broker.replica(fact.partition);
    replica.isr = fact.isr;
    replica.is_role_checked = false;
  }

  static void take(const IsrExpanded& fact, const Step& step) {
    step.broker.replica(fact.partition).isr = fact.isr;
  }

  // ---- the log ----

  void take(const HighWatermarkAdvanced& fact, const Step& step) {
    ++commits_;
    auto& replica = step.broker.replica(fact.partition);
    replica.high_watermark = fact.offset;
    replica.high_watermark_changed = step.id;
    replica.require(replica.leads() && fact.epoch == replica.epoch, "K-REP-20",
                    "advances the high watermark without being the leader", step.findings);
    // K-REP-13: only a fetch tells the leader what a follower has.
    for (const BrokerId member : replica.isr)
      replica.require(has_fetched(replica, member, fact.offset), "K-REP-20",
                      "advances the high watermark beyond the fetch offset of an ISR member",
                      step.findings);
    if (!std::exchange(replica.is_role_checked, true) && replica.hosted != nullptr)
      replica.require(
          std::ssize(replica.isr) >= replica.hosted->replica().effective_min_isr(), "K-REP-22",
          "advances the high watermark with an ISR below min.insync.replicas", step.findings);
  }

  static void take(const FollowerHighWatermarkMoved& fact, const Step& step) {
    auto& replica = step.broker.replica(fact.partition);
    replica.high_watermark = fact.offset;
    replica.require(replica.role == Role::follower, "K-REP-16",
                    "takes a high watermark without being a follower", step.findings);
    replica.require(fact.offset <= replica.end, "K-LOG-32", "takes a high watermark beyond its log",
                    step.findings);
  }

  static void take(const BatchAppended& fact, const Step& step) {
    auto& replica = step.broker.replica(fact.partition);
    replica.require(fact.as_leader ? replica.leads() && fact.epoch == replica.epoch
                                   : replica.role == Role::follower,
                    "K-REP-4", "appends in a role or an epoch that it does not have",
                    step.findings);
    if (replica.is_truncated) settle_truncation(replica, std::min(replica.end, fact.base_offset));
    if (replica.is_truncated || replica.epochs.empty() || replica.epochs.back().epoch != fact.epoch)
      step.files(replica).check_epoch({fact.epoch, fact.base_offset});
    replica.end = fact.last_offset + 1;
    replica.end_changed = step.id;
    if (std::exchange(replica.is_truncated, false)) step.files(replica).check_segments();
  }

  static void take(const LogTruncated& fact, const Step& step) {
    auto& replica = step.broker.replica(fact.partition);
    replica.end = fact.to;
    replica.start = std::min(replica.start, fact.to);
    replica.high_watermark = std::min(replica.high_watermark, fact.to);
    std::erase_if(replica.epochs, [&](const EpochStart& each) { return each.start >= fact.to; });
    replica.is_truncated = true;
    replica.deleted_below = {};
  }

  static void take(const LogStartMoved& fact, const Step& step) {
    auto& replica = step.broker.replica(fact.partition);
    replica.start = fact.log_start;
    replica.start_changed = step.id;
    // A follower starts anew at its leader's log start offset.
    replica.end = std::max(replica.end, replica.start);
    replica.high_watermark = std::max(replica.high_watermark, replica.start);
    auto& epochs = replica.epochs;
    while (epochs.size() > 1 && epochs[1].start <= replica.start) epochs.erase(epochs.begin());
    if (!epochs.empty()) epochs.front().start = std::max(epochs.front().start, replica.start);
  }

  static void take(const SegmentDeleted& fact, const Step& step) {
    auto& replica = step.broker.replica(fact.partition);
    if (!replica.is_truncated) replica.deleted_below = fact.end_offset;
  }

  static void take(const LogLoaded& fact, const Step& step) {
    auto& replica = step.broker.replica(fact.partition);
    replica.folder = fact.folder;
    replica.role = Role::none;
    replica.epoch = no_leader_epoch;
    replica.start = fact.log_start;
    replica.high_watermark = fact.high_watermark;
    replica.end = fact.log_end;
    replica.deleted_below = {};
    replica.epochs.clear();
    step.files(replica).check_load(fact, step.broker.checkpoints);
  }

  static void take(const ReplicaDeleted& fact, const Step& step) {
    auto& replica = step.broker.replica(fact.partition);
    if (!replica.folder.empty()) step.files(replica).check_deleted();
    replica.folder.clear();
    replica.role_changed = step.id;
    for (auto& each : replica.fetches) each = {each.follower, each.epoch, each.highest};
  }

  static void take(const LogsClosed& fact, const Step& step) {
    if (!fact.marker) return;
    const auto texts = read_checkpoints(step.broker.node->disk());
    for (auto& [name, replica] : step.broker.replicas) {
      if (!replica.folder.empty()) step.files(replica).check_shutdown(texts);
    }
  }

  static void take(const LogDirectoryFailed& fact, const Step& step) {
    step.broker.failed_directories.try_emplace(fact.directory, step.id);
  }

  std::vector<std::unique_ptr<Life>> lives_;  // by node; null where nothing is checked
  scenario::DiskDamage damage_;
  std::int64_t commits_ = 0;
};

}  // namespace
}  // namespace logquake::kafka::checks

namespace logquake::scenario {

CheckerFactory replica_steps_are_valid() {
  return factory_of<kafka::checks::ReplicaStepsAreValid>("replica-steps-are-valid");
}

}  // namespace logquake::scenario
