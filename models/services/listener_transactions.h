// One consumer's Kafka transactions, as Spring's KafkaTransactionManager runs them. Source: S-LSN-9.
#pragma once

#include <optional>
#include <string>

#include "models/client/consumer.h"
#include "models/services/instance.h"

namespace logquake::services {

/// All calls block.
class ListenerTransactions {
 public:
  ListenerTransactions(ServiceInstance& instance, const std::string& client_id);

  /// The producer is valid until commit() or abort().
  kafka::Producer& begin();
  /// Commits what was sent, together with the offset after `record`. False if that was rolled back.
  bool commit(kafka::Consumer& consumer, const kafka::ConsumerRecord& record);
  void abort();

 private:
  void replace_producer();

  ServiceInstance& instance_;
  kafka::Config settings_;
  std::optional<kafka::Producer> producer_;
};

}  // namespace logquake::services
