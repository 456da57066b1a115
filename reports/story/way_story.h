// The way of a thing, told: where it came by, and what it waited for where nothing happened to it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "reports/run_report.h"
#include "reports/story/ways.h"
#include "sim/base/phrase.h"

namespace logquake::report {

/// A while in which nothing happened to the thing, and what explains it.
struct Wait {
  Duration length{};
  Phrase why{};  // "waits for broker-3, down from 20.718s to 62.600s"; may be empty
  std::vector<const sim::RecordedFact*> meanwhile{};  // what happened to those it depends on
};

struct Stop {
  const sim::RecordedFact* fact = nullptr;
  std::int64_t skipped = 0;    // so many stops before this one are not told
  std::optional<Wait> wait{};  // before it, and before those that are skipped
};

/// Knows what was in force in a run, for all its ways.
class WayTeller {
 public:
  /// The report must outlive this.
  explicit WayTeller(const RunReport& report);

  const Ways& ways() const { return ways_; }

  /// In order, at most `limit` of them: what the proofs tell, the longest waits, and both ends.
  std::vector<Stop> stops(const Way& way, std::size_t limit,
                          const std::vector<sim::EventId>& proofs = {}) const;

  /// The stops that lead to what the facts prove; none where no way has them.
  std::vector<Stop> stops_to(const std::vector<sim::EventId>& proofs, std::size_t limit) const;

 private:
  struct Change {
    Instant at{};
    std::string value;
  };
  struct Stretch {
    Instant from{};
    Instant to{};
    std::string state;
  };
  using Changes = std::map<std::string, std::vector<Change>, std::less<>>;

  std::optional<Wait> wait_between(const Way& way, const sim::RecordedFact& before,
                                   const sim::RecordedFact& after) const;
  /// While the machine was down or frozen, the longest time of it between the two instants.
  std::optional<Stretch> absence(const std::string& machine, Instant from, Instant to) const;
  /// Who served the part of a name at that instant; empty where nobody is known.
  std::string server_of(const std::string& part, Instant at) const;
  Phrase fault_between(const std::vector<std::string>& machines, Instant from, Instant to) const;

  const RunReport& report_;
  Ways ways_;
  Changes states_;   // of machines
  Changes servers_;  // by the part of a name that they serve
  std::map<std::string, std::vector<const sim::RecordedFact*>, std::less<>> meanwhile_;
};

/// "It is in my_topic_users-0 twice (28, 50) and in copy.my_topic_users twice (row 29, row 51).";
/// empty where it is nowhere twice.
std::string repetitions_of(const Way& way);

struct WayTextOptions {
  std::size_t columns = 110;
  std::string indent{};
};
/// For a terminal: a line for each stop, wrapped under itself, and one for each wait.
std::string way_text(const std::vector<Stop>& stops, const WayTextOptions& options);

}  // namespace logquake::report
