// The migration that lets stored runs, hunts, run names and links keep their verdicts.
//
// Reading a scenario writes today's release into its key `defaults`, which runs store and hash. A
// stored document without the key is older, and gets "0.6". That value is left out of the content
// hash, so a run name shows by its hash which defaults it had.
#pragma once

#include <string_view>

#include "harness/document/value.h"

namespace logquake::scenario {

class TableReader;
struct Scenario;

inline constexpr std::string_view defaults_key = "defaults";
inline constexpr std::string_view former_defaults = "0.6";
inline constexpr std::string_view current_defaults = "0.7";

/// Gives the document that release's defaults, unless it names some.
void name_defaults(Value& document, std::string_view release);
bool has_former_defaults(const Value& document);

/// Switches a scenario that was read from its file to the defaults that give it the hash of a
/// recorded run. Changes nothing if none do.
void use_recorded_defaults(Scenario& scenario, std::string_view content_hash);

/// Accepts the keys of [faults] that stored scenarios have, and that have no effect any more.
void accept_stored_keys(TableReader& faults);

}  // namespace logquake::scenario
