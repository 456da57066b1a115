// `hunt --vary KEY=a,b`: each combination of values is one more scenario of the hunt.
#pragma once

#include <string>
#include <vector>

#include "harness/hunt/campaign.h"
#include "harness/scenario/scenario.h"
#include "sim/base/result.h"

namespace logquake::scenario {

/// Chosen: five switches, and a table that still fits a screen.
inline constexpr std::size_t most_configurations = 32;

/// One KEY=VALUE for each --vary.
using VariedValues = std::vector<std::string>;

/// Every combination; the last key changes fastest. A comma in quotes or brackets, or after a
/// backslash, belongs to its value. Errors: invalid_argument, also for a key that `sets` has.
Result<std::vector<VariedValues>> configurations_of(const std::vector<std::string>& varied,
                                                    const std::vector<std::string>& sets);

/// Further assignments, which keep the swarm from overriding these. As part of a run's `--set` they
/// also hold when it is replayed.
std::vector<std::string> swarm_pins(const Swarm& swarm,
                                    const std::vector<std::string>& assignments);

/// load_scenario() with the values and their pins after `overrides.sets`. A varied setting that is
/// unknown or not simulated is a problem here: its rows would wrongly say that it does not matter.
std::optional<Scenario> load_configuration(const std::string& name, const Catalog& catalog,
                                           Overrides overrides, const VariedValues& values,
                                           Problems& problems);

bool is_comparison(const Campaign& campaign);
/// What tells the scenario from the hunt's others: "acks=1, min.insync.replicas=2", or its name.
std::string configuration_label(const Campaign& campaign, std::size_t scenario);
/// "orders [acks=1]"; only the name where nothing is varied.
std::string name_with_values(const CampaignScenario& scenario);

/// Adds a notice for each of the assignments whose value [swarm] replaces in some seeds.
void notice_swarm_overrides(const Scenario& scenario, const std::vector<std::string>& assignments,
                            Problems& problems);

}  // namespace logquake::scenario
