#include "scenarios/real_database/databases_world.h"

#include "reports/plain_text.h"
#include "scenarios/common/database_users.h"
#include "scenarios/postgres/world/postgres_world.h"
#include "scenarios/real_database/facts.h"
#include "scenarios/real_database/server_launch.h"
#include "scenarios/real_database/server_process.h"
#include "scenarios/user_programs/facts.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"
#include "sim/injector.h"
#include "sim/simulation.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario::real_database {
namespace {

/// How the placement, whose factory gets nothing but the simulation, reaches the world.
struct PlacementLink {
  std::function<void()> place;
  void on_fact(const sim::TraceEvent& /*event*/) {}
};

// A new node is a trace event, and the other worlds must share their views before the first one.
class Placement final : public StoreWorld {
 public:
  explicit Placement(sim::Simulation& simulation)
      : link_(sim::SharedView<PlacementLink>().fed_by(simulation.trace())) {}

  void prepare(ClusterSettings& /*settings*/, OperatorProgress& /*progress*/) override {
    link_->place();
  }
  bool delays_connectors() const override { return true; }
  bool has_load() const override { return false; }
  void start_load() override {}
  bool load_done() const override { return true; }
  std::vector<Pending> pending() const override { return {}; }

 private:
  std::shared_ptr<const PlacementLink> link_;
};

class DatabasesWorld final : public World {
 public:
  DatabasesWorld(sim::Simulation& simulation, const ClusterSettings& cluster,
                 const std::map<std::string, DatabaseSoftware>& software)
      : simulation_(simulation) {
    const auto place_all = [this, &cluster, &software] {
      for (const auto& server : cluster.databases) place(server, software.at(server.node));
    };
    (void)sim::SharedView<PlacementLink>("", {place_all}).fed_by(simulation.trace());
    auto& injector = simulation.injector();
    injector.add_role("standby", [](std::string_view) { return std::vector<sim::NodeId>(); });
    injector.add_role("primary", [&simulation, &cluster](std::string_view) {
      std::vector<sim::NodeId> nodes;
      for (const auto& server : cluster.databases) {
        if (has_wal(server)) nodes.push_back(simulation.node(server.node).id());
      }
      return nodes;
    });
    injector.add_action(std::string(stop_postgres_action),
                        [processes = processes_](std::string_view name) -> Status {
                          const auto process = (*processes)[std::string(name)].lock();
                          if (!process || !process->port().is_listening())
                            return Error{ErrorCode::unreachable, format("{} does not run", name)};
                          process->shut_down();
                          return {};
                        });
  }

  bool has_load() const override { return false; }
  void start_load() override {}
  bool load_done() const override { return true; }

  void healed(const std::set<std::string>& gone) override {
    std::erase_if(machines_,
                  [&gone](const auto& each) { return gone.contains(each->server.node); });
    for (const auto& machine : machines_) machine->healed_at = simulation_.now();
  }

  std::vector<Pending> pending() const override {
    std::vector<Pending> all;
    for (const auto& machine : machines_) {
      const auto now = simulation_.now();
      const bool hangs = now > machine->reading_since.value_or(now) + 1s;
      if (!machine->history.observed()->is_up || hangs || !machine->trouble.empty())
        all.push_back({Phrase("the real server {} does not answer queries", machine->server.node),
                       "", machine->trouble, "real-database", machine->server.node});
    }
    return all;
  }

 private:
  void place(const ClusterDatabaseServer& server, const DatabaseSoftware& software) {
    const auto machine = machines_.emplace_back(
        std::make_shared<DatabaseMachine>(simulation_, server, server_launch(server, software)));
    simulation_.trace().subscribe([weak = std::weak_ptr(machine)](const sim::TraceEvent& event) {
      if (const auto alive = weak.lock()) alive->on_fact(event);
    });
    simulation_.add_node(server.node,
                         [machine, processes = processes_](sim::Node& node) {
                           const auto process = std::make_shared<ServerProcess>(node, *machine);
                           (*processes)[node.name()] = process;
                           process->run();
                         },
                         {.group = "database"});
  }

  using Processes = std::map<std::string, std::weak_ptr<ServerProcess>>;

  sim::Simulation& simulation_;
  // The nodes share these, because they outlive the world.
  std::vector<std::shared_ptr<DatabaseMachine>> machines_;
  std::shared_ptr<Processes> processes_ = std::make_shared<Processes>();
};

class RecoveryChecker final : public Checker {
 public:
  explicit RecoveryChecker(const ClusterSettings& cluster) : cluster_(cluster) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    if (const auto* opened = event.as<ledger::RealDatabaseOpened>()) {
      versions_.insert(opened->version);
    } else if (event.as<database::Recovered>() != nullptr) {
      ++restarts_;
    } else if (const auto* damaged = event.as<RowsDamaged>()) {
      findings.breach({.clause = "",
                       .harm = report::Harm::loss,
                       .message = format("{} {}", event.node_name, damaged->sentence()),
                       .scopes = {report::table_scope(damaged->table)},
                       .count = damaged->rows,
                       .unit = "row"},
                      damaged->grant);
    } else if (const auto* broken = event.as<StaysBroken>()) {
      findings.violation("", Phrase("the real server {} {}", event.node_name, broken->sentence()));
    } else if (event.as<ProgramFailed>() != nullptr &&
               server_named(cluster_, event.node_name) != nullptr) {
      // This only ends the run. The machine has reported an obstacle, which makes it `unknown`.
      findings.violation("", Phrase("the real server cannot run"));
    }
  }

  void at_end(const Ending& /*ending*/, Findings& findings) override {
    findings.promise("", Phrase("the real {}: tables compared with the commits after {}",
                                joined({versions_.begin(), versions_.end()}, " and "),
                                report::counted(restarts_, "restart")));
  }

 private:
  const ClusterSettings& cluster_;
  std::set<std::string> versions_;
  std::int64_t restarts_ = 0;
};

}  // namespace

std::unique_ptr<World> databases_world(sim::Simulation& simulation, const ClusterSettings& cluster,
                                       const std::map<std::string, DatabaseSoftware>& software) {
  return std::make_unique<DatabasesWorld>(simulation, cluster, software);
}

std::unique_ptr<StoreWorld> placement_world(sim::Simulation& simulation,
                                            const KafkaPlan& /*plan*/) {
  return std::make_unique<Placement>(simulation);
}

CheckerFactory recovery_checker(const ClusterSettings& cluster) {
  return {recovery_checker_name, [&cluster] { return std::make_unique<RecoveryChecker>(cluster); }};
}

}  // namespace logquake::scenario::real_database
