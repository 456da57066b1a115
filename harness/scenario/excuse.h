// Why a broken invariant is no violation: the real system allows it, under a setting or a fault.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "reports/harm.h"
#include "reports/timing.h"
#include "sim/base/phrase.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

class Harms {
 public:
  constexpr Harms(std::initializer_list<report::Harm> harms) {
    for (const auto harm : harms) bits_ |= bit_of(harm);
  }
  constexpr bool contains(report::Harm harm) const { return (bits_ & bit_of(harm)) != 0; }

 private:
  static constexpr std::uint32_t bit_of(report::Harm harm) {
    return 1U << static_cast<unsigned>(harm);
  }
  std::uint32_t bits_ = 0;
};

/// An entry of a kit's catalogue of excuses, which `logquake list excuses` prints.
struct Excuse {
  std::string_view name;        // "kafka.unclean-election"
  std::string_view clause;      // "K-REP-41"
  std::string_view allowed_by;  // the setting or fault: "unclean.leader.election.enable=true"
  std::string_view when;        // "a replica outside the ISR was elected"
  std::string_view covers;      // "the batches that it lacked"
  Harms harms;
};

/// An excuse that applies here and now. The default grant excuses nothing.
struct Grant {
  const Excuse* excuse = nullptr;
  Phrase why{};                          // "broker 2 was elected although it was not in sync"
  std::vector<sim::EventId> evidence{};  // the facts of the cause
  Phrase allowed_by{};       // the setting that acted, where that is more exact than the excuse's
  std::string_view cause{};  // and its name in the kit's catalogue of causes

  explicit operator bool() const { return excuse != nullptr; }
};

/// What a checker saw broken, whether or not anything excuses it.
struct Breach {
  std::string clause;  // of the invariant: "K-INV-62"
  report::Harm harm = report::Harm::loss;
  Phrase message;
  std::vector<std::string> scopes{};  // see report::topic_scope()
  std::int64_t count = 1;
  std::vector<sim::EventId> facts{};
  std::string unit{};         // see report::Anomaly
  std::string item{};         // likewise
  bool is_only_risk = false;  // the harm has not happened: it is noted, and not counted
  bool is_indirect = false;   // see report::Anomaly
  std::optional<report::Stall> stall{};
};

}  // namespace logquake::scenario
