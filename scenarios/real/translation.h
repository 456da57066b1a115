// Turns a run of the models into a scenario that gives the real code the same topics and faults.
#pragma once

#include <cstdint>
#include <string>

#include "harness/run/real_code.h"
#include "scenarios/real/plan/installed_code.h"

namespace logquake::scenario::real {

/// As in RealCode.
RealTranslation translate(const Scenario& scenario, std::uint64_t seed,
                          const InstalledCode& installed);
std::string why_unobservable(const Value& document, const Symptom& harm);
bool are_same_cause(const std::string& entry, const std::string& other);
bool may_show_as(const std::string& exact, const std::string& seen);

}  // namespace logquake::scenario::real
