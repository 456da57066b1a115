// A value that fits a schema of an OpenAPI document. Source: OpenAPI 3.1, "Schema Object".
#pragma once

#include "app/service_test/samples/example_file.h"

namespace logquake::scenario::service_test::samples {

/// Follows $ref within the document. Null if it leads nowhere.
const Json& resolved(const Json& document, const Json& value);

/// For a parameter or a media type: its example, or else a value for its schema. A body has no `name`.
Json example_for(const Json& document, const Json& holder, const std::string& name);

}  // namespace logquake::scenario::service_test::samples
