// Promises of applications hold as long as Kafka keeps its own: where it has legally lost records of
// a topic, what would be a violation is told under Kafka's excuse.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "harness/scenario/checker.h"
#include "models/protocol/ids.h"
#include "scenarios/kafka/views/clean_history.h"
#include "sim/base/phrase.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {

class KafkaLosses {
 public:
  void on_fact(const sim::TraceEvent& event);

  /// For one record: why its partition may have lost it, or a reader may have skipped its offset.
  Grant grant_at(const kafka::TopicPartition& partition, std::int64_t offset) const;
  /// For a result that rests on every record of `topics`: why one of them has lost records. A name
  /// that ends in '-' stands for all that begin so.
  Grant grant_in(const std::set<std::string>& topics) const;
  /// States a broken promise of an application: a violation, unless Kafka's loss explains it.
  static void judge(Findings& findings, Breach breach, const Grant& grant);
  /// judge() with grant_in(), for a loss.
  void accuse(Findings& findings, const std::set<std::string>& topics, std::string clause,
              Phrase message, std::vector<sim::EventId> facts = {}) const;

 private:
  sim::SharedView<CleanHistory> history_;
  std::set<kafka::TopicPartition> partitions_;
};

}  // namespace logquake::scenario
