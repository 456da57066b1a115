// Turns the trace events of clients, listeners, Streams applications and replicas into the states of their links.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "scenarios/common/link_history.h"
#include "scenarios/common/pipeline.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {

class ClientStates {
 public:
  static constexpr bool is_selective = true;
  ClientStates(const KafkaPlan& plan, const Pipeline& pipeline);
  void on_fact(const sim::TraceEvent& event);

  /// All links but connectors and programs, which have their own observers.
  std::vector<report::LinkStatus> links() const;
  const LinkHistory& history() const { return history_; }

 private:
  void on_application_fact(const sim::TraceEvent& event);
  void on_replica_fact(const sim::TraceEvent& event);

  LinkHistory history_;
  std::vector<Phrase> titles_;
  std::map<std::string, Phrase, std::less<>> workloads_;  // titles by node
};

}  // namespace logquake::scenario::ledger
