// Runs one sink task: a consumer in the group connect-<name>, conversion, put, and commits after
// put. Source: C-SNK-1 to 9, C-OFF-5; Apache Kafka 3.7.0, WorkerSinkTask.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "models/client/consumer.h"
#include "models/connect/api/connector.h"
#include "models/connect/api/connector_plugin.h"
#include "models/connect/data/converter.h"
#include "models/connect/facts.h"
#include "models/connect/transforms/transform_chain.h"
#include "models/connect/worker/dead_letters.h"
#include "models/connect/worker/task_control.h"

namespace logquake::connect {

class WorkerSinkTask {
 public:
  using Control = connect::Control;
  struct Settings {
    TaskId id;
    ConnectorPlugin plugin;
    Properties config;
    std::vector<std::string> topics;
    kafka::Config consumer;
    Resolver resolve;
    DriverSettings driver;
    Duration offset_flush_interval = 60s;
    Converter key_converter;
    Converter value_converter;
    TransformChain transforms{};
    kafka::Config dead_letter_admin{};
    kafka::Config dead_letter_producer{};
  };
  WorkerSinkTask(sim::Node& node, Settings settings, TaskControl control);

  /// Runs until stopped or failed. Blocks. Errors: what the task fails with.
  Status run();

 private:
  /// Defects; right as they stand.
  struct Mistakes {
    bool commits_before_put = false;
    bool tolerates_always = false;
    bool forgets_dead_letters = false;
    bool commits_before_dead_letters = false;
  };
  Status open_dead_letters();
  Status subscribe();
  Status execute(SinkTask& task);
  void follow_pause();
  /// Whether the consumer's partitions are to give nothing: the task is paused or has a batch left.
  bool holds_partitions() const { return reported_paused_ || !consumed_.empty(); }
  void set_partitions_paused(bool paused);
  Status poll_once(SinkTask& task);
  Status deliver(SinkTask& task);
  /// Adds the record to the batch, unless it is skipped. Errors: what is not tolerated.
  Status convert(const kafka::ConsumerRecord& consumed);
  /// `by` is who failed, for people. Errors: what is not tolerated.
  Status handle(const kafka::ConsumerRecord& consumed, const RecordFailure& failure,
                std::string by);
  Status report(const SinkRecord& record, const Error& error);
  SinkRecordSkipped skipped(const kafka::ConsumerRecord& consumed) const;
  void commit(bool closing);
  void on_revoked(const std::vector<kafka::TopicPartition>& partitions, bool lost);

  sim::Node& node_;
  Settings settings_;
  TaskControl control_;
  bool reported_paused_ = false;
  const Mistakes mistakes_;
  const ErrorSettings errors_;
  SinkTaskContext context_;
  std::optional<kafka::Consumer> consumer_;
  std::optional<DeadLetters> dead_letters_;
  std::optional<Error> failure_;  // a dead letter that a commit waited for was refused
  Instant next_commit_{};
  std::vector<kafka::ConsumerRecord> consumed_;  // what the batch was made of
  std::vector<SinkRecord> batch_;                // not yet taken by put; kept for redelivery
  int attempts_ = 0;                             // of this batch
  Instant deliver_again_{};                      // when a batch that was refused is due
  kafka::Offsets batch_offsets_;                 // where the position is once the batch is written
  kafka::Offsets current_;                       // of completed puts (C-SNK-3)
  kafka::Offsets last_committed_;
};

}  // namespace logquake::connect
