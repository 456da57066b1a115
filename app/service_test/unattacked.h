// What lies on an input's path, and gets no fault.
#pragma once

#include <string>
#include <vector>

#include "app/service_test/attacks.h"
#include "app/service_test/result.h"

namespace logquake::scenario::service_test {

/// For "Not checked". `steps` are those of one input in the run `calm` of `scenario`.
std::vector<std::string> unattacked_parts(const std::vector<Step>& steps, const Observation& calm,
                                          const Value& scenario);
Peers peers_in(const Value& scenario);
/// Returns the names of the faults that have hit no step of these inputs.
std::vector<std::string> untried_faults(const std::vector<TestedInput>& inputs);

}  // namespace logquake::scenario::service_test
