// What lies on an input's path, and gets no fault.
#pragma once

#include <string>
#include <vector>

#include "app/service_test/workbench.h"

namespace logquake::scenario::service_test {

/// For "Not checked". `steps` are those of one input in the run `calm` of `scenario`.
std::vector<std::string> unattacked_parts(const std::vector<Step>& steps, const Observation& calm,
                                          const Value& scenario);
/// The PostgreSQL servers that have a [[replica]].
std::vector<std::string> servers_with_standby(const Value& scenario);

}  // namespace logquake::scenario::service_test
