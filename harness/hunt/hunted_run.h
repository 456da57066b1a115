// What a hunt keeps of one run: a line of hunt.jsonl. No times are in it, so the same campaign
// gives the same bytes.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "harness/run/failure.h"
#include "harness/run/runner.h"
#include "reports/account.h"
#include "reports/judge/harm_explanation.h"
#include "reports/outcome.h"
#include "reports/run_report.h"
#include "sim/base/result.h"
#include "sim/base/time.h"
#include "sim/probe.h"

namespace logquake::scenario {

/// Only what is not zero: most probes are only reached.
template <class Io>
void fields_of(sim::ProbeTally& tally, Io& io) {
  io.unless_zero("held", tally.held);
  io.unless_zero("failed", tally.failed);
  io.unless_zero("least", tally.least);
  io.unless_zero("most", tally.most);
}

/// How often an anomaly of one clause was excused in the run.
struct CountedAnomaly {
  std::string checker;
  std::string clause;
  std::int64_t count = 0;
  bool operator==(const CountedAnomaly&) const = default;
  LOGQUAKE_FIELDS(checker, clause, count);
};

/// The columns of a report::Flow, of one run or of many.
struct FlowCounts {
  report::PipelineStage kind{};
  std::string from;
  std::string to;
  std::string unit;
  std::int64_t total = 0;
  std::int64_t delivered = 0;
  std::int64_t duplicated = 0;
  std::int64_t lost = 0;
  std::int64_t stale = 0;
  std::int64_t pending = 0;
  std::int64_t removed = 0;
  std::map<std::string, std::int64_t>
      upstream{};  // by harm: of those, what another flow counts too
  bool operator==(const FlowCounts&) const = default;

  template <class Io>
  void io(Io& io) {
    io("kind", kind);
    io("from", from);
    io("to", to);
    io("unit", unit);
    io("total", total);
    io("delivered", delivered);
    io("duplicated", duplicated);
    io("lost", lost);
    io("stale", stale);
    io("pending", pending);
    io("removed", removed);
    if constexpr (requires { io.unless_empty("upstream", upstream); })
      io.unless_empty("upstream", upstream);
  }
};

struct HuntedRun {
  std::string scenario;
  std::string content_hash;  // of the effective scenario, 16 hex digits
  std::uint64_t seed = 0;
  std::string strategy;
  report::Verdict verdict = report::Verdict::passed;
  std::vector<Failure> failures;  // empty where it passed
  std::string name;               // the token by which `replay` finds it again
  std::string command;            // repeats a run that did not pass, or that harmed data
  std::uint64_t fingerprint = 0;
  std::int64_t events = 0;
  Duration simulated{};
  std::map<std::string, sim::ProbeTally> probes;  // those whose place was reached
  std::map<std::string, std::int64_t> faults;     // each kind in its plan, and how often it struck
  std::map<std::string, std::int64_t> facts;      // how often each kind was stated
  std::vector<CountedAnomaly> anomalies;          // by checker and clause
  std::vector<std::string> pending;
  bool is_idle = false;  // unknown, for drawn faults left nothing to judge
  std::vector<report::HarmTotal> outcome{};
  std::vector<std::string> not_checked{};  // flows that the ledger could not follow
  std::vector<FlowCounts> flows{};
  std::vector<report::Timing> timings{};
  /// Of a branch in a guided hunt: so many assignments at the end of its name add fault steps.
  /// `content_hash` is that of the scenario without them.
  std::int64_t added_steps = 0;
  /// A guided hunt has one line for each seed too: the run that failed, or else the seed's own.
  /// These are the seed's other runs.
  std::vector<HuntedRun> others{};
  std::vector<report::HarmKind> untraced{};  // see report::untraced_harms()
  std::vector<report::HarmExplanation> explanations{};
  std::vector<report::EndState> at_end{};   // the first of each metric
  std::vector<report::Trouble> troubles{};  // the three that cost most
  bool operator==(const HuntedRun&) const = default;

  /// Its line of hunt.jsonl: a format that other versions read.
  template <class Io>
  void io(Io& io) {
    io("scenario", scenario);
    io("content_hash", content_hash);
    io("seed", seed);
    io("strategy", strategy);
    io("verdict", verdict);
    // The first failure stands among the run's own fields, which are empty where it passed.
    const bool has_failed = verdict != report::Verdict::passed;
    if (has_failed && failures.empty()) failures.emplace_back();
    Failure none;
    (failures.empty() ? none : failures.front()).io(io);
    if (has_failed) {
      std::vector<Failure> also(failures.begin() + 1, failures.end());
      io("also", also);
      failures.resize(1);
      failures.insert(failures.end(), also.begin(), also.end());
      io("reproduce", command);
    } else {
      io.unless_empty("reproduce", command);
    }
    io("name", name);
    io.hex("fingerprint", fingerprint);
    io("events", events);
    io("simulated_ns", simulated);
    io("probes", probes);
    io("faults", faults);
    io("facts", facts);
    io("anomalies", anomalies);
    io("pending", pending);
    std::int64_t idle = is_idle ? 1 : 0;
    io.unless_zero("idle", idle);
    is_idle = idle != 0;
    io.unless_empty("harms", outcome);
    io.unless_empty("not_checked", not_checked);
    io.unless_empty("flows", flows);
    io.unless_empty("timings", timings);
    io.unless_zero("added_steps", added_steps);
    io.unless_empty("others", others);
    io.unless_empty("untraced", untraced);
    io.unless_empty("explanations", explanations);
    io.unless_empty("at_end", at_end);
    io.unless_empty("troubles", troubles);
  }
};

HuntedRun hunted_run_of(const RunResult& result);
/// All runs of one line, in the order in which they were made.
std::vector<const HuntedRun*> runs_of_line(const HuntedRun& line);

/// One line of JSON, without the line break; bytes that are no UTF-8 become U+FFFD.
std::string to_line(const HuntedRun& run);
/// Reads what to_line() wrote. Errors: corrupt, with what was expected.
Result<HuntedRun> parse_hunted_run(std::string_view line);

/// How long a run took: a line of timings.jsonl.
struct RunTiming {
  std::string content_hash;
  std::uint64_t seed = 0;
  Duration wall{};
  Duration cpu{};
  int worker = 0;
  template <class Io>
  void io(Io& io) {
    io("content_hash", content_hash);
    io("seed", seed);
    io("wall_ns", wall);
    io("cpu_ns", cpu);
    io("worker", worker);
  }
};
std::string to_line(const RunTiming& timing);
/// Errors: corrupt.
Result<RunTiming> parse_timing(std::string_view line);

}  // namespace logquake::scenario
