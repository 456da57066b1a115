// What two samples of runs say about a change.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "commands/advise/advice.h"
#include "commands/advise/experiments.h"

namespace logquake::scenario::advice {

bool shows(const Observation& seen, const Symptom& symptom);
/// Returns the number of items that the symptom has harmed in that run.
std::int64_t size_in(const Observation& seen, const Symptom& symptom);
/// Whether a fix for `target` may cause harm of that kind, which is then reported with it.
bool is_price(const Symptom& target, report::HarmKind kind);

/// Added up; the worst kind first, and within it the most frequent.
std::vector<Symptom> symptoms_in(const Sample& sample);
Sample runs_with(const Sample& sample, const Symptom& symptom);
const Observation* with_fewest_faults(const Sample& sample);
std::int64_t runs_with_kind(const Sample& sample, report::HarmKind kind);

/// What is left of a harm after a change. A new cause in the same place counts too: with acks=all
/// the same records may be lost to min.insync.replicas=1.
struct Residue {
  Sample runs;
  std::vector<Symptom> symptoms;
  std::int64_t items = 0;
};
/// `baseline` has each seed of `changed`.
Residue residue_of(const Symptom& target, const Sample& baseline, const Sample& changed);

/// The kinds of harm that either sample has.
std::vector<Frequency> effects_of(const Sample& before, const Sample& after);
/// More than the shifted timing of a changed configuration explains.
bool is_clear_rise(std::int64_t before, std::int64_t after);
/// A sentence for each flow that carries less than `percent` of what it did.
std::vector<std::string> reduced_flows(const Sample& before, const Sample& after, int percent);
std::vector<report::Flow> flows_in(const Sample& sample);
std::vector<Price> prices_of(const Sample& before, const Sample& after);

/// Why the change must not be advised, or "". Both samples have the same seeds.
std::string objection_to(const Symptom& target, const Sample& before, const Sample& after,
                         bool accepts_less_data = false);

}  // namespace logquake::scenario::advice
