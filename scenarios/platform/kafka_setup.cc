#include "scenarios/platform/kafka_setup.h"

#include <algorithm>
#include <utility>

#include "harness/document/text_files.h"
#include "models/broker/request_fault.h"
#include "scenarios/common/nodes.h"
#include "scenarios/connect/checkers/checkers.h"
#include "scenarios/connect/connect_subsystem.h"
#include "scenarios/connect/plan/command_reader.h"
#include "scenarios/connect/plan/connect_reader.h"
#include "scenarios/connect/plan/planned_sinks.h"
#include "scenarios/connect/plan/unstated_routes.h"
#include "scenarios/database/database_subsystem.h"
#include "scenarios/database/plan/database_reader.h"
#include "scenarios/database/plan/replica_reader.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "scenarios/kafka/kafka_subsystem.h"
#include "scenarios/kafka/plan/broker_reader.h"
#include "scenarios/kafka/plan/cluster_reader.h"
#include "scenarios/kafka/workloads/admin_actions.h"
#include "scenarios/kafka/world/longest_timeout.h"
#include "scenarios/platform/hazards/hazards.h"
#include "scenarios/platform/ledger/ledger.h"
#include "scenarios/platform/swarm_targets.h"
#include "scenarios/platform/validate/kafka_rehearsal.h"
#include "scenarios/platform/wire/doors.h"
#include "scenarios/platform/workloads/kafka_actions.h"
#include "scenarios/platform/world/kafka_world.h"
#include "scenarios/zookeeper/checkers/forgotten_history.h"
#include "sim/base/format.h"

namespace logquake::scenario {

std::vector<std::string> KafkaSetup::file_keys() {
  return {"cluster.properties",    "cluster.zoo_cfg",    "topic.*.properties",
          "database.*.sql",        "connect.properties", "connector.*.json",
          "workload.*.properties", "workload.*.run",     "broker.*.properties",
          "database.*.my_cnf",     "replica.*.my_cnf",   "workload.*.producer_properties"};
}

std::vector<Shrinkable> KafkaSetup::shrinkable() {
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
      {.path = "broker.*", .way = Way::absent},
      {.path = "topic.*", .way = Way::absent},
      {.path = "replica.*", .way = Way::absent},
      {.path = "database.*", .way = Way::absent},
      {.path = "topic.*.partitions", .least = 1},
      {.path = "topic.*.replicas", .least = 1},
      {.path = "cluster.brokers", .least = 1, .otherwise = 3},
  };
}

KafkaSetup::KafkaSetup(TableReader& root) {
  subsystems_.push_back(kafka_subsystem(*plan_, *users_));
  subsystems_.push_back(database_subsystem(*plan_, *users_));
  subsystems_.push_back(connect_subsystem(*plan_, *users_));
  // Each reader relies on those before it.
  read_cluster(root, *plan_);
  // Programs are real clients too: they may create topics, change settings and commit any offset.
  plan_->is_served = root.has(journal_key) || root.has("program");
  read_brokers(root, *plan_);
  read_databases(root, *plan_, *users_, *trial_);
  read_replicas(root, *plan_);
  read_connect(root, *plan_);
  read_topics(root, *plan_);
  prepare_for(orders_in(root.table_value()), *plan_);
  read_invoked_commands(root.table_value(), *plan_, root.problems());
  read_connectors(root, *plan_, *users_);
}

void KafkaSetup::add_workload(const std::string& type, TableReader& parameters) {
  for (const auto& subsystem : subsystems_) {
    if (subsystem->add_workload(type, parameters)) return;
  }
}

Duration KafkaSetup::further_settle() const {
  Duration sum{};
  for (const auto& subsystem : subsystems_) sum += subsystem->further_settle();
  return sum;
}

std::optional<CheckerFactory> KafkaSetup::checker(const std::string& name,
                                                  TableReader& parameters) {
  std::optional<CheckerFactory> made;
  for (const auto& subsystem : subsystems_) {
    if (subsystem->add_checker(name, parameters, made)) return made;
  }
  return read_checker(name, parameters, *plan_);
}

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

}  // namespace

std::vector<CheckerFactory> KafkaSetup::checkers() const {
  std::vector<CheckerFactory> factories;
  const auto routes = expected_routes();
  for (const auto& route : routes) factories.push_back(rows_converge_if_any(route));
  if (plan_->reads_in_the_end && !plan_->judges_order)
    factories.push_back(order_per_key(plan_->durability));
  if (plan_->is_served) factories.push_back(ledger::leads_to_checker(0));
  // Reports list the invariants of the user's data before those of the servers' internals.
  const std::set<std::string_view> end_to_end{"acked-records-survive",
                                              "changes-are-captured",
                                              "committed-transactions-survive",
                                              "history",
                                              "no-silent-drop",
                                              "order-per-key",
                                              "replicas-follow",
                                              "rows-converge",
                                              "table-is-mirrored",
                                              "table-is-the-fold",
                                              "transactions-are-atomic"};
  for (const auto& subsystem : subsystems_) {
    for (auto& each : subsystem->checkers()) {
      each.is_internal = !end_to_end.contains(each.name);
      factories.push_back(std::move(each));
    }
  }
  std::ranges::move(hazard_watches(plan_->cluster), std::back_inserter(factories));
  return factories;
}

std::optional<Timeout> KafkaSetup::longest_timeout() const { return longest_timeout_of(*plan_); }

std::set<std::string> KafkaSetup::internal_scopes() const {
  std::set<std::string> scopes;
  for (const auto& topic : ledger::internal_topics(*plan_))
    scopes.insert(report::topic_scope(topic));
  return scopes;
}

std::vector<RowRoute> KafkaSetup::expected_routes() const {
  return plan_->routes.empty() ? unstated_routes(*plan_, *trial_) : std::vector<RowRoute>{};
}

void KafkaSetup::finish(Problems& problems) {
  plan_->cluster.follows_settings |= plan_->is_served;
  plan_sinks(*plan_, *trial_);
  for (auto& route : expected_routes()) plan_->routes.push_back(std::move(route));
  for (auto& each : uncompared_tables(*plan_)) plan_->uncompared.push_back(std::move(each.topic));
  const bool has_sources = plan_->sinks.size() < plan_->operations.connectors.size();
  plan_->awaits_sources = has_sources && plan_->routes.empty() &&
                          !(plan_->uncompared.empty() && plan_->consume.empty());
  for (const auto& problem : Cluster(plan_->cluster).problems()) problems.add({}, problem);
}

void KafkaSetup::rehearse(const Value& document, Problems& problems) const {
  scenario::rehearse(*plan_, document, *trial_, problems);
  trial_ = std::make_unique<DatabaseTrial>();
}

FaultTargets KafkaSetup::targets() const {
  FaultTargets targets;
  for (const auto& subsystem : subsystems_) subsystem->add_targets(targets);
  // Clients and the operator are not under test: a scenario may name them, but random faults don't.
  add_bystanders(targets, "operator", 1);
  for (const auto& type : scenario::workload_types())
    add_bystanders(targets, type.client, type.clients(*plan_).size());
  for (const auto& action : kafka_actions()) targets.actions.push_back(action.name);
  targets.argument_problem = [brokers = Cluster(plan_->cluster).broker_nodes()](
                                 std::string_view action, std::string_view argument) {
    return kafka::request_fault_problem(action, argument, brokers);
  };
  add_swarm_targets(*plan_, targets);
  return targets;
}

std::vector<Door> KafkaSetup::doors() const { return doors_of(Cluster(plan_->cluster)); }

std::unique_ptr<World> KafkaSetup::build(sim::Simulation& simulation) const {
  trial_ = std::make_unique<DatabaseTrial>();
  return std::make_unique<KafkaWorld>(simulation, *plan_);
}

}  // namespace logquake::scenario
