// The pipeline for users: each setting with its origin.
#pragma once

#include "harness/document/value.h"
#include "reports/pipeline_view.h"
#include "scenarios/common/pipeline.h"

namespace logquake::scenario {

report::PipelineView view_of(const Pipeline& pipeline, const Value& document);

}  // namespace logquake::scenario
