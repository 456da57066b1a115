// Which component causes a harm, and whether a real run says anything about it.
#pragma once

#include <string>

#include "harness/document/value.h"
#include "harness/scenario/remedy.h"

namespace logquake::scenario::real {

/// As in RealCode.
std::string component_of(const Symptom& harm);
std::string why_unobservable(const Value& document, const Symptom& harm);
bool are_same_cause(const std::string& entry, const std::string& other);
bool may_show_as(const std::string& exact, const std::string& seen);

}  // namespace logquake::scenario::real
