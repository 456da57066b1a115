// Runs one source task: polls it, produces what it returns, and stores its offsets.
// Source: C-SRC-1 to 8, 11, C-TSK-1 to 3; Apache Kafka 3.7.0, AbstractWorkerSourceTask,
// WorkerSourceTask.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "models/client/admin.h"
#include "models/client/producer.h"
#include "models/connect/api/connector.h"
#include "models/connect/api/connector_plugin.h"
#include "models/connect/data/converter.h"
#include "models/connect/facts.h"
#include "models/connect/stores/offset_store.h"
#include "models/connect/stores/submitted_records.h"
#include "models/connect/transforms/transform_chain.h"
#include "models/connect/worker/error_settings.h"
#include "models/connect/worker/task_clients.h"
#include "models/connect/worker/task_control.h"

namespace logquake::connect {

class WorkerSourceTask {
 public:
  using TopicCreation = connect::TopicCreation;
  using Control = connect::Control;
  struct Settings {
    TaskId id;
    ConnectorPlugin plugin;
    Properties config;  // the task's
    kafka::Config producer;
    std::optional<TopicCreation> topic_creation;  // none: the broker creates them, or nobody
    Resolver resolve;
    DriverSettings driver;
    Duration offset_flush_interval = 60s;
    Duration offset_flush_timeout = 5s;
    Converter key_converter;
    Converter value_converter;
    TransformChain transforms{};
    ErrorSettings errors{};
  };
  WorkerSourceTask(sim::Node& node, Settings settings, TaskControl control, OffsetStore& offsets);

  /// Runs until stopped or failed. Blocks. Errors: what the task fails with.
  Status run();
  /// Gives up the producer's records from outside, for a task that is cancelled.
  void cancel();

 private:
  /// Defects; right as they stand.
  struct Mistakes {
    bool commits_before_send = false;
    bool waits_for_all = false;
  };
  struct Shared;  // what the producer's callbacks and the offset timer touch
  Status execute(SourceTask& task);
  Status send_batch(const std::vector<SourceRecord>& records);
  Status send(const SourceRecord& record);
  /// What goes to Kafka; nothing where the record is skipped. Errors: what is not tolerated.
  Result<std::optional<kafka::ProducerRecord>> convert(const SourceRecord& record);
  SourceRecordSkipped skipped(const SourceRecord& record) const;
  Status ensure_topic(const std::string& topic);
  void update_committable();
  /// Whether everything committable is stored.
  bool commit_offsets(SourceTask& task);
  void commit_at_stop(SourceTask& task);

  sim::Node& node_;
  Settings settings_;
  TaskControl control_;
  bool reported_paused_ = false;
  OffsetStore& offsets_;
  const Mistakes mistakes_;
  std::shared_ptr<Shared> shared_;
  std::optional<kafka::Producer> producer_;
  std::set<std::string> known_topics_;
};

}  // namespace logquake::connect
