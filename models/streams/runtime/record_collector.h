// A thread's producer, and under exactly_once_v2 its transaction. Source: S-EOS-2, S-EOS-11.
#pragma once

#include <functional>
#include <memory>
#include <optional>

#include "models/client/consumer.h"
#include "models/client/producer.h"

namespace logquake::streams {

class RecordCollector {
 public:
  /// `producer` was made from `settings`.
  RecordCollector(sim::Node& node, kafka::Config settings, kafka::Producer producer)
      : node_(node), settings_(std::move(settings)), producer_(std::move(producer)) {}

  /// Begins a transaction if one is needed. Blocks as Producer::send() does.
  void send(kafka::ProducerRecord record, std::function<void(kafka::Offset)> on_stored = {});
  void flush() { producer_.flush(); }
  /// Why the first record was given up.
  std::optional<kafka::Error>& failure() { return *failure_; }

  // Only for exactly_once_v2. These block.

  /// Ends what earlier producers of this thread have left open. Does nothing after it has succeeded.
  kafka::Outcome<> initialize();
  /// Call it after flush(). If a send has failed, the error is the one that failed the transaction.
  kafka::Outcome<> commit(const kafka::Offsets& offsets, const kafka::ConsumerGroupMetadata& group);
  /// Aborts if it still can, and replaces the producer.
  void reset();

 private:
  void begin();

  sim::Node& node_;
  kafka::Config settings_;
  kafka::Producer producer_;
  std::shared_ptr<std::optional<kafka::Error>> failure_ =
      std::make_shared<std::optional<kafka::Error>>();
  bool is_initialized_ = false;
  bool is_in_transaction_ = false;
};

}  // namespace logquake::streams
