// Says why samples were rejected, and asks for the line that gives the test an input.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "app/service_test/own_commands.h"

namespace logquake::scenario::service_test {

struct Rejection {
  Sample sample;  // without an origin where `why` says it all
  std::string why;
  std::int64_t status = 0;  // of the HTTP response, if there was one
};

std::string text_of(const Rejection& each);

/// Why an input that was sent is of no use.
std::string refusal_of(const Sample& sample, const effects::SentInput& sent);

/// `topics` are those that the programs read in `start`.
std::string input_question(const Workbench& bench, const Observation& start,
                           const std::vector<std::string>& topics, const GivenInputs& given,
                           std::vector<Rejection> rejections);

}  // namespace logquake::scenario::service_test
