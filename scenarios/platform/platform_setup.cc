#include "scenarios/platform/platform_setup.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "harness/scenario/real_databases.h"
#include "harness/scenario/real_servers.h"
#include "scenarios/common/pipeline_view.h"
#include "scenarios/database/plan/database_trial.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "scenarios/kafka/world/longest_timeout.h"
#include "scenarios/platform/kafka_workloads.h"
#include "scenarios/platform/plan/pipeline.h"
#include "scenarios/platform/steps/client_steps.h"
#include "scenarios/platform/steps/console_steps.h"
#include "scenarios/platform/steps/platform_state_view.h"
#include "scenarios/platform/wire/doors.h"
#include "scenarios/platform/world/database_runtime.h"
#include "scenarios/platform/world/platform_world.h"
#include "scenarios/platform/world/server_runtime.h"
#include "sim/base/format.h"
#include "sim/injector.h"

namespace logquake::scenario {

namespace {

bool can_run(const SharedSetup& setup, const std::string& checker) {
  auto* runtime = server_runtime_of(setup);
  return runtime == nullptr || runtime->admit_checker(checker);
}

void expect_model(const Value* runtime, const std::string& table, Problems& problems) {
  if (runtime == nullptr || runtime->text() == "model") return;
  problems.add(runtime->place,
               Phrase("{}.runtime: this kit has only modelled servers: expected \"model\"", table));
}

}  // namespace

PlatformSetup::PlatformSetup(Systems systems, TableReader& root) : systems_(std::move(systems)) {
  shared_->databases = std::make_shared<DatabaseTrial>();
  shared_->doors = [&planned = plan()] { return doors_of(planned); };
  shared_->store_worlds = store_worlds_of(*systems_);
  for (const auto& system : *systems_) {
    if (system.postgres != nullptr) shared_->plan.postgres = system.postgres;
  }
  for (const auto& system : *systems_) shared_->parts.push_back(system.read(root, *shared_));
  refuse_equal_names(root);
  const bool has_real_code =
      server_runtime_of(*shared_) != nullptr || has_real_databases(root.table_value());
  if (plan().is_stepped && has_real_code)
    root.problems().add(root.place_of(steps_key),
                        Phrase("steps: expected modelled servers, found a `runtime`"));
}

// Nodes are named after applications.
void PlatformSetup::refuse_equal_names(TableReader& root) const {
  if (std::ranges::none_of(*systems_,
                           [&root](const System& each) { return root.has(each.named_table); }))
    return;
  FaultTargets servers;
  for (const auto& part : shared_->parts) {
    if (part->stage() == Part::Stage::servers) part->add_targets(servers);
  }
  auto taken = shared_->node_names;
  for (const auto& target : servers.nodes) taken.emplace(without_number(target.node));
  for (const auto& type : workload_types()) taken.insert(type.client);
  for (const auto& system : *systems_) {
    const auto* list = root.table_value().find(system.named_table);
    for (const auto& table : list == nullptr ? std::vector<Value>() : list->elements()) {
      const auto* name = table.find("name");
      if (name != nullptr && !taken.insert(name->text()).second)
        root.problems().add(name->place,
                            Phrase("{}.name: other nodes are already named \"{}-1\" and so on",
                                   system.named_table, name->text()),
                            {ProblemCause::Kind::name_taken});
    }
  }
}

void PlatformSetup::refuse_missing_runtimes(TableReader& root) const {
  const auto& document = root.table_value();
  if (shared_->server_runtime == nullptr) {
    for (const auto* table : {"cluster", "connect"})
      expect_model(runtime_of(document, table), table, root.problems());
    for (const auto* table : real_client_tables(document))
      expect_model(table->find("runtime"), "workload", root.problems());
  }
  const auto* databases = document.find("database");
  if (databases == nullptr || shared_->database_runtime != nullptr) return;
  expect_model(databases->find("runtime"), "database", root.problems());  // a single [database]
  std::size_t at = 0;
  for (const auto& table : databases->elements())
    expect_model(table.find("runtime"), format("database.{}", at++), root.problems());
}

void PlatformSetup::add_workload(const std::string& type, TableReader& parameters) {
  for (const auto& part : shared_->parts) {
    if (part->add_workload(type, parameters)) return;
  }
}

std::optional<CheckerFactory> PlatformSetup::checker(const std::string& name,
                                                     TableReader& parameters) {
  const char* expected = " in this scenario";
  for (std::size_t at = 0; at < systems_->size(); ++at) {
    if (std::ranges::count((*systems_)[at].checkers, name, &Choice::name) == 0) continue;
    auto& part = *shared_->parts[at];
    if (std::optional<CheckerFactory> made; part.add_checker(name, parameters, made))
      return can_run(*shared_, name) ? made : std::nullopt;
    for (auto& standing : part.checkers()) {
      if (standing.name != name) continue;
      return can_run(*shared_, name) ? std::optional(standing) : std::nullopt;
    }
    if (part.stage() == Part::Stage::servers)
      expected = ": expected the [cluster], [[database]] or [connect] that it applies to";
  }
  parameters.fail("checker", Phrase("\"{}\" has nothing to check{}", name, expected));
  return std::nullopt;
}

const PlannedConnectors& PlatformSetup::connectors() const { return connectors_in(*shared_); }

void PlatformSetup::finish(Problems& problems) {
  for (const auto& part : shared_->parts) part->finish(problems);
  shared_->pipeline = read_pipeline(plan(), connectors(), *shared_->databases, shared_->parts);
  shared_->plan.groups_read_by_test = groups_read_by_test(plan(), *pipeline());
}

report::PipelineView PlatformSetup::pipeline_view(const Value& document) const {
  return pipeline() ? view_of(*pipeline(), document) : report::PipelineView{};
}

void PlatformSetup::rehearse(const Value& document, Problems& problems) const {
  for (const auto& part : shared_->parts) part->rehearse(document, problems);
  shared_->databases = std::make_shared<DatabaseTrial>();
}

// Servers recover one after another, and applications at the same time.
Duration PlatformSetup::further_settle() const {
  Duration servers{};
  Duration applications{};
  for (const auto& part : shared_->parts) {
    if (part->stage() == Part::Stage::servers) {
      servers += part->further_settle();
    } else {
      applications = std::max(applications, part->further_settle());
    }
  }
  return servers + applications;
}

std::optional<Timeout> PlatformSetup::longest_timeout() const { return longest_timeout_of(plan()); }

std::vector<CheckerFactory> PlatformSetup::checkers() const {
  std::vector<CheckerFactory> all;
  for (const auto& part : shared_->parts)
    std::ranges::move(part->checkers(), std::back_inserter(all));
  std::erase_if(all, [this](const auto& each) { return !can_run(*shared_, each.name); });
  // The first violation is the headline, and these compare the two ends of a pipeline.
  std::stable_partition(all.begin(), all.end(), [](const CheckerFactory& each) {
    return each.name == "rows-converge" || each.name == "order-per-key" ||
           each.name == ledger::leads_to_name;
  });
  return all;
}

std::set<std::string> PlatformSetup::scopes() const {
  std::set<std::string> all;
  if (!pipeline()) return all;
  for (const auto& [id, store] : pipeline()->stores) {
    if (id.kind == StoreId::Kind::topic) all.insert(report::topic_scope(id.name));
    if (id.kind == StoreId::Kind::table) all.insert(report::table_scope(id.name));
    if (id.kind == StoreId::Kind::queue) all.insert(report::queue_scope(id.name));
  }
  for (const auto& link : pipeline()->links) {
    for (const auto& consumer : link.consumers) all.insert(report::group_scope(consumer.group));
  }
  return all;
}

std::set<std::string> PlatformSetup::internal_scopes() const {
  std::set<std::string> scopes;
  if (!pipeline()) return scopes;
  for (const auto& topic : pipeline()->internal_topics) scopes.insert(report::topic_scope(topic));
  return scopes;
}

FaultTargets PlatformSetup::targets() const {
  FaultTargets targets;
  for (const auto& part : shared_->parts) part->add_targets(targets);
  return targets;
}

std::vector<Door> PlatformSetup::doors() const { return doors_of(plan()); }

std::vector<std::string> PlatformSetup::client_verbs() const { return platform_verbs(); }

Checked<void> PlatformSetup::check_step(const ClientCall& step) const {
  if (const auto clients = clients_for(step, plan()); !clients)
    return refused(clients.error().message);
  if (step.verb == shell_verb || step.verb == query_verb) return check_console_step(step, plan());
  return {};
}

std::vector<std::string> PlatformSetup::client_steps() const { return usual_client_steps(plan()); }

std::shared_ptr<StateView> PlatformSetup::watch_state(sim::Simulation& simulation) const {
  return watch_platform_state(simulation, plan(), pipeline()->internal_topics);
}

void PlatformSetup::add_monitors(sim::Simulation& simulation, Monitors& monitors) const {
  for (const auto& system : *systems_) {
    if (system.monitors != nullptr) system.monitors(simulation.trace(), plan(), monitors);
  }
}

std::unique_ptr<World> PlatformSetup::build(sim::Simulation& simulation) const {
  shared_->databases = std::make_shared<DatabaseTrial>();
  for (const auto& [name, nodes] : plan().zones) simulation.injector().add_zone(name, nodes);
  return platform_world(simulation, *shared_);
}

}  // namespace logquake::scenario
