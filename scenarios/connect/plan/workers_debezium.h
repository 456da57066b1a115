// The one version of Debezium that a scenario's workers have.
#pragma once

#include <string>

#include "harness/document/value.h"

namespace logquake::scenario {

/// `debezium` of [connect], or else what the connectors imply. Empty if nothing says.
std::string workers_debezium(const Value& document);

}  // namespace logquake::scenario
