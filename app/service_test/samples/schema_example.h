// The examples that are written in an OpenAPI document. Source: OpenAPI 3.1, "Schema Object".
#pragma once

#include "app/service_test/samples/example_file.h"

namespace logquake::scenario::service_test::samples {

/// Follows $ref within the document. Null if it leads nowhere.
const Json& resolved(const Json& document, const Json& value);

/// Returns the example of a parameter or a media type, or of its schema or properties. Null without one.
Json example_for(const Json& document, const Json& holder);

}  // namespace logquake::scenario::service_test::samples
