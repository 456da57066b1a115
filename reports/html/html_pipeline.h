// Draws the pipeline with HTML alone, so that names wrap and it turns downward on a phone.
#pragma once

#include <string>
#include <vector>

#include "reports/flow.h"
#include "reports/pipeline_view.h"

namespace logquake::report {

/// With the counts of `flows` on the arrows, and the settings below. Empty without parts.
std::string pipeline_html(const PipelineView& pipeline, const std::vector<Flow>& flows);

}  // namespace logquake::report
