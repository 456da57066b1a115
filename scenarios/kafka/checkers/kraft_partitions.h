// The rules for the partition records in a batch of the KRaft controller.
#pragma once

#include "harness/scenario/checker.h"
#include "models/broker/kraft/steps.h"

namespace logquake::kafka::kraft::checks {

/// Applies a batch without MetadataState::apply(), which is under test.
void replay(MetadataState& state, const MetadataBatch& batch);

/// Checks the records one by one, and applies the batch to `state`. `request` is empty for a timer.
void check_partition_records(MetadataState& state, const ControllerDecided& decided,
                             const sim::Payload& request, scenario::Findings& findings);

}  // namespace logquake::kafka::kraft::checks
