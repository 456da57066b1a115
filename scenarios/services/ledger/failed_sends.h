// Sends that made a handler fail, although the broker may have stored them.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>

#include "models/protocol/ids.h"
#include "models/services/facts.h"
#include "scenarios/kafka/ledger/topics.h"
#include "scenarios/services/plan/apps_plan.h"

namespace logquake::scenario::ledger {

/// Idempotence covers the producer's own retries, and not the new send of a handler's next attempt.
class FailedSends {
 public:
  explicit FailedSends(const AppsPlan& plan);
  void on_fact(const sim::TraceEvent& event);

  struct Send {
    kafka::TopicPartition partition;
    std::int64_t key = 0;  // digests
    std::int64_t value = 0;
    Instant sent{};
    Instant failed{};
    std::string error{};
  };
  /// A failed send of an earlier attempt at this record that a leader has appended. Forgets them all.
  std::optional<Send> take_stored(const services::RecordHandled& handled, Topics& topics);

 private:
  using Input =
      std::tuple<std::string, kafka::TopicPartition, std::int64_t>;  // service, partition, offset

  std::map<std::string, std::optional<Send>, std::less<>> last_failed_;  // by a service's node
  std::map<std::pair<std::int64_t, std::int64_t>, Send> open_;           // by session and send
  std::multimap<Input, Send> failed_;
};

}  // namespace logquake::scenario::ledger
