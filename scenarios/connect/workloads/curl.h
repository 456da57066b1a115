// curl, as far as tutorials use it to talk to a Connect worker or a schema registry.
#pragma once

#include <optional>
#include <string>

#include "models/cluster.h"
#include "models/tools/tool.h"
#include "scenarios/connect/plan/curl_reader.h"

namespace logquake::scenario {

struct CurlAnswer : kafka::tools::ToolAnswer {
  bool is_refused = false;  // by a status from 400 on, whatever the exit code
};

/// Blocks for the answer.
CurlAnswer run_curl(sim::Node& node, const CurlCall& call, const ClusterSettings& cluster);

}  // namespace logquake::scenario
