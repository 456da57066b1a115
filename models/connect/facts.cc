#include "models/connect/facts.h"

#include <array>
#include <utility>

#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::connect {
namespace {

std::string text_of_records(const kafka::TopicPartition& partition, std::int64_t first,
                            std::int64_t last) {
  return first == last ? format("offset {} of {}", first, partition)
                       : format("offsets {} to {} of {}", first, last, partition);
}

}  // namespace

std::string WorkerStarted::sentence() const {
  return format("Connect worker {} of group {} is up with {} connectors", worker, group,
                connectors);
}
std::string WorkerStarted::subject() const { return "worker " + worker; }
std::string WorkerStarted::state() const { return "up"; }

std::string WorkerFailed::sentence() const {
  return format("Connect worker {} cannot start: {}", worker, reason);
}
std::string WorkerFailed::subject() const { return "worker " + worker; }
std::string WorkerFailed::state() const { return "failed to start"; }

std::string_view plain_reason(std::string_view reason) {
  using Rewording = std::pair<std::string_view, std::string_view>;
  static constexpr auto rewordings = std::to_array<Rewording>({
      {"all connections are plain", "all connections are plaintext"},
      {"a table's rows come at once", "a snapshot fetches all rows of a table at once"},
      {"what the server has executed is understood",
       "every DDL statement that the server executes can be parsed"},
      {"there is one driver", "only one JDBC driver is simulated"},
      {"what a poll brings is one batch", "each poll is written as one batch"},
      {"the connectors hand a calendar in db.timezone to the driver with each value, and that "
       "counts",
       "the connectors pass db.timezone to the driver with each value, which takes precedence"},
      {"the connectors look after their connections themselves",
       "the connectors reconnect by themselves"},
      {"the connectors look at no counts", "the connectors ignore update counts"},
      {"the server is strict by itself", "the server is already in strict mode"},
      {"it changes only what the driver tells about itself",
       "it affects only the driver's logging and metadata"},
      {"it is so by itself", "the simulated driver already behaves this way"},
      {"there is no log", "connector logging is not simulated"},
      {"no configuration provider is there that could change",
       "config providers are not simulated"},
      {"no converter and no transformation fails for a while only",
       "converters and transformations have no transient errors to retry"},
  });
  for (const auto& [hashed, plain] : rewordings) {
    if (reason == hashed) return plain;
  }
  return reason;
}

std::string SettingIgnored::sentence() const {
  if (!reason.empty())
    return format("{}: {} has no effect here: {}", where, setting, plain_reason(reason));
  return format("{}: the configuration '{}' was supplied but isn't a known config", where, setting);
}

std::string RequestAnswered::sentence() const {
  return message.empty() ? format("{} {} returned {}", method, path, status)
                         : format("{} {} was refused with {}: {}", method, path, status, message);
}

std::string ConnectorConfigured::sentence() const {
  return format("connector {} is configured as {} {}", connector, type, class_name);
}
std::string ConnectorConfigured::subject() const { return "connector " + connector; }
std::string ConnectorConfigured::state() const { return "configured"; }

std::string ConnectorRemoved::sentence() const {
  return format("connector {} is deleted", connector);
}
std::string ConnectorRemoved::subject() const { return "connector " + connector; }
std::string ConnectorRemoved::state() const { return "deleted"; }

std::string TasksCommitted::subject() const { return "connector " + connector; }
std::string TasksCommitted::state() const {
  return inconsistent ? std::string("inconsistent") : format("{} tasks", tasks);
}

std::string ConnectorStarted::sentence() const {
  return format("connector {} runs ({})", connector, class_name);
}
std::string ConnectorStarted::subject() const { return "connector " + connector; }
std::string ConnectorStarted::state() const { return "running"; }

std::string ConnectorFailed::sentence() const {
  return format("connector {} FAILED: {}", connector, reason);
}
std::string ConnectorFailed::subject() const { return "connector " + connector; }
std::string ConnectorFailed::state() const { return "failed"; }

std::string ConnectorStopped::sentence() const {
  return format("connector {} is stopped", connector);
}
std::string ConnectorStopped::subject() const { return "connector " + connector; }
std::string ConnectorStopped::state() const { return "stopped"; }

std::string TaskStarted::sentence() const {
  return format("{} task {}-{} runs", type, connector, task);
}
std::string TaskStarted::subject() const { return format("task {}-{}", connector, task); }
std::string TaskStarted::state() const { return "running"; }

std::string TaskFailed::sentence() const {
  return format("task {}-{} FAILED: {}", connector, task, reason);
}
std::string TaskFailed::subject() const { return format("task {}-{}", connector, task); }
std::string TaskFailed::state() const { return "failed"; }

std::string TaskStopped::sentence() const {
  return format("task {}-{} is stopped", connector, task);
}
std::string TaskStopped::subject() const { return format("task {}-{}", connector, task); }
std::string TaskStopped::state() const { return "stopped"; }

std::string TaskCancelled::sentence() const {
  return format("task {}-{} is cancelled", connector, task);
}
std::string TaskCancelled::subject() const { return format("task {}-{}", connector, task); }
std::string TaskCancelled::state() const { return "cancelled"; }

std::string StatusWritten::subject() const { return key; }
std::string StatusWritten::state() const { return status; }

std::string SendFailed::sentence() const {
  return format("task {}-{} could not send to {}: {}", connector, task, topic, reason);
}

std::string OffsetCommitFailed::sentence() const {
  return format("task {}-{} could not store its source offsets: {}", connector, task, reason);
}

std::string SinkPartitionsAssigned::subject() const {
  return format("task {}-{}", connector, task);
}
std::string SinkPartitionsAssigned::state() const {
  return format("reads {} partitions", partitions.size());
}

std::string SinkPutRetried::sentence() const {
  return format("task {}-{} will retry its batch after {}: {}", connector, task,
                logquake::to_text(backoff), reason);
}

std::string TasksCommitted::sentence() const {
  return inconsistent
             ? format("the configurations of connector {}'s tasks are incomplete", connector)
             : format("connector {} is divided into {} tasks", connector, tasks);
}

std::string Assigned::sentence() const {
  if (connectors.empty() && tasks.empty())
    return format("runs nothing in generation {}", generation);
  auto all = connectors;
  for (const auto& task : tasks) all.push_back("task " + task);
  return format("runs {} in generation {}", joined(all), generation);
}

std::string StatusWritten::sentence() const { return format("writes {} = {}", key, status); }

std::string RecordRead::sentence() const {
  return format("task {}-{} reads {} for topic {}, source offset {}", connector, task,
                key.empty() ? value : format("row {} of {}", key, table), topic, source_offset);
}

std::string RecordProduced::sentence() const {
  return format("task {}-{}: the record with source offset {} is acknowledged in {} at offset {}",
                connector, task, source_offset, partition, offset);
}

std::string SourceOffsetsCommitted::sentence() const {
  return format("task {}-{} commits source offset {}", connector, task, source_offset);
}

std::string SourceOffsetLoaded::sentence() const {
  if (source_offset == "null")
    return format("task {}-{} starts without a stored source offset", connector, task);
  return format("task {}-{} resumes after source offset {}", connector, task, source_offset);
}

std::string SinkPartitionsAssigned::sentence() const {
  return format("task {}-{} reads {}", connector, task,
                partitions.empty() ? "no partition" : kafka::to_string(partitions));
}

std::string SinkPut::sentence() const {
  return format("task {}-{} begins to write {}{}", connector, task,
                text_of_records(partition, first, last),
                attempt > 1 ? format(", attempt {}", attempt) : "");
}

std::string SinkPutCompleted::sentence() const {
  return format("task {}-{} has written {}", connector, task,
                text_of_records(partition, first, last));
}

std::string SourceRecordSkipped::sentence() const {
  if (error.empty())
    return format("task {}-{} drops {} in its transformation {}", connector, task, value, by);
  return format("task {}-{} skips {}, which fails in {}: {}", connector, task, value, by, error);
}

std::string SinkRecordSkipped::sentence() const {
  const auto record = text_of_records(partition, offset, offset);
  if (error.empty())
    return format("task {}-{} drops {} in its transformation {}", connector, task, record, by);
  return format("task {}-{} skips {}, which fails in {}: {}", connector, task, record, by, error);
}

std::string DeadLetterAnswered::sentence() const {
  const auto record = text_of_records(partition, offset, offset);
  if (error.empty())
    return format("task {}-{} has written {} to {} as a dead letter", connector, task, record,
                  topic);
  return format("task {}-{} cannot write {} to {} as a dead letter: {}", connector, task, record,
                topic, error);
}

std::string SinkOffsetsCommitted::sentence() const {
  return format("task {}-{} commits offset {} of {}", connector, task, offset, partition);
}

}  // namespace logquake::connect
