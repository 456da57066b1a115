#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <utility>

#include "harness/scenario/grants.h"
#include "models/broker/facts.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "scenarios/kafka/views/clean_history.h"
#include "scenarios/kafka/views/replica_ends.h"
#include "scenarios/kafka/views/replica_logs.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/phrase.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

class PromisesHoldWhenMade : public SelectiveChecker {
 public:
  PromisesHoldWhenMade(DurabilityProfile profile, std::map<std::string, int> own_least)
      : least_(std::min(profile.min_insync_replicas, profile.replicas)),
        own_least_(std::move(own_least)) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event
        .subscribe_to<kafka::ProduceAcknowledged, kafka::BecameLeader, kafka::IsrAltered,
                      kafka::LogLoaded, kafka::ReplicaDeleted, kafka::IsrExpanded, kafka::IsrShrank,
                      kafka::HighWatermarkAdvanced, kafka::LeaderElected, kafka::TopicDeleted>();
    history_.on_fact(event);
    if (const auto* acknowledged = event.as<kafka::ProduceAcknowledged>()) {
      if (acknowledged->acks == -1) judge_answer(*acknowledged, findings);
    } else if (const auto* became = event.as<kafka::BecameLeader>()) {
      judge_heir(became->partition, became->leader, became->epoch, "K-INV-4", findings);
      ends_.lead(*became, history_->logs());
      excuse_miscounts(became->partition, event.id, findings);
    } else if (const auto* altered = event.as<kafka::IsrAltered>()) {
      unheard_[altered->partition] = {*altered, event.id};
    } else if (const auto* loaded = event.as<kafka::LogLoaded>()) {
      judge_log(*loaded, findings);
    } else {
      ends_.on_fact(event, history_->logs());
      if (const auto* deleted = event.as<kafka::ReplicaDeleted>()) {
        own_least_.erase(deleted->partition.topic);  // it may come back as any other
      } else if (const auto* expanded = event.as<kafka::IsrExpanded>()) {
        unheard_.erase(expanded->partition);
        judge_members(*expanded, findings);
      } else if (const auto* shrank = event.as<kafka::IsrShrank>()) {
        unheard_.erase(shrank->partition);
      } else if (const auto* advanced = event.as<kafka::HighWatermarkAdvanced>()) {
        judge_commit(*advanced, findings);
        if (advanced->offset <= advanced->log_end) return;
        findings.violation(
            "K-INV-8",
            Phrase("{}: leader {} advances its high watermark to {}, but its log ends at {}",
                   advanced->partition, advanced->leader, advanced->offset, advanced->log_end));
      } else if (const auto* elected = event.as<kafka::LeaderElected>()) {
        note_replicas(*elected);
        for (const auto member : elected->isr)
          judge_heir(elected->partition, member, elected->epoch, "K-INV-5", findings);
      } else if (const auto ended = TopicIncarnation::ended_at(event)) {
        ended->erase_from(unheard_);
      }
    }
  }

  void at_end(const Ending&, Findings& findings) override {
    findings.promise(
        "K-REP-26",
        Phrase("{} acks=all responses, each for records that all in-sync replicas had", answers_));
  }

 private:
  void excuse_miscounts(const kafka::TopicPartition& partition, sim::EventId id,
                        Findings& findings) {
    for (const auto& [follower, end, excuse] : history_->miscounts()) {
      auto& replica = ends_.partition(partition).replicas[follower];
      if (replica.end < end) replica.excused_end = std::max(replica.excused_end, end);
      findings.breach({"K-INV-6",
                       Harm::divergence,
                       to_string(partition),
                       {report::topic_scope(partition.topic)},
                       1,
                       {id}},
                      excuse->grant());
    }
  }

  /// The effective minimum ISR is at most the partition's replicas (K-REP-22), and Connect creates
  /// topics with fewer than the cluster's default. Epoch 0 starts a new topic of that name.
  void note_replicas(const kafka::LeaderElected& elected) {
    if (elected.epoch == kafka::LeaderEpoch(0)) few_replicas_.erase(elected.partition);
    const auto count = static_cast<int>(elected.replicas.size());
    if (count > 0 && count < least_) few_replicas_.try_emplace(elected.partition, count);
  }

  void judge_answer(const kafka::ProduceAcknowledged& fact, Findings& findings) {
    ++answers_;
    const auto& partition = ends_.partition(fact.partition);
    const auto found = partition.replicas.find(fact.leader);
    if (!partition.counts(fact.epoch) || found == partition.replicas.end()) return;
    const auto& leader = found->second;
    const auto what = [&fact] {
      return Phrase("{}: leader {} acknowledges offset {} with acks=all", fact.partition,
                    fact.leader, fact.last_offset);
    };
    // An answer waits for the slowest partition of its request: this one may have moved by then.
    const auto watermark = fact.last_offset < leader.deleted_end
                               ? std::max(leader.high_watermark, partition.highest_watermark)
                               : leader.high_watermark;
    if (fact.last_offset >= watermark) {
      findings.violation("K-REP-26", Phrase("{}, but its high watermark is {}", what(), watermark));
      return;
    }
    int holders = 0;
    for (const auto& [broker, replica] : partition.replicas)
      holders += replica.has(fact.last_offset) ? 1 : 0;
    const auto own = own_least_.empty() ? own_least_.end() : own_least_.find(fact.partition.topic);
    const auto few = few_replicas_.find(fact.partition);
    const int usual = few == few_replicas_.end() ? least_ : few->second;
    const int least = own == own_least_.end() ? usual : own->second;
    if (holders < least) {
      findings.violation("K-REP-26", Phrase("{}, but only {} of the required {} replicas have it",
                                            what(), holders, least));
      return;
    }
    for (const auto member : leader.isr) {
      const auto log = partition.replicas.find(member);
      if (log != partition.replicas.end() && log->second.has(fact.last_offset)) continue;
      findings.violation("K-REP-26",
                         Phrase("{}, but broker {}, which is in the leader's ISR, does not have it",
                                what(), member));
      return;
    }
  }

  /// How far the replica's log reaches, or would if nothing had been lost legally.
  static kafka::Offset reach_of(const ReplicaEnds::Partition& partition, kafka::BrokerId broker) {
    const auto found = partition.replicas.find(broker);
    if (found == partition.replicas.end()) return {};
    return std::max(found->second.end, found->second.excused_end);
  }

  void judge_log(const kafka::LogLoaded& fact, Findings& findings) {
    const auto loss = ends_.load(fact);
    if (!loss) return;
    findings.violation(
        "K-INV-20", Phrase("{}: the log of broker {} ends at {} after its {}, but "
                           "everything below offset {} was committed and {}",
                           fact.partition, fact.broker, fact.log_end,
                           loss->lost_power ? Phrase("power failure") : Phrase("process restart"),
                           loss->expected, loss->lost_power ? "synced" : "written"));
  }

  void judge_heir(const kafka::TopicPartition& name, kafka::BrokerId heir, kafka::LeaderEpoch epoch,
                  std::string_view clause, Findings& findings) {
    const auto& partition = ends_.partition(name);
    if (!partition.counts(epoch) || epoch < partition.led_in) return;
    const auto end = reach_of(partition, heir);
    if (end >= partition.highest_watermark) return;
    findings.violation(
        std::string(clause),
        Phrase("{}: the log of broker {}, which {} epoch {}, ends at {}, but everything below "
               "offset {} was committed",
               name, heir,
               clause == "K-INV-4" ? Phrase("is the leader in") : Phrase("is in the ISR in"), epoch,
               end, partition.highest_watermark));
  }

  void judge_members(const kafka::IsrExpanded& fact, Findings& findings) {
    const auto& partition = ends_.partition(fact.partition);
    // The controller's answer may come when the member has long cut its log for another leader.
    if (!partition.counts(fact.epoch) || fact.epoch < partition.led_in) return;
    for (const auto member : fact.added) {
      const auto end = reach_of(partition, member);
      const auto needed = std::max(fact.high_watermark, fact.epoch_start);
      if (end >= needed) continue;
      // Or when the member had caught up and then deleted its replica.
      const auto replica = partition.replicas.find(member);
      if (replica != partition.replicas.end() && replica->second.deleted_end >= needed &&
          history_->logs().find(fact.partition, member) == nullptr)
        continue;
      findings.violation(
          "K-INV-16",
          Phrase("{}: broker {} joins the ISR with log end offset {}, but needs at least {}",
                 fact.partition, member, end, needed));
    }
  }

  void judge_commit(const kafka::HighWatermarkAdvanced& fact, Findings& findings) {
    const auto unheard = unheard_.find(fact.partition);
    if (unheard == unheard_.end()) return;
    const auto& [stored, id] = unheard->second;
    const auto& partition = ends_.partition(fact.partition);
    if (stored.epoch != fact.epoch || fact.epoch < partition.led_in ||
        !partition.counts(fact.epoch))
      return;
    for (const auto member : stored.isr) {
      const auto log = partition.replicas.find(member);
      if (log != partition.replicas.end() && log->second.has(fact.offset - 1)) continue;
      return findings.violation(
          "K-INV-6",
          Phrase("{}: leader {} advances its high watermark to {}, but the log of broker {}, which "
                 "is in the controller's ISR, ends at {}",
                 fact.partition, fact.leader, fact.offset, member, reach_of(partition, member)),
          {id});
    }
  }

  int least_;
  std::map<kafka::TopicPartition, int> few_replicas_;  // of partitions that have fewer than least_
  std::map<std::string, int> own_least_;               // by topic
  // What the controller has stored, until the leader has heard of it.
  std::map<kafka::TopicPartition, std::pair<kafka::IsrAltered, sim::EventId>> unheard_;
  sim::SharedView<CleanHistory> history_;
  ReplicaEnds ends_;
  std::int64_t answers_ = 0;
};

class RolesAndStarts : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<kafka::BecameLeader, kafka::BecameFollower, kafka::LogStartMoved,
                       kafka::LogTruncated, kafka::LogLoaded, kafka::ReplicaDeleted>();
    if (const auto* became = event.as<kafka::BecameLeader>()) {
      take_role(became->partition, became->leader, became->epoch, findings);
    } else if (const auto* follows = event.as<kafka::BecameFollower>()) {
      take_role(follows->partition, follows->broker, follows->epoch, findings);
    } else if (const auto* moved = event.as<kafka::LogStartMoved>()) {
      auto& start = replicas_[{moved->broker, moved->partition}].start;
      if (moved->log_start < start) {
        findings.violation(
            "K-INV-9", Phrase("{0}: the log start offset of broker {1} moves back from {3} to {2}",
                              moved->partition, moved->broker, moved->log_start, start));
      }
      start = moved->log_start;
    } else if (const auto* truncated = event.as<kafka::LogTruncated>()) {
      auto& start = replicas_[{truncated->broker, truncated->partition}].start;
      start = std::min(start, truncated->to);
    } else if (const auto* loaded = event.as<kafka::LogLoaded>()) {
      replicas_.erase({loaded->broker, loaded->partition});
    } else if (const auto* gone = event.as<kafka::ReplicaDeleted>()) {
      replicas_.erase({gone->broker, gone->partition});
    }
  }
  void at_end(const Ending&, Findings& findings) override {
    findings.promise(
        "K-INV-13",
        Phrase("{} transitions to leader or follower, none to an earlier epoch", roles_));
  }

 private:
  struct Replica {
    kafka::LeaderEpoch epoch{-1};
    kafka::Offset start{};
  };

  void take_role(const kafka::TopicPartition& partition, kafka::BrokerId broker,
                 kafka::LeaderEpoch epoch, Findings& findings) {
    ++roles_;
    auto& known = replicas_[{broker, partition}].epoch;
    if (epoch < known) {
      findings.violation(
          "K-INV-13",
          Phrase("{}: broker {} becomes leader or follower in epoch {} after it was in epoch {}",
                 partition, broker, epoch, known));
    }
    known = epoch;
  }

  std::map<std::pair<kafka::BrokerId, kafka::TopicPartition>, Replica> replicas_;
  std::int64_t roles_ = 0;
};

}  // namespace

CheckerFactory promises_hold_when_made(DurabilityProfile profile,
                                       std::map<std::string, int> own_least) {
  return {"promises-hold-when-made", [profile, own_least = std::move(own_least)] {
            return std::make_unique<PromisesHoldWhenMade>(profile, own_least);
          }};
}
CheckerFactory roles_and_starts_never_go_back() {
  return {"roles-never-go-back", [] { return std::make_unique<RolesAndStarts>(); }};
}

}  // namespace logquake::scenario
