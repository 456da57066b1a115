#include "harness/scenario/scenario.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <functional>
#include <iterator>

#include "harness/document/document.h"
#include "harness/document/document_secrets.h"
#include "harness/document/text_files.h"
#include "harness/scenario/content_hash.h"
#include "harness/scenario/covers_table.h"
#include "harness/scenario/default_mix.h"
#include "harness/scenario/default_platform.h"
#include "harness/scenario/exam_file.h"
#include "harness/scenario/fault_sequence.h"
#include "harness/scenario/fault_writer.h"
#include "harness/scenario/first_start.h"
#include "harness/scenario/scenario_reader.h"
#include "harness/scenario/stored_defaults.h"
#include "harness/scenario/tls_table.h"
#include "reports/secrets/secret_scan.h"
#include "sim/base/format.h"
#include "sim/base/suggestion.h"

namespace logquake::scenario {
namespace {

/// What people have before they have a scenario: a compose file, a connector, a dump.
bool is_of_a_platform(std::string_view name) {
  constexpr std::array endings{std::string_view(".yml"), std::string_view(".yaml"),
                               std::string_view(".json"), std::string_view(".sql"),
                               std::string_view(".properties")};
  return std::any_of(endings.begin(), endings.end(),
                     [name](std::string_view ending) { return name.ends_with(ending); });
}

/// `--set` and `--defect` become part of the document, so that the run's name and its files hold
/// them.
void apply(const Overrides& overrides, Value& document, Problems& problems,
           const std::function<void()>& read_files) {
  std::set<std::string> replaced;
  for (const auto& assignment : overrides.sets) {
    const auto equals = assignment.find('=');
    if (equals == std::string::npos) {
      problems.add({}, Phrase("--set {}: expected KEY=VALUE", assignment));
      continue;
    }
    const auto key = assignment.substr(0, equals);
    // An earlier --set may have named a file here, whose setting this one changes.
    if (replaced.erase(key.substr(0, key.find('/'))) > 0 && key.find('/') != std::string::npos)
      read_files();
    replaced.insert(key);
    const auto trouble = assign(document, key, assignment.substr(equals + 1));
    if (!trouble.empty()) problems.add({}, Phrase("--set {}", trouble));
  }
  if (overrides.defects.empty()) return;
  std::vector<Value> names;
  if (const auto* own = document.find("defects"); own != nullptr && own->is(Value::Kind::list)) {
    names = own->elements();
  }
  for (const auto& defect : overrides.defects) {
    auto value = Value::of_text(defect);
    if (std::find(names.begin(), names.end(), value) == names.end())
      names.push_back(std::move(value));
  }
  document.set("defects", Value::of_list(std::move(names)));
}

/// The run's name and its `reproduce:` line have stars for the passwords in `--set`, and must still
/// bring the run back. Stars for a password that the file has too become that password again;
/// others serve as a password of the same length.
Overrides with_secrets_restored(Overrides overrides, Scenario& scenario, Problems& problems) {
  if (overrides.sets.empty()) return overrides;
  const auto secrets = secrets_of(scenario.document, overrides.sets);
  for (auto& assignment : overrides.sets) {
    scenario.sets.push_back(secrets.hide(assignment));
    assignment = secrets.restore(assignment);
    if (std::ranges::any_of(report::find_secrets(assignment), report::is_mask,
                            &report::SecretSpan::value)) {
      problems.inform({},
                      "--set has a masked password: the run uses the asterisks, so its fingerprint "
                      "may differ from the original's");
    }
  }
  return overrides;
}

/// Whether a property has saved the file, or a command has written it into its output directory.
/// Only those of 0.6 and before lack the key `defaults`.
bool is_stored_scenario(const std::filesystem::path& file) {
  std::error_code ignored;
  if (std::string line; is_regular_file(file, ignored) && std::getline(std::ifstream(file), line) &&
                        line.starts_with("# seed "))
    return true;
  constexpr auto results_beside =
      std::to_array<std::pair<std::string_view, std::string_view>>({{"scenario", "result.json"},
                                                                    {"scenario", "hunt.jsonl"},
                                                                    {"example", "advice.json"},
                                                                    {"matrix", "advice.json"},
                                                                    {"finding", "test.json"},
                                                                    {"model", "confirm.json"},
                                                                    {"real", "confirm.json"}});
  const auto stem = file.stem().string();
  return std::ranges::any_of(results_beside, [&](const auto& each) {
    return stem.substr(0, stem.find('-')) == each.first &&
           exists(file.parent_path() / each.second, ignored);
  });
}

/// Whether the document comes from a file that somebody writes, or from a run.
enum class Origin : std::uint8_t { file, recorded_file, memory };

std::optional<Scenario> read(Value document, const std::string& asked_for, const Catalog& catalog,
                             const Overrides& overrides, Problems& problems, Origin origin) {
  Scenario scenario;
  scenario.catalog = &catalog;
  scenario.asked_for = asked_for;
  scenario.overridden_defects = overrides.defects;
  scenario.document = std::move(document);
  const auto read_files = [&] {
    if (origin == Origin::memory) return;
    for (const auto& kit : catalog.kits())
      read_text_files(scenario.document, file_keys_of(*kit), problems);
    // A served session is a stored directory: its texts must not lead to other files.
    const bool is_session = overrides.is_recorded && scenario.document.find(journal_key) != nullptr;
    if (overrides.is_verbatim || is_session) return;
    for (const auto& kit : catalog.kits()) kit->import_configuration(scenario.document, problems);
    resolve_tls_paths(scenario.document, problems.file());
  };
  // Importing an effects file changes other tables, so one that --set replaces must not be read.
  if (std::ranges::any_of(overrides.sets,
                          [](const auto& set) { return set.starts_with("effects="); }))
    scenario.document.remove("effects");
  // Likewise, `compose` decides how the other files are read.
  for (const auto& set : overrides.sets) {
    if (set.starts_with("compose="))
      static_cast<void>(assign(scenario.document, "compose", set.substr(set.find('=') + 1)));
  }
  read_files();
  apply(with_secrets_restored(overrides, scenario, problems), scenario.document, problems,
        read_files);
  if (!overrides.sets.empty()) read_files();
  // Texts for learners: a run stays the same whatever they say.
  if (const auto* lesson = scenario.document.find("lesson")) {
    scenario.lesson = *lesson;
    scenario.document.remove("lesson");
  }
  const bool is_stored = origin != Origin::memory && is_stored_scenario(problems.file());
  name_defaults(scenario.document, is_stored ? former_defaults : current_defaults);
  name_zookeeper_platform(scenario.document);
  const auto rehearsal = origin != Origin::file ? Rehearsal::none
                         : overrides.is_checked ? Rehearsal::judged
                                                : Rehearsal::told;
  if (problems.empty() || overrides.sets.empty())
    read_sections(scenario, catalog, rehearsal, problems);
  if (!problems.empty() || !problems.notices().empty())
    hide_secrets(problems, secrets_of(scenario.document, overrides.sets));
  if (!problems.empty()) return std::nullopt;
  if (origin != Origin::memory) use_default_mix(scenario);
  if (!scenario.mix.families.empty() || has_fault_sequences(scenario.document))
    scenario.has_default_first_start = settle_by_default(scenario.document);
  if (origin == Origin::file) record_covers(scenario, problems);
  scenario.notices = problems.notices();
  return scenario;
}

/// Kits prepare their models and checkers for the admin operations that they find in [[fault]], so
/// they must see those that the seed picks from sequences too.
std::optional<Scenario> prepared_for_sequences(Scenario scenario, std::uint64_t seed,
                                               Problems& problems) {
  if (!has_fault_sequences(scenario.document)) return scenario;
  auto plan = scenario.plan;
  draw_fault_sequences(scenario.document, scenario.setup->targets(), scenario.length, seed, plan);
  const auto invokes = [](const sim::FaultStep& step) {
    return std::holds_alternative<sim::Invoke>(step.what);
  };
  if (std::ranges::none_of(plan.steps, invokes)) return scenario;
  Value document = scenario.document;
  auto& steps = document.set("fault", *to_value(plan).find("fault")).elements();
  if (const auto* written = scenario.document.find("fault"))
    std::ranges::copy_if(written->elements(), std::back_inserter(steps), is_branch_step);
  auto prepared =
      read_scenario(std::move(document), scenario.asked_for, *scenario.catalog, {}, problems);
  if (!prepared) return std::nullopt;
  prepared->plan = std::move(scenario.plan);
  prepared->document = std::move(scenario.document);
  return prepared;
}

}  // namespace

std::pair<std::string_view, std::string_view> as_flag(std::string_view assignment) {
  if (assignment.starts_with(forbid_assignment))
    return {"--forbid", assignment.substr(forbid_assignment.size())};
  if (assignment.starts_with(allow_assignment))
    return {"--allow", assignment.substr(allow_assignment.size())};
  return {"--set", assignment};
}

std::vector<std::string> file_keys_of(const Kit& kit) {
  auto keys = kit.file_keys();
  keys.emplace_back(journal_key);
  return keys;
}

std::vector<Choice> common_keys() {
  return {
      {"name", "the scenario's name; default: the file's name"},
      {"about", "one sentence that says what the scenario checks"},
      {"length", "how long the workload runs under fault injection, \"180s\"; default 60s"},
      {"settle", "how long everything may take to converge after healing; default 60s"},
      {"allow-dead-links",
       "true: a connector or application that has stopped for good is reported, but does not fail "
       "the run by itself"},
      {"first-start",
       "true: faults and workloads start as soon as the servers are up; false: they wait until the "
       "platform has settled; \"even-seeds\": true for those seeds; default: false with random "
       "faults and in a stepped run, else true"},
      {"defaults",
       "the release whose defaults apply; with \"0.6\", lost or wrong data fails only where it is "
       "forbidden, and random faults do not wait for a settled platform"},
      {"default-checkers",
       "false: run only the checkers of [[expect]], to see what the flows count after an injected "
       "bug; reported as a gap"},
      {"start",
       "the date and time at which the wall clocks start, in UTC: 2027-03-01 or "
       "2027-03-01T08:30:00Z; default 2023-11-14T22:13:20Z"},
      {"kit", "the plugin that simulates the scenario, if the other keys do not imply it"},
      {"strategy",
       "how ready tasks are scheduled: \"fifo\", \"random\", \"pct:3\"; default: picked at random "
       "per seed"},
      {"max-events",
       "the limit on scheduler events; a run that reaches it has the verdict unknown"},
      {"network",
       "[network]: latency_low and latency_high of a message (100us, 400us); pair_offset: the "
       "maximum of a constant extra latency for each pair of nodes"},
      {"tls",
       "[tls]: programs and the clients of `serve` can use TLS, with a test CA; optionally your "
       "PEM files: certificate and key, of the servers or of a CA that issues theirs, and ca, "
       "further CAs to trust"},
      {"defects", "bugs to inject, see `logquake list defects`"},
      {"workload", "[[workload]]: a workload, by type, see `logquake list workloads`"},
      {"fault", "[[fault]]: one step of the fault plan, see `logquake list faults`"},
      {"faults",
       "[faults]: random faults that each seed adds; mix = \"aimed\" (the default), or any of "
       "aimed, network, crash, disk, clock, partition, slowness, refusal, succession, moment, "
       "hold, damage, "
       "bandwidth, deed (admin operations), absence, client; intensity = \"1/4\"; errors = false: "
       "aimed "
       "does not make the requests of programs fail; may-miss = true: a [[fault]] that is never "
       "injected does not make the run unknown; buggify = true "
       "enables rare but legal behaviour, see `logquake list buggify`"},
      {"healing",
       "[healing]: who = \"all\", \"quorum\" or \"drawn\" (either, at random): whether all nodes "
       "recover when the workload ends, or only enough to make progress; gone = [...]: nodes that "
       "never recover"},
      {"swarm",
       "[swarm]: settings = [{ key = \"cluster.brokers\", among = [3, 5] }]: settings that each "
       "seed picks at random, `from` .. `to` or `among`, each applied with a `chance` (1/2)"},
      {"expect",
       "[[expect]]: an invariant, by checker, see `logquake list checkers`; or forbid = "
       "\"duplicates\": "
       "fail on a further anomaly class, see `logquake list bars`; or allow = "
       "\"kafka.acks-1:topic=metrics\": accept lost or wrong data with that cause"},
      {"probes",
       "[probes]: what a hunt with --require-probes must reach: require = [...], or all but "
       "except = [...], see `logquake list probes`"},
      {"observed",
       "the file in which `logquake test` records the clients' settings; once it exists, they "
       "replace guesses"},
      {"compose",
       "the command under which compose files are read: \"NAME=VALUE docker compose -f FILE "
       "--env-file FILE --profile NAME\""},
      {"covers",
       "[covers]: guessed = [...] and left_out = [...]: where the scenario departs from your "
       "pipeline, which every result repeats; confirmed = [...]: words of entries that you have "
       "checked"},
      {"journal", "what real clients sent to `logquake serve`, and when: see docs/real-clients.md"},
      {"steps",
       "what the clients do and which faults are injected, in order: [\"produce orders\", \"kill "
       "broker-1\", \"advance 30s\"]; see docs/steps.md"},
      {"lesson",
       "[lesson]: turns the scenario into an exercise for `logquake lesson`, see docs/lessons.md"}};
}

std::uint64_t Scenario::content_hash() const { return content_hash_of(document); }

std::string Scenario::toml() const { return to_toml(document); }

std::optional<std::string> find_scenario(const std::string& name, const Catalog& catalog,
                                         std::string& problem) {
  if (name.find('/') != std::string::npos || name.ends_with(".toml") || name == "." ||
      name == ".." || is_of_a_platform(name))
    return name;
  // Listing the library parses all of its files, so try the file name first.
  for (const auto& folder : catalog.library_folders()) {
    const auto path = std::filesystem::path(folder) / (name + ".toml");
    std::error_code unreadable;
    if (path.stem() == name && path.filename() != exam_file &&
        std::filesystem::exists(path, unreadable))
      return path.string();
  }
  auto library = catalog.library();
  for (auto& lesson : catalog.lessons()) library.push_back(std::move(lesson));
  std::vector<std::string> known;
  for (const auto& scenario : library) {
    if (scenario.name == name) return scenario.path;
    known.push_back(scenario.name);
  }
  problem = format("unknown scenario \"{}\"{}", name, suggestion(name, known));
  return std::nullopt;
}

std::optional<Scenario> read_scenario(Value document, const std::string& asked_for,
                                      const Catalog& catalog, const Overrides& overrides,
                                      Problems& problems) {
  return read(std::move(document), asked_for, catalog, overrides, problems, Origin::memory);
}

Result<Scenario> for_seed(const Scenario& scenario, std::uint64_t seed) {
  Value document = scenario.document;
  document.remove("swarm");
  for (const auto& drawn : drawn_settings(scenario.swarm, seed)) {
    if (const auto trouble = assign(document, drawn.key, drawn.text); !trouble.empty())
      return Error{ErrorCode::invalid_argument, trouble};
  }
  Problems problems(scenario.asked_for);
  auto own =
      read_scenario(std::move(document), scenario.asked_for, *scenario.catalog, {}, problems);
  if (own) own = prepared_for_sequences(std::move(*own), seed, problems);
  if (!own) return Error{ErrorCode::invalid_argument, problems.to_text()};
  own->sets = scenario.sets;
  own->overridden_defects = scenario.overridden_defects;
  return std::move(*own);
}

std::optional<Scenario> load_scenario(const std::string& name, const Catalog& catalog,
                                      const Overrides& overrides, Problems& problems) {
  std::string problem;
  const auto path = find_scenario(name, catalog, problem);
  if (!path) {
    problems.add({}, problem);
    return std::nullopt;
  }
  problems.rename(*path);
  auto text = read_text_file(*path, problems);
  if (!text) return std::nullopt;
  return load_scenario_text(*text, name, catalog, overrides, problems);
}

std::optional<Scenario> load_scenario_text(const std::string& text, const std::string& name,
                                           const Catalog& catalog, const Overrides& overrides,
                                           Problems& problems) {
  auto document = parse_cured(text, problems);
  if (!problems.empty())
    hide_secrets(problems, report::Secrets(std::vector<std::string_view>{text}));
  if (!document) {
    if (is_of_a_platform(name)) {
      problems.add(
          {},
          Phrase("this is not a scenario: a scenario is a .toml file, which can name files such "
                 "as this one; `logquake init` writes one"));
    }
    return std::nullopt;
  }
  return read(std::move(*document), name, catalog, overrides, problems,
              overrides.is_recorded ? Origin::recorded_file : Origin::file);
}

}  // namespace logquake::scenario
