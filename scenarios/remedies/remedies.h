// The changes that may remove a harm, chosen by the cause that the ledger or an excuse names.
#pragma once

#include <vector>

#include "harness/document/value.h"
#include "harness/scenario/remedy.h"

namespace logquake::scenario::remedies {

/// See Kit::remedies().
std::vector<Remedy> of_platform(const Value& document, const Symptom& symptom);

/// These may return remedies that change nothing, because the settings are right already.
std::vector<Remedy> of_kafka(const Value& document, const Symptom& symptom);
std::vector<Remedy> of_connect(const Value& document, const Symptom& symptom);

}  // namespace logquake::scenario::remedies
