#include "scenarios/user_programs/system.h"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <string_view>

#include "harness/scenario/attack.h"
#include "harness/scenario/tls_table.h"
#include "models/connect/registry/schema_registry.h"
#include "models/database/statement_faults.h"
#include "scenarios/common/nodes.h"
#include "scenarios/user_programs/checkers/program_checkers.h"
#include "scenarios/user_programs/facts.h"
#include "scenarios/user_programs/plan/program_paths.h"
#include "scenarios/user_programs/plan/program_reader.h"
#include "scenarios/user_programs/plan/request_delay.h"
#include "scenarios/user_programs/world/programs_world.h"
#include "sim/base/contains.h"
#include "sim/base/phrase.h"
#include "sim/base/suggestion.h"

namespace logquake::scenario {

namespace {

constexpr auto program_actions = std::to_array<std::string_view>(
    {"stop-program", "dump-threads", "delay-request", database::fail_statement_action});

bool names_schema_registry(const Value& value) {
  return value.text() == connect::registry_node ||
         std::ranges::any_of(value.elements(), names_schema_registry) ||
         std::ranges::any_of(value.entries(), names_schema_registry, &Value::Entry::value);
}

bool is_schema_registry(const Value& program) {
  const auto* name = program.find("name");
  return name != nullptr && names_schema_registry(*name);
}

/// How long after healing a program waits for those in its `after`.
Duration start_patience(const Value& root) {
  const auto* settle = root.find("settle");
  const auto given = parse_duration(settle == nullptr ? "" : settle->text());
  return given ? *given * 9 / 10 : Duration(5min);
}

class ProgramsPart : public Part {
 public:
  ProgramsPart(TableReader& root, SharedSetup& setup)
      : programs_(read_programs(root, root.has("program") ? setup.doors() : std::vector<Door>())),
        tls_(programs_.empty() ? std::nullopt : tls_files_of(root.table_value(), setup.doors())),
        start_patience_(start_patience(root.table_value())),
        setup_(setup) {
    setup.programs = &programs_;
  }

  Stage stage() const override { return Stage::programs; }

  void rehearse(const Value& document, Problems& problems) const override {
    check_mounted_files(document, problems);
    const auto* faults = document.find("fault");
    for (const auto& fault : faults == nullptr ? std::vector<Value>() : faults->elements()) {
      const auto* invoke = fault.find("invoke");
      const auto* action = invoke == nullptr ? nullptr : invoke->find("action");
      if (action == nullptr || !contains(program_actions, action->text())) continue;
      const auto* argument = invoke->find("argument");
      FaultTargets targets;
      add_targets(targets);
      const auto why =
          targets.argument_problem(action->text(), argument == nullptr ? "" : argument->text());
      if (!why.empty()) problems.add(invoke->place, format("{}: {}", action->text(), why));
    }
  }

  bool add_workload(const std::string& type, TableReader& parameters) override {
    if (type == "http") requests_.push_back(read_http_workload(parameters, programs_));
    return type == "http";
  }

  bool add_checker(const std::string& name, TableReader& parameters,
                   std::optional<CheckerFactory>& made) override {
    if (name != "output" || programs_.empty()) return false;
    made = read_output_checker(parameters, programs_);
    return true;
  }

  std::vector<CheckerFactory> checkers() const override {
    if (programs_.empty()) return {};
    return {program_exits_checker(programs_)};
  }

  void add_targets(FaultTargets& targets) const override {
    add_bystanders(targets, "http", requests_.size());
    std::vector<std::string> names;
    for (const auto& program : programs_) {
      names.push_back(program.name);
      for (const auto& machine : program.machines) {
        names.push_back(machine);
        targets.nodes.push_back({machine, program.name, {"disk", "damage"}});
        if (!program.volumes.empty()) targets.nodes.back().spared.clear();
        if (program.is_spared)
          targets.nodes.back().spared = {"network", "crash", "disk", "clock", "aimed"};
      }
      if (program.is_spared) continue;
      std::vector<CriticalMoment> events;
      for (const auto& [name, pattern] : program.events)
        events.push_back({std::string(ProgramEvent::kind),
                          program.name,
                          {{"program", program.name}, {"name", name}}});
      targets.moments.insert(targets.moments.end(), events.begin(), events.end());
      if (!events.empty()) targets.attacks.push_back(kill_at(std::move(events)));
    }
    for (const auto action : program_actions) targets.actions.emplace_back(action);
    targets.argument_problem = [names, others = targets.argument_problem](
                                   std::string_view action,
                                   std::string_view argument) -> std::string {
      if (!contains(program_actions, action)) return others ? others(action, argument) : "";
      std::string name(argument);
      if (action == "delay-request") {
        const auto delay = read_request_delay(argument);
        if (!delay) return format(R"(expected "COPY [to=NODE] for=2s", found "{}")", argument);
        name = delay->machine;
      }
      if (action == database::fail_statement_action) {
        const auto fault = database::read_statement_fault(argument);
        if (!fault || without_number(fault->client) == fault->client)
          return format(R"(expected "COPY [error=lock-timeout]", found "{}")", argument);
        name = fault->client;
      }
      if (contains(names, name)) return {};
      return format("no [[program]] or copy is called \"{}\"{}", name, suggestion(name, names));
    };
  }

  Duration further_settle() const override {
    Duration longest{};
    for (const auto& program : programs_) {
      // Four restarts at the longest back-off, which covers the default slot too.
      const auto restart =
          program.restart_delay_max + std::max<Duration>(program.restart_slot - 4s, 0s);
      longest = std::max(longest, program.stop_grace + 4 * restart);
    }
    const auto waits = [](const ProgramPlan& program) { return !program.after.empty(); };
    return std::ranges::any_of(programs_, waits) ? longest + start_patience_ : longest;
  }

  // No file says what a program reads and writes. With a single one, `leads-to` does.
  void describe(Pipeline& pipeline) const override {
    const auto store_of = [](const ledger::LeadsTo::End& end) {
      if (end.is_http) return StoreId{StoreId::Kind::external, end.name};
      return StoreId{end.is_table ? StoreId::Kind::table : StoreId::Kind::topic, end.name};
    };
    for (const auto& program : programs_) {
      Link link{Link::Kind::program, Phrase("program {}", program.name)};
      for (const auto& leads : setup_.plan.leads_to) {
        if (leads.from.is_http ? leads.from.name != program.name : programs_.size() > 1) continue;
        if (!leads.from.is_http)
          link.reads.push_back({store_of(leads.from), leads.from_text(), link.title});
        for (const auto& target : leads.to)
          link.writes.push_back({store_of(target), leads.from_text(), leads.to_text()});
      }
      pipeline.add(std::move(link));
    }
  }

  std::unique_ptr<World> build(Platform& platform) const override {
    return programs_.empty() ? nullptr
                             : programs_world(programs_, requests_, setup_.doors(), tls_,
                                              start_patience_, platform);
  }

 private:
  std::vector<ProgramPlan> programs_;
  std::optional<TlsFiles> tls_;
  Duration start_patience_;
  const SharedSetup& setup_;
  std::vector<HttpWorkload> requests_;
};

}  // namespace

System programs_system() {
  const auto read = [](TableReader& root, SharedSetup& setup) {
    if (root.has("program")) setup.node_names.insert({"http", "kafka", "localhost", "outside"});
    // Otherwise it starts when a program first connects to it, which is too late for a fault plan.
    const auto* faults = root.table_value().find("fault");
    if (root.has("program") && faults != nullptr && names_schema_registry(*faults) &&
        std::ranges::none_of(root.table_value().find("program")->elements(), is_schema_registry))
      setup.plan.cluster.has_schema_registry = true;
    return std::make_unique<ProgramsPart>(root, setup);
  };
  return {
      .read = read,
      .named_table = "program",
      .keys = {program_keys()},
      .workloads = {http_workload_keys()},
      .checkers = program_checkers(),
      .actions =
          {{"stop-program",
            "argument: a [[program]] or one copy, \"billing-1\"; sends SIGTERM, then SIGKILL after "
            "stop_grace, and restarts it"},
           {"dump-threads",
            "argument: likewise; sends SIGQUIT, on which Go and Java print their stacks"},
           {"delay-request",
            "argument: \"billing-1 to=database-1 for=2s\"; that copy's next request waits, even "
            "past "
            "healing, while its other connections work"},
           {std::string(database::fail_statement_action),
            "argument: \"billing-1\" or \"billing-1 error=lock-timeout\"; that copy's next write "
            "to a "
            "simulated database fails with a deadlock, on PostgreSQL from REPEATABLE READ on with "
            "a "
            "serialization failure, or with a lock timeout"}},
      .shrinkable = {{"program.*.copies"}},
      .facts = sim::shapes_of<ProgramFacts>,
      .import_configuration = [](Value& document, Problems& problems) {
        resolve_program_paths(document, problems.file());
      }};
}

const std::vector<ProgramPlan>& programs_in(const SharedSetup& setup) {
  LOGQUAKE_CHECK(setup.programs != nullptr,
                 "the system of programs is read before those that use it");
  return *setup.programs;
}

}  // namespace logquake::scenario
