// The rounds of a workload: when they happen, and the texts that contain their number.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "harness/document/table_reader.h"
#include "scenarios/common/progress.h"

namespace logquake::scenario {

/// When and how often a load does something.
struct Rhythm {
  Duration after{};
  Duration every = 100ms;
  std::int64_t count = 0;  // zero: until the load is over

  static Rhythm read(TableReader& parameters);
  bool goes_on(std::int64_t round, const Progress& progress) const {
    return !progress.is_stopped && (count == 0 || round <= count);
  }
};

/// The text with the round's number for {n}, and one from 1 to K in turn for {n % K}.
std::string for_round(std::string_view text, std::int64_t round);

/// The statement of round `number`.
std::string statement_of(const std::string& text, std::int64_t number);

}  // namespace logquake::scenario
