// Pipelines as the tutorials build them, over tables that nobody drew up.
#pragma once

#include <rapidcheck.h>

#include "harness/document/value.h"

namespace logquake::property {

/// A table with columns of drawn types, some rows in it and more that come, JDBC connectors with
/// drawn settings that copy it, and the promise that the copy converges. No faults.
rc::Gen<scenario::Value> pipeline_scenarios();

}  // namespace logquake::property
