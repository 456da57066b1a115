// Draws each way from a table through a topic to its copy, and the tables and topics beside them.
#pragma once

#include <map>
#include <string>

#include "scenarios/connect/ledger/connector_flows.h"
#include "scenarios/database/ledger/table_cards.h"
#include "scenarios/kafka/ledger/topic_cards.h"

namespace logquake::scenario::ledger {

class PipelinePicture {
 public:
  /// All three must outlive this.
  PipelinePicture(const Connectors& connectors, const Databases& databases,
                  const Obstacles& obstacles)
      : connectors_(connectors), databases_(databases), obstacles_(obstacles), tables_(databases) {}

  void on_event(const sim::TraceEvent& event);
  void draw(picture::Picture& picture, const ConnectorFlows& flows);

 private:
  class Lanes;
  struct Status {
    std::string state = "UNASSIGNED";
    std::map<std::int32_t, std::string> tasks{};
  };
  picture::Feeder feeder_of(const Connector& connector) const;

  const Connectors& connectors_;
  const Databases& databases_;
  const Obstacles& obstacles_;
  TableCards tables_;
  TopicCards topics_;
  std::map<std::string, Status> statuses_;  // as the REST API shows them
};

}  // namespace logquake::scenario::ledger
