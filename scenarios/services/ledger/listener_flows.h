// Tells the ledger what listeners do with the records that they fetch.
#pragma once

#include <map>
#include <string>

#include "scenarios/kafka/ledger/readers.h"
#include "scenarios/services/plan/apps_plan.h"
#include "scenarios/services/views/handled_records.h"

namespace logquake::scenario::ledger {

class ListenerFlows {
 public:
  ListenerFlows(const AppsPlan& plan, Readers& readers);
  void on_fact(const sim::TraceEvent& event);

 private:
  Readers& readers_;
  HandledRecords handled_;
};

}  // namespace logquake::scenario::ledger
