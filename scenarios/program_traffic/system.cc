#include "scenarios/program_traffic/system.h"

#include <algorithm>
#include <array>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "harness/scenario/thread_reader.h"
#include "scenarios/program_traffic/checkers/checkers.h"
#include "scenarios/program_traffic/checkers/client_api.h"
#include "scenarios/program_traffic/code_changes.h"
#include "scenarios/program_traffic/excuses.h"
#include "scenarios/program_traffic/program_attacks.h"
#include "scenarios/program_traffic/retriable_faults.h"
#include "scenarios/program_traffic/views/traffic_monitor.h"
#include "scenarios/program_traffic/wire/observer.h"
#include "scenarios/program_traffic/world/traffic_world.h"
#include "scenarios/user_programs/system.h"

namespace logquake::scenario {
namespace {

struct TrafficChecker {
  std::string_view name;
  std::string_view about;
  std::unique_ptr<Checker> (*make)();
  bool needs_brokers = true;
};

constexpr auto traffic_checkers = std::to_array<TrafficChecker>({
    {"program-commits", "S-PRG-11: a program commits no offset of a record that it never processes",
     traffic::early_commits},
    {"program-sends", "S-PRG-12: a program commits no input whose output was never stored",
     traffic::lost_sends},
    {"program-zombies",
     "S-PRG-13: a program does not write after another member took over its records",
     traffic::zombie_writes},
    {"program-rebalances", "S-PRG-14: a program's group does not keep rebalancing without a cause",
     traffic::rebalance_storms},
    {"program-lag", "S-PRG-15: after healing, a program catches up with the topics that it reads",
     traffic::lasting_lag},
    {"program-transactions", "S-PRG-16: a running program ends its Kafka transactions",
     traffic::open_transactions},
    {"program-connections", "S-PRG-17: a program's open connections do not keep growing",
     traffic::connection_leaks, false},
});

traffic::CatchUp::Options catch_up_options(const Value& root) {
  traffic::CatchUp::Options options;
  if (const auto* settle = root.find("settle")) {
    if (const auto length = parse_duration(settle->text())) options.settle = *length;
  }
  // Without inputs, `logquake test` only looks at how the programs start.
  if (const auto* effects = root.find("effects");
      effects != nullptr && effects->find("input") == nullptr)
    options.settle = 1s;
  const auto is_leads_to = [](const Value& table) {
    const auto* checker = table.find("checker");
    // `forbid` has no checker, and `client-api` also knows what it waits for.
    return checker == nullptr || checker->text() == "leads-to" ||
           checker->text() == traffic::client_api_name;
  };
  const auto* expected = root.find("expect");
  options.expects_only_leads_to =
      expected == nullptr || std::ranges::all_of(expected->elements(), is_leads_to);
  for (const auto& table : expected == nullptr ? std::vector<Value>() : expected->elements()) {
    const auto* within = table.find("within");
    if (within == nullptr || !is_leads_to(table)) continue;
    if (const auto length = parse_duration(within->text()))
      options.within = std::max(options.within, *length);
  }
  return options;
}

/// The programs that must print a line. A `sometimes` without `program` is met by a line of any
/// program, so it says nothing about one of several.
std::set<std::string> checked_by_output(const Value& root,
                                        const std::vector<ProgramPlan>& programs) {
  std::set<std::string> names;
  const auto* expected = root.find("expect");
  for (const auto& table : expected == nullptr ? std::vector<Value>() : expected->elements()) {
    const bool checks_last_lines = table.find("at_end") != nullptr;
    if (!checks_last_lines && table.find("sometimes") == nullptr) continue;
    const auto* named = table.find("program");
    for (const auto& program : programs) {
      if (named != nullptr ? named->text() == program.name
                           : checks_last_lines || programs.size() == 1)
        names.insert(program.name);
    }
  }
  return names;
}

class TrafficPart : public Part {
 public:
  TrafficPart(const Value& root, std::vector<ProgramPlan> programs, const KafkaPlan& plan,
              std::optional<traffic::RetriableFaults> retriable)
      : programs_(std::move(programs)),
        retriable_(std::move(retriable)),
        plan_(plan),
        checked_by_output_(checked_by_output(root, programs_)),
        options_(catch_up_options(root)),
        has_stubs_(root.find("stub") != nullptr),
        has_effects_(root.find("effects") != nullptr) {}

  Stage stage() const override { return Stage::programs; }
  bool add_workload(const std::string& /*type*/, TableReader& /*parameters*/) override {
    return false;
  }
  bool add_checker(const std::string& name, TableReader& parameters,
                   std::optional<CheckerFactory>& made) override {
    if (name != traffic::client_api_name || programs_.empty() || plan_.cluster.brokers == 0)
      return false;
    const auto expected = traffic::read_client_api(parameters);
    options_.recovery = std::max(options_.recovery.value_or(0s), expected.recovery);
    made = traffic::client_api_checker(expected);
    return true;
  }

  std::vector<CheckerFactory> checkers() const override {
    std::vector<CheckerFactory> factories;
    for (const auto& each : traffic_checkers) {
      if (has_traffic() && (plan_.cluster.brokers > 0 || !each.needs_brokers))
        factories.push_back({std::string(each.name), each.make});
    }
    return factories;
  }

  void add_targets(FaultTargets& targets) const override {
    auto attacked = programs_;
    std::erase_if(attacked, [](const ProgramPlan& program) { return program.is_spared; });
    if (retriable_)
      return traffic::use_retriable_faults(*retriable_, attacked, plan_.cluster, targets);
    if (attacked.empty()) return;
    if (has_traffic()) traffic::add_program_attacks(attacked, plan_, targets);
    traffic::add_program_errors(attacked, plan_.cluster, targets);
    if (has_stubs_) traffic::add_call_attack(attacked, targets);
    // Other scenarios keep the fault plans of their stored seeds.
    if (has_effects_) traffic::add_store_errors(programs_, targets);
  }

  // Only an upper bound: the world decides when to stop waiting.
  Duration further_settle() const override {
    return is_awaited() ? 2 * traffic::CatchUp::longest_client_timeout + options_.within +
                              options_.recovery.value_or(0s)
                        : Duration::zero();
  }

  std::unique_ptr<World> build(Platform& platform) const override {
    return is_awaited() ? traffic::traffic_world(platform, programs_, has_traffic(),
                                                 checked_by_output_, options_)
                        : nullptr;
  }

 private:
  bool has_traffic() const {
    return !programs_.empty() && (plan_.cluster.brokers > 0 || !plan_.cluster.databases.empty());
  }

  bool is_awaited() const {
    return has_traffic() || (!programs_.empty() && !plan_.leads_to.empty());
  }

  std::vector<ProgramPlan> programs_;
  std::optional<traffic::RetriableFaults> retriable_;
  const KafkaPlan& plan_;
  std::set<std::string> checked_by_output_;
  traffic::CatchUp::Options options_;
  bool has_stubs_;
  bool has_effects_;
};

}  // namespace

std::vector<Door> observed_doors(std::vector<Door> doors) {
  for (auto& door : doors) {
    if (door.protocol != "kafka" && door.protocol != "database") continue;
    const auto observe = door.protocol == "kafka" ? traffic::kafka_observer : traffic::sql_observer;
    door.interpreter = [observe, inner = door.interpreter,
                        server = door.inside.host](Advertise advertise) {
      return observe(inner(std::move(advertise)), server);
    };
  }
  return doors;
}

System program_traffic_system() {
  const auto read = [](TableReader& root, SharedSetup& setup) {
    setup.doors = [plain = setup.doors] { return observed_doors(plain()); };
    return std::make_unique<TrafficPart>(root.table_value(), programs_in(setup), setup.plan,
                                         traffic::read_retriable_faults(root, setup.plan.cluster));
  };
  const auto follow_fetches = [](report::Threads& threads) {
    const auto fetches =
        threads_in(R"(record."traffic.fetched" = ["partition", "offset..last_offset"])");
    std::ranges::find(threads.threads, "record", &report::Thread::name)
        ->named_by.push_back(fetches.threads.front().named_by.front());
  };
  std::vector<Choice> choices;
  for (const auto& each : traffic_checkers)
    choices.push_back({std::string(each.name), std::string(each.about)});
  choices.push_back(traffic::client_api_keys());
  return {.read = read,
          .keys = {traffic::retriable_faults_keys()},
          .checkers = std::move(choices),
          .excuses = list_of(excuses::of_programs),
          .causes = list_of(causes::of_programs),
          .facts = sim::shapes_of<ProgramTrafficFacts>,
          .monitors = [](sim::Trace&, const KafkaPlan&,
                         Monitors& all) { all.push_back(traffic_monitor()); },
          .threads = follow_fetches,
          .code_change = traffic::code_change_for};
}

}  // namespace logquake::scenario
