// Connect workers that have read a config topic which has lost records since. They keep what is
// gone, and disagree with those that started later, until they are restarted (C-GRP-4).
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>

#include "models/protocol/ids.h"
#include "scenarios/kafka/views/clean_history.h"
#include "sim/simulation.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

class MisledWorkers {
 public:
  /// `history` hears every fact before this does.
  MisledWorkers(std::string config_topic, std::shared_ptr<const CleanHistory> history);
  void on_fact(const sim::TraceEvent& event);

  /// Why the config topic may have lost records; null where it has not.
  const CleanHistory::Excuse* loss() const { return history_->excuse(partition_); }
  /// What operators do: kills them, all at once, and their supervisors start them again.
  void treat(sim::Simulation& simulation, sim::Node& terminal) const;

 private:
  kafka::TopicPartition partition_;
  std::shared_ptr<const CleanHistory> history_;
  bool has_lost_ = false;
  std::map<std::string, kafka::Offset> readers_;  // what nodes read last, in their present lives
  std::set<std::string> misled_;
};

}  // namespace logquake::scenario
