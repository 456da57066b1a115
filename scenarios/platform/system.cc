#include "scenarios/platform/system.h"

#include <algorithm>
#include <iterator>

#include "harness/document/text_files.h"
#include "harness/scenario/real_servers.h"
#include "harness/scenario/thread_reader.h"
#include "importers/import.h"
#include "models/broker/request_fault.h"
#include "scenarios/common/nodes.h"
#include "scenarios/common/served_facts.h"
#include "scenarios/connect/checkers/checkers.h"
#include "scenarios/connect/plan/planned_sinks.h"
#include "scenarios/connect/plan/unstated_routes.h"
#include "scenarios/connect/system.h"
#include "scenarios/database/system.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "scenarios/kafka/plan/zones.h"
#include "scenarios/kafka/system.h"
#include "scenarios/kafka/workloads/admin_actions.h"
#include "scenarios/kafka/workloads/consume_workload.h"
#include "scenarios/kafka/workloads/final_read.h"
#include "scenarios/platform/attacks.h"
#include "scenarios/platform/hazards/excuses.h"
#include "scenarios/platform/hazards/hazards.h"
#include "scenarios/platform/kafka_threads.h"
#include "scenarios/platform/kafka_workloads.h"
#include "scenarios/platform/ledger/ledger.h"
#include "scenarios/platform/swarm_targets.h"
#include "scenarios/platform/validate/kafka_rehearsal.h"
#include "scenarios/platform/workloads/cluster_operations.h"
#include "scenarios/platform/workloads/kafka_actions.h"
#include "scenarios/zookeeper/checkers/forgotten_history.h"
#include "scenarios/zookeeper/fact_kinds.h"
#include "sim/base/format.h"

namespace logquake::scenario {

extern const std::string_view kafka_threads_toml;    // threads.toml
extern const std::string_view kafka_views_toml;      // views.toml
extern const std::string_view zookeeper_views_toml;  // scenarios/zookeeper/views.toml

namespace {

std::vector<CheckerFactory> hazard_watches(const ClusterSettings& cluster) {
  if (cluster.brokers == 0) return {};
  std::vector watches{hazards::of_groups(), hazards::of_replicas(),
                      cluster.release.features.kraft ? hazards::of_kraft() : forgotten_history()};
  if (!cluster.release.features.kraft) watches.push_back(hazards::of_deletions());
  if (cluster.connect_workers > 0)
    watches.push_back(hazards::of_connectors(!cluster.release.is_kafka_4()));
  return watches;
}

class OperationsPart : public Part {
 public:
  OperationsPart(SharedSetup& setup, bool has_real_workers, bool is_cluster_assumed)
      : setup_(setup),
        plan_(setup.plan),
        has_real_workers_(has_real_workers),
        is_cluster_assumed_(is_cluster_assumed) {}

  Stage stage() const override { return Stage::servers; }
  Duration further_settle() const override { return {}; }
  bool add_workload(const std::string&, TableReader&) override { return false; }
  bool add_checker(const std::string&, TableReader& parameters,
                   std::optional<CheckerFactory>& made) override {
    plan_.leads_to.push_back(ledger::read_leads_to(parameters, ledger::database_names(plan_)));
    made = ledger::leads_to_checker(plan_.leads_to.size() - 1);
    return true;
  }

  std::vector<CheckerFactory> checkers() const override {
    std::vector<CheckerFactory> factories;
    const auto routes = expected_routes();
    for (const auto& route : routes) factories.push_back(rows_converge_if_any(route));
    if (plan_.reads_in_the_end && !plan_.judges_order)
      factories.push_back(order_per_key(plan_.durability));
    if (plan_.is_served) factories.push_back(ledger::leads_to_checker(0));
    std::ranges::move(hazard_watches(plan_.cluster), std::back_inserter(factories));
    return factories;
  }

  void add_targets(FaultTargets& targets) const override {
    // Clients and the operator are not under test: a scenario may name them, but random faults don't.
    add_bystanders(targets, "operator", 1);
    for (const auto& type : workload_types())
      add_bystanders(targets, type.client, type.clients(plan_).size());
    for (const auto& action : kafka_actions()) targets.actions.push_back(action.name);
    targets.argument_problem = [&plan = plan_, brokers = Cluster(plan_.cluster).broker_nodes()](
                                   std::string_view action, std::string_view argument) {
      return kafka::request_fault_problem(action, argument, brokers) +
             cluster_operation_problem(action, argument, plan);
    };
    targets.zones = plan_.zones;
    add_swarm_targets(plan_, connectors_in(setup_), targets);
    add_attacks(plan_, is_cluster_assumed_, targets);
  }

  void finish(Problems& problems) override {
    plan_.cluster.follows_settings |= plan_.is_served || plan_.is_stepped;
    plan_sinks(plan_, connectors_in(setup_), *setup_.databases);
    for (auto& route : expected_routes()) plan_.routes.push_back(std::move(route));
    for (auto& each : uncompared_tables(plan_)) plan_.uncompared.push_back(std::move(each.topic));
    const bool has_sources = plan_.sinks.size() < plan_.operations.connectors.size();
    plan_.awaits_sources =
        has_sources && plan_.routes.empty() && !(plan_.uncompared.empty() && plan_.consume.empty());
    auto modelled = plan_.cluster;
    if (has_real_workers_) modelled.connect_workers = 0;
    for (const auto& problem : Cluster(modelled).problems()) problems.add({}, problem);
  }

  void rehearse(const Value& document, Problems& problems) const override {
    FaultTargets targets;
    for (const auto& part : setup_.parts) part->add_targets(targets);
    check_zones(document, targets, problems);
    scenario::rehearse(plan_, connectors_in(setup_), document, *setup_.databases, problems,
                       setup_.pipeline.get());
  }

 private:
  /// Where no [[expect]] asks for any: those that follow from the connectors.
  std::vector<RowRoute> expected_routes() const {
    return plan_.routes.empty() ? unstated_routes(plan_, connectors_in(setup_), *setup_.databases)
                                : std::vector<RowRoute>{};
  }

  SharedSetup& setup_;
  KafkaPlan& plan_;
  bool has_real_workers_;
  bool is_cluster_assumed_;
};

/// Of all three servers, because they are ranked against each other.
std::vector<Shrinkable> shrinkable_keys() {
  using Way = Shrinkable::Way;
  constexpr Duration late = 60s;  // chosen: most runs are over by then
  constexpr Duration rare = 10s;  // chosen: what one record brings about is over by then
  return {
      {.path = "workload.*.every", .way = Way::rarer, .least = rare.count()},
      {.path = "workload.*.count", .least = 1, .otherwise = 0, .paced_by = "every"},
      {.path = "workload.*.statements.*", .way = Way::absent},
      {.path = "workload.*.values.*", .way = Way::absent},
      {.path = "workload.*.members", .least = 1},
      // Begun later, less is done before what matters.
      {.path = "workload.*.after",
       .way = Way::rarer,
       .least = late.count(),
       .otherwise = 0,
       .paced_by = "every"},
      {.path = "workload.*.keys", .least = 1},
      {.path = "workload.*.value_bytes", .least = 0},
      {.path = "connector.*", .way = Way::absent},
      {.path = "connect", .way = Way::absent},
      {.path = "broker.*", .way = Way::absent, .is_premise = true},
      {.path = "topic.*", .way = Way::absent, .is_premise = true},
      {.path = "replica.*", .way = Way::absent, .is_premise = true},
      {.path = "database.*", .way = Way::absent},
      {.path = "topic.*.partitions", .least = 1},
      {.path = "topic.*.replicas", .least = 1, .is_premise = true},
      {.path = "cluster.brokers", .least = 1, .otherwise = 3, .is_premise = true},
  };
}

std::vector<sim::FactShape> operations_facts() {
  using WorkloadFacts =
      sim::FactList<OperatorActed, RecordProcessed, HandlerFailed, PartitionRead, ChangeAnswered,
                    CommandRan, BatchAcknowledgedOutside, ChangeAnsweredOutside>;
  auto facts = sim::shapes_of<WorkloadFacts>();
  for (auto& fact : zookeeper_facts()) {
    if (fact.kind.starts_with("zookeeper."))
      facts.push_back(std::move(fact));  // no recipe runs here
  }
  return facts;
}

}  // namespace

System operations_system() {
  return {.read =
              [](TableReader& root, SharedSetup& setup) {
                read_zones(root, setup.plan);
                const auto* cluster = root.table_value().find("cluster");
                const auto* assumed = cluster == nullptr ? nullptr : cluster->find("assumed");
                return std::make_unique<OperationsPart>(
                    setup, runs_real_code(root.table_value(), "connect"),
                    assumed != nullptr && assumed->boolean());
              },
          .checkers =
              {{std::string(ledger::leads_to_name),
                "every acknowledged record or row of `from` is in `to`, and `to` has nothing else",
                ledger::leads_to_keys()}},
          .actions = kafka_actions(),
          .shrinkable = shrinkable_keys(),
          .excuses = list_of(excuses::of_hazards),
          .facts = operations_facts,
          .threads = [](report::Threads& all) { all = kafka_threads(); },
          .views = [] { return format("{}\n{}", kafka_views_toml, zookeeper_views_toml); },
          .import_configuration = config::import_configuration};
}

std::vector<System> core_systems() {
  return {kafka_system(), database_system(), connect_system(), operations_system()};
}

std::vector<WorkloadType> workload_types() {
  return {sql_load(), produce_load(), consume_load(), command_load()};
}

report::Threads kafka_threads() {
  auto threads = threads_in(kafka_threads_toml);
  add_threads(threads, zookeeper_threads());
  return threads;
}

}  // namespace logquake::scenario
