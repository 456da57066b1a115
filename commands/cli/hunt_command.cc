// hunt: many seeds of one scenario or several, with a line that says how far it is.
#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <set>

#include "commands/cli/arguments.h"
#include "commands/cli/cause_tests.h"
#include "commands/cli/commands.h"
#include "commands/cli/destination.h"
#include "commands/cli/hunt_output.h"
#include "commands/cli/hunt_progress.h"
#include "commands/cli/interruption.h"
#include "commands/cli/program_gate.h"
#include "harness/hunt/branch_faults.h"
#include "harness/hunt/hunt.h"
#include "harness/hunt/hunt_directory.h"
#include "harness/hunt/merge.h"
#include "harness/hunt/program_runs.h"
#include "harness/hunt/vary.h"
#include "harness/inspect/run_directory.h"
#include "harness/inspect/stored_files.h"
#include "harness/run/runner.h"
#include "harness/scenario/default_mix.h"
#include "harness/scenario/program_tables.h"
#include "harness/scenario/stored_defaults.h"
#include "harness/shrink/document_path.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

// Chosen: two workers fit a machine of 8 GB, and no run of ours needs a tenth of it.
constexpr std::int64_t usual_memory = std::int64_t{2} << 30;
// Without any end. Chosen: a minute or so.
constexpr std::uint64_t usual_seeds = 100;

/// Everything that a command line says about a hunt.
struct AskedHunt {
  Campaign campaign;
  std::vector<Scenario> scenarios;
  HuntRequest request;
  std::vector<VariedValues> varied;  // of each scenario; empty without --vary
};

/// Bazel fails a sharded test that does not touch this file.
void acknowledge_sharding() {
  for (const char* variable : {"TEST_SHARD_STATUS_FILE", "GTEST_SHARD_STATUS_FILE"}) {
    const char* path = std::getenv(variable);
    if (path != nullptr && *path != '\0' && !std::ofstream(path, std::ios::app))
      print_error(format("logquake: warning: {} {}: cannot be written\n", variable, path));
  }
}

class HuntArguments {
 public:
  HuntArguments(const Settings& settings, const Catalog& catalog)
      : settings_(settings), catalog_(catalog) {}

  /// False after telling what is wrong.
  bool read(AskedHunt& asked) {
    return read_directory(asked) && read_request(asked) && read_shard(asked) &&
           read_scenarios(asked) && read_gate(asked) && read_guidance(asked) &&
           read_programs(asked);
  }

 private:
  static bool fail(std::string_view why) { return bad_input(why), false; }

  /// Which hunt to resume, if any; what the command line leaves open is as it was there.
  bool read_directory(AskedHunt& asked) {
    auto& request = asked.request;
    request.directory = settings_.out;
    if (!settings_.resume) return true;
    const auto& named = *settings_.resume;
    if (!named.empty() && !settings_.out.empty() && named != settings_.out) {
      return fail(
          format("--resume {}: conflicts with --out {}: a hunt continues in its own directory",
                 named, settings_.out));
    }
    if (!named.empty()) request.directory = named;
    if (request.directory.empty()) request.directory = "store/latest";
    request.resume = is_hunt(request.directory);
    const bool may_begin = named.empty() && !settings_.out.empty();
    if (!request.resume && may_begin) return true;
    if (!request.resume) {
      return fail(format("--resume {}: holds no hunt: expected hunt.jsonl", request.directory));
    }
    auto campaign = campaign_in(request.directory);
    if (!campaign) return fail(campaign.error().message);
    asked.campaign = std::move(*campaign);
    return true;
  }

  bool read_request(AskedHunt& asked) {
    const auto arguments = read_arguments(settings_);
    if (!arguments) return false;
    auto& campaign = asked.campaign;
    auto& request = asked.request;
    if (const auto& seeds = arguments->seeds) {
      campaign.first = seeds->first;
      campaign.last = seeds->last;
    }
    request.jobs = arguments->jobs_or_all();
    request.time = arguments->time;
    request.makes_run_pages = !settings_.no_run_pages;
    campaign.patience = arguments->patience.value_or(campaign.patience);
    if (!request.resume) campaign.memory_bytes = usual_memory;
    campaign.memory_bytes = arguments->memory.value_or(campaign.memory_bytes);
    if (arguments->strategy) campaign.strategy = sim::to_string(*arguments->strategy);
    campaign.check_determinism = campaign.check_determinism || settings_.check_determinism;
    campaign.until_fail = campaign.until_fail || settings_.until_fail;
    if (campaign.last || campaign.until_fail || request.time) return true;
    if (request.resume) {
      return fail(format("--resume {}: this hunt was limited by --time: pass --time again",
                         request.directory));
    }
    campaign.last = campaign.first + usual_seeds - 1;
    return true;
  }

  bool read_shard(AskedHunt& asked) {
    const auto chosen =
        choose_shard(settings_.shard, [](const std::string& name) -> std::optional<std::string> {
          const char* value = std::getenv(name.c_str());
          return value == nullptr ? std::nullopt : std::optional<std::string>(value);
        });
    if (!chosen) return fail(chosen.error().message);
    if (chosen->source.empty()) return true;
    acknowledge_sharding();
    asked.campaign.shard = chosen->shard;
    print_error(format("logquake: shard {} of {} (counted from 0), set by {}\n",
                       chosen->shard.index, chosen->shard.count, chosen->source));
    return true;
  }

  bool read_scenarios(AskedHunt& asked) {
    auto& campaign = asked.campaign;
    if (!settings_.defects.empty()) campaign.defects = settings_.defects;
    const bool are_stored = asked.request.resume && settings_.subjects.empty();
    if (!(are_stored ? read_stored(asked) : read_named(asked))) return false;
    campaign.version = std::string(version());
    campaign.binary = hash_of_this_binary();
    campaign.sets = asked.scenarios.front().sets;
    asked.varied.resize(asked.scenarios.size());
    // The varied values and their pins come last, and are not common to all.
    const auto& values = asked.varied.front();
    campaign.sets.resize(campaign.sets.size() - values.size() -
                         swarm_pins(asked.scenarios.front().swarm, values).size());
    campaign.scenarios.clear();
    // Repeating a failure of programs would run them again.
    const auto needs_all = [](const Scenario& each) {
      return tests_models(each) || has_programs(each.document);
    };
    if (!asked.request.resume || settings_.all_checkers)
      campaign.checks_models = settings_.all_checkers || settings_.guided ||
                               std::ranges::any_of(asked.scenarios, needs_all) ||
                               std::ranges::none_of(asked.scenarios.front().checkers,
                                                    &CheckerFactory::checks_only_models);
    for (const auto& scenario : asked.scenarios) {
      auto known = campaign_scenario_of(scenario);
      known.varied = asked.varied[campaign.scenarios.size()];
      for (const auto& checker : scenario.checkers) {
        if (checker.checks_only_models && !campaign.checks_models)
          std::erase(known.checkers, checker.name);
      }
      if (const auto same = campaign.find(known.content_hash)) {
        if (const auto& other = campaign.scenarios[*same].varied; other != known.varied)
          return fail(format("--vary: {} and {} give the same scenario", joined(other),
                             joined(known.varied)));
        return fail(format("hunt: {} and {} are the same scenario",
                           campaign.scenarios[*same].asked_for, scenario.asked_for));
      }
      campaign.scenarios.push_back(std::move(known));
    }
    return true;
  }

  bool read_named(AskedHunt& asked) {
    if (settings_.subjects.empty())
      return fail("SCENARIO is required (see `logquake hunt --help`)");
    if (!settings_.varied.empty()) return read_configurations(asked);
    if (is_comparison(asked.campaign))
      return fail(
          "--resume: repeat the hunt's --vary and --set flags, or omit SCENARIO to continue with "
          "the stored copies");
    Settings one = settings_;
    one.defects = asked.campaign.defects;
    const bool has_stored_sets = settings_.sets.empty() && !asked.campaign.sets.empty();
    for (const auto& name : settings_.subjects) {
      one.subject = name;
      auto scenario = has_stored_sets ? load_with_stored_sets(name, asked) : load(one, catalog_);
      if (!scenario) return false;
      for (const auto& earlier : asked.campaign.scenarios)
        use_recorded_defaults(*scenario, earlier.content_hash);
      asked.scenarios.push_back(std::move(*scenario));
    }
    return true;
  }

  bool read_configurations(AskedHunt& asked) const {
    const auto configurations = configurations_of(settings_.varied, settings_.sets);
    if (!configurations) return fail(configurations.error().message);
    std::set<std::string> printed;
    for (const auto& name : settings_.subjects) {
      for (auto values : *configurations) {
        Problems problems("logquake");
        auto scenario = load_configuration(name, catalog_, {settings_.sets, asked.campaign.defects},
                                           values, problems);
        refuse_unhonoured_keys(scenario, problems);
        if (!scenario) {
          print_error(problems.to_text());
          std::ranges::transform(values, values.begin(), report::without_secrets);
          return fail(format("--vary: cannot run {} with {}", name, joined(values)));
        }
        notice_swarm_overrides(*scenario, settings_.sets, problems);
        for (auto notice : problems.notices()) {
          notice.message = "notice: " + notice.message;
          if (printed.insert(name + notice.message.text()).second)
            print_error(to_string(notice) + "\n");
        }
        const auto masked = scenario->sets.begin() + std::ssize(settings_.sets);
        asked.varied.emplace_back(masked, masked + std::ssize(values));
        asked.scenarios.push_back(std::move(*scenario));
      }
    }
    return true;
  }

  /// The log has stars for passwords, and must not name files to be read. So the texts that its
  /// assignments set are taken from the stored scenario.
  std::optional<Scenario> load_with_stored_sets(const std::string& name,
                                                const AskedHunt& asked) const {
    const auto& campaign = asked.campaign;
    const auto files = scenario_file_names(campaign.scenarios.size());
    Problems problems("logquake");
    const auto stored = read_stored_document(
        asked.request.directory, files[std::min(asked.scenarios.size(), files.size() - 1)],
        catalog_, problems);
    auto scenario = load_scenario(name, catalog_, {.is_recorded = true}, problems);
    if (stored && scenario) {
      use_former_default_mix(*scenario);  // the hash decides below
      auto sets = campaign.sets;
      for (auto& assignment : sets) {
        const auto key = assignment.substr(0, assignment.find('='));
        if (const auto* value = find_at(*stored, key);
            value != nullptr && value->is(Value::Kind::text))
          assignment = format("{}={}", key, canonical_text(*value));
      }
      scenario = read_scenario(scenario->document, name, catalog_,
                               {.sets = sets, .defects = campaign.defects}, problems);
    }
    for (const auto& earlier : campaign.scenarios) {
      if (scenario) use_recorded_defaults(*scenario, earlier.content_hash);
    }
    if (scenario && campaign.find(report::hex(scenario->content_hash()))) {
      scenario->sets = campaign.sets;
      return scenario;
    }
    print_error(problems.to_text());
    bad_input(
        format("--resume: {} with the recorded --set is not the hunt's scenario: repeat the --set "
               "flags, or omit SCENARIO to continue with the stored copy",
               name));
    return std::nullopt;
  }

  bool read_stored(AskedHunt& asked) const {
    if (!settings_.varied.empty())
      return fail("--vary needs SCENARIO; --resume alone continues with the stored configurations");
    const auto& campaign = asked.campaign;
    const auto files = scenario_file_names(campaign.scenarios.size());
    for (std::size_t at = 0; at < files.size(); ++at) {
      RunName name;
      name.scenario = campaign.scenarios[at].asked_for;
      name.defects = campaign.defects;
      // Other assignments than the recorded ones make it another campaign, which is refused.
      const bool are_recorded =
          settings_.sets.empty() ||
          std::ranges::equal(settings_.sets, campaign.sets, {}, report::without_secrets,
                             report::without_secrets);
      name.sets = are_recorded ? campaign.sets : settings_.sets;
      auto scenario = stored_scenario(asked.request.directory, files[at], name, catalog_);
      if (!scenario) return false;
      const auto& values = asked.varied.emplace_back(campaign.scenarios[at].varied);
      std::ranges::copy(values, std::back_inserter(scenario->sets));
      std::ranges::copy(swarm_pins(scenario->swarm, values), std::back_inserter(scenario->sets));
      asked.scenarios.push_back(std::move(*scenario));
    }
    return true;
  }

  bool read_guidance(AskedHunt& asked) const {
    auto& campaign = asked.campaign;
    campaign.guided = campaign.guided || settings_.guided;
    if (!campaign.guided) return true;
    if (!campaign.scenarios.front().varied.empty())
      return fail("--guided conflicts with --vary: each configuration would get different faults");
    for (const auto& scenario : asked.scenarios) {
      if (scenario.journal) return fail("--guided: a served session cannot be branched");
      if (allows_branch_faults(scenario.mix)) continue;
      return fail(
          format("--guided: {} has no random faults to aim: expected [faults] with a mix such as "
                 "\"crash, network\"",
                 scenario.asked_for));
    }
    return true;
  }

  bool read_programs(AskedHunt& asked) const {
    const auto files = scenario_file_names(asked.scenarios.size());
    for (std::size_t at = 0; at < files.size(); ++at) {
      if (!has_programs(asked.scenarios[at].document)) continue;
      const auto stored =
          settings_.subjects.empty() ? format("{}/{}", asked.request.directory, files[at]) : "";
      if (!can_start_programs(asked.scenarios[at], stored)) return false;
      if (settings_.patience.empty() && !asked.request.resume)
        asked.campaign.patience = patience_with_programs;
    }
    return true;
  }

  bool read_gate(AskedHunt& asked) const {
    if (!settings_.require_probes) return true;
    const auto names = parse_required_probes(*settings_.require_probes, asked.campaign);
    if (!names) return fail(names.error().message);
    asked.request.require_probes = true;
    asked.request.required_probes = *names;
    return true;
  }

  const Settings& settings_;
  const Catalog& catalog_;
};

/// Zero, or the exit code.
int claim_hunt_directory(const AskedHunt& asked, Destination& destination) {
  const auto& directory = asked.request.directory;
  if (asked.request.resume) {
    std::error_code no_link;
    const auto target = std::filesystem::read_symlink(directory, no_link);
    return destination.claim_to_resume(
        no_link || !target.is_relative()
            ? directory
            : (std::filesystem::path(directory).parent_path() / target).string());
  }
  const auto& shard = asked.campaign.shard;
  return destination.claim(
      directory, asked.scenarios.front().name + "-hunt" +
                     (shard.count == 1 ? "" : format("-shard-{}-of-{}", shard.index, shard.count)));
}

/// The cheapest run of each kind of failure becomes a story of its own, in a folder of the hunt.
void shrink_failures(const HuntReport& report, const std::string& directory,
                     const Settings& settings, const Catalog& catalog) {
  constexpr int most = 3;  // chosen: what a person reads; the others wait for `logquake shrink`
  int number = 0;
  for (const auto& failure : report.failures) {
    const bool can_shrink =
        failure.verdict == report::Verdict::violated || failure.verdict == report::Verdict::crashed;
    if (!can_shrink || number == most) continue;
    const auto path = format("{}/shrunk-{}", directory, ++number);
    auto own = settings;
    own.time.clear();  // that was the hunt's
    std::error_code ignored;
    if (std::filesystem::is_symlink(path, ignored)) {
      print_error(format("logquake: {}: is a link, which a hunt does not write to\n", path));
      continue;
    }
    const auto named = run_of_hunt(directory, failure.cheapest.name, catalog);
    Destination destination;
    if (!named || destination.claim(path, {}) != 0) continue;
    std::string told;
    const int code = shrink_into(*named, path, own, catalog, told);
    if (Interruption::has_come()) number = most;
    if (code != 0) continue;
    if (settings.format == "json") {
      print_error(format("logquake: {} shrunk to {}\n", failure.checker, path));
    } else {
      print(format("\n{}\nreproduce: logquake replay {}\n", told, path));
    }
  }
}

}  // namespace

int hunt_command(const Settings& settings, const Catalog& catalog) {
  AskedHunt asked;
  if (!HuntArguments(settings, catalog).read(asked)) return exit_bad_input;
  Destination destination;
  if (const int code = claim_hunt_directory(asked, destination); code != 0) return code;
  asked.request.directory = destination.path();
  const Interruption interruption;
  HuntLine line(asked.request.time);
  if (!settings.no_experiments) {
    asked.request.test_guesses = [&asked](const HuntReport& report) {
      return test_guesses_of_hunt(report, asked.scenarios, asked.request.jobs);
    };
    asked.request.test_causes = [&asked](const HuntReport& report) {
      return test_cause_of_failure(report, asked.scenarios, asked.request.jobs);
    };
  }
  bool is_begun = false;
  const auto report =
      hunt(asked.campaign, asked.scenarios, asked.request, [&](const HuntProgress& progress) {
        // From now on it can be resumed by its name.
        if (!is_begun) destination.make_latest();
        is_begun = true;
        line.show(progress);
        return !Interruption::has_come();
      });
  line.end();
  if (!report) return hunt_trouble(report.error(), settings.out.empty() ? "" : "--out ");
  destination.make_latest();
  const int code = tell_hunt(*report, asked.request.directory, settings);
  if (settings.shrink && !report->interrupted)
    shrink_failures(*report, asked.request.directory, settings, catalog);
  return code;
}

}  // namespace logquake::scenario
