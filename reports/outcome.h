#pragma once

// What happened to the user's data, as a headline: of one run, or added up over many.

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "reports/harm.h"
#include "reports/run_report.h"
#include "sim/base/phrase.h"

namespace logquake::report {

/// All harm of one kind.
struct HarmTotal {
  Harm harm = Harm::loss;
  std::map<std::string, std::int64_t> counts{};  // by unit: {"acknowledged record", 12}
  std::vector<Phrase> allowed_by{};              // the settings and faults: "acks=1"
  std::int64_t runs = 1;
  std::uint64_t first_seed = 0;
  std::int64_t by_program = 0;  // how many of `counts` a bug in the user's program caused

  bool operator==(const HarmTotal&) const = default;

  template <class Io>
  void io(Io& io) {
    io("harm", harm);
    io("counts", counts);
    io("allowed_by", allowed_by);
    io("runs", runs);
    io("first_seed", first_seed);
    io.unless_zero("by_program", by_program);
  }
};

/// The findings by harm, loss first.
std::vector<HarmTotal> outcome_of(const RunReport& report);

/// Adds the outcome of another run.
void add_outcome(std::vector<HarmTotal>& all, const std::vector<HarmTotal>& more);

/// "1,167 acknowledged records in 16 of 200 runs (acks=1)". `runs` is zero for a single run.
Phrase amount_text(const HarmTotal& total, std::int64_t runs = 0);

/// "data loss", "duplicates".
Phrase title_of(Harm harm);

/// "data loss that this configuration allows", "data loss from a bug in your program".
std::string blame_text(const HarmTotal& total);

/// "PASSED", or "DATA LOSS: 12 rows (acks=1). PASSED, because this configuration allows it;
/// --forbid loss fails on it." and a further sentence for each other harm.
std::string passed_text(const std::vector<HarmTotal>& outcome, std::int64_t runs = 0);

/// The result in one paragraph.
std::string headline_of(const RunReport& report);
/// The same if it begins with a harm: a dead link, or what a run has passed with. Otherwise empty.
std::string harm_headline(const RunReport& report);
/// "task a-0 is FAILED: " and the last cause of a Java exception, which is the one to act on.
Phrase root_cause_line(const Phrase& error);
/// Returns "sink orders has stopped".
Phrase dead_link_state(const LinkStatus& link);
/// The same with its error.
Phrase dead_link_text(const LinkStatus& link);

/// Whether the run passed, and data was harmed all the same.
bool has_passed_with_harm(const RunReport& report);

/// "topic orders to group billing: why" for each flow or column that the ledger could not follow.
std::vector<Phrase> not_checked_of(const RunReport& report);

/// "12 lost (acks=1): the leader changed before a follower had them".
Phrase cause_text(const FlowCause& cause);

}  // namespace logquake::report
