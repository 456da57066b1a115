// Faults as people type them: `cut broker-1 broker-2`, `slow-disk broker-3 50ms for=10s`.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "harness/scenario/kit.h"
#include "sim/base/result.h"
#include "sim/fault.h"

namespace logquake::scenario {

/// The short names of faults, each with the key of its fault.
inline constexpr std::array<std::pair<std::string_view, std::string_view>, 5> short_fault_names{{
    {"cut", "silent_drop"},  // in both directions
    {"kill", "process_crash"},
    {"power-off", "power_loss"},
    {"start", "restart"},
    {"heal", "heal_all"},
}};

/// Separated by blanks, but for those between double quotes.
std::vector<std::string> words_of(std::string_view line);
/// The line whose words these are.
std::string line_of_words(const std::vector<std::string>& words);

/// The first word is a fault's key, with dashes if one likes, or a shorter name for it; the others
/// are its fields in their order, or NAME=VALUE. `other_verbs` are suggested too. Errors:
/// invalid_argument, with what may have been meant.
Result<std::vector<sim::Fault>> faults_in_words(std::string_view line, const Setup& setup,
                                                const Kit& kit,
                                                const std::vector<std::string>& other_verbs = {});

/// Words that faults_in_words() reads back as that fault, unless it waits for a trace event.
std::string words_of_fault(const sim::Fault& fault);

}  // namespace logquake::scenario
