// Compares the final state of a run with the effects that each input must have.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenarios/effects/plan/observation.h"

namespace logquake::scenario::effects {

struct Deviation {
  /// The worst first. Those from `undecided` on are no failures.
  enum class Kind : std::uint8_t {
    lost,
    half_done,
    duplicated,
    stuck,
    undecided,
    other_outcome,
    repeated
  };
  Kind kind = Kind::lost;
  int number = 0;  // of the input; zero for a counter, which cannot tell
  std::string place{};
  std::string text{};     // "its row in table shop.orders stays at status=new"
  std::string lost_by{};  // see Item
  bool was_redelivered = false;
  LOGQUAKE_FIELDS(kind, number, place, text, lost_by, was_redelivered);

  bool is_failure() const { return kind < Kind::undecided; }
};

/// "lost", "half done".
std::string_view name_of(Deviation::Kind kind);

/// The worst first.
std::vector<Deviation> deviations_of(const EffectsPlan& plan, const Observation& observation);

}  // namespace logquake::scenario::effects
