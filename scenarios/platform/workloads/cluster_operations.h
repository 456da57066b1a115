// Operations that take a while: a rolling restart, a reassignment, and adding or removing a broker.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "harness/scenario/choice.h"
#include "scenarios/common/client_nodes.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/platform/workloads/cluster_operator.h"

namespace logquake::scenario {

std::vector<Choice> cluster_operation_choices();

/// Returns what is wrong with the argument of one of these operations, or an empty text.
std::string cluster_operation_problem(std::string_view action, std::string_view argument,
                                      const KafkaPlan& plan);

/// Registers the operations with the injector. They run on the operator's node, one at a time, and
/// give up when the faults heal.
class ClusterOperations {
 public:
  ClusterOperations(sim::Simulation& simulation, const KafkaPlan& plan, OperatedBrokers brokers,
                    const Loads& producers);
  ClusterOperations(const ClusterOperations&) = delete;
  ClusterOperations& operator=(const ClusterOperations&) = delete;

  bool is_running() const { return finished_ < begun_; }
  /// Says which scripted operation has failed last, and why. It is empty if none has.
  const Phrase& failure() const { return failure_; }

 private:
  Status begin(const std::string& action, std::string_view argument);

  sim::Simulation& simulation_;
  const KafkaPlan& plan_;
  OperatedBrokers brokers_;
  const Loads& producers_;
  int begun_ = 0;
  int finished_ = 0;
  Phrase failure_;
};

}  // namespace logquake::scenario
