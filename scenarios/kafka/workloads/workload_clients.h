// The producer and the consumers that a workload calls: the model, or a real library.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "models/client/consumer.h"
#include "models/client/producer.h"
#include "models/client/share_consumer.h"
#include "scenarios/common/plan/cluster_plan.h"

namespace logquake::scenario {

/// The functions mean the same as those of kafka::Consumer.
class WorkloadConsumer {
 public:
  virtual ~WorkloadConsumer() = default;
  virtual const std::string& group() const = 0;
  /// Waits for at most 500 ms.
  virtual kafka::Outcome<std::vector<kafka::ConsumerRecord>> poll() = 0;
  /// Whether the next poll continues the fetch that this single record came from.
  virtual bool has_more_of_fetch(const kafka::ConsumerRecord& record) const = 0;
  /// Without offsets it commits the positions. It blocks.
  virtual kafka::Outcome<> commit(const kafka::Offsets& offsets) = 0;
  virtual void seek(const kafka::TopicPartition& partition, kafka::Offset offset) = 0;
  /// The handler has thrown. The records from these offsets on do not count as consumed.
  virtual void on_handler_failure(const kafka::Offsets& unconsumed) = 0;
  virtual void close() = 0;
  /// Returns null for a real library.
  virtual kafka::Consumer* model() { return nullptr; }
};

/// The functions mean the same as those of kafka::Producer.
class WorkloadProducer {
 public:
  virtual ~WorkloadProducer() = default;
  virtual void send(kafka::ProducerRecord record, kafka::SendCallback callback) = 0;
  virtual void flush() = 0;
  /// Gives up after 30 s.
  virtual void close() = 0;
  virtual kafka::Outcome<> init_transactions() = 0;
  virtual kafka::Outcome<> begin_transaction() = 0;
  virtual kafka::Outcome<> send_offsets(const kafka::Offsets& offsets,
                                        WorkloadConsumer& consumer) = 0;
  virtual kafka::Outcome<> end_transaction(bool commits) = 0;
  /// Returns null for a real library.
  virtual kafka::Producer* model() { return nullptr; }
};

/// The functions mean the same as those of kafka::ShareConsumer.
class WorkloadShareConsumer {
 public:
  virtual ~WorkloadShareConsumer() = default;
  virtual kafka::Outcome<std::vector<kafka::ShareRecord>> poll(Duration timeout) = 0;
  virtual void acknowledge(const kafka::ShareRecord& record, kafka::AcknowledgeType type) = 0;
  virtual kafka::Outcome<> commit_sync() = 0;
  virtual void close() = 0;
};

/// Creates the clients of one process, and must outlive them. The settings must be valid.
class WorkloadClients {
 public:
  virtual ~WorkloadClients() = default;
  virtual std::shared_ptr<WorkloadProducer> producer(const kafka::Config& config) = 0;
  virtual std::shared_ptr<WorkloadConsumer> consumer(const kafka::Config& config,
                                                     const std::vector<std::string>& topics) = 0;
  /// The one before it must be closed.
  virtual std::shared_ptr<WorkloadShareConsumer> share_consumer(
      const kafka::Config& config, const std::vector<std::string>& topics) = 0;
};

/// A world that can run real libraries shares this with its workloads, as a sim::SharedView.
struct RealClientsLink {
  std::function<std::unique_ptr<WorkloadClients>(sim::Node&, RealLibrary)> create{};
  void on_fact(const sim::TraceEvent& /*event*/) {}
};

std::unique_ptr<WorkloadClients> workload_clients(sim::Node& node,
                                                  const std::optional<RealLibrary>& real);

/// Says why no real library can run this workload. It is empty if one can.
std::string why_never_real(const ConsumeWorkload& workload);

}  // namespace logquake::scenario
