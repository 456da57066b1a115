// The one version of Debezium that a scenario's workers have.
#pragma once

#include <string>

#include "harness/document/value.h"

namespace logquake::scenario {

/// `debezium` of [connect], or else what the connectors imply, or else the default. It is empty
/// where that is the models' own release, 2.7.
std::string workers_debezium(const Value& document);

/// Returns the setting for whose sake the workers run Debezium 2.7, and not the default.
std::string setting_of_debezium_2(const Value& document);

}  // namespace logquake::scenario
