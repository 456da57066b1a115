// What of a column's value gets through the types of Connect and of the other table: whether a copy
// is the row that was read, or another one. Source: C-JSO-60..64, C-JSI-63.
#pragma once

#include <compare>
#include <optional>
#include <string>
#include <string_view>

#include "sim/base/phrase.h"

namespace logquake::scenario {

/// Something that the types on the way cannot carry, and the clause that says so.
struct Limit {
  std::string clause;
  Phrase about;
  bool operator==(const Limit&) const = default;
};

/// How a value arrived.
struct Arrival {
  bool is_own = false;         // it is the value that was sent, as far as it can be carried
  std::optional<Limit> limit;  // where something of it was lost
};

/// Compares a column's text at the source with that at the target; no text is NULL. With
/// `shifts_times` the connectors are told different time zones, so that date-times may differ by
/// whole quarters of an hour.
Arrival arrival_of(const std::optional<std::string>& sent, const std::optional<std::string>& found,
                   bool shifts_times = false);

/// The same where an end is PostgreSQL, whose texts are "t", "12:00:00+00" and normalised JSON.
Arrival postgres_arrival_of(const std::optional<std::string>& sent,
                            const std::optional<std::string>& found, bool shifts_times);

/// Of two texts of one timestamp column, with any number of fractional digits.
std::strong_ordering compare_timestamps(const std::string& one, const std::string& other);

}  // namespace logquake::scenario
