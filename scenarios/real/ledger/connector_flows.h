// From each table that a known connector reads to its topic, and on to each copy, by comparing the
// ends. Connectors of other classes are listed as not checked.
#pragma once

#include <vector>

#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/database/ledger/databases.h"
#include "scenarios/real/ledger/observed_brokers.h"
#include "sim/simulation.h"

namespace logquake::scenario::real {

struct ConnectorEnds {
  const KafkaPlan& plan;
  const ledger::Databases& databases;
  const ObservedBrokers& brokers;
  const std::vector<ledger::RecordFates>& fates;
  sim::Simulation& simulation;
  Instant load_began;
};

std::vector<report::Flow> connector_flows(const ConnectorEnds& ends);

}  // namespace logquake::scenario::real
