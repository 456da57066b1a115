// Checkers that know no model: a scenario file says which facts its promise is about. Each has a
// source beside this file and a row in common_checkers.cc.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "harness/scenario/checker.h"
#include "harness/scenario/choice.h"
#include "harness/scenario/fact_filter.h"
#include "sim/base/time.h"

namespace logquake::scenario {

struct GoesOnPromise {
  FactFilter fact;
  Duration gap = 10s;  // the longest time without one
  Duration from{};     // since the load began
};
/// While the load runs, facts come again and again. A load that was too short to tell is in doubt.
CheckerFactory goes_on(GoesOnPromise promise);

struct FollowsPromise {
  FactFilter fact;
  FactFilter after;
  Duration within = 10s;
};
/// Whenever something happens, something else happens soon. Where nothing happened that it could
/// follow, the run is in doubt.
CheckerFactory follows(FollowsPromise promise);

struct CountsPromise {
  FactFilter fact;
  std::vector<std::string> distinct;  // fields; empty: each fact counts
  std::optional<std::int64_t> least;
  std::optional<std::int64_t> most;
  std::string called{};  // in reports: "records read"
};
/// From the load's beginning to the end of the run so many facts are stated, or so many different
/// values.
CheckerFactory counts(CountsPromise promise);

/// What `checker = "..."` may name in the scenarios of every kit.
std::vector<Choice> common_checkers();
/// One [[expect]] with one of them. A kind of fact that is not among `fact_kinds` is a problem.
std::optional<CheckerFactory> read_common_checker(const std::string& name, TableReader& parameters,
                                                  const std::vector<std::string>& fact_kinds);

}  // namespace logquake::scenario
