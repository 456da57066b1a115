// What the ledger's flows mean for the verdict of a run.
#pragma once

#include <string_view>
#include <vector>

#include "harness/scenario/checker.h"
#include "harness/scenario/kit.h"
#include "reports/flow.h"

namespace logquake::scenario {

/// The checker that findings about flows are reported under.
inline constexpr std::string_view ledger_checker = "ledger";

/// A harm that `bans` forbid is a violation. The run is unknown where columns do not add up, where
/// no setting or fault explains a harm, and where a ban covers nothing that was followed to its end.
void judge_flows(const std::vector<report::Flow>& flows, const Bans& bans, Findings& findings);

/// For `--forbid gaps`: adds what the result does not cover to `doubts`. False if there is nothing.
bool add_gaps(const report::RunReport& report, std::vector<std::string>& doubts);

void judge_outages(std::vector<Outage> outages, bool has_liveness_outage, Findings& findings);

}  // namespace logquake::scenario
