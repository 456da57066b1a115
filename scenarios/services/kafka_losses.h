// Promises of applications hold as long as Kafka keeps its own: where it has legally lost records of
// a topic, what would be a violation is told under Kafka's excuse.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "scenarios/engine/scenario/checker.h"
#include "scenarios/kafka/checkers/clean_history.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {

class KafkaLosses {
 public:
  void on_fact(const sim::TraceEvent& event);

  /// `topics` are those that the promise rests on; one that ends in '-' stands for all that begin so.
  void accuse(Findings& findings, const std::set<std::string>& topics, std::string clause,
              std::string message, std::vector<sim::EventId> facts = {}) const;

 private:
  sim::SharedView<CleanHistory> history_;
  std::set<std::string> partitions_;
};

}  // namespace logquake::scenario
