// The harms of a run, each once. The headline, hunts, `advise` and `confirm` all read this list.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "reports/run_report.h"
#include "sim/base/phrase.h"

namespace logquake::report {

/// The unit of a harm that a checker has seen, and whose items nobody has counted.
inline constexpr const char* uncounted_unit = "finding";

/// One harm with one cause. It points into its report.
struct Finding {
  Harm harm = Harm::loss;
  std::int64_t count = 0;
  std::string unit;
  Phrase allowed_by;
  std::string entry;  // see FlowCause
  Phrase why;
  bool is_program_bug = false;
  // Exactly one of these has counted it.
  const Flow* flow = nullptr;
  const Anomaly* anomaly = nullptr;
  const FlowCause* cause = nullptr;  // of `flow`

  bool is_internal() const { return anomaly != nullptr && anomaly->is_internal; }
  bool is_pending() const { return flow != nullptr && harm == Harm::outage; }
  const std::vector<std::string>& scopes() const {
    return flow != nullptr ? flow->scopes : anomaly->scopes;
  }
  /// "topic orders -> group billing", or the scopes of an anomaly.
  std::string where() const;
};

/// Expects an anomaly with a harm.
Finding finding_of(const Anomaly& anomaly);

/// It needs only what result.json stores. Intended drops are no findings.
std::vector<Finding> findings_of(const RunReport& report);

/// Whether two lists of scopes can be about the same items. Two groups of one topic are not.
bool share_data(const std::vector<std::string>& one, const std::vector<std::string>& other);

/// The anomaly that says why the flow's pending items will not arrive; null if there is none.
const Anomaly* dead_end_of(const Flow& flow, const std::vector<Anomaly>& anomalies);

}  // namespace logquake::report
