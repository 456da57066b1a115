// A JSON text as a struct, with a schema that is guessed from it. Source: Debezium 2.7.0,
// table.expand.json.payload.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "models/connect/data/schema.h"

namespace logquake::connect {

/// Nulls and empty lists are left out. Nothing where the text is no object, or a list mixes types.
std::optional<SchemaAndValue> expanded_json(std::string_view text, const std::string& name);

}  // namespace logquake::connect
