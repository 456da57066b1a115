// The inputs of a service and what each must leave behind. See docs/test-your-service.md.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/effects/plan/effect.h"
#include "scenarios/effects/plan/sample.h"
#include "sim/base/time.h"

namespace logquake::scenario::effects {

/// How long a missing effect may take: longer than the usual timeouts of clients.
inline constexpr Duration patience = 330s;
/// How long a run without faults is watched: as long as one with a long outage, and that patience.
inline constexpr Duration learning_time = 700s;

struct Input {
  Sample sample{};        // its texts may hold "{marker}"
  std::string update{};   // the body of a second message with the same marker
  bool is_setup = false;  // sent once before the others, and not judged
  bool tries_malformed = true;
  bool may_fail = false;  // it is meant to end as failed, without any fault
  std::vector<Effect> effects{};
  /// Sent with each input's marker, in this order. All inputs are prepared before the first is sent,
  /// so that no fault of a test can hit a preparation.
  std::vector<Sample> preparation{};
  std::optional<bool> is_safe_to_retry{};  // nothing: if it has an idempotency key

  std::string title() const {
    return update.empty() ? sample.title() : sample.title() + " and its update";
  }
  bool is_checked() const { return std::ranges::any_of(effects, &Effect::is_checked); }
};

/// The test writes there itself, so that is no effect.
inline bool is_input_topic(const Input& input, const EffectPlace& place) {
  return is_topic(place) && place.name == input.sample.topic;
}

/// Differences that the user allows, but only all together: a row may be missing if there is a dead letter.
/// Only `reason`, `place`, `field` and `found` count, and an empty `found` is any value.
struct Acceptance {
  std::string input{};  // its title; empty: all
  std::vector<Difference> differences{};
  /// False: it applies only to an input that failed, so that it excuses no loss.
  std::optional<bool> is_acknowledged{};

  bool operator==(const Acceptance&) const = default;
};

/// How two inputs have ended, without what varies by itself.
struct RaceOutcome {
  bool acknowledges_first = false;
  bool acknowledges_second = false;
  /// Each is `count` items `with` these values. With a count of zero it is the shared number `field`,
  /// and `with` has its "value" or its "change".
  std::vector<Effect> items{};

  bool operator==(const RaceOutcome&) const = default;
};

/// Replaces the plan's rounds after the first. The first of its two inputs is the plan's last.
struct Race {
  enum class Order : std::uint8_t { first_then_second, second_then_first, first_only, second_only };

  Input second{};
  bool has_own_marker = false;
  Order order = Order::first_then_second;
  Duration overlap{};  // not zero: the second is sent this long after the first, without waiting
  bool counts_repeats = false;        // a record that may repeat after a fault may not repeat here
  std::vector<RaceOutcome> serial{};  // the allowed outcomes; none: any
};

struct EffectsPlan {
  /// None: the programs only start, and their OpenAPI documents are read.
  std::vector<Input> inputs{};
  std::vector<std::string> consumers{};  // "worker:orders": inputs wait until these fetch
  Duration every = 1s;
  Duration third_after{};         // not zero: it replaces the interval after the second round
  std::int64_t rounds = 0;        // zero: until the faults heal
  std::string malformed_topic{};  // gets a record that cannot be parsed, after the first round
  std::vector<Acceptance> accepted{};
  /// The effects are all that happens, so any other place, field or change is a difference.
  bool is_strict = false;
  /// The second run of learning: it skips the first marker, and sends some inputs at once.
  bool is_varied = false;
  std::string directory{};  // in which commands run; absolute in a scenario that has any
  bool retries = false;     // a request that fails or gets no answer is sent again
  std::optional<Race> race{};
};

}  // namespace logquake::scenario::effects
