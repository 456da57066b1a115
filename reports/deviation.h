// How the final state of a service differs from its state without faults. See docs/test-your-service.md.
// These are values: only reports/deviation_text.h turns them into sentences.
#pragma once

#include <algorithm>
#include <compare>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/fields.h"

namespace logquake::report {

inline constexpr std::string_view effects_checker = "effects";

/// Where an input leaves something.
struct EffectPlace {
  enum class Kind : std::uint8_t {
    table,
    topic,
    topic_by_key,  // the last value of each key
    collection,
    redis,
    stub,
    log,
    program
  };
  Kind kind = Kind::table;
  std::string name{};  // "shop.orders", "order:*", "payments POST /charges"
  LOGQUAKE_FIELDS(kind, name);

  std::strong_ordering operator<=>(const EffectPlace&) const = default;
};

struct Difference {
  enum class Reason : std::uint8_t {
    // An input lacks an effect.
    missing,     // with a `field`: it has not moved that shared number
    gone,        // its item was deleted again
    too_few,     // `found` items instead of `expected`
    unfinished,  // `field` still has an earlier value
    // It has an effect more than once.
    too_many,
    applied_twice,  // the number in `field` has moved past its expected value
    // It has left something that runs without faults do not leave.
    other_value,
    extra_item,  // a further item, which differs in `field`
    new_place,
    left_over,  // an item that is otherwise deleted, as in an outbox
    // Of no single input.
    unowned,  // a new item that names no input
    changed,  // a shared item, which is otherwise left alone; without a `field` it was deleted
    too_low,  // a shared number changed by `found` instead of `expected`
    too_high,
    acknowledged,  // of a race: both inputs are, while a serial order refuses one
    dead_letter    // a new place, in which nobody reads a whole copy of the input's record
  };
  Reason reason = Reason::missing;
  EffectPlace place{};
  std::string field{};
  std::string expected{};
  std::string found{};
  std::string item{};  // the key of a shared item; "*" for all of the place
  LOGQUAKE_FIELDS(reason, place, field, expected, found, item);

  bool is_lack() const { return reason <= Reason::unfinished; }
  bool operator==(const Difference&) const = default;
};

/// A consumer does not get past a record.
struct Backlog {
  std::string program{};  // empty: there is none
  std::string partition{};
  std::int64_t offset = 0;
  LOGQUAKE_FIELDS(program, partition, offset);
};

struct Deviation {
  /// The worst first. Those from `undecided` on are no failures.
  enum class Kind : std::uint8_t {
    lost,
    half_done,
    duplicated,
    stuck,
    new_outcome,
    race,  // two inputs overlap, and end as neither serial order does
    // These three are often intended.
    dead_letter,
    further_row,  // in a history table
    miscounted,   // a statistic, or a number of attempts
    undecided,
    other_outcome,  // the user has accepted it, or it was only a detour
    repeated
  };
  Kind kind = Kind::lost;
  std::string input{};  // "POST /orders"
  int number = 0;       // of the input that was sent; zero for a shared item, which cannot tell
  std::string marker{};
  bool is_acknowledged = false;
  /// Empty only if the service refuses all inputs, with the HTTP `status` or the `error`.
  std::vector<Difference> differences{};
  std::vector<EffectPlace> present{};  // the effects that it does have
  std::vector<Difference> moved{};     // the shared numbers among them: only place, field and item
  Backlog backlog{};
  std::int64_t status = 0;
  std::string error{};
  std::string lost_by{};  // the setting or fault by which a server lost one of its items
  int deliveries = 0;     // the most times that one program has fetched one of its records
  LOGQUAKE_FIELDS(kind, input, number, marker, is_acknowledged, differences, present, moved,
                  backlog, status, error, lost_by, deliveries);

  bool is_failure() const { return kind < Kind::undecided; }
  /// Its first difference then has the place that it is named for.
  bool is_mild() const { return kind >= Kind::dead_letter && is_failure(); }
  /// Whether it has more than a lack, such as a dead letter or another status.
  bool is_diverted() const {
    return !has(Difference::Reason::too_low) &&
           !std::ranges::all_of(differences, &Difference::is_lack);
  }
  bool has(Difference::Reason reason) const {
    return std::ranges::count(differences, reason, &Difference::reason) > 0;
  }
};

/// Those of one run. Invariant: sorted by kind.
struct Deviations {
  std::vector<Deviation> all{};
};

}  // namespace logquake::report
