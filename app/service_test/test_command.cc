#include "app/service_test/test_command.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <utility>

#include "app/service_test/h2_replacement.h"
#include "app/service_test/peers.h"
#include "app/service_test/samples/samples.h"
#include "app/service_test/saved_effects.h"
#include "app/service_test/saved_repairs.h"
#include "app/service_test/start_options.h"
#include "app/service_test/start_up.h"
#include "app/service_test/start_up_repair.h"
#include "app/service_test/test_run.h"
#include "app/service_test/test_table.h"
#include "commands/cli/arguments.h"
#include "commands/cli/commands.h"
#include "harness/document/document.h"
#include "harness/document/text_files.h"
#include "harness/run/allow_programs.h"
#include "harness/run/failure.h"
#include "harness/run/program_preflight.h"
#include "harness/run/runner.h"
#include "reports/plain_text.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::service_test {
namespace {

namespace fs = std::filesystem;

/// As the build commands would have done, in another shell.
void activate_virtual_environment(const std::string& scenario) {
  for (const auto* name : {".venv", "venv"}) {
    const auto folder = fs::absolute(scenario).lexically_normal().parent_path() / name;
    const char* path = std::getenv("PATH");
    if (std::getenv("VIRTUAL_ENV") != nullptr || path == nullptr ||
        !is_there(folder / "bin/python3"))
      continue;
    ::setenv("VIRTUAL_ENV", folder.c_str(), 1);
    ::setenv("PATH", format("{}/bin:{}", folder.string(), path).c_str(), 1);
    print_error(format("Using {0}; activate it before a replay: . {0}/bin/activate\n", name));
  }
}

/// The file that the scenario names; empty if it names none.
std::string named_effects_file(const std::string& scenario) {
  Problems ignored(scenario);
  const auto name = effects::text_at(read_document(scenario, ignored).value_or(Value()), "effects");
  return name.empty() ? "" : (fs::path(scenario).parent_path() / name).lexically_normal().string();
}

bool names_database_runtime(const std::string& scenario) {
  Problems ignored(scenario);
  return std::ranges::any_of(
      effects::tables_at(read_document(scenario, ignored).value_or(Value()), "database"),
      [](const Value& each) { return each.find("runtime") != nullptr; });
}

/// Nothing after printing why. A database that the model cannot load becomes a real one, and
/// `refused_sql` is then the model's error.
std::optional<Scenario> load_for_test(const std::string& path, const Settings& settings,
                                      const Catalog& catalog, std::string& refused_sql) {
  const auto sets = sets_with_compose(settings, path);
  const auto refuse = [](const std::string& why) {
    bad_input("test: " + why);
    return std::nullopt;
  };
  if (!sets) return refuse(sets.error().message);
  Problems problems(path);
  Overrides overrides{.sets = *sets};
  overrides.sets.emplace_back(R"(effects="")");
  auto scenario = load_scenario(path, catalog, overrides, problems);
  refused_sql = scenario ? "" : model_limit_in(problems);
  if (!refused_sql.empty() && !names_database_runtime(path)) {
    Problems with_real(path);
    overrides.sets.insert(overrides.sets.begin(), R"(database.0.runtime="real")");
    scenario = load_scenario(path, catalog, overrides, with_real);
  }
  if (!scenario) {
    print_error(problems.to_text());
    return std::nullopt;
  }
  if (scenario->document.find("program") == nullptr)
    return refuse(format("{}: expected a [[program]], found none", path));
  if (const auto applied = apply_start_options(settings, *scenario); !applied)
    return refuse(applied.error().message);
  return scenario;
}

/// Adds what the effects file and the last test have for the programs. False after printing why not.
bool add_known_needs(const std::string& effects_file, Workbench& bench) {
  Problems problems(bench.scenario().asked_for);
  auto file = is_there(effects_file) ? effects::read_effects_file(effects_file, problems)
                                     : effects::EffectsFile();
  if (!file) {
    print_error(problems.to_text());
    return false;
  }
  bench.file = std::move(*file);
  restore_repairs(effects_file, bench);
  return true;
}

/// False after printing why not. Sets `learn` if they change where the known effects take place.
bool add_stand_ins(Settings& settings, Workbench& bench) {
  const auto known = bench.file.additions;
  auto added = settings.replaces_h2 ? replace_h2(bench) : Status();
  for (const auto& peer : settings.peers) added = added ? add_peer(peer, bench) : added;
  if (!added) bad_input("test: " + added.error().message);
  settings.learn |= !bench.file.plan.inputs.empty() && !(bench.file.additions == known);
  return added.ok();
}

}  // namespace

int test_services(const Settings& settings, const Catalog& catalog) {
  const bool only_learns = settings.command != "test";
  if (only_learns) {
    const auto file = named_effects_file(settings.subject);
    const auto overrides_it = [](const std::string& set) { return set.starts_with("effects="); };
    if (file.empty() || is_there(file) || !AllowPrograms::is_active() ||
        std::ranges::any_of(settings.sets, overrides_it))
      return 0;
  }
  const auto arguments = read_arguments(settings);
  if (!arguments) return exit_bad_input;
  const auto seeds = arguments->seeds.value_or(SeedRange{1, 3});
  if (!only_learns && seeds.last.value_or(seeds.first) - seeds.first >= 1000)
    return bad_input("test: --seeds: expected at most 1,000 seeds; `hunt` runs more");
  for (const auto& text : settings.samples) {
    if (const auto read = samples_in_argument({text}); !read)
      return bad_input("test: " + read.error().message);
  }
  const auto path = scenario_to_test(settings, catalog);
  if (!path) return bad_input("test: " + path.error().message);
  activate_virtual_environment(*path);
  TestResult result{.logquake = std::string(version()),
                    .scenario = *path,
                    .effects_file = named_effects_file(*path)};
  if (result.effects_file.empty())
    result.effects_file = fs::path(*path).replace_extension(".effects.toml");
  if (!only_learns && !settings.accepted.empty()) {
    if (const auto done = accept_findings(settings.accepted, settings.out, result.effects_file);
        !done)
      return bad_input("test: --accept: " + done.error().message);
    if (!AllowPrograms::is_active()) {
      print_error("Nothing was run. Test again with --allow-programs, and commit the file.\n");
      return 0;
    }
  }

  std::string refused_sql;
  const auto scenario = load_for_test(*path, settings, catalog, refused_sql);
  if (!scenario) return exit_bad_input;
  Workbench bench(*scenario, {arguments->jobs_or_all(), arguments->patience.value_or(30min)});
  const auto effects_file = result.effects_file;
  auto effective = settings;
  // The commands that a finding prints must name the scenario of `-- COMMAND`.
  if (!settings.program.empty()) effective.subject = *path;
  if (!add_known_needs(effects_file, bench)) return exit_bad_input;
  const auto samples = merge_test_table(*scenario, bench.file, effective);
  if (!add_stand_ins(effective, bench)) return exit_bad_input;
  use_real_databases(bench, refused_sql);
  if (!AllowPrograms::is_active()) {
    // The effects file may add programs, which the user must see too.
    const auto whole = bench.scenario_of({bench.file.plan});
    return bad_input(whole ? programs_refusal(*whole, "--allow-programs") : whole.error().message);
  }
  if (const auto whole = bench.scenario_of({bench.file.plan}); !whole)
    return only_learns ? 0 : bad_input(whole.error().message);
  if (const auto advice = launch_advice(bench); !advice.empty())
    return only_learns ? 0 : bad_input(advice);
  const int code = test_with(bench, std::move(result), samples, seeds, effective);
  save_repairs(effects_file, bench);
  return code;
}

}  // namespace logquake::scenario::service_test
