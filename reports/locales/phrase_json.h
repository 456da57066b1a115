// A phrase in JSON, with its template, for a reader that translates it later.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "sim/base/phrase.h"

namespace logquake::report {

/// Returns a string for verbatim text, and otherwise {"text", "template", "arguments"}.
nlohmann::ordered_json phrase_json(const Phrase& phrase);

/// Returns the English and the Korean text as a list, or one string if they are the same.
nlohmann::ordered_json bilingual_json(const Phrase& phrase);

/// Reads what phrase_json() wrote. Throws std::exception for other JSON.
Phrase phrase_of_json(const nlohmann::ordered_json& json);

}  // namespace logquake::report
