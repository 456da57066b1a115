// The short words in which the rule book's page on Kafka speaks.
#pragma once

#include <string>

#include "harness/inspect/rule_book.h"

namespace logquake::scenario {

/// Those that the clause has, with what they stand for: "HW: high watermark, F3: power fails".
std::string short_words_in(const RuleBookEntry& rule);

}  // namespace logquake::scenario
