// Recognises, by their shape and never by a name, the differences that owners often intend.
// They get a name of their own, and fail like any other until they are accepted.
#pragma once

#include <optional>
#include <vector>

#include "scenarios/effects/ledger/own_items.h"

namespace logquake::scenario::effects {

/// Returns the input's outcome with a `dead_letter` first, if that explains all of it.
std::optional<std::vector<Difference>> as_dead_letter(const InputState& state);
/// Whether these duplicates are further rows of a table that gets one row at each step of an input.
bool are_history_rows(const std::vector<Difference>& duplicates, const InputState& state);
/// Whether they are numbers that each input raises by one, beside a new item in another place.
bool are_counts(const std::vector<Difference>& differences, const Input& input);

}  // namespace logquake::scenario::effects
