// The ledger of one mirrored table, for a run that has none: that of a user's own kit, or a test's.
#pragma once

#include <string>

#include "models/protocol/internal_topics.h"
#include "scenarios/connect/ledger/connector_flows.h"
#include "scenarios/connect/plan/mirror.h"

namespace logquake::scenario::ledger {

/// It knows neither the cluster's settings nor the brokers' disks.
class EventLedger {
 public:
  explicit EventLedger(const Mirror& mirror) : mirror_(mirror) {}

  void on_fact(const sim::TraceEvent& event);
  /// Call it while the database servers run, because it reads their tables.
  void at_end(const ConnectorFlowsLink::Reader& read);

 private:
  const Mirror& mirror_;
  std::string to_server_ = mirror_.to_server;
  Topics topics_{{std::string(kafka::offsets_topic), std::string(kafka::transactions_topic),
                  std::string(kafka::share_state_topic)},
                 false};
  Readers readers_{topics_};
  Databases databases_;
  Connectors connectors_{{}, topics_, readers_, databases_};
};

}  // namespace logquake::scenario::ledger
