// `test --replace-h2`: a Spring Boot program's in-memory database becomes one that is checked.
#pragma once

#include "app/service_test/workbench.h"

namespace logquake::scenario::service_test {

/// Adds a [[database]] for each `java -jar` program that has H2 and no other data source, and the
/// variables that make it use that. Errors: invalid_argument, if there is none or it lacks a driver.
Status replace_h2(Workbench& bench);

}  // namespace logquake::scenario::service_test
