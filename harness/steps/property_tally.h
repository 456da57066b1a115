// The rule that judges the cases of a property, for C++, Python and Java.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "reports/outcome.h"
#include "reports/run_report.h"

namespace logquake::scenario {

/// For each kind of step that a run has tried, why it failed. The text is empty if it succeeded once.
using StepOutcomes = std::map<std::string, std::string>;

/// Only a case that wrote nothing is discarded. Any other case must pass.
inline bool is_discarded(const report::RunReport& report) {
  return report.verdict == report::Verdict::unknown && report.wrote_nothing;
}

/// What a tally needs of a case that passed or was discarded.
struct CaseSummary {
  std::string why_discarded{};  // empty if it was judged
  std::int64_t faults = 0;
  std::vector<report::HarmTotal> outcome{};
  report::Covers covers{};
  StepOutcomes steps{};
  LOGQUAKE_FIELDS(why_discarded, faults, outcome, covers, steps);
};

CaseSummary summary_of_case(const report::RunReport& report, StepOutcomes steps = {});

class PropertyTally {
 public:
  void add(const CaseSummary& summary);
  bool is_empty() const { return cases_ == 0; }
  bool has_passed() const { return objections().empty(); }
  /// The verdict; the numbers of cases, discards and faults; the harms; and the gaps.
  std::string text() const;

 private:
  struct StepCount {
    std::int64_t failed_cases = 0;
    bool has_succeeded = false;
    std::string first_error{};
  };

  std::vector<std::string> objections() const;

  std::int64_t cases_ = 0;
  std::int64_t discarded_ = 0;
  std::int64_t faults_ = 0;
  std::string first_discard_;
  std::vector<report::HarmTotal> outcome_;
  report::Covers covers_;
  std::map<std::string, StepCount> steps_;
};

}  // namespace logquake::scenario
