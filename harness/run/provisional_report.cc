#include "harness/run/provisional_report.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "harness/document/document_secrets.h"
#include "harness/run/report_secrets.h"
#include "harness/scenario/covers_table.h"
#include "reports/judge/judge.h"

namespace logquake::scenario {

report::RunReport provisional_report(const Scenario& scenario, std::vector<report::Flow> flows,
                                     report::Account account,
                                     const std::vector<const Findings*>& findings) {
  report::RunReport run;
  run.covers = covers_of(scenario);
  run.account = std::make_shared<report::Account>(std::move(account));
  run.flows = std::move(flows);
  // Data in flight is not an outage while the session lasts. The account has the stalls.
  for (auto& flow : run.flows)
    std::erase_if(flow.causes,
                  [](const auto& cause) { return cause.harm == report::Harm::outage; });
  report::RunEnd so_far{.phase = report::RunEnd::Phase::serving};
  for (const auto* found : findings) {
    std::ranges::copy(found->violations(), std::back_inserter(run.violations));
    std::ranges::copy(found->anomalies(), std::back_inserter(run.anomalies));
    std::ranges::copy(found->doubts(), std::back_inserter(so_far.doubts));
  }
  store_judgement(report::judge(run, scenario.bans, so_far), run);
  hide_secrets(run, secrets_of(scenario.document));
  return run;
}

}  // namespace logquake::scenario
