// The key `effects` of a scenario.
#include "scenarios/user_programs/system.h"

#include <algorithm>
#include <utility>

#include "harness/document/patterns.h"
#include "harness/scenario/real_servers.h"
#include "scenarios/common/key_choices.h"
#include "scenarios/common/nodes.h"
#include "scenarios/effects/plan/effects_file.h"
#include "scenarios/effects/system.h"
#include "scenarios/effects/workloads/command_environment.h"
#include "scenarios/effects/world/effects_world.h"
#include "scenarios/kafka/plan/bootstrap_servers.h"
#include "scenarios/kafka/world/platform.h"
#include "scenarios/user_programs/plan/program_paths.h"
#include "scenarios/user_programs/workloads/start_up_facts.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

/// Only `logquake test` uses it.
void check_test_table(TableReader& root) {
  auto table = root.table("test");
  if (!table) return;
  for (const auto* key : {"input", "prepare", "seed_data"}) table->text(key);
  for (const auto* key : {"samples", "peers"}) table->texts(key);
}

class EffectsPart : public Part {
 public:
  EffectsPart(TableReader& root, SharedSetup& setup) : setup_(setup) {
    check_test_table(root);
    auto table = root.table("effects");
    if (!table) return;
    plan_ = effects::read_effects_plan(*table);
    setup.node_names.emplace(without_number(test_client_node));
    // A stored finding times its fault from the start of the load, which must not depend on the
    // back-off of the operator's client.
    setup.plan.operations.admin["reconnect.backoff.ms"] = "0";
    const auto& programs = programs_in(setup);
    if (programs.empty())
      root.fail("effects", "expected a [[program]] to send the inputs to, found none");
    const auto* cluster = root.table_value().find("cluster");
    if (has_real_servers(root.table_value()) || has_real_clients(root.table_value()) ||
        (cluster != nullptr && effects::text_at(*cluster, "runtime") == "observed"))
      root.fail("effects", "needs the modelled brokers and workers; on real ones, use `leads-to`");
    for (const auto& input : plan_->inputs) {
      check(input.sample, root, setup);
      for (const auto& sample : input.preparation) check(sample, root, setup);
    }
    if (plan_->race) check(plan_->race->second.sample, root, setup);
  }

  Stage stage() const override { return Stage::programs; }
  bool add_workload(const std::string& /*type*/, TableReader& /*parameters*/) override {
    return false;
  }
  bool add_checker(const std::string& /*name*/, TableReader& /*parameters*/,
                   std::optional<CheckerFactory>& /*made*/) override {
    return false;
  }
  std::vector<CheckerFactory> checkers() const override {
    return plan_ ? std::vector{effects::effects_checker(*plan_)} : std::vector<CheckerFactory>();
  }
  void add_targets(FaultTargets& targets) const override {
    if (plan_) add_bystanders(targets, std::string(without_number(test_client_node)), 1);
  }
  // Only an upper bound: the world decides when to stop waiting.
  Duration further_settle() const override { return plan_ ? 20min : 0min; }

  std::unique_ptr<World> build(Platform& platform) const override {
    if (!plan_) return nullptr;
    return effects::effects_world(platform.simulation, *plan_, programs_in(setup_),
                                  addresses_text(Cluster(setup_.plan.cluster).bootstrap_servers()),
                                  effects::server_variables(setup_.doors()));
  }

 private:
  void check(const effects::Sample& sample, TableReader& root, SharedSetup& setup) const {
    auto servers = sample.listeners;
    if (sample.is_request()) servers.push_back(sample.host);
    for (const auto& server : servers) {
      const auto name = server.substr(0, server.find(':'));
      if (std::ranges::count(programs_in(setup), name, &ProgramPlan::name) == 0)
        root.fail("effects", format("{}: no [[program]] is called \"{}\"", sample.title(), name));
    }
    setup.plan.cluster.has_schema_registry |= !sample.avro_schema.empty() && sample.uses_registry;
    if ((sample.is_record() || !plan_->malformed_topic.empty()) && setup.plan.cluster.brokers == 0)
      root.fail("effects", "expected a [cluster] for its records, found none");
  }

  const SharedSetup& setup_;
  std::optional<effects::EffectsPlan> plan_;
};

}  // namespace

System effects_system() {
  return {
      .read = [](TableReader& root,
                 SharedSetup& setup) { return std::make_unique<EffectsPart>(root, setup); },
      .keys =
          {{"effects",
            "the file in which `logquake test` keeps the programs' inputs and their "
            "effects, or its keys as a table; see docs/test-your-service.md",
            {{"input", "tables", "", "a request, a record or a command, with its effects"},
             {"directory", "a path", ".",
              "where the inputs' commands run, relative to the scenario file"},
             {"consumers", "a list of texts", "",
              "PROGRAM:TOPIC; the inputs wait until each has begun to fetch"},
             duration_key("every", 1s, "the least interval between inputs"),
             duration_key("third_after", 0s,
                          "unless zero, the interval before the third round, as a finding of "
                          "`test` replays it"),
             number_key("rounds", 0, 900, "0",
                        "how often each input is sent; 0: until the faults heal"),
             {"accept", "tables", "", "an outcome that `logquake test --accept` has allowed"},
             {"strict", "true or false", "false",
              "any place or field that the effects do not name fails"},
             {"varied", "true or false", "false",
              "skips the first marker, and sends some inputs at once"},
             {"retries", "true or false", "false", "a request that fails is sent again"},
             {"race", "a table", "", "two overlapping inputs, as a finding of `test` replays them"},
             text_key("malformed_topic", "",
                      "a topic that gets one record that cannot be parsed")}},
           {"test",
            "[test]: the inputs of `logquake test`, in place of its flags; see "
            "docs/test-your-service.md",
            {{"samples", "a list of texts", "",
              "curl lines, TOPIC=RECORD or files, as --sample takes them"},
             text_key("input", "", "a shell command that sends one input, with $MARKER in it"),
             text_key("prepare", "", "a shell command that runs for each input, without faults"),
             text_key("seed_data", "", "a shell command that runs once, after the programs start"),
             {"peers", "a list of texts", "",
              "stand-ins for other services, as --peer takes them"}}}},
      .checkers =
          {{std::string(report::effects_checker),
            "each input of `effects` has all its effects once, or has failed and has none"}},
      .facts = sim::shapes_of<sim::FactList<ProgramListening, TopicRequested, HostMissed>>,
      .import_configuration =
          [](Value& document, Problems& problems) {
            effects::import_effects(document, problems);
            if (document.find("effects") != nullptr)
              resolve_program_paths(document, problems.file());
          }};
}

}  // namespace logquake::scenario
