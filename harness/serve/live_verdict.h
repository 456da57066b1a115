// The verdict that the live page shows, as JSON: provisional during a session, final after it.
#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "harness/run/stage.h"
#include "harness/serve/forked_query.h"
#include "reports/run_report.h"

namespace logquake::scenario {

/// Never "passed": some invariants can only be checked after healing.
std::string provisional_verdict_json(const report::RunReport& so_far);
std::string final_verdict_json(const report::RunReport& report);

class LiveVerdict {
 public:
  explicit LiveVerdict(const Stage& stage);

  /// Starts a new check, unless the last one is recent or still running.
  void request();
  /// Takes the result of a check that has finished.
  void collect();
  const std::string& json() const { return json_; }

 private:
  const Stage& stage_;
  std::string json_;
  std::optional<ForkedQuery> query_;
  std::chrono::steady_clock::time_point started_;
  std::chrono::steady_clock::time_point next_;
};

}  // namespace logquake::scenario
