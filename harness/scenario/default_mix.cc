#include "harness/scenario/default_mix.h"

#include "reports/run_report.h"

namespace logquake::scenario {
namespace {

bool would_get_default_mix(const Scenario& scenario) {
  const auto* faults = scenario.document.find("faults");
  return faults != nullptr && faults->find("mix") == nullptr && !scenario.mix.families.empty() &&
         !scenario.journal && !scenario.setup->targets().attacks.empty();
}

}  // namespace

void use_default_mix(Scenario& scenario) {
  if (!would_get_default_mix(scenario)) return;
  scenario.document.find("faults")->set("mix",
                                        Value::of_text(std::string(name_of(FaultFamily::aimed))));
  scenario.mix.families = {FaultFamily::aimed};
  scenario.has_default_mix = true;
}

void use_former_default_mix(Scenario& scenario) {
  if (!scenario.has_default_mix) return;
  scenario.document.find("faults")->remove("mix");
  scenario.mix.families = {fault_families.begin(), fault_families.end()};
  scenario.has_default_mix = false;
}

void use_recorded_mix(Scenario& scenario, std::string_view content_hash) {
  // If neither default fits, the second switch undoes the first.
  for (int turn = 0; turn < 2 && report::hex(scenario.content_hash()) != content_hash; ++turn) {
    if (scenario.has_default_mix) {
      use_former_default_mix(scenario);
    } else {
      use_default_mix(scenario);
    }
  }
}

std::string former_mix_assignment(const Scenario& scenario) {
  if (!would_get_default_mix(scenario)) return {};
  std::string assignment;
  for (const auto family : fault_families)
    assignment.append(assignment.empty() ? "faults.mix=" : ",").append(name_of(family));
  return assignment;
}

}  // namespace logquake::scenario
