// The verdict of a run, as a pure function of what was observed.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reports/bans.h"
#include "reports/run_report.h"
#include "sim/base/phrase.h"

namespace logquake::report {

/// The names under which the judge reports its own violations.
inline constexpr std::string_view ledger_checker = "ledger";
inline constexpr std::string_view dead_link_checker = "dead-link";
inline constexpr std::string_view settling_checker = "settles";
/// The runner's name for a run that has not converged.
inline constexpr std::string_view liveness_checker = "liveness";

/// How the run ended.
struct RunEnd {
  enum class Phase : std::uint8_t {
    cut_short,  // by a violation, a crash or a limit: data is still on its way
    serving,    // a session that goes on
    settled,    // the faults were healed, and the time to recover is over
  };
  Phase phase = Phase::cut_short;
  std::string crash{};
  Phrase limit{};               // that the run has reached
  std::vector<Doubt> doubts{};  // of the runner and the checkers
  Instant healed{};
  bool has_drawn_faults = false;
  bool has_gone_nodes = false;  // which the scenario keeps down
  bool has_failed_program =
      false;           // which cannot run, so its data waits for no fault of the pipeline
  Phrase unsettled{};  // what the platform still lacked when the wait before the workload ended
  bool has_unused_writer = false;  // one of the scenario's writers has written nothing
  bool has_failed_step = false;    // a step never succeeded, and one of the doubts says so
};

struct Judgement {
  Verdict verdict = Verdict::passed;
  Phrase stop{};
  std::vector<Violation> violations{};  // the checkers' first
  std::vector<Doubt> doubts{};          // only of an unknown run
  std::vector<LinkStatus> links{};
  bool is_idle = false;        // unknown only because drawn faults left it without work
  bool wrote_nothing = false;  // see RunReport
};

/// Reads the flows, links, anomalies, violations, deviations and coverage of `observed`.
Judgement judge(const RunReport& observed, const Bans& bans, const RunEnd& end);

/// Whether a ban or the default makes these items a violation.
bool is_forbidden(const Bans& bans, const Flow& flow, const FlowCause& cause);

void store_judgement(Judgement judgement, RunReport& report);

}  // namespace logquake::report
