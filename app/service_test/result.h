// What `logquake test` has found, and its forms of output. Its texts have no passwords.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "reports/campaign_summary.h"
#include "reports/deviation.h"
#include "sim/base/enum_names.h"
#include "sim/base/fields.h"

namespace logquake::scenario::service_test {

struct SourceLine {
  std::string file{};  // relative to the current folder, if it is in there; empty: not known
  std::int64_t line = 0;
  std::string caller{};  // "shop.py:12", likewise; the line may be in a helper that all steps share
  LOGQUAKE_FIELDS(file, line, caller);

  bool operator==(const SourceLine&) const = default;
};

struct RaceStep {
  bool is_second = false;  // of the second input, or of the other copy
  std::string node{};
  std::string title{};
  LOGQUAKE_FIELDS(is_second, node, title);
};

/// How a run with one fault has ended. The first values are those of report::Deviation::Kind.
enum class AttackResult : std::uint8_t {
  lost,
  half_done,
  duplicated,
  stuck,
  new_outcome,
  race,
  dead_letter,
  further_row,
  miscounted,
  unknown,
  other_outcome,
  repeated,
  violated,
  ok,
  missed
};
LOGQUAKE_ENUM_NAMES(AttackResult, missed, "lost", "half done", "duplicated", "stuck", "new outcome",
                    "race", "dead letter", "further row", "miscounted", "unknown", "other outcome",
                    "repeated", "violated", "ok", "missed");

constexpr AttackResult result_of(report::Deviation::Kind kind) {
  return static_cast<AttackResult>(kind);
}
static_assert(result_of(report::Deviation::Kind::undecided) == AttackResult::unknown &&
              result_of(report::Deviation::Kind::repeated) == AttackResult::repeated);

struct TestFinding {
  AttackResult harm = AttackResult::violated;
  std::string checker{};
  std::string input{};
  std::string place{};
  std::int64_t step = 0;  // from 1; zero if the fault is at no single step
  std::string fault{};
  std::string state{};
  std::string cure{};
  std::string program{};  // whose step it is
  std::vector<std::string> other_faults{};
  std::string replay{};
  std::string accept{};      // the command, where the outcome may be intended
  std::string acceptance{};  // the TOML that it adds
  SourceLine source{};
  std::string source_step{};        // the title of the step whose line that is
  std::vector<std::string> code{};  // the lines around it, each with its number
  std::vector<RaceStep> interleaving{};
  /// Ranks the findings, the worst first. It is not in test.json.
  report::Deviation::Kind kind = report::Deviation::Kind::stuck;
  LOGQUAKE_FIELDS(harm, checker, input, place, step, fault, state, cure, program, other_faults,
                  replay, accept, acceptance, source, source_step, code, interleaving);
};

struct FaultOutcome {
  std::string fault{};
  AttackResult outcome = AttackResult::ok;
  std::string state{};
  std::int64_t finding = 0;  // from 1
  LOGQUAKE_FIELDS(fault, outcome, state, finding);
};

struct TestedStep {
  std::string from{};
  std::string to{};
  std::string title{};
  std::vector<FaultOutcome> faults{};
  SourceLine source{};
  LOGQUAKE_FIELDS(from, to, title, faults, source);
};

struct TestedInput {
  std::string title{};
  std::string origin{};
  std::string receiver{};  // a program, or "Kafka"
  std::vector<std::string> effects{};
  std::vector<TestedStep> steps{};
  std::vector<FaultOutcome> other_runs{};  // such as retries, races and random seeds
  LOGQUAKE_FIELDS(title, origin, receiver, effects, steps, other_runs);
};

struct TestResult {
  std::int64_t schema_version = 1;
  std::string logquake{};
  std::string scenario{};
  std::string effects_file{};
  report::Verdict verdict = report::Verdict::unknown;
  std::string headline{};
  std::string reason{};  // the headline without the verdict
  std::int64_t runs = 0;
  std::vector<std::string> created{};
  std::vector<TestedInput> inputs{};
  std::vector<TestFinding> findings{};
  std::vector<std::string> remarks{};
  std::vector<std::string> doubts{};  // may have several lines
  std::vector<std::string> not_checked{};
  bool has_unused_sample = false;  // one of the doubts says which
  LOGQUAKE_FIELDS(schema_version, logquake, scenario, effects_file, verdict, headline, reason, runs,
                  created, inputs, findings, remarks, doubts, not_checked);
};

/// "POST /orders LOST", or with the name of another checker.
std::string title_of(const TestFinding& finding);
/// Unless `is_full`, it is shortened to about one screen.
std::string text_of(const TestResult& result, std::size_t columns, bool is_full);
std::string json_of(const TestResult& result);
std::string html_of(const TestResult& result);
/// SARIF 2.1.0, for code scanning.
std::string sarif_of(const TestResult& result);
/// For JUnit, Markdown and annotations: a case for each input.
report::CampaignSummary summary_of(const TestResult& result);
/// Its case `verdict` fails unless the test has passed.
std::string junit_of(const TestResult& result);

}  // namespace logquake::scenario::service_test
