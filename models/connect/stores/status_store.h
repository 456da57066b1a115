// The status topic: what workers say about connectors and tasks; advisory only. Source: C-STA-1 to
// 5; Apache Kafka 3.7.0, KafkaStatusBackingStore.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "models/connect/data/task_id.h"
#include "models/connect/stores/status_record.h"
#include "models/connect/stores/topic_log.h"

namespace logquake::connect {

class StatusStore {
 public:
  StatusStore(sim::Node& node, TopicLog::Settings settings);

  Status start() { return log_.start(); }
  Status refresh(Duration timeout) { return log_.read_to_end(timeout); }
  void follow() { log_.follow(); }

  /// Fire and forget. A safe write is skipped where the known status is another worker's of a newer
  /// generation.
  void put(const std::string& key, const StatusRecord& record, bool safe);
  const StatusRecord* find(const std::string& key) const;
  /// Statuses of the connector's tasks, by task.
  std::map<int, StatusRecord> tasks_of(std::string_view connector) const;

  /// The task has written or read the topic; only the first time is kept. Fire and forget.
  void put_topic(const TaskId& task, const std::string& topic);
  void forget_topics(const std::string& connector);
  std::set<std::string> topics_of(const std::string& connector) const;

 private:
  void read(const kafka::ConsumerRecord& record);

  sim::Node& node_;
  std::map<std::string, StatusRecord> known_;
  std::map<std::string, std::set<std::string>> topics_;  // by connector
  TopicLog log_;
};

}  // namespace logquake::connect
