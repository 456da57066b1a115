#include "harness/steps/property_tally.h"

#include <utility>

#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {

CaseSummary summary_of_case(const report::RunReport& report, StepOutcomes steps) {
  return {report.verdict == report::Verdict::unknown ? report.stop : "", std::ssize(report.faults),
          report::outcome_of(report), report.covers, std::move(steps)};
}

void PropertyTally::add(const CaseSummary& summary) {
  ++cases_;
  if (!summary.why_discarded.empty() && discarded_++ == 0) first_discard_ = summary.why_discarded;
  faults_ += summary.faults;
  report::add_outcome(outcome_, summary.outcome);
  report::add_covers(covers_, summary.covers);
  for (const auto& [step, error] : summary.steps) {
    auto& count = steps_[step];
    count.has_succeeded |= error.empty();
    if (!error.empty() && count.failed_cases++ == 0) count.first_error = error;
  }
}

std::vector<std::string> PropertyTally::objections() const {
  constexpr std::int64_t enough_cases = 3;  // chosen: a rare step may meet a fault once or twice
  std::vector<std::string> all;
  // Small cases often write nothing, so the bound is wider than a hunt's.
  if (2 * discarded_ > cases_)
    all.push_back("Most cases were discarded, the first because " + first_discard_);
  for (const auto& [step, count] : steps_) {
    if (!count.has_succeeded && count.failed_cases >= enough_cases)
      all.push_back(format("The step `{}` succeeded in none of {} cases: {}", step,
                           count.failed_cases, count.first_error));
  }
  return all;
}

std::string PropertyTally::text() const {
  std::vector<std::string> harms;
  harms.reserve(outcome_.size());
  for (const auto& each : outcome_)
    harms.push_back(
        format("{}: {}", report::title_of(each.harm), report::amount_text(each, cases_)));
  auto lines = objections();
  lines.insert(lines.begin(),
               format("{}: {}, {} discarded, {}; {}", lines.empty() ? "PASSED" : "UNKNOWN",
                      report::counted(cases_, "case"), report::grouped(discarded_),
                      report::counted(faults_, "fault"),
                      harms.empty() ? "no harm" : "allowed " + joined(harms, "; ")));
  for (auto& line : report::covers_lines(covers_, 400)) lines.push_back(std::move(line));
  return joined(lines, "\n");
}

}  // namespace logquake::scenario
