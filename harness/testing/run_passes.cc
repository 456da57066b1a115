#include "harness/testing/run_passes.h"

#include "harness/run/runner.h"
#include "harness/scenario/content_hash.h"
#include "harness/testing/case_failure.h"
#include "harness/testing/shrink_history.h"
#include "harness/testing/test_tally.h"

namespace logquake::scenario {
namespace {

/// RapidCheck takes any smaller case that fails. So one that fails for another cause has to pass here.
bool has_other_cause(const DrawnCase& drawn, const report::RunReport& report, const Bans& bans,
                     const std::vector<Invariant>& own) {
  if (!drawn.history) return false;
  auto& first = *drawn.history->first_failure;
  if (!drawn.history->content_hash) first = failure_cause_of(report, bans, own);
  return drawn.history->content_hash == content_hash_of(drawn.document) && first &&
         !failure_with_cause(report, *first);
}

struct JudgedCase {
  report::RunReport report;
  std::optional<std::string> trouble;
};

JudgedCase judge_case(const DrawnCase& drawn, const Catalog& catalog,
                      const RunPassesOptions& options) {
  const auto scenario = scenario_of(drawn.document, catalog);
  JudgedCase judged{run(scenario, {.seed = drawn.seed, .invariants = options.invariants}).report};
  if (fails_property(judged.report, options) &&
      !has_other_cause(drawn, judged.report, scenario.bans, options.invariants))
    judged.trouble = save_failure(drawn, catalog, options);
  return judged;
}

}  // namespace

std::optional<std::string> trouble_with_run(const DrawnCase& drawn, const Catalog& catalog,
                                            const RunPassesOptions& options) {
  return judge_case(drawn, catalog, options).trouble;
}

void expect_run_passes(const DrawnCase& drawn, const Catalog& catalog,
                       const RunPassesOptions& options) {
  const auto judged = judge_case(drawn, catalog, options);
  if (judged.trouble) RC_FAIL(*judged.trouble);
  count_for_current_test(summary_of_case(judged.report));
}

void expect_runs_pass(const Scenario& scenario, const RunPassesOptions& options) {
  const auto& catalog = *scenario.catalog;
  const auto documents = with_faults(rc::gen::just(scenario.document), catalog);
  expect_run_passes(*drawn_cases(documents, catalog, {options.shrinks_cluster}), catalog, options);
}

}  // namespace logquake::scenario
