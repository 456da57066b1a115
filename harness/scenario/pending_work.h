// The values with which a World describes work that is late, or that can never finish.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "harness/scenario/excuse.h"
#include "reports/timing.h"
#include "sim/base/phrase.h"
#include "sim/base/time.h"

namespace logquake::scenario {

/// Work that must still finish before a run can be judged.
struct Pending {
  Phrase line;         // who waits for what and why
  std::string clause;  // that promises the work, "K-INV-80"; or empty
  Phrase why{};        // the system's own error, "ERROR 1170 ..."; or empty
  /// These two identify the work, whatever the wording of `line`: "group" and "billing/orders-0".
  std::string kind{};
  std::string subject{};
  std::int64_t lag = 0;  // records, rows or transactions that are missing; zero where not counted
  std::string partition{};  // in which the work waits, if the subject does not name it
  std::string client{};     // whose work it is, if the subject does not name it

  /// The kind for a program or real server that cannot run at all.
  static constexpr const char* program_failure = "program failure";
};

/// Pending work that can never finish, although the system has kept all its rules.
struct DeadEnd {
  Phrase pending;             // the line of the Pending that it explains
  std::string clause;         // the rule
  Phrase why;                 // "broker-2, alone in sync, is gone"
  bool is_only_late = false;  // the work would finish after the run, which therefore proves nothing
  const Excuse* excuse = nullptr;  // from the kit's catalogue; without one, `clause` counts
  std::vector<std::string> scopes{};
  std::optional<Pending> work{};  // see about()

  /// Returns the same dead end for other work.
  DeadEnd about(const Pending& waiting) const;
  /// Compares kind and subject. Only work without a kind is compared by its line.
  bool explains(const Pending& waiting) const;
};

/// A time for which a setting makes the models wait, although all faults are healed.
struct Timeout {
  Duration length{};
  Phrase setting;                  // "max.poll.interval.ms"
  const Excuse* excuse = nullptr;  // for the outage of a run that needs this time
};

/// Failed requests, a fatal client error or a long stall, with the cause.
struct Outage {
  Breach what;
  Grant cause;
  bool is_unexplained = false;  // it has no known cause, and has not ended
  /// A stall without a known cause has this period. It may only wait for an injected fault to end.
  std::optional<report::StallPeriod> wait{};
  /// Writes were slow, as they also are while they wait for such a fault.
  bool is_latency = false;
};

}  // namespace logquake::scenario
