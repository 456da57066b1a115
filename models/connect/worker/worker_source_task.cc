#include "models/connect/worker/worker_source_task.h"

#include "models/connect/defects.h"
#include "models/connect/facts.h"
#include "models/connect/plugins/plugin_registry.h"
#include "models/connect/probes.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

constexpr Duration pause_slice =
    100ms;  // chosen: how often a paused task looks whether it may go on
constexpr Duration read_offsets_budget =
    60s;  // chosen: as long as an API call of a client may take
constexpr Duration producer_close_timeout =
    30s;  // Apache Kafka 3.7.0, AbstractWorkerSourceTask.close()

}  // namespace

/// Lives as long as any acknowledgement may come.
struct WorkerSourceTask::Shared {
  explicit Shared(sim::Node& node)
      : acknowledged(node, "acknowledgements of source records"),
        timer(node, "the next offset flush") {}
  SubmittedRecords submitted;
  std::map<std::string, PartitionOffset>
      committable;  // by the partition's JSON text; kept until stored
  std::optional<Error> send_failure;
  sim::Signal acknowledged;  // or a write of offsets ended
  sim::Signal timer;         // timer_ends or timer_runs
  bool committing = false;
  bool timer_ends = false;
  bool timer_runs = false;
};

WorkerSourceTask::WorkerSourceTask(sim::Node& node, Settings settings, TaskControl control,
                                   OffsetStore& offsets)
    : node_(node),
      settings_(std::move(settings)),
      control_(std::move(control)),
      offsets_(offsets),
      mistakes_{.commits_before_send = node.has(commit_offset_before_send),
                .waits_for_all = node.has(offset_commit_waits_for_all_in_flight),
                .commits_without_offsets = node.has(commit_without_offsets),
                .has_id_per_worker = node.has(transactional_id_per_worker)},
      shared_(std::make_shared<Shared>(node)) {}

Status WorkerSourceTask::run() {
  if (!control_.wait_to_start(pause_slice)) return {};
  if (settings_.exactly_once && mistakes_.has_id_per_worker)
    settings_.producer["transactional.id"] += node_.name();
  auto producer = kafka::Producer::create(node_, settings_.producer);
  if (!producer.ok()) return Error{ErrorCode::config, producer.error().message};
  producer_.emplace(std::move(producer).value());
  if (settings_.exactly_once) {
    if (auto ready = init_transactions(); !ready || control_.stop.raised()) return ready;
  }

  SourceTaskContext context{
      {node_, settings_.id, settings_.resolve, settings_.driver, control_.stop}, {}};
  std::unique_ptr<SourceTask> task;
  context.stored_offsets = [&](const std::vector<Json>& partitions) -> Result<std::vector<Json>> {
    // Debezium returns empty polls while it waits to reconnect, so a boundary may have passed.
    if (auto committed = commit_at_boundary(*task); !committed) {
      shared_->send_failure = committed.error();  // fails the task, though the connector retries
      return committed.error();
    }
    for (;;) {  // another task's open transaction blocks the read until it times out
      auto read = offsets_.read(settings_.id.connector, partitions, read_offsets_budget);
      if (!settings_.exactly_once || !read.is(ErrorCode::timed_out) || control_.stop.raised())
        return read;
    }
  };
  context.brokers = settings_.producer["bootstrap.servers"];
  task = make_source_task(settings_.plugin, context);
  if (auto started = task->start(settings_.config); !started.ok()) {
    task->stop();
    return started;
  }
  reported_paused_ = control_.paused;
  if (!control_.stop.raised()) control_.on_started();
  if (settings_.exactly_once) return run_in_transactions(*task);

  // The commit timer: off the task's own loop, with a fixed delay (C-SRC-4).
  shared_->timer_runs = true;
  node_.spawn(format("offset timer of {}", settings_.id), [this, &task] {
    const auto ends = [this] { return shared_->timer_ends; };
    while (!shared_->timer.wait_until(ends, settings_.offset_flush_interval)) commit_offsets(*task);
    shared_->timer_runs = false;
    shared_->timer.notify_all();
  });
  const Status status = execute(*task);
  commit_at_stop(*task);
  shared_->timer_ends = true;
  shared_->timer.notify_all();
  shared_->timer.wait_until([this] { return !shared_->timer_runs; });
  task->stop();
  producer_->close(producer_close_timeout);
  return status;
}

void WorkerSourceTask::cancel() {
  shared_->send_failure = Error{ErrorCode::connect, "the task was cancelled"};
  if (producer_) producer_->close(Duration::zero());
  shared_->acknowledged.notify_all();
}

// C-SRC-1.
Status WorkerSourceTask::execute(SourceTask& task) {
  while (!control_.stop.raised()) {
    update_committable();
    if (!shared_->committable.empty() && !settings_.exactly_once && settings_.new_sources &&
        settings_.new_sources->contains(settings_.id.connector))
      commit_offsets(task);
    if (reported_paused_ != control_.paused) {
      reported_paused_ = control_.paused;
      control_.on_pause_or_resume(reported_paused_);
      if (auto committed = commit_transaction(task); !committed) return committed;
      if (reported_paused_ && !control_.paused) continue;  // resumed during that commit
    }
    if (control_.paused) {
      control_.stop.sleep(pause_slice);
      continue;
    }
    if (shared_->send_failure) return *shared_->send_failure;
    if (auto committed = commit_at_boundary(task); !committed) return committed;
    if (control_.stop.raised()) break;
    auto records = task.poll();
    if (!records.ok()) return records.error();
    if (records->empty()) continue;
    // What it gets so late goes nowhere, and must not be taken for what its successor has read.
    if (control_.cancelled) return Error{ErrorCode::connect, "the task was cancelled"};
    const auto asked = node_.cause();  // the answer of the query, not the record before
    RecordRead fact;
    fact.connector = settings_.id.connector;
    fact.task = settings_.id.task;
    for (SourceRecord& record : *records) {
      fact.topic = record.topic;
      fact.source_partition = partition_text_.text_of(record.source_partition);
      fact.source_offset = to_json_text(record.source_offset);
      fact.value = to_text(record.value_schema, record.value);
      fact.table = record.table;
      fact.key = record.row_key;
      fact.is_continued = record.is_continued;
      fact.row = record.row;
      record.read = node_.record(fact, asked);
    }
    if (mistakes_.commits_before_send) {
      const SourceRecord& last = records->back();
      shared_->committable[to_json_text(last.source_partition)] = {last.source_partition,
                                                                   last.source_offset};
      commit_offsets(task);
    }
    node_.yield(between_poll_and_send);
    if (auto sent = send_batch(*records); !sent.ok()) return sent;
  }
  return {};
}

Status WorkerSourceTask::send_batch(const std::vector<SourceRecord>& records) {
  for (const SourceRecord& record : records) {
    if (control_.cancelled) return Error{ErrorCode::connect, "the task was cancelled"};
    if (shared_->send_failure) return *shared_->send_failure;
    if (auto sent = send(record); !sent.ok()) return sent;
  }
  return {};
}

// C-SRC-9: the topic is made when its first record is sent.
Status WorkerSourceTask::ensure_topic(const std::string& topic) {
  if (!settings_.topic_creation || known_topics_.contains(topic)) return {};
  const TopicCreation& creation = settings_.topic_creation->rule_for(topic);
  auto admin = kafka::Admin::create(node_, creation.admin);
  if (!admin.ok()) return Error{ErrorCode::config, admin.error().message};
  if (!admin->describe_topic(topic).ok()) {
    kafka::NewTopic wanted;
    wanted.name = topic;
    wanted.partitions = creation.partitions;
    wanted.replication = creation.replication;
    wanted.configs = creation.configs;
    const auto created = admin->create_topic(wanted);
    if (!created.ok() && !created.is(kafka::ErrorCode::topic_already_exists)) {
      return Error{ErrorCode::connect, format("Task failed to create new topic {}. Ensure that the "
                                              "task is authorized to create topics or "
                                              "that the topic exists and restart the task: {}",
                                              topic, to_string(created.error()))};
    }
  }
  known_topics_.insert(topic);
  return {};
}

SourceRecordSkipped WorkerSourceTask::skipped(const SourceRecord& record) const {
  return {.connector = settings_.id.connector,
          .task = settings_.id.task,
          .source_partition = to_json_text(record.source_partition),
          .source_offset = to_json_text(record.source_offset),
          .value = to_text(record.value_schema, record.value),
          .read = record.read,
          .row = record.row};
}

// C-SRC-6: what is skipped here is never submitted, and so never moves the stored offset.
Result<std::optional<kafka::ProducerRecord>> WorkerSourceTask::convert(const SourceRecord& record) {
  using Converted = Result<std::optional<kafka::ProducerRecord>>;
  const auto skip = [&](std::string stage, std::string by, const std::optional<Error>& error) {
    if (error && !settings_.errors.tolerates) return Converted(tolerance_exceeded(*error));
    auto fact = skipped(record);
    fact.stage = std::move(stage);
    fact.by = std::move(by);
    if (error) fact.error = to_string(*error);
    node_.record(fact, record.read);
    return Converted(std::optional<kafka::ProducerRecord>());
  };
  ConnectRecord changed{.topic = record.topic,
                        .partition = record.kafka_partition,
                        .timestamp = record.timestamp,
                        .key = {record.key_schema, record.key},
                        .value = {record.value_schema, record.value},
                        .headers = record.headers};
  if (const auto stop = settings_.transforms.apply(changed))
    return skip("TRANSFORMATION", stop->alias, stop->error);
  auto key =
      settings_.key_converter.from_connect(changed.key.schema, changed.key.value, changed.topic);
  if (!key.ok()) return skip("KEY_CONVERTER", settings_.key_converter.class_name(), key.error());
  auto value = settings_.value_converter.from_connect(changed.value.schema, changed.value.value,
                                                      changed.topic);
  if (!value.ok())
    return skip("VALUE_CONVERTER", settings_.value_converter.class_name(), value.error());
  kafka::ProducerRecord produced{.topic = std::move(changed.topic),
                                 .partition = changed.partition,
                                 .timestamp = changed.timestamp,
                                 .key = std::move(key).value(),
                                 .value = std::move(value).value()};
  for (const auto& [name, text] : changed.headers)
    produced.headers.push_back({name, text ? std::optional(to_bytes(*text)) : std::nullopt});
  return std::optional(std::move(produced));
}

Status WorkerSourceTask::send(const SourceRecord& record) {
  auto converted = convert(record);
  if (!converted.ok()) return converted.error();
  std::optional<kafka::ProducerRecord>& produced = *converted;
  if (!produced) return {};
  const std::string topic = produced->topic;
  node_.set_cause({});  // what is written about the topic is no stop on a row's way
  if (auto added = add_to_transaction(record, topic); !added) return added;
  if (auto ensured = ensure_topic(topic); !ensured.ok()) return ensured;
  if (control_.on_topic) control_.on_topic(topic);

  std::optional<SourceRecordSkipped> tolerated;  // what is said if Kafka refuses it
  if (settings_.errors.tolerates && !settings_.producer.contains("transactional.id"))
    tolerated = skipped(record);
  RecordProduced done;
  done.connector = settings_.id.connector;
  done.task = settings_.id.task;
  done.read = record.read;
  done.source_partition = partition_text_.text_of(record.source_partition);
  done.source_offset = to_json_text(record.source_offset);
  const auto id = shared_->submitted.submit(record.source_partition, record.source_offset);
  node_.set_cause(record.read);
  producer_->send(
      std::move(*produced), [&node = node_, shared = shared_, id, done = std::move(done), topic,
                             tolerated = std::move(tolerated)](
                                const kafka::Outcome<kafka::RecordMetadata>& outcome) mutable {
        if (outcome.ok()) {
          shared->submitted.acknowledge(id);
          done.partition = outcome->partition;
          done.offset = outcome->offset.value();
          node.record(done);
        } else if (tolerated && !shared->send_failure) {  // C-SRC-7; a cancelled task has one
          shared->submitted.acknowledge(id);
          tolerated->stage = "KAFKA_PRODUCE";
          tolerated->by = "the producer";
          tolerated->error = to_string(outcome.error());
          node.record(*tolerated);
        } else {
          const Error cause{
              ErrorCode::connect,
              "Unrecoverable exception from producer send callback: " + to_string(outcome.error())};
          if (!shared->send_failure) shared->send_failure = cause;
          SendFailed fact;
          fact.connector = done.connector;
          fact.task = done.task;
          fact.topic = topic;
          fact.source_offset = done.source_offset;
          fact.reason = to_string(outcome.error());
          node.record(fact);
        }
        shared->acknowledged.notify_all();
      });
  return {};
}

void WorkerSourceTask::update_committable() {
  for (PartitionOffset& reached : shared_->submitted.take_committable()) {
    const std::string text = to_json_text(reached.partition);
    shared_->committable.insert_or_assign(text, std::move(reached));
  }
  if (shared_->submitted.held_back() > 0) node_.probe(offset_flush_held_back);
}

bool WorkerSourceTask::commit_offsets(SourceTask& task) {
  if (control_.cancelled) return false;
  node_.yield(before_offset_flush);
  if (shared_->committing) return false;  // the timer and the stop must not write side by side
  const auto fail = [this](std::string reason) {
    OffsetCommitFailed fact;
    fact.connector = settings_.id.connector;
    fact.task = settings_.id.task;
    fact.reason = std::move(reason);
    node_.record(fact);
    node_.probe(offset_flush_timed_out);
    return false;
  };
  if (mistakes_.waits_for_all) {  // KAFKA-12226
    const bool drained = shared_->acknowledged.wait_until(
        [this] { return shared_->submitted.in_flight() == 0; }, settings_.offset_flush_timeout);
    if (!drained)
      return fail(format("{} records are still in flight", shared_->submitted.in_flight()));
  }
  if (shared_->committable.empty()) {
    task.commit();
    return true;
  }
  std::vector<PartitionOffset> batch;
  for (auto& [text, offset] : shared_->committable) batch.push_back(offset);
  const auto taken = std::exchange(shared_->committable, {});
  shared_->committing = true;
  const Status written =
      offsets_.write(settings_.id.connector, batch, settings_.offset_flush_timeout);
  shared_->committing = false;
  shared_->acknowledged.notify_all();
  if (control_.cancelled) return false;
  if (!written.ok()) {
    // Kept for the next round, unless something newer was reached meanwhile.
    for (const auto& [text, offset] : taken) shared_->committable.emplace(text, offset);
    return fail(to_string(written.error()));
  }
  for (const auto& [text, offset] : taken) {
    SourceOffsetsCommitted fact;
    fact.connector = settings_.id.connector;
    fact.task = settings_.id.task;
    fact.source_partition = text;
    fact.source_offset = to_json_text(offset.offset);
    fact.in_flight = shared_->submitted.in_flight();
    node_.record(fact);
  }
  task.commit();
  return true;
}

// C-SRC-5.
void WorkerSourceTask::commit_at_stop(SourceTask& task) {
  if (control_.cancelled) return;
  shared_->acknowledged.wait_until(
      [this] { return shared_->submitted.in_flight() == 0 || control_.cancelled; },
      settings_.offset_flush_timeout);
  shared_->acknowledged.wait_until([this] { return !shared_->committing; },
                                   settings_.offset_flush_timeout);
  update_committable();
  commit_offsets(task);
}

}  // namespace logquake::connect
