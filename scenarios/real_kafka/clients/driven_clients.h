// A real library's producer and consumer. They record the same trace events as the modelled ones,
// from the driver's lines and from the library's requests.
#pragma once

#include <memory>
#include <string_view>

#include "scenarios/kafka/workloads/workload_clients.h"
#include "scenarios/real_kafka/clients/driver_process.h"
#include "sim/payload.h"

namespace logquake::scenario::real {

struct SeenRequest {
  sim::Payload request;
  sim::Payload response;                 // empty when the request is sent
  std::weak_ptr<const void> connection;  // expires when that is closed
};

class DrivenClient {
 public:
  virtual ~DrivenClient() = default;
  virtual void on_line(std::string_view verb, const DriverWords& words) = 0;
  /// It is called when a request is sent, and again with its response.
  virtual void on_request(const SeenRequest& seen) = 0;
};

class DrivenProducer : public WorkloadProducer, public DrivenClient {};

class DrivenConsumer : public WorkloadConsumer, public DrivenClient {
 public:
  bool delivers_single_records = false;
};

class DrivenShareConsumer : public WorkloadShareConsumer, public DrivenClient {};

std::shared_ptr<DrivenShareConsumer> driven_share_consumer(DriverProcess& driver);
std::shared_ptr<DrivenProducer> driven_producer(sim::Node& node, DriverProcess& driver,
                                                const kafka::ProducerConfig& config);
std::shared_ptr<DrivenConsumer> driven_consumer(sim::Node& node, DriverProcess& driver,
                                                const kafka::ConsumerConfig& config);

inline DriverWords words_of(const kafka::Offsets& offsets) {
  DriverWords words;
  for (const auto& [partition, next] : offsets)
    words.add(partition.topic).add(partition.partition).add(next.offset.value());
  return words;
}

inline kafka::Outcome<> without_words(const kafka::Outcome<DriverWords>& reply) {
  return reply ? kafka::Outcome<>() : reply.error();
}

}  // namespace logquake::scenario::real
