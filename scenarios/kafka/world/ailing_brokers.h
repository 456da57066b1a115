// Brokers that run, but serve some replica only when somebody has come: a log directory is offline
// (K-LOG-17), or a log has another topic's id (K-CTL-9).
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "harness/scenario/kit.h"
#include "models/protocol/ids.h"
#include "sim/base/phrase.h"
#include "sim/simulation.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

class AilingBrokers {
 public:
  static constexpr bool is_selective = true;

  void on_fact(const sim::TraceEvent& event);

  /// One for each that has not gone for good.
  std::vector<Pending> pending(const std::set<kafka::BrokerId>& gone) const;
  /// What operators do: removes each partition.metadata that is in the way, and restarts them.
  void treat(sim::Simulation& simulation, sim::Node& terminal) const;

 private:
  struct Ailment {
    Phrase line;
    kafka::TopicPartition partition;  // whose topic id is wrong
    std::set<std::string> wrong_ids;  // files
  };
  std::map<std::string, Ailment> ailments_;  // by machine
};

}  // namespace logquake::scenario
