#include <iterator>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "harness/scenario/grants.h"
#include "models/broker/facts.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "scenarios/kafka/views/clean_history.h"
#include "scenarios/kafka/views/doomed_topics.h"
#include "sim/base/cached_map.h"
#include "sim/base/phrase.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

// That the whole prefix is the same follows by induction from each batch and the one before it.
class EpochsMatch : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<kafka::BatchAppended, kafka::LogStartMoved>();
    history_.on_fact(event);
    if (const auto* appended = event.as<kafka::BatchAppended>()) {
      if (doomed_.ever_had(appended->partition.topic)) return;
      if (appended->as_leader) return note(*appended, event.id);
      judge(*appended, findings);
    } else if (const auto* moved = event.as<kafka::LogStartMoved>()) {
      auto& batches = written_[moved->partition];
      const auto start = history_->logs().partitions().at(moved->partition).lowest_start();
      while (!batches.empty() && batches.begin()->first.first < start)
        batches.erase(batches.begin());
    } else {
      doomed_.on_fact(event);
    }
  }

  void at_end(const Ending&, Findings& findings) override {
    if (copies_ == 0)
      findings.unknown(Phrase("no follower replicated a batch, so there is nothing to compare"));
    findings.promise("K-INV-3", Phrase("{} replicated batches match the leader's log", copies_));
  }

 private:
  struct Written {
    kafka::BrokerId leader;
    std::uint32_t digest = 0;
    std::optional<kafka::LeaderEpoch> before;
    sim::EventId fact;
  };

  // The epoch of the batch that ends where this one begins, in the same log.
  std::optional<kafka::LeaderEpoch> epoch_before(const kafka::BatchAppended& fact) const {
    const auto& log = *history_->logs().find(fact.partition, fact.broker);
    const auto own = log.first_from(fact.base_offset);
    if (own == log.batches.begin() || std::prev(own)->second.last_offset + 1 != fact.base_offset)
      return std::nullopt;
    return std::prev(own)->second.epoch;
  }

  // Epochs that its leader has dropped with their records tell a follower nothing: it keeps what it
  // has there until it hears where the log begins.
  bool is_retired_before(const kafka::BatchAppended& copy) const {
    const auto& logs = history_->logs().partitions().at(copy.partition);
    return logs.start_beyond(copy.base_offset - 1).has_value();
  }

  void note(const kafka::BatchAppended& fact, sim::EventId id) {
    written_[fact.partition][{fact.base_offset, fact.epoch}] = {fact.broker, fact.digest,
                                                                epoch_before(fact), id};
  }

  void judge(const kafka::BatchAppended& copy, Findings& findings) {
    const auto& batches = written_[copy.partition];
    const auto found = batches.find({copy.base_offset, copy.epoch});
    if (found == batches.end()) return;
    ++copies_;
    const auto& written = found->second;
    const auto before = epoch_before(copy);
    const CleanHistory::Excuse* excuse = nullptr;
    Phrase what;
    if (copy.digest != written.digest &&
        !history_->logs().is_compacted(copy.partition, copy.base_offset, copy.epoch)) {
      what = Phrase("differs from the batch that broker {} wrote", written.leader);
    } else if (before && written.before && *before != *written.before && !is_retired_before(copy)) {
      what = Phrase("follows a batch of epoch {}, but on broker {} it follows one of epoch {}",
                    *before, written.leader, *written.before);
      excuse = history_->excuse(copy.partition, copy.base_offset - 1, *before);
      if (excuse == nullptr)
        excuse = history_->excuse(copy.partition, copy.base_offset - 1, *written.before);
    } else {
      return;
    }
    if (excuse == nullptr) excuse = history_->excuse(copy.partition, copy.base_offset, copy.epoch);
    if (excuse != nullptr) {
      findings.breach(
          {"K-INV-3",
           Harm::divergence,
           Phrase("{}: replicas diverge although they have the same epoch at the same offset",
                  copy.partition),
           {report::topic_scope(copy.partition.topic)},
           1,
           {written.fact}},
          excuse->grant());
    } else {
      findings.violation("K-INV-3",
                         Phrase("{} on broker {}: the batch at offset {} of epoch {} {}",
                                copy.partition, copy.broker, copy.base_offset, copy.epoch, what),
                         {written.fact});
    }
  }

  sim::SharedView<CleanHistory> history_;
  DoomedTopics doomed_;
  CachedMap<kafka::TopicPartition, CachedMap<std::pair<kafka::Offset, kafka::LeaderEpoch>, Written>>
      written_;
  std::int64_t copies_ = 0;
};

}  // namespace

CheckerFactory epochs_match() {
  return {"epochs-match", [] { return std::make_unique<EpochsMatch>(); }};
}

}  // namespace logquake::scenario
