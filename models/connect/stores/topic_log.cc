#include "models/connect/stores/topic_log.h"

#include <algorithm>
#include <utility>

#include "sim/base/format.h"

namespace logquake::connect {
namespace {

constexpr Duration poll_slice =
    500ms;  // chosen: how late an answer to read_to_end may notice its deadline

Error failure_of(const std::string& action, const kafka::Error& error) {
  return {ErrorCode::connect, format("{}: {}", action, to_string(error))};
}

}  // namespace

TopicLog::TopicLog(sim::Node& node, Settings settings, Reader reader)
    : node_(node),
      settings_(std::move(settings)),
      reader_(std::move(reader)),
      reading_(node, "the reading of a topic") {}

Status TopicLog::start() {
  if (settings_.file) {
    const auto kept = local_.emplace(node_, *settings_.file).load();
    if (!kept) return kept.error();
    for (const auto& [key, value] : *kept) echo(key, value);
    return {};
  }
  auto producer = kafka::Producer::create(node_, settings_.producer);
  if (!producer.ok()) return Error{ErrorCode::config, producer.error().message};
  producer_.emplace(std::move(producer).value());
  return {};
}

Status TopicLog::read_to_end(Duration timeout) {
  if (local_) return {};
  if (producer_) producer_->flush();  // C-OFF-3
  const Instant deadline = deadline_after(node_.now(), timeout);
  reading_.lock();
  const Status status = read_new(deadline);
  reading_.unlock();
  return status;
}

Result<kafka::Consumer> TopicLog::open_consumer(std::vector<kafka::TopicPartition>& partitions) {
  const std::string action = "read " + settings_.topic;
  kafka::Config config = settings_.consumer;
  if (settings_.reads_committed) config["isolation.level"] = "read_committed";
  auto created = kafka::Consumer::create(node_, config);
  if (!created.ok()) return Error{ErrorCode::config, created.error().message};
  kafka::Consumer consumer = std::move(created).value();
  const auto count = consumer.partitions_for(settings_.topic);
  if (!count.ok()) return failure_of(action, count.error());
  for (std::int32_t i = 0; i < count.value(); ++i) partitions.push_back({settings_.topic, i});
  if (auto assigned = consumer.assign(partitions); !assigned.ok())
    return failure_of(action, assigned.error());
  for (const auto& partition : partitions) {
    const auto at = positions_.find(partition);
    const auto sought = at == positions_.end() ? consumer.seek_to_beginning(partition)
                                               : consumer.seek(partition, at->second);
    if (!sought.ok()) return failure_of(action, sought.error());
  }
  return consumer;
}

// To stop at the last stable offset would miss what was committed behind an open transaction.
kafka::Outcome<std::map<kafka::TopicPartition, kafka::Offset>> TopicLog::high_watermarks(
    kafka::Consumer& reader, const std::vector<kafka::TopicPartition>& partitions) {
  if (!settings_.reads_committed) return reader.end_offsets(partitions);
  kafka::Config config = settings_.consumer;
  config["client.id"] += "-admin";
  auto uncommitted = kafka::Consumer::create(node_, config);
  if (!uncommitted) return uncommitted.error();
  auto ends = uncommitted->end_offsets(partitions);
  uncommitted->close();
  return ends;
}

Status TopicLog::read_new(Instant deadline) {
  const std::string action = "read " + settings_.topic;
  std::vector<kafka::TopicPartition> partitions;
  auto opened = open_consumer(partitions);
  if (!opened.ok()) return opened.error();
  kafka::Consumer consumer = std::move(opened).value();
  const auto ends = high_watermarks(consumer, partitions);
  if (!ends.ok()) return failure_of(action, ends.error());
  for (const auto& [partition, end] : ends.value()) {
    for (;;) {
      const auto position = consumer.position(partition);
      if (!position.ok()) return failure_of(action, position.error());
      if (position.value() >= end) break;
      if (node_.now() >= deadline) {
        return Error{ErrorCode::timed_out,
                     format("Timed out waiting to read to the end of topic {}", settings_.topic)};
      }
      // A marker moves the position without ending the poll, so the end is looked for more often.
      const auto records = consumer.poll(settings_.reads_committed ? poll_slice / 10 : poll_slice);
      if (!records.ok()) return failure_of(action, records.error());
      for (const auto& record : records.value()) {
        if (is_followed_ && record.offset < positions_[record.partition]) continue;
        positions_[record.partition] = record.offset + 1;
        reader_(record);
      }
    }
  }
  consumer.close();
  return {};
}

void TopicLog::follow() {
  is_followed_ = true;
  node_.spawn("reader of " + settings_.topic, [this] {
    while (!read_for_ever().ok()) node_.sleep_for(poll_slice);
  });
}

Status TopicLog::read_for_ever() {
  std::vector<kafka::TopicPartition> partitions;
  auto consumer = open_consumer(partitions);
  if (!consumer.ok()) return consumer.error();
  std::map<kafka::TopicPartition, kafka::Offset> own;
  while (true) {
    const auto records = consumer->poll(1min);
    if (!records.ok()) return failure_of("read " + settings_.topic, records.error());
    for (const auto& record : records.value()) {
      // Where this consumer goes back the log has lost its end, and is read anew; what is merely
      // behind the position read_to_end() has had.
      const bool is_anew = std::exchange(own[record.partition], record.offset + 1) > record.offset;
      if (!is_anew && record.offset < positions_[record.partition]) continue;
      positions_[record.partition] = record.offset + 1;
      reader_(record);
    }
  }
}

std::int64_t TopicLog::offset() const {
  const auto position = positions_.find({settings_.topic, 0});
  return position == positions_.end() ? 0 : position->second.value();
}

kafka::SendHandle TopicLog::send(std::string_view key, const std::optional<std::string>& value,
                                 kafka::SendCallback callback) {
  LOGQUAKE_CHECK(producer_.has_value(), "a log is started before it is written");
  kafka::ProducerRecord record;
  record.topic = settings_.topic;
  record.key = to_bytes(key);
  if (value) record.value = to_bytes(*value);
  return producer_->send(std::move(record), std::move(callback));
}

void TopicLog::echo(std::string_view key, const std::optional<std::string>& value) {
  kafka::ConsumerRecord consumed;
  consumed.partition = {settings_.topic, 0};
  consumed.offset = positions_[consumed.partition];
  positions_[consumed.partition] = consumed.offset + 1;
  consumed.record.key = to_bytes(key);
  if (value) consumed.record.value = to_bytes(*value);
  reader_(consumed);
}

void TopicLog::put(std::string_view key, const std::optional<std::string>& value,
                   kafka::SendCallback callback) {
  if (!local_) {
    send(key, value, std::move(callback));
    return;
  }
  const Status kept = local_->put(std::string(key), value);
  echo(key, value);
  if (!callback) return;
  if (!kept)
    return callback(kafka::Error{kafka::ErrorCode::kafka_storage_error, kept.error().message});
  kafka::RecordMetadata stored;
  stored.partition = {settings_.topic, 0};
  callback(stored);
}

Status TopicLog::write(std::string_view key, const std::optional<std::string>& value,
                       Duration timeout) {
  struct Fate {
    explicit Fate(sim::Node& node) : changed(node, "an acknowledgement of an internal topic") {}
    sim::Signal changed;
    std::optional<kafka::Outcome<kafka::RecordMetadata>> outcome;
  };
  // Shared: the acknowledgement may come after we gave up.
  const auto fate = std::make_shared<Fate>(node_);
  put(key, value, [fate](const kafka::Outcome<kafka::RecordMetadata>& outcome) {
    fate->outcome.emplace(outcome);
    fate->changed.notify_all();
  });
  if (!fate->changed.wait_until([&fate] { return fate->outcome.has_value(); }, timeout)) {
    return Error{ErrorCode::timed_out,
                 format("Timed out writing {} to topic {}", key, settings_.topic)};
  }
  if (!fate->outcome->ok())
    return failure_of(format("write {} to {}", key, settings_.topic), fate->outcome->error());
  return {};
}

}  // namespace logquake::connect
