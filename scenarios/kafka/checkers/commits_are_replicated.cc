// K-OFS-5, recomputed from the log of __consumer_offsets. A commit that is answered too early does
// harm only if its coordinator crashes just then, so it is checked at the answer.
#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <variant>

#include "models/broker/coordinator/group_records.h"
#include "models/broker/facts.h"
#include "models/broker/group_facts.h"
#include "models/protocol/internal_topics.h"
#include "models/protocol/wire/record_batch.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

class CommitsAreReplicated : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event
        .subscribe_to<kafka::BatchAppended, kafka::HighWatermarkAdvanced, kafka::OffsetCommitted>();
    if (const auto* appended = event.as<kafka::BatchAppended>()) {
      if (appended->as_leader && appended->partition.topic == kafka::offsets_topic) read(*appended);
    } else if (const auto* advanced = event.as<kafka::HighWatermarkAdvanced>()) {
      if (advanced->partition.topic != kafka::offsets_topic) return;
      auto& highest = watermarks_[advanced->partition];
      highest = std::max(highest, advanced->offset);
    } else if (const auto* committed = event.as<kafka::OffsetCommitted>()) {
      judge(*committed, findings);
    }
  }

  void at_end(const Ending& /*ending*/, Findings& findings) override {
    findings.promise("K-OFS-5",
                     Phrase("{} offset commits, each replicated before its response", commits_));
  }

 private:
  static constexpr std::size_t most_remembered = 64;  // commits of one group and partition

  struct Position {
    kafka::TopicPartition log;  // of __consumer_offsets
    kafka::Offset offset;
  };
  struct Commits {
    std::map<kafka::Offset, Position> first_records;  // by the committed offset
    kafka::Offset forgotten_below{};
  };

  void read(const kafka::BatchAppended& fact) {
    const auto batch = kafka::wire::decode(fact.bytes);
    if (!batch || batch->header.is_control) return;
    for (const auto& [delta, record] : batch->records) {
      const auto entry = kafka::read_group_record(record);
      const auto* commit = entry ? std::get_if<kafka::OffsetEntry>(&*entry) : nullptr;
      if (commit == nullptr || !commit->value) continue;
      auto& [records, forgotten_below] = written_[{commit->key.group, commit->key.partition}];
      // After a truncation the same commit may be written again, further down.
      const Position position{fact.partition, fact.base_offset + delta};
      auto& first = records.try_emplace(commit->value->offset, position).first->second;
      if (position.offset < first.offset || position.log != first.log) first = position;
      if (records.size() <= most_remembered) continue;
      forgotten_below = std::max(forgotten_below, records.begin()->first + 1);
      records.erase(records.begin());
    }
  }

  void judge(const kafka::OffsetCommitted& fact, Findings& findings) {
    ++commits_;
    const auto& [records, forgotten_below] = written_[{fact.group, fact.partition}];
    if (fact.offset < forgotten_below) return;
    const auto record = records.find(fact.offset);
    if (record != records.end() && record->second.offset < watermarks_[record->second.log]) return;
    findings.violation(
        "K-OFS-5",
        Phrase("broker {} acknowledges offset {} of {} for group {}, but its record is {}",
               fact.coordinator, fact.offset, fact.partition, fact.group,
               record == records.end()
                   ? Phrase("not in __consumer_offsets")
                   : Phrase("above the high watermark of {}", record->second.log)));
  }

  std::map<std::pair<std::string, kafka::TopicPartition>, Commits>
      written_;  // by group and partition
  std::map<kafka::TopicPartition, kafka::Offset> watermarks_;
  std::int64_t commits_ = 0;
};

}  // namespace

CheckerFactory commits_are_replicated() {
  return {"commits-are-replicated", [] { return std::make_unique<CommitsAreReplicated>(); }};
}

}  // namespace logquake::scenario
