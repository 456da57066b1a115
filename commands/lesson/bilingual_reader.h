// Reads the texts of lessons and exercises. A missing language is a problem of the reader's.
#pragma once

#include <string_view>

#include "commands/lesson/bilingual.h"
#include "harness/document/table_reader.h"

namespace logquake::scenario {

/// The keys `en` and `ko` of a table.
Bilingual read_languages(TableReader& table);
/// Those of the required table `key`.
Bilingual read_bilingual(TableReader& parent, std::string_view key);

}  // namespace logquake::scenario
