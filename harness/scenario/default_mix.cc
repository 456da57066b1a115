#include "harness/scenario/default_mix.h"

#include "reports/run_report.h"

namespace logquake::scenario {
namespace {

bool would_get_default_mix(const Scenario& scenario) {
  const auto* faults = scenario.document.find("faults");
  return faults != nullptr && faults->find("mix") == nullptr && !scenario.mix.families.empty() &&
         !scenario.journal && !scenario.setup->targets().attacks.empty();
}

bool would_get_default_errors(const Scenario& scenario) {
  const auto* faults = scenario.document.find("faults");
  return faults != nullptr && faults->find("errors") == nullptr &&
         scenario.mix.families.contains(FaultFamily::aimed) &&
         !scenario.setup->targets().errors.empty();
}

void drop_default_errors(Scenario& scenario) {
  if (!scenario.has_default_errors) return;
  scenario.document.find("faults")->remove("errors");
  scenario.mix.errors = scenario.has_default_errors = false;
}

}  // namespace

void use_default_mix(Scenario& scenario) {
  if (would_get_default_mix(scenario)) {
    scenario.document.find("faults")->set("mix",
                                          Value::of_text(std::string(name_of(FaultFamily::aimed))));
    scenario.mix.families = {FaultFamily::aimed};
    scenario.has_default_mix = true;
  }
  if (would_get_default_errors(scenario)) {
    scenario.document.find("faults")->set("errors", Value::of_boolean(true));
    scenario.mix.errors = scenario.has_default_errors = true;
  }
}

void use_former_default_mix(Scenario& scenario) {
  drop_default_errors(scenario);
  if (!scenario.has_default_mix) return;
  scenario.document.find("faults")->remove("mix");
  scenario.mix.families = {fault_families.begin(), fault_families.end()};
  scenario.has_default_mix = false;
}

void use_recorded_mix(Scenario& scenario, std::string_view content_hash) {
  const bool had_default = scenario.has_default_mix || scenario.has_default_errors;
  // From today's defaults back to the oldest.
  for (const auto step : {use_default_mix, drop_default_errors, use_former_default_mix}) {
    if (report::hex(scenario.content_hash()) == content_hash) return;
    step(scenario);
  }
  if (had_default && report::hex(scenario.content_hash()) != content_hash)
    use_default_mix(scenario);
}

std::string former_mix_assignment(const Scenario& scenario) {
  if (would_get_default_errors(scenario)) return "faults.errors=false";
  if (!would_get_default_mix(scenario)) return {};
  std::string assignment;
  for (const auto family : fault_families)
    assignment.append(assignment.empty() ? "faults.mix=" : ",").append(name_of(family));
  return assignment;
}

}  // namespace logquake::scenario
