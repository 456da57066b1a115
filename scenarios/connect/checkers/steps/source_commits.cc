// C-SRC-3 to 5, C-INV-22, C-TSK-3, 5: the polls and offset commits of each source task instance.
#include <algorithm>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "models/client/facts.h"
#include "models/connect/data/json.h"
#include "models/connect/facts.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/connect/checkers/steps/step_checkers.h"
#include "scenarios/connect/checkers/steps/task_lives.h"
#include "sim/base/format.h"
#include "sim/base/hash.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

class SourcesCommitInOrder : public SelectiveChecker {
 public:
  SourcesCommitInOrder(connect::WorkerConfig worker, bool is_standalone)
      : settings_(std::move(worker)), is_standalone_(is_standalone) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<connect::RecordRead, connect::RecordProduced, connect::SourceRecordSkipped,
                       connect::SourceOffsetsCommitted, connect::OffsetCommitFailed,
                       connect::TaskStopped, connect::TaskFailed, kafka::client::RecordAcknowledged,
                       sim::NodePaused>();
    lives_.on_fact(event);
    if (const auto* read = event.as<connect::RecordRead>()) {
      check_read(*read, event, findings);
    } else if (const auto* acked = event.as<kafka::client::RecordAcknowledged>()) {
      if (acked->partition.topic == settings_.offset_topic.name)
        acknowledged_.emplace(acked->key_digest, acked->value_digest);
    } else if (const auto* produced = event.as<connect::RecordProduced>()) {
      settle(*produced, event, Fate::stored);
    } else if (const auto* skipped = event.as<connect::SourceRecordSkipped>()) {
      settle(*skipped, event, Fate::skipped);
    } else if (const auto* committed = event.as<connect::SourceOffsetsCommitted>()) {
      check_commit(*committed, event, findings);
    } else if (const auto* failed = event.as<connect::OffsetCommitFailed>()) {
      lives_.of(event, *failed).state.has_failed_commit = true;
    } else if (const auto* stopped = event.as<connect::TaskStopped>()) {
      check_stop(lives_.of(event, *stopped), findings);
    } else if (const auto* ended = event.as<connect::TaskFailed>()) {
      lives_.of(event, *ended).state = {};
    } else if (event.as<sim::NodePaused>() != nullptr) {
      last_freeze_ = event.id;
    }
  }
  void at_end(const Ending&, Findings&) override {}

 private:
  enum class Fate : std::uint8_t { open, stored, skipped };
  struct Read {
    sim::EventId event;
    Instant at;
    std::uint64_t offset = 0;  // its hash
    Fate fate = Fate::open;
  };
  struct Partition {
    std::deque<Read> reads;  // from the one whose offset was committed last
    std::uint64_t committed = 0;
  };
  struct Task {
    std::map<std::string, Partition> partitions;
    bool has_failed_commit = false;
    bool was_slow = false;  // so that a stop may not have waited for an acknowledgement
  };
  using Life = ConnectTaskLives<Task>::Life;

  void check_read(const connect::RecordRead& fact, const sim::TraceEvent& event,
                  Findings& findings) {
    Life& life = lives_.of(event, fact);
    if (!life.is_running || (life.is_paused && life.zombies == 0))
      findings.violation(life.is_running ? "C-TSK-5" : "C-TSK-3",
                         Phrase("task {} takes records from its source while it is {}", life.name,
                                life.is_running ? "paused" : Phrase("stopped or cancelled")));
    if (fact.source_offset != "null")
      life.state.partitions[fact.source_partition].reads.push_back(
          {event.id, event.at, hash64(fact.source_offset)});
  }

  template <class Fact>
  void settle(const Fact& fact, const sim::TraceEvent& event, Fate fate) {
    Task& task = lives_.of(event, fact).state;
    auto& reads = task.partitions[fact.source_partition].reads;
    const auto read = std::ranges::lower_bound(reads, fact.read, {}, &Read::event);
    if (read == reads.end() || read->event != fact.read) return;
    read->fate = fate;
    task.was_slow |= event.at - read->at > settings_.offset_flush_timeout / 2;
  }

  void check_commit(const connect::SourceOffsetsCommitted& fact, const sim::TraceEvent& event,
                    Findings& findings) {
    Life& life = lives_.of(event, fact);
    // A cancelled task may still learn that its last transaction has committed.
    if (fact.source_offset == "null" || (settings_.is_exactly_once && life.zombies > 0)) return;
    const auto violation = [&](const char* clause, const Phrase& why) {
      findings.violation(clause, Phrase("task {} commits the offset {} of {} {}", life.name,
                                        fact.source_offset, fact.source_partition, why));
    };
    if (!life.is_running) return violation("C-TSK-3", Phrase("after it was stopped or cancelled"));
    if (!is_standalone_ && !take_acknowledgement(fact))
      return violation("C-SRC-4", Phrase("before the offsets topic has acknowledged it"));
    auto& [reads, committed] = life.state.partitions[fact.source_partition];
    committed = hash64(fact.source_offset);
    life.state.has_failed_commit = false;
    const auto read = std::ranges::find(reads, committed, &Read::offset);
    if (read == reads.end())
      return violation("C-INV-22", Phrase("although no record since its last commit had it"));
    if (std::ranges::count(reads.begin(), read + 1, Fate::open, &Read::fate) > 0)
      return violation("C-INV-20", Phrase("before Kafka has acknowledged all records up to it"));
    reads.erase(reads.begin(), read);
  }

  bool take_acknowledgement(const connect::SourceOffsetsCommitted& fact) {
    const auto key =
        format("[{},{}]", to_json_text(connect::Json(fact.connector)), fact.source_partition);
    return !acknowledged_
                .extract({kafka::client::digest_of_view(logquake::view_of(key)),
                          kafka::client::digest_of_view(logquake::view_of(fact.source_offset))})
                .empty();
  }

  void check_stop(Life& life, Findings& findings) const {
    const Task task = std::exchange(life.state, {});
    // The last commit is left out if a commit in progress outlasts the flush timeout. By then the task is
    // cancelled, unless the worker was frozen or waits longer.
    if (settings_.is_exactly_once ||
        settings_.graceful_shutdown_timeout > settings_.offset_flush_timeout || life.zombies > 0 ||
        task.has_failed_commit || task.was_slow)
      return;
    for (const auto& [name, partition] : task.partitions) {
      const auto& reads = partition.reads;
      if (reads.empty() || std::ranges::count(reads, Fate::stored, &Read::fate) < std::ssize(reads))
        continue;
      const Read& last = reads.back();
      if (last.offset != partition.committed && last_freeze_ < last.event)
        findings.violation(
            "C-SRC-5",
            Phrase("task {} stops without committing the offset of its last record of {}",
                   life.name, name),
            {last.event});
    }
  }

  connect::WorkerConfig settings_;
  bool is_standalone_;
  ConnectTaskLives<Task> lives_;
  std::multiset<std::pair<std::int64_t, std::int64_t>> acknowledged_;  // digests of offset records
  sim::EventId last_freeze_;
};

}  // namespace

CheckerFactory sources_commit_in_order(const connect::WorkerConfig& worker, bool is_standalone) {
  return factory_of<SourcesCommitInOrder>("sources-commit-in-order", worker, is_standalone);
}

}  // namespace logquake::scenario
