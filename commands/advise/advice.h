// The result of `logquake advise`. It has no real time in it, so it is the same on every machine.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/inspect/run_directory.h"
#include "harness/scenario/remedy.h"
#include "reports/flow.h"
#include "reports/pipeline_view.h"
#include "reports/question.h"
#include "sim/base/phrase.h"
#include "sim/base/time.h"

namespace logquake::scenario::advice {

/// In how many runs something happened.
struct Frequency {
  report::HarmKind kind{};
  std::int64_t before = 0;
  std::int64_t after = 0;               // the same seeds, changed
  std::optional<std::int64_t> fresh{};  // seeds that the search never saw, with all changes
  LOGQUAKE_FIELDS(kind, before, after, fresh);
};

struct Price {
  std::string measure;  // "writes unavailable"
  Duration before_ns{};
  Duration after_ns{};
  bool is_downtime = false;  // otherwise a latency
  LOGQUAKE_FIELDS(measure, before_ns, after_ns);
};

/// One run with the harm.
struct Example {
  std::uint64_t seed = 0;
  std::string file;
  std::vector<std::string> faults;
  report::FaultSummary needs{};
  std::vector<std::string> workloads{};  // without which the harm goes
  report::CauseEvidence evidence{};
  bool shrunk = true;  // false: it has all faults of its seed

  LOGQUAKE_FIELDS(seed, file, faults, needs, workloads, evidence, shrunk);
};

/// Measured on top of the fixes before it.
struct Fix {
  Symptom symptom;
  std::vector<SettingChange> changes{};
  std::vector<Phrase> notes{};
  Frequency runs{};                  // with the symptom
  std::int64_t still_harmed = 0;     // failing runs that keep the harm, for whatever cause
  std::vector<Frequency> effects{};  // on every kind of harm, whatever its cause
  std::vector<Price> prices{};
  std::vector<std::string> reduced_flows{};
  std::optional<Example> example{};
  std::vector<Price> prices_without_faults{};
  std::vector<std::string> limits{};        // see Remedy::limit
  std::int64_t seeds = 0;                   // that it was measured on
  std::vector<std::string> code_changes{};  // the notes without which the changes would do harm
  bool holds_when_harder = false;           // see harder_trial.h; false if that could not be tested
  LOGQUAKE_FIELDS(symptom, changes, notes, runs, still_harmed, effects, prices, reduced_flows,
                  example, prices_without_faults, limits, seeds, holds_when_harder);
};

/// Changes that end a harm only under the faults and the load that were tried.
struct Postponement {
  std::vector<SettingChange> changes{};
  Phrase returns_if{};  // see HarderResult
  LOGQUAKE_FIELDS(changes, returns_if);
};

/// A harm that is there with all fixes applied.
struct Remainder {
  Symptom symptom;
  std::int64_t runs = 0;             // of the hunted and the fresh seeds
  std::vector<std::string> notes{};  // what was tried, or why nothing was
  std::string reproduce{};
  std::optional<Example> example{};
  std::vector<std::string> rejections{};  // the notes that name a change which was tried
  std::optional<Postponement> postponed{};
  LOGQUAKE_FIELDS(symptom, runs, notes, reproduce, example, postponed);
};

enum class FixResult : std::uint8_t { not_run, holds, fails, unconfirmable };
LOGQUAKE_ENUM_NAMES(FixResult, unconfirmable, "", "holds", "fails", "cannot be confirmed");

/// What the real code did with an example: see `advise --confirm`.
struct RealResult {
  std::string example;  // its file
  report::RealVerdict result{};
  std::string text;
  std::vector<std::string> modelled{};
  FixResult fix{};
  std::string fix_text{};
  LOGQUAKE_FIELDS(example, result, text, modelled, fix, fix_text);
};

/// The worst outcome of one kind of fault on the nodes of one component.
struct Survival {
  std::string component;  // "broker"
  std::string fault;      // one of matrix_faults
  report::HarmKind outcome = report::HarmKind::none;
  std::string why{};
  std::string file{};  // the scenario of that run
  std::uint64_t seed = 0;
  std::optional<report::HarmKind> after{};  // the outcome with all changes, if there are any

  bool is_harmless() const {
    return outcome == report::HarmKind::none && after.value_or(outcome) == outcome;
  }

  template <class Io>
  void io(Io& field) {
    field("component", component);
    field("fault", fault);
    field("outcome", outcome);
    field("why", why);
    field("file", file);
    field("seed", seed);
    field("after", std::string(after ? name_of(*after) : ""));
  }
};
inline constexpr std::array matrix_faults{"restart", "crash", "power loss", "partition",
                                          "rolling restart"};

inline constexpr const char* no_safe_edit = "no edit is known to be safe there";

struct ChangeByHand {
  std::string set;
  std::string why;  // it is not in the patch
  LOGQUAKE_FIELDS(set, why);
};

/// What the patch did to a copy of the user's files.
struct PatchCheck {
  bool verified = false;                // false: there is no patch
  std::vector<std::string> changes{};   // see SettingChange::set
  std::vector<std::string> shared{};    // the same for other workloads that read the edited lines
  std::vector<std::string> examples{};  // that lose their harm, with the changes by hand
  std::vector<ChangeByHand> by_hand{};
  LOGQUAKE_FIELDS(verified, changes, shared, examples, by_hand);
};

struct Advice {
  std::int64_t schema_version = 1;
  std::string logquake;
  std::string scenario;
  std::uint64_t first_seed = 1;
  std::int64_t seeds = 0;
  std::uint64_t first_fresh_seed = 0;
  std::int64_t fresh_seeds = 0;
  std::int64_t runs = 0;
  std::int64_t configurations = 0;
  bool random_faults = true;
  bool complete = true;  // false: the budget ended the search, or no run could be judged
  std::vector<Frequency> harms;
  std::vector<Fix> fixes;
  std::vector<Remainder> remaining;
  std::vector<std::string> not_checked;
  std::string verify;            // the hunt of the fresh seeds with all changes
  std::vector<NamedFile> files;  // of the examples
  report::Covers covers{};
  std::vector<report::Question> questions{};
  /// Those of `seeds` that do not follow `first_seed` in a row: they were added for a rare harm.
  std::vector<std::uint64_t> added_seeds{};
  std::string stopped_by{};  // what fails without any fault; nothing was searched then
  std::string patch{};
  PatchCheck patch_check{};
  report::PipelineView pipeline{};
  std::vector<report::Flow> flows{};  // of the unchanged scenario, added up
  std::vector<RealResult> real_results{};
  std::vector<Survival> matrix{};
  std::int64_t matrix_runs = 0;  // beside `runs`
  LOGQUAKE_FIELDS(schema_version, logquake, scenario, first_seed, seeds, first_fresh_seed,
                  fresh_seeds, runs, configurations, random_faults, complete, harms, fixes,
                  remaining, not_checked, verify, covers, questions, added_seeds, stopped_by,
                  real_results, matrix, matrix_runs, patch_check);
};

std::string text_of(const Advice& advice, std::size_t columns);
/// The most important part of it, in at most so many lines.
std::string brief_text_of(const Advice& advice, std::size_t columns, std::size_t lines);
/// One sentence, for advice that has a patch.
std::string verification_text(const PatchCheck& check);
std::string markdown_of(const Advice& advice);
std::string html_of(const Advice& advice);
std::string json_of(const Advice& advice);
std::string_view json_schema();

}  // namespace logquake::scenario::advice
