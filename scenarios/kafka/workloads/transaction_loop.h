// The error handling that KafkaProducer's documentation prescribes for transactions.
#pragma once

#include <utility>

#include "scenarios/common/progress.h"
#include "scenarios/kafka/workloads/workload_clients.h"

namespace logquake::scenario {

/// Does nothing for a producer without a transactional.id. A fatal error ends the process.
class TransactionLoop {
 public:
  TransactionLoop(sim::Node& node, const kafka::Config& config, Progress& progress)
      : node_(node), progress_(progress), is_used_(config.contains("transactional.id")) {}

  bool is_used() const { return is_used_; }
  /// This aborts a transaction that an earlier producer has left open.
  void init(WorkloadProducer& producer) {
    is_open_ = false;
    if (is_used_) require(patiently([&] { return producer.init_transactions(); }));
  }
  /// Unless one is open.
  void begin(WorkloadProducer& producer) {
    if (is_used_ && !std::exchange(is_open_, true)) require(producer.begin_transaction());
  }
  /// Aborts where the commit fails. Whether it has committed.
  bool end(WorkloadProducer& producer, bool commits) {
    if (!std::exchange(is_open_, false)) return false;
    if (commits && patiently([&] { return producer.end_transaction(true); })) return true;
    require(patiently([&] { return producer.end_transaction(false); }));
    return false;
  }

 private:
  /// A call that times out is repeated. One that fails at once reports an earlier send's timeout.
  template <class Call>
  kafka::Outcome<> patiently(Call call) {
    while (true) {
      const auto began = node_.now();
      auto outcome = call();
      if (!outcome) progress_.trouble = to_string(outcome.error());
      if (!outcome.is(kafka::ErrorCode::request_timed_out) || node_.now() == began) return outcome;
    }
  }
  void require(const kafka::Outcome<>& outcome) {
    if (!outcome)
      node_.exit(format("its transactional producer failed: {}", to_string(outcome.error())));
  }

  sim::Node& node_;
  Progress& progress_;
  bool is_used_;
  bool is_open_ = false;
};

}  // namespace logquake::scenario
