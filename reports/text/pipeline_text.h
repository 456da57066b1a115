// The pipeline in a terminal.
#pragma once

#include <string>
#include <string_view>

#include "reports/pipeline_view.h"

namespace logquake::report {

/// A line for each part with its neighbours, and its settings below. Empty without parts.
std::string pipeline_text(const PipelineView& pipeline);

/// "guessed" or "not simulated"; empty for other parts.
std::string_view state_of(const PipelinePart& part);
std::string origin_text(const ShownSetting& setting);

}  // namespace logquake::report
