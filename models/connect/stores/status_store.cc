#include "models/connect/stores/status_store.h"

#include "models/connect/data/json.h"
#include "models/connect/facts.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::connect {
namespace {

// "status-topic-orders:connector-sink" (C-STA-1).
constexpr std::string_view topic_key_head = "status-topic-";
constexpr std::string_view topic_key_middle = ":connector-";

std::string topic_status_key(const std::string& topic, const std::string& connector) {
  return format("{}{}{}{}", topic_key_head, topic, topic_key_middle, connector);
}

}  // namespace

StatusStore::StatusStore(sim::Node& node, TopicLog::Settings settings)
    : node_(node), log_(node, std::move(settings), [this](const kafka::ConsumerRecord& record) {
        read(record);
      }) {}

// C-STA-5.
void StatusStore::read(const kafka::ConsumerRecord& consumed) {
  const auto& record = consumed.record;
  if (!record.key) return;
  const std::string key(text_of(*record.key));
  if (const auto middle = key.find(topic_key_middle);
      key.starts_with(topic_key_head) && middle != std::string::npos) {
    auto& topics = topics_[key.substr(middle + topic_key_middle.size())];
    const auto topic = key.substr(topic_key_head.size(), middle - topic_key_head.size());
    topics.erase(topic);
    if (record.value) topics.insert(topic);
    return;
  }
  const auto status = record.value ? parse_status(text_of(*record.value)) : std::nullopt;
  if (!status) {
    known_.erase(key);
    return;
  }
  const auto at = known_.find(key);
  const bool is_stale = at != known_.end() && at->second.worker_id != status->worker_id &&
                        status->generation < at->second.generation;
  if (!is_stale) known_[key] = *status;
}

void StatusStore::put(const std::string& key, const StatusRecord& record, bool safe) {
  if (const auto at = known_.find(key); safe && at != known_.end()) {
    const bool is_newer_elsewhere =
        at->second.worker_id != record.worker_id && at->second.generation > record.generation;
    if (is_newer_elsewhere) return;
  }
  if (record.state == RunState::destroyed) {
    known_.erase(key);
  } else {
    known_[key] = record;
  }
  StatusWritten fact;
  fact.key = key;
  fact.status = name_of(record.state);
  fact.worker = record.worker_id;
  fact.generation = record.generation;
  fact.trace = record.trace;
  const auto subject = subject_of_status(key);
  fact.connector = subject.connector;
  fact.task = subject.task;
  node_.record(fact);
  log_.put(key, status_value(record));
}

void StatusStore::put_topic(const TaskId& task, const std::string& topic) {
  if (!topics_[task.connector].insert(topic).second) return;
  const Json status = Json::Object{{"name", topic},
                                   {"connector", task.connector},
                                   {"task", task.task},
                                   {"discoverTimestamp", unix_milliseconds(node_.wall_clock())}};
  log_.put(topic_status_key(topic, task.connector), to_json_text(Json::Object{{"topic", status}}));
}

void StatusStore::forget_topics(const std::string& connector) {
  for (const std::string& topic : std::exchange(topics_[connector], {}))
    log_.put(topic_status_key(topic, connector), std::nullopt);
}

std::set<std::string> StatusStore::topics_of(const std::string& connector) const {
  const auto known = topics_.find(connector);
  return known == topics_.end() ? std::set<std::string>() : known->second;
}

const StatusRecord* StatusStore::find(const std::string& key) const {
  const auto at = known_.find(key);
  return at == known_.end() ? nullptr : &at->second;
}

std::map<int, StatusRecord> StatusStore::tasks_of(std::string_view connector) const {
  std::map<int, StatusRecord> tasks;
  const std::string prefix = format("status-task-{}-", connector);
  for (auto at = known_.lower_bound(prefix); at != known_.end() && at->first.starts_with(prefix);
       ++at) {
    const auto task = parse_number<int>(std::string_view(at->first).substr(prefix.size()));
    if (task) tasks[*task] = at->second;
  }
  return tasks;
}

}  // namespace logquake::connect
