#include "harness/run/report_parts.h"

#include <algorithm>

#include "harness/document/document_secrets.h"
#include "harness/run/replay_command.h"
#include "harness/run/report_secrets.h"
#include "harness/scenario/covers_table.h"
#include "harness/scenario/swarm.h"
#include "reports/run_report.h"
#include "sim/base/contains.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

report::RunReport head_of(const Scenario& scenario, std::uint64_t seed,
                          const sim::Strategy& strategy) {
  report::RunReport report;
  report.scenario = scenario.name;
  report.about = scenario.about;
  report.seed = seed;
  report.strategy = sim::to_string(strategy);
  report.defects = scenario.defects;
  report.name = to_string(name_for(scenario, seed, strategy));
  report.content_hash = report::hex(scenario.content_hash());
  report.version = version();
  report.covers = covers_of(scenario);
  report.replay_command = command_for(scenario, seed, strategy);
  for (const auto& setting : drawn_settings(scenario.swarm, seed))
    report.settings.push_back(to_string(setting));
  return report;
}

report::RunReport report_of_dead_run(const Scenario& scenario, std::uint64_t seed,
                                     const sim::Strategy& strategy, Phrase why) {
  auto report = head_of(scenario, seed, strategy);
  report.verdict = report::Verdict::crashed;
  report.stop = std::move(why);
  hide_secrets(report, secrets_of(scenario.document));
  return report;
}

void add_simulation(report::RunReport& report, sim::Simulation& simulation) {
  report.fingerprint = simulation.trace().fingerprint();
  report.events = simulation.trace().events();
  report.facts_stated = simulation.trace().facts();
  report.simulated = simulation.now().time_since_epoch();
  for (const auto id : simulation.nodes())
    report.nodes.push_back({simulation.node(id).name(), simulation.node(id).group()});
}

void add_findings(report::RunReport& report, const Scenario& scenario,
                  const std::vector<const Findings*>& findings,
                  const std::vector<std::string>& explained) {
  for (const auto* found : findings) {
    if (!contains(explained, found->checker()))
      report.violations.insert(report.violations.end(), found->violations().begin(),
                               found->violations().end());
    report.anomalies.insert(report.anomalies.end(), found->anomalies().begin(),
                            found->anomalies().end());
    if (found->deviations()) report.deviations = found->deviations();
    // A checker with a violation reports no invariant as held.
    if (found->has_failed()) continue;
    report.promises.insert(report.promises.end(), found->promises().begin(),
                           found->promises().end());
  }
  std::stable_partition(
      report.promises.begin(), report.promises.end(), [&scenario](const report::Promise& held) {
        const auto made = std::ranges::find(scenario.checkers, held.checker, &CheckerFactory::name);
        return made == scenario.checkers.end() || !made->is_internal;
      });
}

}  // namespace logquake::scenario
