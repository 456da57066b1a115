// The topic to which a sink writes the records that fail, as they were. Source: C-ERR-4 to 6;
// Apache Kafka 3.7.0, DeadLetterQueueReporter.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "models/client/consumer.h"
#include "models/client/producer.h"
#include "models/connect/data/task_id.h"
#include "models/connect/worker/error_settings.h"
#include "sim/schedule/sync.h"

namespace logquake::connect {

/// Where and how a record failed.
struct RecordFailure {
  std::string stage;  // as Kafka names it: "VALUE_CONVERTER", "TRANSFORMATION", "TASK_PUT"
  std::string class_name;
  Error error;
};

class DeadLetters {
 public:
  /// Makes the topic where there is none. Blocks. Errors: config; connect.
  static Result<DeadLetters> open(sim::Node& node, TaskId task, ErrorSettings settings,
                                  const kafka::Config& admin, const kafka::Config& producer);

  /// Sends the record's own bytes. May block for room in the producer. With `is_awaited` await()
  /// waits for it.
  void send(const kafka::ConsumerRecord& consumed, const RecordFailure& failure, bool is_awaited);
  /// Blocks until those that are awaited are written. Errors: connect, where one was not.
  Status await();
  /// Blocks for what is still on its way.
  void close();

 private:
  struct Awaited {
    explicit Awaited(sim::Node& node) : answered(node, "answers for dead letters") {}
    sim::Signal answered;
    std::int64_t open = 0;
    std::optional<Error> failure;
  };
  DeadLetters(sim::Node& node, TaskId task, ErrorSettings settings, kafka::Producer producer);

  sim::Node& node_;
  TaskId task_;
  ErrorSettings settings_;
  kafka::Producer producer_;
  std::shared_ptr<Awaited> awaited_;  // lives as long as any answer may come
};

}  // namespace logquake::connect
