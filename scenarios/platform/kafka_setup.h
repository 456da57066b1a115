// What a scenario file says about a Kafka platform: [cluster], [[topic]], [[database]], [connect],
// [[connector]], and its workloads and checkers.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "harness/scenario/kit.h"
#include "harness/scenario/subsystem.h"
#include "scenarios/common/database_users.h"
#include "scenarios/database/plan/database_trial.h"
#include "scenarios/platform/kafka_checkers.h"
#include "scenarios/platform/kafka_keys.h"
#include "scenarios/platform/kafka_workloads.h"
#include "scenarios/platform/plan/kafka_plan.h"

namespace logquake::scenario {

class KafkaSetup : public Setup {
 public:
  explicit KafkaSetup(TableReader& root);
  void add_workload(const std::string& type, TableReader& parameters) override;
  std::optional<CheckerFactory> checker(const std::string& name, TableReader& parameters) override;
  void finish(Problems& problems) override;
  void rehearse(const Value& document, Problems& problems) const override;
  Duration further_settle() const override;
  std::optional<Timeout> longest_timeout() const override;
  std::vector<CheckerFactory> checkers() const override;
  std::set<std::string> internal_scopes() const override;
  FaultTargets targets() const override;
  std::vector<Door> doors() const override;
  std::unique_ptr<World> build(sim::Simulation& simulation) const override;

  /// For kits that put more machines on the platform.
  const KafkaPlan& plan() const { return *plan_; }

  static std::vector<Choice> keys() { return kafka_keys(); }
  static std::vector<std::string> file_keys();
  static std::vector<Choice> workload_types() { return kafka_workloads(); }
  static std::vector<Shrinkable> shrinkable();
  static std::vector<Choice> checker_names() { return kafka_checkers(); }

 private:
  /// Where no [[expect]] asks for any: those that follow from the connectors.
  std::vector<RowRoute> expected_routes() const;

  // On the heap, so that the subsystems' references survive a move.
  std::unique_ptr<KafkaPlan> plan_ = std::make_unique<KafkaPlan>();
  std::unique_ptr<DatabaseUsers> users_ = std::make_unique<DatabaseUsers>();
  std::vector<std::unique_ptr<Subsystem>> subsystems_;
  /// As the scripts have made the databases when they were read, for the rehearsal; a dump takes
  /// room, so it goes as soon as nobody can ask for it.
  mutable std::unique_ptr<DatabaseTrial> trial_ = std::make_unique<DatabaseTrial>();
};

}  // namespace logquake::scenario
