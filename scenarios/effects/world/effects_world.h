// Sends the inputs of a run, waits for their effects, and gives the judge one flow for each kind of input.
#pragma once

#include <functional>
#include <memory>

#include "harness/scenario/kit.h"
#include "scenarios/effects/ledger/deviations.h"
#include "scenarios/user_programs/plan/program_plan.h"

namespace logquake::scenario::effects {

inline constexpr const char* effects_checker_name = "effects";

struct EffectsResult {
  Observation observation{};
  std::vector<Deviation> deviations{};
  LOGQUAKE_FIELDS(observation, deviations);
};

/// The plans must outlive it.
std::unique_ptr<World> effects_world(sim::Simulation& simulation, const EffectsPlan& plan,
                                     const std::vector<ProgramPlan>& programs,
                                     std::string bootstrap_servers);
CheckerFactory effects_checker(const EffectsPlan& plan);

/// It is complete when the run has ended, and outlives the simulation.
std::shared_ptr<const EffectsResult> effects_result_of(sim::Simulation& simulation);

}  // namespace logquake::scenario::effects
