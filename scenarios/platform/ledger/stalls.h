// Long waits of data, each under its name: a standstill, a stalled partition, or a growing lag.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "harness/scenario/kit.h"
#include "scenarios/kafka/views/client_troubles.h"

namespace logquake::scenario::ledger {

struct StallSources {
  const ClientTroubles& troubles;
  Instant end;  // a stall that lasts until then needs a cause
  /// The first error of that link during the stall, or null.
  std::function<const report::LinkStatus*(const std::string&, const report::StallPeriod&)>
      error_of{};
  /// May give the stall of a flow from a table another cause.
  std::function<void(Outage&)> explain_table{};
};

std::vector<Outage> long_stalls(const std::vector<report::Timing>& timings,
                                const StallSources& sources);

}  // namespace logquake::scenario::ledger
