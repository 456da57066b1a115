// Finds the transactions that a request or marker of an earlier one was applied to. Only protocol v1
// allows that, because its transactions share a producer epoch. Source: N-K01.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "models/broker/storage_facts.h"
#include "models/broker/transaction_facts.h"

namespace logquake::scenario {

/// A transaction is named by the event that began it.
class LateRequests {
 public:
  using Producer = std::pair<kafka::ProducerId, kafka::ProducerEpoch>;

  void begin(Producer producer, sim::EventId transaction);
  void on_fact(const sim::TraceEvent& event);
  /// The event at which the sender gave up on the request that later hit this transaction.
  std::optional<sim::EventId> applied_to(sim::EventId transaction) const;

 private:
  struct Epoch {
    sim::EventId current;   // at the producer
    sim::EventId prepared;  // the last one that the coordinator decided
    std::string state;      // at the coordinator
    kafka::LeaderEpoch coordinator_epoch{};
    std::optional<bool> asked_to_commit;
    bool awaits_offsets = false;
    std::map<std::string, sim::EventId> unanswered;  // the first, by API
  };

  void note_state(const kafka::TransactionStateChanged& fact);
  void note_batch(const kafka::BatchAppended& fact);
  void attribute(const Epoch& epoch, const std::string& api, sim::EventId transaction);

  std::map<Producer, Epoch> epochs_;
  std::map<std::int64_t, Producer> sessions_;
  std::map<sim::EventId, sim::EventId> applied_;
};

}  // namespace logquake::scenario
