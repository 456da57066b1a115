// A scenario: load, faults and promises, read from TOML and ready to run any number of times.
#pragma once

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "harness/document/value.h"
#include "harness/endpoint/journal.h"
#include "harness/scenario/catalog.h"
#include "harness/scenario/checker.h"
#include "harness/scenario/fault_mix.h"
#include "harness/scenario/healing.h"
#include "harness/scenario/kit.h"
#include "harness/scenario/step.h"
#include "harness/scenario/swarm.h"
#include "sim/base/result.h"
#include "sim/base/time.h"
#include "sim/fault.h"
#include "sim/simulation.h"

namespace logquake::scenario {

struct Scenario {
  std::string name;
  std::string about;
  std::string
      asked_for;  // how it was named: a library scenario or a path; what `replay` reads again
  Duration length = 60s;  // of the load under faults
  Duration settle = 60s;  // the bound on what must happen after healing
  sim::NetworkOptions network;
  std::optional<sim::Strategy> strategy;
  std::optional<std::int64_t> max_events;  // more than the kernel's own bound, or fewer
  std::vector<std::string> defects;
  std::vector<Step> steps;               // of a stepped run
  sim::FaultPlan plan;                   // the steps of the file
  FaultMix mix;                          // what each seed draws on top
  Swarm swarm;                           // settings that each seed draws
  Healing healing;                       // what comes back when the load is over
  bool buggify = false;                  // sites in the code may fire
  std::vector<std::string> buggify_off;  // but these never do
  bool unrestricted = false;             // faults may damage every copy: only safety can be judged
  std::vector<CheckerFactory> checkers;
  std::set<std::string> forbidden;  // clauses whose excuses do not count
  /// The probes that a hunt with --require-probes must reach; without the table [probes] nothing.
  std::optional<std::vector<std::string>> required_probes;
  const Catalog* catalog = nullptr;  // must outlive the scenario
  const Kit* kit = nullptr;          // lent by the catalog
  std::unique_ptr<Setup> setup;
  Value document;                 // effective: as read, after overrides; what the hash is taken of
  std::optional<Value> lesson;    // what [lesson] says, which is no part of the document
  std::vector<std::string> sets;  // the overrides, with passwords hidden, for the run's name
  std::vector<std::string> overridden_defects;  // those that --defect added, likewise
  std::vector<Problem> notices;  // what a person should know of the file, though it is good
  /// What came from outside while the platform was served; the load lasts as long as this does.
  std::optional<Journal> journal;
  Bans bans;                        // what `forbid` names, by harm
  bool has_own_settle = false;      // the file or --set gives `settle`
  bool has_default_mix = false;     // `faults.mix` is in the document, but not in the file
  bool has_default_errors = false;  // likewise `faults.errors`
  /// The steps with `branch = true`. They count from 0 here, and follow the random steps in a run.
  sim::FaultPlan branch_plan{};
  std::optional<WallTime> start{};       // of the wall clocks, instead of sim::Options::start
  bool has_default_first_start = false;  // `first-start` is in the document, but not in the file

  /// Of the effective document, whatever its spacing and order of keys.
  std::uint64_t content_hash() const;
  /// The effective document; a run of it is a run of this.
  std::string toml() const;
};

/// What --forbid is short for, as an override: a further [[expect]] with `forbid`.
inline constexpr std::string_view forbid_assignment = "expect.+.forbid=";
/// The same for --allow.
inline constexpr std::string_view allow_assignment = "expect.+.allow=";

/// The flag that the assignment is written with, and its value: {"--forbid", "loss"}.
std::pair<std::string_view, std::string_view> as_flag(std::string_view assignment);

/// What a command line adds to a file.
struct Overrides {
  std::vector<std::string> sets;     // "cluster.brokers=5"
  std::vector<std::string> defects;  // joined with the scenario's own
  /// The scenario of a run that was recorded: it is read as it was then, without the trials that a
  /// file which somebody writes now has to stand (Setup::rehearse).
  bool is_recorded = false;
  /// For `logquake check`: what would go wrong in every run fails the file. A run tells it, and
  /// goes on to show it.
  bool is_checked = false;
  /// Skips Kit::import_configuration. Run names of format 1 hash the files as written.
  bool is_verbatim = false;
};

/// Finds and reads a scenario: `name` is a path (anything with a slash or ".toml") or a library
/// scenario. Otherwise the reasons are in `problems`, all at once.
std::optional<Scenario> load_scenario(const std::string& name, const Catalog& catalog,
                                      const Overrides& overrides, Problems& problems);

/// The same for the text of a file that is called `name`; the files that it names are beside that.
std::optional<Scenario> load_scenario_text(const std::string& text, const std::string& name,
                                           const Catalog& catalog, const Overrides& overrides,
                                           Problems& problems);

/// Reads a document that is already a tree; `asked_for` as above.
std::optional<Scenario> read_scenario(Value document, const std::string& asked_for,
                                      const Catalog& catalog, const Overrides& overrides,
                                      Problems& problems);

/// The scenario with the settings that the seed draws in place of its own: one without [swarm],
/// otherwise the same. Errors: invalid_argument where they do not fit together.
Result<Scenario> for_seed(const Scenario& scenario, std::uint64_t seed);

/// The path behind a scenario's name, or the problem: "unknown scenario "gosip"; did you mean
/// "gossip"?".
std::optional<std::string> find_scenario(const std::string& name, const Catalog& catalog,
                                         std::string& problem);

/// The keys whose texts may stand in files of their own: the kit's, and the engine's.
std::vector<std::string> file_keys_of(const Kit& kit);

/// The keys that every scenario file may have, for suggestions and `logquake schema`.
std::vector<Choice> common_keys();

}  // namespace logquake::scenario
