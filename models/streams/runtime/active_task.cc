#include "models/streams/runtime/active_task.h"

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/streams/facts.h"
#include "sim/base/format.h"
#include "sim/base/packing.h"
#include "sim/simulation.h"

namespace logquake::streams {
namespace {

std::optional<Bytes> bytes_or_null(const Data& data) {
  return data ? std::optional(to_bytes(*data)) : std::nullopt;
}

Data data_of(const std::optional<Bytes>& bytes) {
  return bytes ? Data(text_of(*bytes)) : std::nullopt;
}

kafka::ProducerRecord to_send(std::string topic, const Record& record) {
  kafka::ProducerRecord sent{.topic = std::move(topic),
                             .timestamp = record.timestamp,
                             .key = bytes_or_null(record.key),
                             .value = bytes_or_null(record.value)};
  for (const auto& [name, value] : record.headers) sent.headers.push_back({name, to_bytes(value)});
  return sent;
}

}  // namespace

ActiveTask::ActiveTask(Instance& instance, RecordCollector& collector, TaskId id,
                       std::vector<kafka::TopicPartition> partitions, const std::string& client)
    : instance_(instance),
      node_(instance.node),
      collector_(collector),
      id_(id),
      partitions_(std::move(partitions)),
      life_(static_cast<std::int64_t>(node_.random().next() >> 12U) + 1),  // JSON has 53 bits
      state_(instance, id) {
  for (const auto& topic : instance.parts.at(static_cast<std::size_t>(id.sub_topology)).sources)
    sources_[instance.topic_named(topic)] = topic;
  TaskAssigned assigned{instance.config.application_id, to_string(id), life_, node_.name(), client};
  for (const auto& store : instance.logged_stores(id))
    assigned.changelogs.push_back(instance.changelog_of(store, id));
  node_.record(assigned);
  if (instance.config.is_exactly_once) state_.delete_checkpoint();
}

void ActiveTask::start(const kafka::Offsets& committed, std::set<kafka::TopicPartition> drained) {
  drained_ = std::move(drained);
  const auto& config = instance_.config;
  TaskOptions options{.cache_bytes = config.cache_bytes / config.threads,
                      .mistakes = instance_.mistakes.of_tasks};
  for (const auto& [partition, offset] : committed) {
    const auto progress = unpacked<TaskProgress>(offset.metadata).value_or(TaskProgress{});
    options.progress.stream_time = std::max(options.progress.stream_time, progress.stream_time);
    for (const auto& [name, time] : progress.of_operators) {
      auto& known = options.progress.of_operators.try_emplace(name, time).first->second;
      known = std::max(known, time);
    }
  }
  if (instance_.mistakes.forgets_stream_time)
    options.progress.stream_time = TaskProgress{}.stream_time;
  state_.tell(life_);
  contents_ = std::make_shared<const StoreContents>([this] { return state_.contents(life_); });
  node_.record(TaskStarted{config.application_id, to_string(id_), life_, node_.name(),
                           state_.restored(), options.progress.stream_time, contents_});
  TaskHost& host = *this;
  task_ = std::make_unique<Task>(instance_.topology,
                                 instance_.parts.at(static_cast<std::size_t>(id_.sub_topology)),
                                 state_.stores(), host, std::move(options), instance_.wall_clock());
  instance_.offset_sums[id_] = latest_offset_sum;
  instance_.queryable[id_] = state_.stores();
}

const std::string& ActiveTask::source_of(const kafka::TopicPartition& partition) const {
  return sources_.at(partition.topic);
}

void ActiveTask::add(const kafka::ConsumerRecord& delivered) {
  const auto& topic = source_of(delivered.partition);
  Record record{data_of(delivered.record.key), data_of(delivered.record.value),
                delivered.record.timestamp};
  for (const auto& header : delivered.record.headers)
    record.headers[header.key] = data_of(header.value).value_or("");
  if (instance_.config.timestamps == TimestampExtractor::wall_clock &&
      !instance_.topology.internal_topics().contains(topic))
    record.timestamp = instance_.wall_clock();
  if (record.timestamp < 0) {
    bad_input_ = format("Input record at offset {} of {} has invalid (negative) timestamp.",
                        delivered.offset, delivered.partition);
  }
  deliveries_[{topic, delivered.offset.value()}] = {delivered.delivered, delivered.leader_epoch};
  task_->inputs().add({topic, delivered.offset.value(), std::move(record)});
}

bool ActiveTask::is_full(const kafka::TopicPartition& partition) {
  return task_->inputs().buffered(source_of(partition)) >
         static_cast<std::size_t>(instance_.config.buffered_records);
}

bool ActiveTask::is_processable(const kafka::Consumer& consumer) {
  if (!task_ || task_->inputs().is_empty() || failure()) return false;
  const auto patience = instance_.config.max_task_idle;
  if (patience < Duration::zero()) return true;
  return std::ranges::all_of(partitions_, [&](const kafka::TopicPartition& partition) {
    const bool has_records = task_->inputs().buffered(source_of(partition)) > 0;
    if (has_records ||
        consumer.current_lag(partition).value_or(drained_.contains(partition) ? 0 : 1) != 0) {
      idle_since_.erase(partition.topic);
      return has_records;
    }
    return node_.now() - idle_since_.try_emplace(partition.topic, node_.now()).first->second >=
           patience;
  });
}

void ActiveTask::process() {
  node_.sleep_for(instance_.config.processing);
  const auto input = task_->inputs().take();
  const kafka::TopicPartition partition{instance_.topic_named(input.topic), id_.partition};
  const auto delivery = deliveries_.extract({input.topic, input.offset});
  const auto now = instance_.wall_clock();
  if (!instance_.mistakes.processes_nothing) {
    task_->observe(input.record.timestamp);
    node_.record(RecordTaken{life_, partition, input.offset, input.record.timestamp,
                             task_->stream_time(), now},
                 delivery ? delivery.mapped().event : sim::EventId());
    task_->process(input, now);
    const auto& [has_effect, discarded_by, missed_by] = task_->course();
    if (missed_by != nullptr && missed_by->only_reads_stores) {
      node_.record(RecordUnmatched{life_, missed_by->name, true, has_effect});
    } else if (discarded_by != nullptr && !has_effect) {
      node_.record(RecordUnmatched{life_, discarded_by->name});
    }
    task_->punctuate(PunctuationType::stream_time, now);
  }
  consumed_[partition].offset = kafka::Offset(input.offset + 1);
  if (delivery && instance_.config.commits_leader_epochs)
    consumed_[partition].leader_epoch = delivery.mapped().leader_epoch;
  needs_commit_ = true;
}

void ActiveTask::punctuate() {
  if (task_ && task_->punctuate(PunctuationType::wall_clock_time, instance_.wall_clock()))
    needs_commit_ = true;
}

std::optional<std::string> ActiveTask::failure() const {
  return bad_input_ || !task_ ? bad_input_ : task_->failure();
}

void ActiveTask::prepare_commit(kafka::Offsets& offsets) {
  task_->flush();
  for (auto [partition, offset] : consumed_) {
    offset.metadata = packed(task_->progress());
    offsets[partition] = std::move(offset);
  }
}

void ActiveTask::close(bool is_clean) {
  instance_.queryable.erase(id_);
  if (is_clean) state_.checkpoint(true);
  instance_.offset_sums[id_] = LocalState(instance_, id_).offset_sum();
  node_.record(
      TaskClosed{instance_.config.application_id, to_string(id_), life_, node_.name(), is_clean});
}

void ActiveTask::send(const std::string& topic, const Record& record) {
  if (!instance_.topology.internal_topics().contains(topic))
    node_.record(RecordEmitted{instance_.config.application_id, life_, topic, to_string(record)});
  collector_.send(to_send(instance_.topic_named(topic), record));
}

void ActiveTask::log(const std::string& store, const Record& change) {
  if (instance_.mistakes.logs_nothing) return;
  auto record = to_send(instance_.changelog_of(store, id_).topic, change);
  record.partition = id_.partition;
  collector_.send(std::move(record), [offsets = state_.offsets(), store](kafka::Offset offset) {
    auto& next = offsets->at(store);
    next = std::max(next, offset.value() + 1);
  });
}

void ActiveTask::dropped(const TopologyNode& /*node*/, const Record& record,
                         std::string_view clause, std::string_view why) {
  node_.record(RecordDropped{instance_.config.application_id, life_, to_string(record),
                             std::string(clause), std::string(why)});
}

void ActiveTask::saw(const TopologyNode& node, const Record& record) {
  node_.record(OperatorSaw{life_, node.name, record.key, record.value, record.timestamp});
}

void ActiveTask::emitted(const TopologyNode& node, const Record& record) {
  const auto& role = node.role;
  if (role.part == Role::Part::whole || role.part == Role::Part::result)
    node_.record(OperatorEmitted{life_, node.name, record.key, record.value});
}

void ActiveTask::paired(const TopologyNode& node, const Data& key, Timestamp left,
                        Timestamp right) {
  node_.record(RecordsPaired{life_, node.name, key, left, right});
}

}  // namespace logquake::streams
