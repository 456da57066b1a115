// Why a run without a violation has not passed.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "sim/base/phrase.h"

namespace logquake::report {

enum class DoubtKind : std::uint8_t {
  no_work,       // a workload, a checker or a fault had nothing to act on
  not_checked,   // there was data, and it could not be followed to its end
  unexplained,   // a harm has no known cause
  inconsistent,  // the counts contradict each other
};
constexpr std::array<DoubtKind, 4> every(DoubtKind) {
  using enum DoubtKind;
  return {no_work, not_checked, unexplained, inconsistent};
}
constexpr std::string_view name_of(DoubtKind kind) {
  constexpr std::array names{"no-work", "not-checked", "unexplained", "inconsistent"};
  return names.at(static_cast<std::size_t>(kind));
}

struct Doubt {
  DoubtKind kind = DoubtKind::not_checked;
  Phrase why;
};

}  // namespace logquake::report
