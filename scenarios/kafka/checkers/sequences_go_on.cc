#include <algorithm>
#include <deque>
#include <memory>
#include <string>
#include <tuple>

#include "harness/scenario/grants.h"
#include "models/broker/facts.h"
#include "models/protocol/internal_topics.h"
#include "models/protocol/wire/record_batch.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "scenarios/kafka/views/clean_history.h"
#include "scenarios/kafka/views/doomed_topics.h"
#include "sim/base/cached_map.h"
#include "sim/base/phrase.h"
#include "sim/node.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

// Chosen: more of one producer than a log is usually cut by. After a deeper cut nothing is known.
constexpr std::size_t remembered_batches = 16;

// What a broker believes of a producer shows in what it takes as a leader: that must be what a
// replay of its own log would take, however it came by that log.
class SequencesGoOn : public SelectiveChecker {
 public:
  explicit SequencesGoOn(Duration expiration) : expiration_(expiration) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<kafka::BatchAppended>();
    history_.on_fact(event);
    const auto* appended = event.as<kafka::BatchAppended>();
    if (appended == nullptr) return doomed_.on_fact(event);
    if (appended->base_sequence < 0 || appended->partition.topic == kafka::offsets_topic ||
        doomed_.ever_had(appended->partition.topic))
      return;
    auto& batches = batches_.of(appended->partition, appended->broker, appended->producer_id);
    drop_what_is_gone(*appended, batches);
    if (appended->as_leader && !batches.empty() && event.at - batches.back().at < expiration_)
      judge(*appended, batches.back(), findings);
    const auto records =
        static_cast<std::int32_t>(appended->last_offset - appended->base_offset + 1);
    batches.push_back({appended->base_offset, appended->epoch, appended->producer_epoch,
                       kafka::wire::sequence_after(appended->base_sequence, records),
                       event.at - age_of(*appended, event), event.id});
    if (batches.size() > remembered_batches) batches.pop_front();
  }

  void at_end(const Ending&, Findings& findings) override {
    if (judged_ == 0)
      findings.unknown(Phrase("no idempotent producer has written two batches to a log"));
    findings.promise("K-INV-42",
                     Phrase("{} batches, each continuing its producer's sequence", judged_));
  }

 private:
  struct Numbered {
    kafka::Offset base_offset;
    kafka::LeaderEpoch leader_epoch;
    kafka::ProducerEpoch epoch;
    std::int32_t next_sequence = 0;
    Instant at;
    sim::EventId fact;
  };

  // A broker expires a producer by its records' timestamps, which are old after long retries.
  static Duration age_of(const kafka::BatchAppended& fact, const sim::TraceEvent& event) {
    const auto header = kafka::wire::read_header(fact.bytes);
    if (!header || event.machine == nullptr) return {};
    const auto now = unix_milliseconds(event.machine->wall_clock());
    return std::chrono::milliseconds(now -
                                     std::clamp<kafka::Timestamp>(header->max_timestamp, 0, now));
  }

  // Where retention or compaction took the last one, the broker may know the producer or not.
  void drop_what_is_gone(const kafka::BatchAppended& fact, std::deque<Numbered>& batches) const {
    const auto& log = *history_->logs().find(fact.partition, fact.broker);
    for (; !batches.empty(); batches.pop_back()) {
      const auto& last = batches.back();
      if (last.base_offset < log.start ||
          history_->logs().is_compacted(fact.partition, last.base_offset, last.leader_epoch))
        return batches.clear();
      const auto logged = log.first_from(last.base_offset);
      if (logged != log.batches.end() && logged->first == last.base_offset &&
          logged->second.fact == last.fact)
        return;
    }
  }

  void judge(const kafka::BatchAppended& fact, const Numbered& last, Findings& findings) {
    ++judged_;
    const auto expected = fact.producer_epoch == last.epoch ? last.next_sequence : 0;
    if (fact.producer_epoch >= last.epoch && fact.base_sequence == expected) return;
    if (const auto* excuse =
            history_->excuse_of_hole(fact.partition, last.base_offset, last.base_offset + 1)) {
      return findings.breach(
          {"K-INV-42",
           Harm::loss,
           Phrase("{}: a producer's sequence numbers have a gap", fact.partition),
           {report::topic_scope(fact.partition.topic)}},
          excuse->grant());
    }
    const bool is_gap = fact.producer_epoch >= last.epoch && fact.base_sequence > expected;
    findings.violation(is_gap ? "K-INV-42" : "K-INV-19",
                       Phrase("{}: leader {} accepts sequence {} in epoch {} of producer {}, but "
                              "according to its log the next is sequence {} in epoch {}",
                              fact.partition, fact.broker, fact.base_sequence, fact.producer_epoch,
                              fact.producer_id, last.next_sequence, last.epoch),
                       {last.fact});
  }

  Duration expiration_;
  sim::SharedView<CleanHistory> history_;
  DoomedTopics doomed_;
  CachedMap<std::tuple<kafka::TopicPartition, kafka::BrokerId, kafka::ProducerId>,
            std::deque<Numbered>>
      batches_;
  std::int64_t judged_ = 0;
};

}  // namespace

CheckerFactory sequences_go_on(Duration expiration) {
  return {"sequences-go-on", [expiration] { return std::make_unique<SequencesGoOn>(expiration); }};
}

}  // namespace logquake::scenario
