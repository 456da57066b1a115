// What Connect and its connectors state about themselves: all that checkers, fault triggers and
// reports read. Kinds and field names are an interface. Source partitions and offsets are the JSON
// text of the offset topic.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/protocol/ids.h"
#include "sim/base/time.h"
#include "sim/trace/fact.h"
#include "sim/trace/fact_list.h"

namespace logquake::connect {

/// The worker has read its internal topics to their ends and takes requests (C-WRK-7).
struct WorkerStarted {
  static constexpr std::string_view kind = "connect.worker-started";
  static constexpr sim::Level level = sim::Level::info;
  std::string worker{};
  std::string group{};
  std::int32_t connectors = 0;  // in the config topic
  LOGQUAKE_FIELDS(worker, group, connectors);
  std::string sentence() const;
  std::string subject() const;
  std::string state() const;
};

/// The worker could not start and exits.
struct WorkerFailed {
  static constexpr std::string_view kind = "connect.worker-failed";
  static constexpr sim::Level level = sim::Level::info;
  std::string worker{};
  std::string reason{};
  LOGQUAKE_FIELDS(worker, reason);
  std::string sentence() const;
  std::string subject() const;
  std::string state() const;
};

/// A configuration key that no definition knows, as the real worker warns; or, with a reason, a
/// setting that changes nothing in this simulation.
struct SettingIgnored {
  static constexpr std::string_view kind = "connect.setting-ignored";
  static constexpr sim::Level level = sim::Level::info;
  std::string where{};
  std::string setting{};
  std::string reason{};
  LOGQUAKE_FIELDS(where, setting, reason);
  std::string sentence() const;
};

/// SettingIgnored::reason as it is worded in output. The field is hashed, so its text is fixed.
std::string_view plain_reason(std::string_view reason);

/// A REST request was answered.
struct RequestAnswered {
  static constexpr std::string_view kind = "connect.request-answered";
  static constexpr sim::Level level = sim::Level::info;
  std::string method{};
  std::string path{};
  std::int32_t status = 0;
  std::string message{};  // of an error, else empty
  LOGQUAKE_FIELDS(method, path, status, message);
  std::string sentence() const;
};

/// A connector configuration was read from the config topic: it is durable (C-INV-35).
struct ConnectorConfigured {
  static constexpr std::string_view kind = "connect.connector-configured";
  static constexpr sim::Level level = sim::Level::info;
  std::string connector{};
  std::string type{};
  std::string class_name{};                     // simple name
  bool tolerates_errors = false;                // errors.tolerance=all; for checkers alone
  std::map<std::string, std::string> config{};  // for the ledger; has passwords, so never shown
  LOGQUAKE_FIELDS(connector, type, class_name);
  std::string sentence() const;
  std::string subject() const;
  std::string state() const;
};

/// A connector's tombstone was read from the config topic.
struct ConnectorRemoved {
  static constexpr std::string_view kind = "connect.connector-removed";
  static constexpr sim::Level level = sim::Level::info;
  std::string connector{};
  LOGQUAKE_FIELDS(connector);
  std::string sentence() const;
  std::string subject() const;
  std::string state() const;
};

/// A commit record for a connector's tasks was read from the config topic (C-CFG-6).
struct TasksCommitted {
  static constexpr std::string_view kind = "connect.tasks-committed";
  static constexpr sim::Level level = sim::Level::debug;
  std::string connector{};
  std::int32_t tasks = 0;
  bool inconsistent = false;
  LOGQUAKE_FIELDS(connector, tasks, inconsistent);
  std::string sentence() const;
  std::string subject() const;
  std::string state() const;
};

/// The worker computed and took on an assignment.
struct Assigned {
  static constexpr std::string_view kind = "connect.assigned";
  static constexpr sim::Level level = sim::Level::debug;
  std::int32_t generation = 0;
  std::vector<std::string> connectors{};
  std::vector<std::string> tasks{};
  LOGQUAKE_FIELDS(generation, connectors, tasks);
  std::string sentence() const;
};

/// A connector instance runs.
struct ConnectorStarted {
  static constexpr std::string_view kind = "connect.connector-started";
  static constexpr sim::Level level = sim::Level::info;
  std::string connector{};
  std::string class_name{};
  LOGQUAKE_FIELDS(connector, class_name);
  std::string sentence() const;
  std::string subject() const;
  std::string state() const;
};

/// A connector instance failed.
struct ConnectorFailed {
  static constexpr std::string_view kind = "connect.connector-failed";
  static constexpr sim::Level level = sim::Level::info;
  std::string connector{};
  std::string reason{};
  LOGQUAKE_FIELDS(connector, reason);
  std::string sentence() const;
  std::string subject() const;
  std::string state() const;
};

/// A connector instance was stopped.
struct ConnectorStopped {
  static constexpr std::string_view kind = "connect.connector-stopped";
  static constexpr sim::Level level = sim::Level::info;
  std::string connector{};
  LOGQUAKE_FIELDS(connector);
  std::string sentence() const;
  std::string subject() const;
  std::string state() const;
};

/// A task runs: its connector code was started (C-TSK-2).
struct TaskStarted {
  static constexpr std::string_view kind = "connect.task-started";
  static constexpr sim::Level level = sim::Level::info;
  std::string connector{};
  std::int32_t task = 0;
  std::string type{};
  std::int32_t incarnation = 0;  // counts the starts of this task in this process
  LOGQUAKE_FIELDS(connector, task, type, incarnation);
  std::string sentence() const;
  std::string subject() const;
  std::string state() const;
};

/// A task ended as FAILED; nothing restarts it by itself (C-TSK-1).
struct TaskFailed {
  static constexpr std::string_view kind = "connect.task-failed";
  static constexpr sim::Level level = sim::Level::info;
  std::string connector{};
  std::int32_t task = 0;
  std::string reason{};
  LOGQUAKE_FIELDS(connector, task, reason);
  std::string sentence() const;
  std::string subject() const;
  std::string state() const;
};

/// A task was stopped in order.
struct TaskStopped {
  static constexpr std::string_view kind = "connect.task-stopped";
  static constexpr sim::Level level = sim::Level::info;
  std::string connector{};
  std::int32_t task = 0;
  LOGQUAKE_FIELDS(connector, task);
  std::string sentence() const;
  std::string subject() const;
  std::string state() const;
};

/// A task outlasted the graceful timeout; what it still does is a zombie's doing (C-TSK-3).
struct TaskCancelled {
  static constexpr std::string_view kind = "connect.task-cancelled";
  static constexpr sim::Level level = sim::Level::info;
  std::string connector{};
  std::int32_t task = 0;
  LOGQUAKE_FIELDS(connector, task);
  std::string sentence() const;
  std::string subject() const;
  std::string state() const;
};

/// A status was sent to the status topic (C-STA-1, 2).
struct StatusWritten {
  static constexpr std::string_view kind = "connect.status-written";
  static constexpr sim::Level level = sim::Level::debug;
  std::string key{};
  std::string status{};  // RUNNING, FAILED, UNASSIGNED, PAUSED, STOPPED or DESTROYED
  std::string worker{};
  std::int32_t generation = 0;
  std::string connector{};             // whose status it is
  std::optional<std::int32_t> task{};  // nothing: the connector's own
  std::string trace{};                 // of a failure, as the REST API shows it
  LOGQUAKE_FIELDS(key, status, worker, generation);
  template <class Io>
  void follows(Io& io) {
    io("connector", connector);
    io("task", task);
    io("trace", trace);
  }
  std::string sentence() const;
  std::string subject() const;
  std::string state() const;
};

/// The row that a polling source made a record of. For checkers alone, so not in the fingerprint.
struct PolledRow {
  std::string table;  // "shop.users"
  /// A column's value as the database prints it; nothing if the query has no such column.
  std::function<std::optional<std::string>(const std::string& column)> value_of;
};

/// A source task returned a record from poll.
struct RecordRead {
  static constexpr std::string_view kind = "connect.record-read";
  static constexpr sim::Level level = sim::Level::debug;
  std::string connector{};
  std::int32_t task = 0;
  std::string topic{};
  std::string source_partition{};  // JSON
  std::string source_offset{};     // JSON, "null" for none
  std::string value{};             // the record's value as text
  std::string table{};             // "shop.users", and
  std::string key{};               // the row in it, where the offset does not say which
  bool is_continued = false;       // the next poll begins with the same offset; for checkers alone
  std::shared_ptr<const PolledRow> row{};
  LOGQUAKE_FIELDS(connector, task, topic, source_partition, source_offset, value, table, key);
  std::string sentence() const;
};

/// The record was acknowledged by Kafka.
struct RecordProduced {
  static constexpr std::string_view kind = "connect.record-produced";
  static constexpr sim::Level level = sim::Level::debug;
  std::string connector{};
  std::int32_t task = 0;
  kafka::TopicPartition partition{};
  std::int64_t offset = 0;
  std::string source_partition{};
  std::string source_offset{};
  sim::EventId read{};  // the record's RecordRead; not shown
  LOGQUAKE_FIELDS(connector, task, partition, offset, source_partition, source_offset);
  std::string sentence() const;
};

/// A record could not be produced.
struct SendFailed {
  static constexpr std::string_view kind = "connect.send-failed";
  static constexpr sim::Level level = sim::Level::info;
  std::string connector{};
  std::int32_t task = 0;
  std::string topic{};
  std::string source_offset{};
  std::string reason{};
  LOGQUAKE_FIELDS(connector, task, topic, source_offset, reason);
  std::string sentence() const;
};

/// A source offset is stored: its write to the offset topic was acknowledged (C-SRC-4, C-INV-20).
struct SourceOffsetsCommitted {
  static constexpr std::string_view kind = "connect.source-offsets-committed";
  static constexpr sim::Level level = sim::Level::debug;
  std::string connector{};
  std::int32_t task = 0;
  std::string source_partition{};
  std::string source_offset{};
  std::int64_t in_flight = 0;  // records not yet acknowledged
  LOGQUAKE_FIELDS(connector, task, source_partition, source_offset, in_flight);
  std::string sentence() const;
};

/// Writing source offsets failed or took too long; they are kept for the next round.
struct OffsetCommitFailed {
  static constexpr std::string_view kind = "connect.offset-commit-failed";
  static constexpr sim::Level level = sim::Level::info;
  std::string connector{};
  std::int32_t task = 0;
  std::string reason{};
  LOGQUAKE_FIELDS(connector, task, reason);
  std::string sentence() const;
};

/// A starting source task found a stored offset (C-JSO-27).
struct SourceOffsetLoaded {
  static constexpr std::string_view kind = "connect.source-offset-loaded";
  static constexpr sim::Level level = sim::Level::debug;
  std::string connector{};
  std::int32_t task = 0;
  std::string source_partition{};
  std::string source_offset{};  // "null" for none
  LOGQUAKE_FIELDS(connector, task, source_partition, source_offset);
  std::string sentence() const;
};

/// A sink task's consumer owns these Kafka partitions now.
struct SinkPartitionsAssigned {
  static constexpr std::string_view kind = "connect.sink-partitions-assigned";
  static constexpr sim::Level level = sim::Level::debug;
  std::string connector{};
  std::int32_t task = 0;
  std::vector<kafka::TopicPartition> partitions{};
  LOGQUAKE_FIELDS(connector, task, partitions);
  std::string sentence() const;
  std::string subject() const;
  std::string state() const;
};

/// A batch was given to a sink task: records of one Kafka partition in it. Those that were skipped
/// before lie between `first` and `last`, and are not counted.
struct SinkPut {
  static constexpr std::string_view kind = "connect.sink-put";
  static constexpr sim::Level level = sim::Level::debug;
  std::string connector{};
  std::int32_t task = 0;
  kafka::TopicPartition partition{};
  std::int64_t first = 0;
  std::int64_t last = 0;
  std::int64_t records = 0;
  std::int32_t attempt = 0;  // from 1
  LOGQUAKE_FIELDS(connector, task, partition, first, last, records, attempt);
  std::string sentence() const;
};

/// put returned normally for the batch (C-SNK-3).
struct SinkPutCompleted {
  static constexpr std::string_view kind = "connect.sink-put-completed";
  static constexpr sim::Level level = sim::Level::debug;
  std::string connector{};
  std::int32_t task = 0;
  kafka::TopicPartition partition{};
  std::int64_t first = 0;
  std::int64_t last = 0;
  std::int64_t records = 0;
  LOGQUAKE_FIELDS(connector, task, partition, first, last, records);
  std::string sentence() const;
};

/// put asked for redelivery of the same batch (C-SNK-4, C-JSI-50).
struct SinkPutRetried {
  static constexpr std::string_view kind = "connect.sink-put-retried";
  static constexpr sim::Level level = sim::Level::info;
  std::string connector{};
  std::int32_t task = 0;
  std::string reason{};
  Duration backoff{};
  std::int32_t remaining = 0;  // retries
  LOGQUAKE_FIELDS(connector, task, reason, backoff, remaining);
  std::string sentence() const;
};

/// A sink task's consumer offset was committed (C-INV-21).
struct SinkOffsetsCommitted {
  static constexpr std::string_view kind = "connect.sink-offsets-committed";
  static constexpr sim::Level level = sim::Level::debug;
  std::string connector{};
  std::int32_t task = 0;
  std::string group{};
  kafka::TopicPartition partition{};
  std::int64_t offset = 0;  // of the next record
  LOGQUAKE_FIELDS(connector, task, group, partition, offset);
  std::string sentence() const;
};

/// A source task goes on without a record that it has read (C-SRC-6, C-SRC-7).
struct SourceRecordSkipped {
  static constexpr std::string_view kind = "connect.source-record-skipped";
  static constexpr sim::Level level = sim::Level::debug;
  std::string connector{};
  std::int32_t task = 0;
  std::string source_partition{};
  std::string source_offset{};
  std::string value{};  // as it was read
  std::string stage{};  // "TRANSFORMATION", "KEY_CONVERTER", "VALUE_CONVERTER", "KAFKA_PRODUCE"
  std::string by{};     // the transformation's alias, or the class
  std::string error{};  // that was tolerated; empty: a transformation dropped it, as it should
  sim::EventId read{};  // the record's RecordRead; not shown
  std::shared_ptr<const PolledRow> row{};
  LOGQUAKE_FIELDS(connector, task, source_partition, source_offset, value, stage, by, error);
  std::string sentence() const;
};

/// A sink task goes on without a record that it has consumed (C-SNK-8, C-JSI-51).
struct SinkRecordSkipped {
  static constexpr std::string_view kind = "connect.sink-record-skipped";
  static constexpr sim::Level level = sim::Level::debug;
  std::string connector{};
  std::int32_t task = 0;
  kafka::TopicPartition partition{};
  std::int64_t offset = 0;
  std::string stage{};  // "KEY_CONVERTER", "VALUE_CONVERTER", "TRANSFORMATION", "TASK_PUT"
  std::string by{};     // the transformation's alias, or the class
  std::string error{};  // that was tolerated; empty: a transformation dropped it, as it should
  bool has_dead_letter = false;  // one is about to be sent
  LOGQUAKE_FIELDS(connector, task, partition, offset, stage, by, error, has_dead_letter);
  std::string sentence() const;
};

/// Kafka has taken the dead letter of a sink's record, or has not (C-ERR-4).
struct DeadLetterAnswered {
  static constexpr std::string_view kind = "connect.dead-letter-answered";
  static constexpr sim::Level level = sim::Level::debug;
  std::string connector{};
  std::int32_t task = 0;
  kafka::TopicPartition partition{};  // of the record
  std::int64_t offset = 0;
  std::string topic{};  // of the dead letters
  std::string error{};  // empty: it is written
  LOGQUAKE_FIELDS(connector, task, partition, offset, topic, error);
  std::string sentence() const;
};

/// All that this file declares.
using ConnectFacts =
    sim::FactList<WorkerStarted, WorkerFailed, SettingIgnored, RequestAnswered, ConnectorConfigured,
                  ConnectorRemoved, TasksCommitted, Assigned, ConnectorStarted, ConnectorFailed,
                  ConnectorStopped, TaskStarted, TaskFailed, TaskStopped, TaskCancelled,
                  StatusWritten, RecordRead, RecordProduced, SendFailed, SourceOffsetsCommitted,
                  OffsetCommitFailed, SourceOffsetLoaded, SinkPartitionsAssigned, SinkPut,
                  SinkPutCompleted, SinkPutRetried, SinkOffsetsCommitted, SourceRecordSkipped,
                  SinkRecordSkipped, DeadLetterAnswered>;

}  // namespace logquake::connect
