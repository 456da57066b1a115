// Trace events of the transaction coordinator.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "models/protocol/ids.h"
#include "sim/base/format.h"
#include "sim/trace/fact.h"
#include "sim/trace/fact_list.h"

namespace logquake::kafka {

/// The state is replicated in __transaction_state, or was loaded from there (K-TXN-12).
struct TransactionStateChanged {
  static constexpr std::string_view kind = "transaction.state-changed";
  static constexpr sim::Level level = sim::Level::debug;
  std::string transactional_id{};
  BrokerId coordinator{};
  ProducerId producer_id{};
  ProducerEpoch producer_epoch{};
  std::string to{};  // "PrepareCommit"
  std::vector<TopicPartition> partitions{};
  LeaderEpoch coordinator_epoch{};
  LOGQUAKE_FIELDS(transactional_id, coordinator, producer_id, producer_epoch, to, partitions,
                  coordinator_epoch);
  std::string sentence() const {
    return format("transactional id {} is {} with producer id {}, epoch {}", transactional_id, to,
                  producer_id, producer_epoch);
  }
};

struct TransactionAbortForced {
  static constexpr std::string_view kind = "transaction.abort-forced";
  static constexpr sim::Level level = sim::Level::info;
  std::string transactional_id{};
  ProducerId producer_id{};
  bool has_timed_out = false;  // otherwise a new instance fences it
  LOGQUAKE_FIELDS(transactional_id, producer_id, has_timed_out);
  std::string sentence() const {
    return format(
        "the coordinator aborts the transaction of {}: {}", transactional_id,
        has_timed_out ? "transaction.timeout.ms has passed" : "a new instance has started");
  }
};

/// After a broken connection or a failover. The first copy may still arrive (N-K01).
struct TransactionMarkerRepeated {
  static constexpr std::string_view kind = "transaction.marker-repeated";
  static constexpr sim::Level level = sim::Level::debug;
  std::string transactional_id{};
  ProducerId producer_id{};
  ProducerEpoch producer_epoch{};
  LOGQUAKE_FIELDS(transactional_id, producer_id, producer_epoch);
  std::string sentence() const {
    return format("the coordinator sends the markers of {} again", transactional_id);
  }
};

using TransactionFacts =
    sim::FactList<TransactionStateChanged, TransactionAbortForced, TransactionMarkerRepeated>;

}  // namespace logquake::kafka
