// What one member of a `consume` workload does for the steps of a stepped run.
#pragma once

#include <memory>
#include <vector>

#include "scenarios/common/client_inbox.h"
#include "scenarios/kafka/workloads/workload_clients.h"

namespace logquake::scenario {

/// It lives as long as the member's process, and does nothing unless the run is stepped.
class ConsumerSteps {
 public:
  /// The arguments must outlive it. The member may replace `consumer`.
  ConsumerSteps(sim::Node& node, Progress& progress,
                const std::shared_ptr<WorkloadConsumer>& consumer);
  ConsumerSteps(const ConsumerSteps&) = delete;
  ConsumerSteps& operator=(const ConsumerSteps&) = delete;
  ~ConsumerSteps();

  /// Takes a step that needs no poll. Returns false for any other. It may block.
  bool perform(ClientTask& task);
  /// Hands the records of a poll to the task, which is null for a poll of the member's own.
  /// Returns whether the task wants another poll.
  bool deliver(const std::vector<kafka::ConsumerRecord>& records, ClientTask* task);

 private:
  void commit(ClientTask& task);
  void seek(const kafka::Offsets& offsets);
  MemberPositions positions() const;

  sim::Node& node_;
  Progress& progress_;
  ClientInbox* inbox_;
  const std::shared_ptr<WorkloadConsumer>& consumer_;
  kafka::Offsets polled_;
};

}  // namespace logquake::scenario
