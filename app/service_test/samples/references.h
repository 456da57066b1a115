// The $ref of an OpenAPI document that lead out of it, or nowhere.
#pragma once

#include <string>
#include <vector>

#include "app/service_test/samples/example_file.h"

namespace logquake::scenario::service_test::samples {

/// Copies each file that a $ref names into the document, and lets the $ref lead there. One that cannot be read stays.
void include_referenced_files(const ExampleFile& file, Json& document);

/// Those that the operation's request needs, and that resolved() cannot follow.
std::vector<std::string> broken_references(const Json& document, const Json& operation);

}  // namespace logquake::scenario::service_test::samples
