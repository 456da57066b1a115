#include "scenarios/postgres/system.h"

#include "harness/scenario/attack.h"
#include "models/postgres/defects.h"
#include "models/postgres/wire/message_title.h"
#include "scenarios/common/client_nodes.h"
#include "scenarios/common/nodes.h"
#include "scenarios/database/excuses.h"
#include "scenarios/database/plan/database_part.h"
#include "scenarios/kafka/world/platform.h"
#include "scenarios/postgres/checkers/server_check.h"
#include "scenarios/postgres/server_remedies.h"
#include "scenarios/postgres/support.h"
#include "scenarios/postgres/views/postgres_monitor.h"
#include "scenarios/postgres/workloads/slot_reader.h"
#include "scenarios/postgres/world/postgres_world.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

/// Cuts the standbys off from their primary, and then promotes the one with the most WAL.
Duration promote_lagging_standby(AttackScript& script, const std::string& primary) {
  const auto lag = script.span(500ms, 3s);
  script.at(0s, sim::SilentDrop{"primary", "standby", lag + 1s});
  script.at(lag, sim::Invoke{std::string(failover_action), primary});
  return lag + 5s;
}

Duration keep_standby_down(AttackScript& script, const std::string& standby) {
  const auto away = script.span(16s, 20s);
  script.at(0s, sim::PowerLoss{standby, {}, sim::PowerFate::lost});
  script.then(away, sim::Restart{standby});
  return away + 2s;
}

class SlotReaders : public World {
 public:
  SlotReaders(const std::vector<SlotReader>& readers, Platform& platform)
      : readers_(readers), platform_(platform) {}

  void start_load() override {
    for (const auto& reader : readers_)
      loads_.push_back(platform_.add_client(
          "slot-reader",
          [&reader](sim::Node& node, Progress& progress) { reader.run(node, progress); }));
  }
  bool load_done() const override { return true; }
  std::vector<Pending> pending() const override { return {}; }
  std::vector<Phrase> idle() const override {
    std::vector<Phrase> lines;
    for (const auto& load : loads_) {
      if (load->done_so_far == 0 && !load->is_processing)
        lines.push_back(Phrase("a slot-reader got no transaction{}{}",
                               load->trouble.empty() ? "" : ": ", load->trouble));
    }
    return lines;
  }
  std::map<std::string, std::int64_t> counts() const override {
    return {{"transactions streamed", sum_done(loads_)}};
  }

 private:
  const std::vector<SlotReader>& readers_;
  Platform& platform_;
  Loads loads_;
};

class PostgresPart : public DatabaseServerPart {
 public:
  PostgresPart(const TableReader& root, SharedSetup& setup)
      : DatabaseServerPart(root, setup, {}, postgres_server_checkers()) {}

  Stage stage() const override { return readers_.empty() ? Stage::servers : Stage::applications; }
  Duration further_settle() const override { return {}; }

  bool add_workload(const std::string& type, TableReader& parameters) override {
    if (type != "slot-reader") return false;
    readers_.push_back(SlotReader::read(parameters, plan()));
    return true;
  }

  std::unique_ptr<World> build(Platform& platform) const override {
    return std::make_unique<SlotReaders>(readers_, platform);
  }

  void add_targets(FaultTargets& targets) const override {
    const auto& servers = plan().cluster.databases;
    if (std::ranges::none_of(servers, has_wal)) return;
    add_bystanders(targets, "slot-reader", readers_.size());
    targets.roles.insert(targets.roles.end(), {"primary", "standby"});
    for (const auto* fact :
         {"postgres.commit-visible", "postgres.checkpointed", "postgres.slot-moved"})
      targets.moments.push_back({fact, "database"});
    targets.attacks.push_back(kill_at({{"postgres.commit-visible", "database"}}, Kill::power));
    for (const auto& server : servers) {
      if (!has_wal(server) || server.primary.empty()) continue;
      targets.admin_operations.push_back({std::string(failover_action), server.node});
      targets.attacks.push_back({[node = server.primary](AttackScript& script) {
                                   return promote_lagging_standby(script, node);
                                 },
                                 8});
      targets.attacks.push_back(
          {[node = server.node](AttackScript& script) { return keep_standby_down(script, node); },
           3});
    }
    targets.actions.emplace_back(failover_action);
    targets.actions.emplace_back(stop_postgres_action);
    targets.argument_problem = [&cluster = plan().cluster, others = targets.argument_problem](
                                   std::string_view action, std::string_view argument) {
      if (action == stop_postgres_action) return stop_postgres_problem(cluster, argument);
      return action == failover_action ? failover_problem(cluster, argument)
                                       : others(action, argument);
    };
  }

 private:
  std::vector<SlotReader> readers_;
};

std::vector<Remedy> postgres_remedies(const Value& document, const Pipeline& /*pipeline*/,
                                      const Symptom& symptom) {
  return postgres_server_remedies(document, symptom);
}

}  // namespace

System postgres_system() {
  return {.read = [](TableReader& root,
                     SharedSetup& setup) { return std::make_unique<PostgresPart>(root, setup); },
          .workloads = {SlotReader::choice()},
          .checkers = postgres_server_checkers().list(),
          .roles = {{"primary", "the PostgreSQL servers that take writes now"},
                    {"standby", "the PostgreSQL servers that follow a primary now"}},
          .actions = {{std::string(failover_action),
                       "argument: a PostgreSQL standby, or a primary for its standby with the most "
                       "WAL; stops the primary for good, promotes the standby, "
                       "and gives it the primary's host name"},
                      {std::string(stop_postgres_action),
                       "argument: a PostgreSQL server; shuts it down cleanly, as pg_ctl stop does. "
                       "It starts again after 5 s"}},
          .excuses = list_of(excuses::of_postgres),
          .defects = list_of(postgres::postgres_defects),
          .facts = sim::shapes_of<postgres::PostgresFacts>,
          .monitors = [](sim::Trace&, const KafkaPlan&,
                         Monitors& all) { all.push_back(postgres_monitor()); },
          .title_of = postgres::title_of,
          .remedies = postgres_remedies,
          .explanation = postgres_server_explanation,
          .store_world = make_store_world<PostgresWorld>,
          .postgres = &postgres_support};
}

}  // namespace logquake::scenario
