// C-SNK-2 to 6, C-JSI-52, C-TSK-3, 5: follows each batch of a sink task from its consumer to its commit.
#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "models/client/facts.h"
#include "models/connect/data/error_texts.h"
#include "models/connect/facts.h"
#include "models/connect/jdbc/jdbc_facts.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/connect/checkers/steps/step_checkers.h"
#include "scenarios/connect/checkers/steps/task_lives.h"
#include "sim/base/phrase.h"
#include "sim/base/setting_values.h"
#include "sim/node.h"

namespace logquake::scenario {
namespace {

class SinksPutWhatTheyPoll : public SelectiveChecker {
 public:
  explicit SinksPutWhatTheyPoll(Duration flush_interval) : flush_interval_(flush_interval) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<connect::SinkPutCompleted, connect::SinkOffsetsCommitted>();
    lives_.on_fact(event);
    check_zombie(event, findings);
    pass<kafka::client::RecordDelivered, kafka::client::PartitionsAssigned,
         kafka::client::PartitionsRevoked, connect::SinkPut, connect::SinkPutCompleted,
         connect::SinkPutRetried, connect::SinkRowsWritten, connect::SinkRecordSkipped,
         connect::DeadLetterAnswered, connect::SinkOffsetsCommitted, connect::OffsetCommitFailed,
         connect::TaskStopped, connect::TaskFailed>(event, findings);
  }
  void at_end(const Ending&, Findings&) override {}

 private:
  struct Batch {
    std::int64_t first = -1;
    std::int64_t last = -1;
    std::int64_t records = 0;
    bool operator==(const Batch&) const = default;
  };
  struct Partition {
    kafka::TopicPartition id{};
    Batch batch{};          // polled, and not yet put
    std::int64_t put = -1;  // the offset to commit
    std::int64_t committed = -1;
    std::optional<Instant> owed_since{};  // no commit was tried since this put
  };
  struct Task {
    bool is_followed = false;  // false if its client.id is overridden
    std::map<kafka::TopicPartition, Partition> partitions;
    Instant last_put{};
    std::optional<std::int64_t> handled;  // records that this call of put wrote or reported
    std::int64_t retries = 0;
    std::vector<Instant> failures;  // of this batch
    bool has_lost_letter = false;   // then it commits no more (C-ERR-5)
    bool has_put_as_zombie = false;
  };
  using Life = ConnectTaskLives<Task>::Life;

  template <class Fact, class... Others>
  void pass(const sim::TraceEvent& event, Findings& findings) {
    const auto* fact = event.as<Fact>();
    if (fact == nullptr) {
      if constexpr (sizeof...(Others) > 0) pass<Others...>(event, findings);
      return;
    }
    Life* life = nullptr;
    if constexpr (requires { fact->client; }) {
      life = lives_.of_client(event, fact->client, "connector-consumer-");
      if (life != nullptr) life->state.is_followed = true;
    } else {
      life = &lives_.of(event, *fact);
    }
    if (life == nullptr || !life->state.is_followed || life->zombies > 0) return;
    now_ = event.machine != nullptr ? event.machine->now() : event.at;
    on(*fact, *life, findings);
  }

  void check_zombie(const sim::TraceEvent& event, Findings& findings) {
    if (const auto* put = event.as<connect::SinkPutCompleted>()) {
      Life& life = lives_.of(event, *put);
      life.state.has_put_as_zombie = !life.is_running && life.zombies == 1;
    } else if (const auto* committed = event.as<connect::SinkOffsetsCommitted>()) {
      if (const Life& life = lives_.of(event, *committed); life.state.has_put_as_zombie)
        findings.violation("C-TSK-3",
                           Phrase("task {} commits offsets after it was cancelled", life.name));
    }
  }

  static void on(const kafka::client::PartitionsAssigned& fact, Life& life, Findings&) {
    for (const auto& id : fact.partitions) life.state.partitions[id].id = id;
  }

  static void on(const kafka::client::PartitionsRevoked& fact, Life& life, Findings& findings) {
    for (const auto& id : fact.partitions) {
      const auto revoked = life.state.partitions.extract(id);
      if (revoked && !fact.is_lost) check_released(revoked.mapped(), life, findings);
    }
  }

  static void on(const connect::TaskStopped&, Life& life, Findings& findings) {
    for (const auto& [name, partition] : life.state.partitions)
      check_released(partition, life, findings);
    life.state = {};
  }

  static void check_released(const Partition& partition, const Life& life, Findings& findings) {
    if (partition.owed_since && !life.state.has_lost_letter)
      findings.violation("C-SNK-5", Phrase("task {} gives up {} without trying to commit offset {}",
                                           life.name, partition.id, partition.put));
  }

  void on(const kafka::client::RecordDelivered& fact, Life& life, Findings& findings) const {
    if (life.is_paused)
      findings.violation("C-TSK-5",
                         Phrase("task {} consumes records while it is paused", life.name));
    for (auto& [name, partition] : life.state.partitions) {
      if (partition.owed_since && life.state.last_put - *partition.owed_since > flush_interval_)
        findings.violation("C-SNK-2", Phrase("task {} polls again, but has not tried to commit {} "
                                             "for more than offset.flush.interval.ms",
                                             life.name, name));
      if (partition.id != fact.partition) continue;
      Batch& batch = partition.batch;
      if (batch.first < 0) batch.first = fact.offset.value();
      batch.last = fact.offset.value();
      ++batch.records;
    }
  }

  static void on(const connect::SinkRecordSkipped& fact, Life& life, Findings&) {
    if (fact.stage == "TASK_PUT") {
      life.state.handled = life.state.handled.value_or(0) + 1;
    } else {
      --life.state.partitions[fact.partition].batch.records;
    }
  }

  static void on(const connect::SinkPut& fact, Life& life, Findings& findings) {
    life.state.handled.reset();
    if (fact.attempt == 1) life.state.failures.clear();
    const Batch& batch = life.state.partitions[fact.partition].batch;
    if (batch != Batch{fact.first, fact.last, fact.records})
      findings.violation(
          "C-SNK-2",
          Phrase(
              "task {} puts {} records of {} at offsets {} to {}, but holds {} at offsets {} to {}",
              life.name, fact.records, fact.partition, fact.first, fact.last, batch.records,
              batch.first, batch.last));
  }

  static void on(const connect::SinkRowsWritten& fact, Life& life, Findings&) {
    life.state.handled = life.state.handled.value_or(0) + fact.records;
  }

  void on(const connect::SinkPutCompleted& fact, Life& life, Findings& findings) const {
    Task& task = life.state;
    std::int64_t records = 0;
    for (const auto& [name, each] : task.partitions) records += each.batch.records;
    if (records > 0) task.retries = 0;
    task.last_put = now_;
    if (const auto handled = std::exchange(task.handled, {});
        handled && *handled != records && max_retries(life))
      findings.violation("C-INV-65",
                         Phrase("task {} completes a put of {} records, but wrote or reported {}",
                                life.name, records, *handled));
    Partition& partition = task.partitions[fact.partition];
    partition.batch = {};
    partition.put = fact.last + 1;
    if (!partition.owed_since) partition.owed_since = task.last_put;
    if (partition.put == partition.committed) partition.owed_since.reset();  // after a truncation
  }

  static void on(const connect::SinkOffsetsCommitted& fact, Life& life, Findings& findings) {
    Partition& partition = life.state.partitions[fact.partition];
    if (fact.offset != partition.put)
      findings.violation("C-SNK-3", Phrase("task {} commits offset {} of {}, which is not the end "
                                           "of its last put since it was assigned the partition",
                                           life.name, fact.offset, fact.partition));
    partition.committed = fact.offset;
    partition.owed_since.reset();
  }

  static void on(const connect::OffsetCommitFailed&, Life& life, Findings&) {
    for (auto& [name, partition] : life.state.partitions) partition.owed_since.reset();
  }

  static void on(const connect::DeadLetterAnswered& fact, Life& life, Findings&) {
    life.state.has_lost_letter |= !fact.error.empty();
  }

  void on(const connect::SinkPutRetried& fact, Life& life, Findings& findings) const {
    life.state.handled = 0;
    // The commit timer can cut one wait short, but not two in a row.
    auto& failures = life.state.failures;
    failures.push_back(now_);
    if (failures.size() > 2 &&
        now_ - failures[failures.size() - 3] < std::min(fact.backoff, flush_interval_))
      findings.violation(
          "C-SNK-4", Phrase("task {} repeats a put before retry.backoff.ms has passed", life.name));
    const auto retries = ++life.state.retries;
    if (const auto most = max_retries(life);
        most && (retries > *most || fact.remaining != *most - retries))
      findings.violation(
          "C-JSI-52", Phrase("task {} has {} retries left after {} in a row, with max.retries={}",
                             life.name, fact.remaining, retries, *most));
  }

  // C-INV-62.
  void on(const connect::TaskFailed& fact, Life& life, Findings& findings) const {
    const auto retries = std::exchange(life.state, {}).retries;
    const bool is_sql_error =
        fact.reason.find(connect::error_texts::sql_exception_chain) != std::string::npos &&
        fact.reason.find(connect::error_texts::tolerance_exceeded) == std::string::npos;
    if (const auto most = max_retries(life); most && is_sql_error && retries < *most)
      findings.violation(
          "C-JSI-52", Phrase("task {} fails of an SQL error after {} retries, with max.retries={}",
                             life.name, retries, *most));
  }

  /// Nothing unless it is Confluent's JDBC sink. Debezium's ignores some records, and does not retry.
  std::optional<std::int64_t> max_retries(const Life& life) const {
    if (lives_.setting(life, "connector.class") != "io.confluent.connect.jdbc.JdbcSinkConnector")
      return std::nullopt;
    const auto text = lives_.setting(life, "max.retries").value_or("");
    return text.empty() ? 10 : whole_number_value(text);
  }

  Duration flush_interval_;
  Instant now_{};  // by the worker's clock, which drives its timers and may drift
  ConnectTaskLives<Task> lives_;
};

}  // namespace

CheckerFactory sinks_put_what_they_poll(const connect::WorkerConfig& worker) {
  return factory_of<SinksPutWhatTheyPoll>("sinks-put-what-they-poll", worker.offset_flush_interval);
}

}  // namespace logquake::scenario
