// The steps that no workload takes: SQL statements, typed commands and changes to connectors. They run on the
// operator's node.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>

#include "scenarios/common/client_inbox.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/platform/steps/sql_session.h"
#include "sim/simulation.h"

namespace logquake::scenario {

class AdministratorSteps {
 public:
  /// Both must outlive it.
  AdministratorSteps(sim::Simulation& simulation, const KafkaPlan& plan)
      : simulation_(simulation), plan_(plan) {}

  /// The operator's node must be running.
  void begin(const std::shared_ptr<ClientTask>& task);
  /// Resumes paused connectors and closes the SQL sessions, whose locks could block a sink for ever.
  void heal();
  /// Whether a change of a row was committed, or a console producer has been given a record.
  bool has_written() const { return has_written_; }

 private:
  /// The idle sessions, by the step's verb, subject and options.
  using Sessions = std::map<std::string, SqlSession>;

  /// A task of the node owns them, so that they die with the node. Null if each step has its own.
  std::shared_ptr<Sessions> sessions_on(sim::Node& node);

  sim::Simulation& simulation_;
  const KafkaPlan& plan_;
  std::set<std::string> ever_paused_;
  std::weak_ptr<Sessions> sessions_;
  bool has_written_ = false;
};

}  // namespace logquake::scenario
