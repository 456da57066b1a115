// Rewrites the faults that a run of the models got, so that the real code gets the same ones.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "harness/run/real_code.h"
#include "models/protocol/ids.h"

namespace logquake::scenario::real {

/// What the steps of a plan did in one run.
class StruckSteps {
 public:
  /// The event that a step waited for.
  struct Trigger {
    std::string node;
    kafka::TopicPartition partition;  // of an append to a topic of the user
  };
  struct Step {
    Instant at;
    std::string sentence;            // with its targets resolved
    std::vector<std::string> nodes;  // that it names
    Trigger trigger;
    std::set<std::string> down;  // machines, just before it
  };

  StruckSteps(const sim::FaultPlan& plan, std::set<std::string> internal_topics);
  void on_fact(const sim::TraceEvent& event);
  /// Null for a step that never struck.
  const Step* find(int number) const;
  /// All that a fault has struck.
  std::set<std::string> nodes() const;

 private:
  std::set<std::string> internal_topics_;
  std::set<std::string, std::less<>> awaited_kinds_;
  std::map<sim::EventId, Trigger> triggers_;
  std::map<int, Step> steps_;
  std::set<std::string> down_;
};

/// Sets the plan of `result.document`, and adds to its `changes` and `dropped_faults`.
void translate_faults(const sim::FaultPlan& plan, const StruckSteps& struck, bool had_zookeeper,
                      const std::set<std::string>& real_clients, RealTranslation& result);

}  // namespace logquake::scenario::real
