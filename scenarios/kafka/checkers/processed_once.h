// K-INV-56 for `consume` workloads: no two committed transactions of a group process the same
// record. It is part of transactions-are-atomic.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "harness/scenario/checker.h"
#include "models/protocol/ids.h"
#include "scenarios/kafka/views/clean_history.h"

namespace logquake::scenario {

class ProcessedOnce {
 public:
  void on_fact(const sim::TraceEvent& event, const TransactionLog& log);
  /// At the end of the run: a transaction can turn out to be torn after its input was read again.
  void judge(const CleanHistory& history, Findings& findings) const;

 private:
  /// Consecutive offsets that one transaction processed.
  struct Range {
    std::shared_ptr<const TransactionLog::Transaction> transaction;
    kafka::Offset first;
    kafka::Offset last;
    sim::EventId event;
  };
  using Input = std::pair<std::string, kafka::TopicPartition>;  // group and partition

  void note_rewinds(const sim::TraceEvent& event);
  bool was_rewound(const Input& input, const Range& earlier, const Range& later) const;
  Grant why_repeated(const CleanHistory& history, const Input& input, const Range& earlier,
                     const Range& later) const;

  std::map<sim::NodeId, std::int64_t> sessions_;
  std::map<Input, std::vector<Range>> ranges_;
  std::map<std::string, std::set<sim::EventId>> rewinds_;  // by the scope of a group or topic
};

}  // namespace logquake::scenario
