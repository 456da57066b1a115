// What one folder of scenarios/ adds to the platform. See scenarios/README.md.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "harness/scenario/subsystem.h"
#include "scenarios/common/cause.h"
#include "scenarios/common/database_users.h"
#include "scenarios/common/pipeline.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/common/store_world.h"
#include "sim/trace/fact_list.h"

namespace logquake::scenario {

class DatabaseRuntime;
class DatabaseTrial;
class Monitors;
class Platform;
class ServerRuntime;
struct PlannedConnectors;
struct ProgramPlan;

/// A system's part of one scenario. The functions mean the same as those of Setup.
class Part : public Subsystem {
 public:
  /// A stage's nodes start when those of the earlier stages are ready.
  enum class Stage : std::uint8_t { servers, programs, applications };
  virtual Stage stage() const { return Stage::applications; }

  virtual void finish(Problems& /*problems*/) {}
  /// Adds its links and stores, once all parts have finished.
  virtual void describe(Pipeline& /*pipeline*/) const {}
  virtual void rehearse(const Value& /*document*/, Problems& /*problems*/) const {}
  /// Null where the scenario does not use this system. Servers have System::store_world instead.
  virtual std::unique_ptr<World> build(Platform& /*platform*/) const { return nullptr; }
};

/// What the parts of one scenario share. It outlives them.
struct SharedSetup {
  KafkaPlan plan;
  DatabaseUsers users;
  /// As their scripts have made them. Emptied before the first run, because a dump is large.
  std::shared_ptr<DatabaseTrial> databases;
  /// Makes the endpoints for real clients anew, because they hold state such as ACLs.
  std::function<std::vector<Door>()> doors;
  std::set<std::string> node_names;  // "feeder" for feeder-1: no application may have one of these
  std::vector<StoreWorldFactory> store_worlds;
  std::vector<std::unique_ptr<Part>> parts;  // that were read so far
  std::shared_ptr<const Pipeline> pipeline;  // null until all parts have finished
  // The part of each of these systems sets its pointer. It is null in a kit without that system.
  const PlannedConnectors* connectors = nullptr;
  const std::vector<ProgramPlan>* programs = nullptr;
  ServerRuntime* server_runtime = nullptr;
  const DatabaseRuntime* database_runtime = nullptr;
};

/// The lists mean the same as those of Kit, which joins them in the order of its systems.
struct System {
  std::function<std::unique_ptr<Part>(TableReader& root, SharedSetup& setup)> read;
  /// The table whose `name` also names nodes: "service".
  std::string_view named_table{};

  std::vector<Choice> keys{};
  std::vector<std::string> file_keys{};
  std::vector<Choice> workloads{};
  std::vector<Choice> checkers{};
  std::vector<Choice> roles{};
  std::vector<Choice> actions{};
  std::vector<Shrinkable> shrinkable{};
  std::vector<const Excuse*> excuses{};
  std::vector<CauseEntry> causes{};
  std::vector<sim::Defect> defects{};
  std::vector<sim::Probe> probes{};
  std::vector<sim::YieldSite> yield_sites{};
  std::vector<sim::BuggifySite> buggify_sites{};

  // Each may be null.
  std::vector<sim::FactShape> (*facts)() = nullptr;
  void (*monitors)(sim::Trace& trace, const KafkaPlan& plan, Monitors& all) = nullptr;
  void (*threads)(report::Threads& all) = nullptr;
  std::string (*views)() = nullptr;
  std::optional<sim::MessageTitle> (*title_of)(const sim::Payload& message) = nullptr;
  void (*import_configuration)(Value& document, Problems& problems) = nullptr;
  /// Remedies that change nothing, because the settings are right already, are dropped.
  std::vector<Remedy> (*remedies)(const Value& document, const Pipeline& pipeline,
                                  const Symptom& symptom) = nullptr;
  /// What the user can do where no setting helps; null if the cause is another system's.
  const char* (*explanation)(const Symptom& symptom) = nullptr;
  /// The same for a scenario with a [[program]]. It takes precedence over `explanation`.
  const char* (*code_change)(const Symptom& symptom) = nullptr;
  /// For a system whose servers start together with the brokers.
  StoreWorldFactory store_world = nullptr;
  /// Only PostgreSQL's system has it. The plan gets it before any part is read.
  const PostgresSupport* postgres = nullptr;
};

inline std::vector<StoreWorldFactory> store_worlds_of(const std::vector<System>& systems) {
  std::vector<StoreWorldFactory> all;
  for (const auto& system : systems) {
    if (system.store_world != nullptr) all.push_back(system.store_world);
  }
  return all;
}

/// The models' arrays, one after another.
template <class First, class... More>
std::vector<typename First::value_type> list_of(const First& first, const More&... more) {
  std::vector<typename First::value_type> all(first.begin(), first.end());
  (all.insert(all.end(), more.begin(), more.end()), ...);
  return all;
}

}  // namespace logquake::scenario
