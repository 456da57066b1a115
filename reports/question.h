// A guess that decides the verdict.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/base/fields.h"

namespace logquake::report {

struct Question {
  std::string guess;                // as in Covers::guessed
  std::vector<std::string> sets{};  // the alternative, as assignments for --set
  std::string
      harm{};  // that only the alternative has: "data loss (acks=1)"; empty if it was not run
  std::uint64_t seed = 0;  // that shows it

  LOGQUAKE_FIELDS(guess, sets, harm, seed);
};

/// One for each of the first `most` questions, and one that counts the rest.
std::vector<std::string> question_lines(const std::vector<Question>& questions,
                                        std::size_t most = SIZE_MAX);

}  // namespace logquake::report
