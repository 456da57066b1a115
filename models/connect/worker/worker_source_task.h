// Runs one source task: polls it, produces what it returns, and stores its offsets.
// Source: C-SRC-1 to 8, 11, C-TSK-1 to 3; Apache Kafka 3.7.0, AbstractWorkerSourceTask,
// WorkerSourceTask.
#pragma once

#include <functional>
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
#include "models/connect/data/json_text_cache.h"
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
  /// Records and offsets go into one transaction (C-EOS-2 to 7, C-EOS-11).
  struct ExactlyOnce {
    Duration interval;  // between commits, at least
    std::function<Status()> fence_zombies;
    std::function<Status()> verify_current;
  };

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
    std::optional<ExactlyOnce> exactly_once{};
    std::shared_ptr<const std::set<std::string>> new_sources{};  // see WorkerConfig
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
    bool commits_without_offsets = false;
    bool has_id_per_worker = false;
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
  // In worker_source_transactions.cc.
  Status init_transactions();
  Status run_in_transactions(SourceTask& task);
  Status add_to_transaction(const SourceRecord& record, const std::string& topic);
  /// Both do nothing without an open transaction.
  Status commit_transaction(SourceTask& task);
  Status commit_at_boundary(SourceTask& task);

  sim::Node& node_;
  Settings settings_;
  TaskControl control_;
  bool reported_paused_ = false;
  OffsetStore& offsets_;
  const Mistakes mistakes_;
  std::shared_ptr<Shared> shared_;
  JsonTextCache partition_text_;
  std::optional<kafka::Producer> producer_;
  std::set<std::string> known_topics_;
  std::map<std::string, PartitionOffset> transaction_;  // its offsets; empty unless one is open
  Instant last_boundary_{};
  std::int64_t transactions_ = 0;
};

}  // namespace logquake::connect
