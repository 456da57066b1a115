// Where in a sample the marker could go.
#pragma once

#include <string>
#include <vector>

#include "scenarios/effects/plan/effects_plan.h"

namespace logquake::scenario::service_test {

/// The sample with "{marker}" in different sets of its fields. Its identifiers come first, because a service may take two inputs with one id for the same. Without a field, the sample itself.
/// With requests or records as its preparation, the first of those is marked, and its values wherever they recur.
std::vector<effects::Input> marked_variants(const effects::Input& input);

/// Whether `later` has an id or a text of `earlier`.
bool share_a_value(const effects::Sample& earlier, const effects::Sample& later);

/// The body of a later message about the same thing: the markers stay, and other values change. Empty if none can.
std::string updated_body(const effects::Sample& marked);

}  // namespace logquake::scenario::service_test
