#include <algorithm>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "models/broker/facts.h"
#include "models/broker/group_facts.h"
#include "models/broker/leader_facts.h"
#include "models/broker/storage_facts.h"
#include "models/client/facts.h"
#include "scenarios/common/named_machines.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "scenarios/kafka/workloads/consume_workload.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

namespace client = kafka::client;

constexpr std::size_t most_moves = 128;  // chosen: of one high watermark; older ones are long past

// Chosen: by then the default timeouts of sessions, requests and the ISR have all expired.
constexpr Duration recovery_after_healing = 120s;

class AnswersComeInTime : public Checker {
 public:
  explicit AnswersComeInTime(AnswerTimes times) : times_(times) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    if (answer_.count > 0 && (event.at != answer_.at || event.node != answer_.node))
      judge_answer(findings);
    if (event.at >= peace_resumes_) resume_peace(event.at);
    if (const auto* advanced = event.as<kafka::HighWatermarkAdvanced>()) {
      auto& partition = partitions_[advanced->partition];
      if (partition.leader != advanced->leader) return;  // deposed, and about to learn of it
      partition.moves.push_back({advanced->offset, event.at});
      if (partition.moves.size() > most_moves) partition.moves.pop_front();
    } else if (const auto* appended = event.as<kafka::BatchAppended>()) {
      if (appended->as_leader && is_peace_) {
        auto& appends = partitions_[appended->partition].appends;
        appends[appended->last_offset] = event.at;
        if (appends.size() > most_moves) appends.erase(appends.begin());
      }
    } else if (const auto* acknowledged = event.as<kafka::ProduceAcknowledged>()) {
      if (acknowledged->acks == -1) answer(*acknowledged, event);
    } else if (const auto* refused = event.as<kafka::ProduceRefused>()) {
      refuse(*refused, event, findings);
    } else if (const auto* repeated = event.as<kafka::DuplicateBatch>()) {
      partitions_[repeated->partition].repeated_at = event.at;
    } else if (const auto* became = event.as<kafka::BecameLeader>()) {
      auto& partition = partitions_[became->partition];
      partition = {.leader = became->leader, .settled_at = event.at + times_.settling};
      partition.moves.push_back({became->high_watermark, event.at});
    } else if (const auto* delivered = event.as<client::RecordDelivered>()) {
      if (is_peace_) deliver(*delivered, event, findings);
    } else if (const auto* changed = event.as<kafka::GroupStateChanged>()) {
      if (is_peace_) follow_group(*changed, event.at, findings);
    } else {
      note_trouble(event);
    }
  }

  void at_end(const Ending&, Findings& findings) override {
    if (answer_.count > 0) judge_answer(findings);
    findings.promise("K-REP-26", Phrase("{} produce responses, each sent within {} of being ready",
                                        answers_, times_.to_producers));
  }

 private:
  struct Move {
    kafka::Offset offset;
    Instant at{};
  };
  struct Partition {
    kafka::BrokerId leader{};
    Instant settled_at{};                        // followers and clients know the leader by then
    std::deque<Move> moves{};                    // of its high watermark
    std::map<kafka::Offset, Instant> appends{};  // in peace: by last offset
    Instant repeated_at{};                       // when a batch came again that was there already
  };
  struct Group {
    bool has_members = false;
    std::optional<Instant> restless_since;
  };
  /// What a leader says at one instant: one request's partitions are answered together.
  struct Answer {
    Instant at{};
    sim::NodeId node{};
    std::string node_name;
    kafka::TopicPartition partition;
    kafka::Offset offset;
    Instant ready{};     // when the last of them could be answered
    Instant appended{};  // in peace: when the last of them came
    int count = 0;
    bool is_partial = false;  // another partition made it wait, perhaps in vain
  };

  static Instant passed_at(const Partition& partition, kafka::Offset offset) {
    const auto move = std::find_if(partition.moves.begin(), partition.moves.end(),
                                   [offset](const Move& each) { return each.offset > offset; });
    return move == partition.moves.end() ? Instant::max() : move->at;
  }

  void answer(const kafka::ProduceAcknowledged& fact, const sim::TraceEvent& event) {
    const auto& partition = partitions_[fact.partition];
    if (partition.leader != fact.leader) {
      begin_answer(event).is_partial = true;
      return;
    }
    const auto ready = std::max(passed_at(partition, fact.last_offset), partition.repeated_at);
    if (ready == Instant::max()) return;  // judged by others
    auto& all = begin_answer(event);
    if (ready >= all.ready) {
      all.ready = ready;
      all.partition = fact.partition;
      all.offset = fact.last_offset;
    }
    const auto append = partition.appends.find(fact.last_offset);
    all.appended = std::max({all.appended, partition.settled_at, partition.repeated_at,
                             append == partition.appends.end() ? event.at : append->second});
    ++answers_;
  }

  void refuse(const kafka::ProduceRefused& fact, const sim::TraceEvent& event, Findings& findings) {
    begin_answer(event).is_partial = true;  // the others may have waited for the refusal
    if (!fact.appended) return;
    if (fact.error != "REQUEST_TIMED_OUT" || fact.last_offset == kafka::no_offset) return;
    const auto& partition = partitions_[fact.partition];
    if (partition.leader != fact.broker) return;
    const auto append = partition.appends.find(fact.last_offset);
    const bool is_awaited = is_peace_ && append != partition.appends.end();
    if (is_awaited && event.at - std::max(append->second, partition.settled_at) > times_.in_peace) {
      return findings.violation(
          "K-REP-26",
          Phrase(
              "{}: broker {} has not committed offset {} within {}, although no fault is in effect",
              fact.partition, fact.broker, fact.last_offset, event.at - append->second));
    }
    const auto ready = passed_at(partition, fact.last_offset);
    if (ready == Instant::max() || !is_late(std::string(event.node_name), ready, event.at)) return;
    findings.violation("K-REP-26",
                       Phrase("{}: broker {} lets a produce request time out, although "
                              "everything up to offset {} was committed {} earlier",
                              fact.partition, fact.broker, fact.last_offset, event.at - ready));
  }

  Answer& begin_answer(const sim::TraceEvent& event) {
    if (answer_.count++ == 0) {
      answer_ = {};
      answer_.at = event.at;
      answer_.node = event.node;
      answer_.node_name = event.node_name;
      answer_.count = 1;
    }
    return answer_;
  }

  void judge_answer(Findings& findings) {
    const auto answer = std::exchange(answer_, {});
    if (answer.is_partial) return;
    if (is_late(answer.node_name, answer.ready, answer.at)) {
      findings.violation(
          "K-REP-26",
          Phrase("{}: the produce response for offset {} is sent {} after the batch was committed",
                 answer.partition, answer.offset, answer.at - answer.ready));
    } else if (is_peace_ && answer.at - answer.appended > times_.in_peace) {
      findings.violation("K-REP-26",
                         Phrase("{}: the produce response for offset {} is sent {} "
                                "after the append, although no fault is in effect",
                                answer.partition, answer.offset, answer.at - answer.appended));
    }
  }

  /// Whether a broker that was awake all the while took too long.
  bool is_late(const std::string& node, Instant ready, Instant now) const {
    const auto woke = awake_since_.find(node);
    const auto since = woke == awake_since_.end() ? ready : std::max(ready, woke->second);
    if (now - since <= times_.to_producers) return false;
    constexpr int slowness = 8;  // chosen: of a machine each of whose steps may come 50ms later
    const bool is_slow = std::any_of(slow_.begin(), slow_.end(),
                                     [&node](const auto& fault) { return concerns(fault, node); });
    return !is_slow || now - since > slowness * times_.to_producers;
  }

  void deliver(const client::RecordDelivered& fact, const sim::TraceEvent& event,
               Findings& findings) {
    auto& busy = busy_until_[event.node];
    const auto partition = partitions_.find(fact.partition);
    if (partition == partitions_.end()) return;
    const auto since =
        std::max({busy, partition->second.settled_at, passed_at(partition->second, fact.offset)});
    busy = event.at;
    if (since == Instant::max() || event.at - since <= times_.in_peace) return;
    findings.violation(
        "K-API-1e",
        Phrase("{}: {} receives offset {} only {} after it was committed, although it was waiting "
               "and no fault is in effect",
               partition->first, event.node_name, fact.offset, event.at - since));
  }

  void follow_group(const kafka::GroupStateChanged& fact, Instant now, Findings& findings) {
    auto& group = groups_[fact.group];
    if (fact.to == "PreparingRebalance") {
      if (group.has_members && !group.restless_since) group.restless_since = now;
      return;
    }
    if (fact.to == "CompletingRebalance") return;
    const auto since = std::exchange(group.restless_since, std::nullopt);
    group.has_members = fact.to == "Stable";
    if (!since || now - *since <= times_.rebalances) return;
    findings.violation(
        "K-INV-67",
        Phrase("group {} takes {} until generation {} is {}, although no fault is in effect",
               fact.group, now - *since, fact.generation, fact.to));
  }

  void resume_peace(Instant now) {
    peace_resumes_ = Instant::max();
    if (has_stuck_isr_) return;
    is_peace_ = true;
    groups_.clear();
    for (auto& [name, partition] : partitions_) {
      partition.appends.clear();
      partition.settled_at = std::max(partition.settled_at, now);
    }
  }

  void await_recovery(Instant now) {
    if (!is_healed_) return;
    is_peace_ = false;
    peace_resumes_ = now + recovery_after_healing;
  }

  void note_trouble(const sim::TraceEvent& event) {
    if (const auto* struck = event.as<sim::FaultStruck>()) {
      is_peace_ = is_healed_ = false;
      peace_resumes_ = Instant::max();
      if (struck->fault == "slow_cpu") slow_.push_back(*struck);
    } else if (event.as<sim::Buggified>() != nullptr) {
      is_peace_ = false;
      await_recovery(event.at);
    } else if (const auto* healed = event.as<sim::FaultHealed>()) {
      is_healed_ = is_healed_ || (healed->is_everything && !is_peace_);
      await_recovery(event.at);
    } else if (event.as<sim::NodeExited>() != nullptr) {
      await_recovery(event.at);
    } else if (event.as<kafka::IsrChangeAbandoned>() != nullptr) {
      has_stuck_isr_ = true;
    } else if (const auto* removed = event.as<kafka::GroupMemberRemoved>()) {
      // Who waited for a silent member could not be served before.
      auto& since = groups_[removed->group].restless_since;
      if (since) since = event.at;
    } else if (const auto* resumed = event.as<sim::NodeResumed>()) {
      awake_since_[resumed->node] = event.at;
    } else if (const auto* released = event.as<sim::TaskReleased>()) {
      awake_since_[released->node] = event.at;
    } else if (event.as<RecordProcessed>() != nullptr ||
               event.as<client::PositionSet>() != nullptr ||
               event.as<client::PartitionsAssigned>() != nullptr) {
      busy_until_[event.node] = event.at;
    }
  }

  AnswerTimes times_;
  std::map<kafka::TopicPartition, Partition> partitions_;
  std::map<std::string, Group> groups_;
  std::map<std::string, Instant> awake_since_;  // by node: paused or held before
  std::map<sim::NodeId, Instant> busy_until_;   // of consumers
  std::vector<sim::FaultStruck> slow_;          // what made CPUs slow
  bool is_peace_ = true;
  bool is_healed_ = false;
  bool has_stuck_isr_ = false;  // K-ISR-7: healing does not end that
  Instant peace_resumes_ = Instant::max();
  Answer answer_;
  std::int64_t answers_ = 0;
};

}  // namespace

CheckerFactory answers_come_in_time(AnswerTimes times) {
  return {"answers-come-in-time", [times] { return std::make_unique<AnswersComeInTime>(times); }};
}

}  // namespace logquake::scenario
