#include "models/connect/worker/worker_sink_task.h"

#include <algorithm>

#include "models/connect/defects.h"
#include "models/connect/facts.h"
#include "models/connect/plugins/plugin_registry.h"
#include "models/connect/probes.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"

namespace logquake::connect {
namespace {

// Chosen, in place of wakeup(): how late a stop, a pause or a resumption may be noticed in poll.
constexpr Duration longest_poll = 1s;

kafka::TopicPartition partition_read(const SinkRecord& record) {
  return {record.original_topic, record.kafka_partition};
}

}  // namespace

WorkerSinkTask::WorkerSinkTask(sim::Node& node, Settings settings, TaskControl control)
    : node_(node),
      settings_(std::move(settings)),
      control_(std::move(control)),
      mistakes_{.commits_before_put = node.has(commit_sink_offsets_before_put),
                .tolerates_always = node.has(tolerate_always),
                .forgets_dead_letters = node.has(forget_dead_letters),
                .commits_before_dead_letters = node.has(commit_before_dead_letters)},
      errors_(ErrorSettings::of(settings_.config)),
      context_{{node, settings_.id, settings_.resolve, settings_.driver, control_.stop}, {}} {
  context_.has_reporter = errors_.has_reporter();
  context_.report = [this](const SinkRecord& record, const Error& error) {
    return report(record, error);
  };
}

Status WorkerSinkTask::run() {
  if (auto opened = open_dead_letters(); !opened.ok()) return opened;
  if (!control_.wait_to_start(longest_poll)) return {};
  auto consumer = kafka::Consumer::create(node_, settings_.consumer);
  if (!consumer.ok()) return Error{ErrorCode::config, consumer.error().message};
  consumer_.emplace(std::move(consumer).value());
  const auto task = make_sink_task(settings_.plugin, context_);
  if (auto subscribed = subscribe(); !subscribed.ok()) return subscribed;
  if (auto started = task->start(settings_.config); !started.ok()) {
    task->stop();
    return started;
  }
  reported_paused_ = control_.paused;
  if (!control_.stop.raised()) control_.on_started();
  next_commit_ = node_.now() + settings_.offset_flush_interval;
  const Status status = execute(*task);
  if (!control_.cancelled) commit(true);
  task->stop();
  consumer_->close();
  if (dead_letters_) dead_letters_->close();
  return status;
}

Status WorkerSinkTask::open_dead_letters() {
  if (errors_.dead_letter_topic.empty()) return {};
  auto opened = DeadLetters::open(node_, settings_.id, errors_, settings_.dead_letter_admin,
                                  settings_.dead_letter_producer);
  if (!opened.ok()) return opened.error();
  dead_letters_.emplace(std::move(opened).value());
  return {};
}

Status WorkerSinkTask::subscribe() {
  kafka::RebalanceListener listener;
  listener.on_assigned = [this](const std::vector<kafka::TopicPartition>& partitions) {
    SinkPartitionsAssigned fact;
    fact.connector = settings_.id.connector;
    fact.task = settings_.id.task;
    for (const auto& partition : partitions) fact.partitions.push_back(partition);
    node_.record(fact);
    if (holds_partitions()) set_partitions_paused(true);
  };
  listener.on_revoked = [this](const std::vector<kafka::TopicPartition>& partitions) {
    on_revoked(partitions, false);
  };
  listener.on_lost = [this](const std::vector<kafka::TopicPartition>& partitions) {
    on_revoked(partitions, true);
  };
  const std::string pattern(trimmed_value(setting_in(settings_.config, "topics.regex")));
  const auto subscribed = pattern.empty()
                              ? consumer_->subscribe(settings_.topics, std::move(listener))
                              : consumer_->subscribe_matching(pattern, std::move(listener));
  if (!subscribed.ok()) return Error{ErrorCode::connect, to_string(subscribed.error())};
  return {};
}

Status WorkerSinkTask::execute(SinkTask& task) {
  while (!control_.stop.raised()) {
    if (node_.now() >= next_commit_) {
      commit(false);
      next_commit_ = node_.now() + settings_.offset_flush_interval;
    }
    follow_pause();
    if (failure_) return *failure_;
    if (auto polled = poll_once(task); !polled.ok()) return polled;
  }
  return {};
}

// C-TSK-5: the partitions are paused and the consumer goes on polling, which keeps the membership.
void WorkerSinkTask::follow_pause() {
  if (reported_paused_ == control_.paused) return;
  reported_paused_ = control_.paused;
  set_partitions_paused(holds_partitions());
  if (reported_paused_) next_commit_ = node_.now();
  control_.on_pause_or_resume(reported_paused_);
}

void WorkerSinkTask::set_partitions_paused(bool paused) {
  const auto owned = consumer_->assignment();
  const auto changed = paused ? consumer_->pause(owned) : consumer_->resume(owned);
  LOGQUAKE_CHECK(changed.ok(), "assigned partitions can be paused and resumed");
}

Status WorkerSinkTask::poll_once(SinkTask& task) {
  const Instant now = node_.now();
  Duration timeout = std::min(std::max(next_commit_ - now, Duration::zero()), longest_poll);
  const bool is_redelivery = !consumed_.empty();
  if (is_redelivery) timeout = std::min(timeout, std::max(deliver_again_ - now, Duration::zero()));
  auto records = consumer_->poll(timeout);
  if (!records.ok()) return Error{ErrorCode::connect, to_string(records.error())};
  LOGQUAKE_CHECK(consumed_.empty() || records->empty(), "paused partitions give no records");
  // What was to be delivered again may have been revoked meanwhile.
  const bool is_left = is_redelivery && !consumed_.empty();
  for (auto& record : records.value()) {
    if (auto converted = convert(record); !converted.ok()) return converted;
    // C-SNK-10: without a leader epoch, the next owner cannot detect a log truncation.
    batch_offsets_[record.partition] = {record.offset + 1};
    attempts_ = 0;
    consumed_.push_back(std::move(record));
  }
  if (consumed_.empty() || (is_left && node_.now() < deliver_again_)) return {};
  if (mistakes_.commits_before_put && !is_left) {
    for (const auto& [partition, offset] : batch_offsets_) current_[partition] = offset;
    commit(false);
  }
  return deliver(task);
}

Status WorkerSinkTask::convert(const kafka::ConsumerRecord& consumed) {
  const auto fail = [&](std::string stage, const Converter& converter, const Error& error) {
    return handle(consumed, {std::move(stage), converter.class_name(), error},
                  converter.class_name());
  };
  auto key = settings_.key_converter.to_connect(consumed.record.key, consumed.partition.topic);
  if (!key.ok()) return fail("KEY_CONVERTER", settings_.key_converter, key.error());
  auto value =
      settings_.value_converter.to_connect(consumed.record.value, consumed.partition.topic);
  if (!value.ok()) return fail("VALUE_CONVERTER", settings_.value_converter, value.error());
  if (control_.on_topic) control_.on_topic(consumed.partition.topic);
  ConnectRecord record{.topic = consumed.partition.topic,
                       .partition = consumed.partition.partition,
                       .offset = consumed.offset.value(),
                       .key = std::move(key).value(),
                       .value = std::move(value).value()};
  if (consumed.record.timestamp != kafka::no_timestamp)
    record.timestamp = consumed.record.timestamp;
  for (const auto& [name, bytes] : consumed.record.headers)
    record.headers.push_back(
        {name, bytes ? std::optional(std::string(text_of(*bytes))) : std::nullopt});
  if (const auto stop = settings_.transforms.apply(record)) {
    if (stop->error)
      return handle(consumed, {"TRANSFORMATION", stop->class_name, *stop->error}, stop->alias);
    auto fact = skipped(consumed);
    fact.stage = "TRANSFORMATION";
    fact.by = stop->alias;
    node_.record(fact, consumed.delivered);
    return {};
  }
  batch_.push_back({.topic = std::move(record.topic),
                    .kafka_partition = consumed.partition.partition,
                    .kafka_offset = consumed.offset.value(),
                    .timestamp = record.timestamp,
                    .key_schema = std::move(record.key.schema),
                    .key = std::move(record.key.value),
                    .value_schema = std::move(record.value.schema),
                    .value = std::move(record.value.value),
                    .delivered = consumed.delivered,
                    .headers = std::move(record.headers),
                    .original_topic = consumed.partition.topic});
  return {};
}

SinkRecordSkipped WorkerSinkTask::skipped(const kafka::ConsumerRecord& consumed) const {
  return {.connector = settings_.id.connector,
          .task = settings_.id.task,
          .partition = consumed.partition,
          .offset = consumed.offset.value()};
}

// C-ERR-3 to 5. The dead letter is written also where the task then fails. Commits wait only for
// those that the connector's own code has reported.
Status WorkerSinkTask::handle(const kafka::ConsumerRecord& consumed, const RecordFailure& failure,
                              std::string by) {
  const bool goes_on = errors_.tolerates || mistakes_.tolerates_always;
  if (goes_on) {
    auto fact = skipped(consumed);
    fact.stage = failure.stage;
    fact.by = std::move(by);
    fact.error = to_string(failure.error);
    fact.has_dead_letter = dead_letters_.has_value();
    node_.record(fact, consumed.delivered);
  }
  if (dead_letters_ && !mistakes_.forgets_dead_letters)
    dead_letters_->send(consumed, failure, goes_on && failure.stage == "TASK_PUT");
  return goes_on ? Status() : tolerance_exceeded(failure.error);
}

Status WorkerSinkTask::report(const SinkRecord& record, const Error& error) {
  const auto consumed = std::ranges::find_if(consumed_, [&record](const auto& each) {
    return each.offset.value() == record.kafka_offset && each.partition == partition_read(record);
  });
  LOGQUAKE_CHECK(consumed != consumed_.end(),
                 "a task reports records of the batch that it was given");
  return handle(*consumed, {"TASK_PUT", "org.apache.kafka.connect.sink.SinkTask", error},
                simple_name(settings_.plugin.class_name));
}

Status WorkerSinkTask::deliver(SinkTask& task) {
  ++attempts_;
  // What the batch holds of each Kafka partition, stated before and after.
  std::map<kafka::TopicPartition, SinkPut> parts;
  for (const kafka::ConsumerRecord& record : consumed_) {
    const auto [part, is_new] = parts.try_emplace(record.partition);
    if (is_new) part->second.first = record.offset.value();
    part->second.last = record.offset.value();
  }
  for (const SinkRecord& record : batch_) ++parts[partition_read(record)].records;
  for (auto& [partition, part] : parts) {
    part.connector = settings_.id.connector;
    part.task = settings_.id.task;
    part.partition = partition;
    part.attempt = attempts_;
    node_.record(part);
  }
  const Status put = task.put(batch_);
  if (put.is(ErrorCode::retriable)) {
    // C-SNK-4. The next poll waits for the retry or for the next commit, whatever comes first, and
    // then the batch is delivered.
    const Duration until_commit =
        next_commit_ > node_.now() ? next_commit_ - node_.now() : settings_.offset_flush_interval;
    deliver_again_ = node_.now() + std::min(context_.retry_after, until_commit);
    set_partitions_paused(true);
    return {};
  }
  if (!put.ok()) {
    return Error{ErrorCode::connect,
                 "Exiting WorkerSinkTask due to unrecoverable exception.\nCaused by: " +
                     to_string(put.error())};
  }
  for (const auto& [partition, part] : parts) {
    SinkPutCompleted fact;
    fact.connector = part.connector;
    fact.task = part.task;
    fact.partition = part.partition;
    fact.first = part.first;
    fact.last = part.last;
    fact.records = part.records;
    node_.record(fact);
  }
  for (const auto& [partition, offset] : batch_offsets_) current_[partition] = offset;
  batch_offsets_.clear();
  batch_.clear();
  consumed_.clear();
  if (attempts_ > 1) set_partitions_paused(reported_paused_);
  if (!parts.empty()) node_.yield(between_put_and_commit);
  return {};
}

// C-SNK-5: in the original the steady commit is asynchronous; here the loop waits for it, and a
// failure only delays progress in the same way.
void WorkerSinkTask::commit(bool closing) {
  if (dead_letters_ && !mistakes_.commits_before_dead_letters && !failure_) {  // C-ERR-5
    if (const auto written = dead_letters_->await(); !written.ok()) failure_ = written.error();
  }
  if (control_.cancelled || failure_) return;
  const auto owned = consumer_->assignment();
  kafka::Offsets changed;
  for (const auto& [partition, offset] : current_) {
    const bool is_owned = std::find(owned.begin(), owned.end(), partition) != owned.end();
    const auto at = last_committed_.find(partition);
    if (is_owned && (at == last_committed_.end() || !(at->second == offset)))
      changed.emplace(partition, offset);
  }
  if (changed.empty()) return;
  const auto committed = consumer_->commit_sync(changed);
  if (!committed.ok()) {
    OffsetCommitFailed fact;
    fact.connector = settings_.id.connector;
    fact.task = settings_.id.task;
    fact.reason = to_string(committed.error()) + (closing ? " (closing)" : "");
    node_.record(fact);
    return;
  }
  for (const auto& [partition, offset] : changed) {
    last_committed_[partition] = offset;
    SinkOffsetsCommitted fact;
    fact.connector = settings_.id.connector;
    fact.task = settings_.id.task;
    fact.group = "connect-" + settings_.id.connector;
    fact.partition = partition;
    fact.offset = offset.offset.value();
    node_.record(fact);
  }
}

// C-SNK-6: revoked partitions are committed, lost ones are not; neither is delivered any more.
void WorkerSinkTask::on_revoked(const std::vector<kafka::TopicPartition>& partitions, bool lost) {
  if (!lost && !partitions.empty()) commit(true);
  for (const auto& partition : partitions) {
    current_.erase(partition);
    last_committed_.erase(partition);
    batch_offsets_.erase(partition);
    std::erase_if(batch_, [&partition](const SinkRecord& record) {
      return partition_read(record) == partition;
    });
    std::erase_if(consumed_,
                  [&partition](const auto& record) { return record.partition == partition; });
  }
}

}  // namespace logquake::connect
