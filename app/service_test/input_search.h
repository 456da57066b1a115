// Finds out by trial which samples the programs accept, and where the marker can go.
#pragma once

#include <string>
#include <vector>

#include "app/service_test/own_commands.h"

namespace logquake::scenario::service_test {

struct FoundInputs {
  std::vector<Input> inputs{};          // setup requests first; without effects
  std::vector<std::string> left_out{};  // samples and programs, with the reason
  std::vector<std::string> unused{};    // given samples, with the reason
  std::string problem{};                // why there is no input, and what the user can do
};

/// Starts the programs, and sets the bench's consumers. Given samples replace the project's own, except for a login.
FoundInputs find_inputs(Workbench& bench, const GivenInputs& given);

}  // namespace logquake::scenario::service_test
