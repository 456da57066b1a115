// Whether the cluster would make the topics that the scenario needs: tried before any run.
#pragma once

#include "harness/document/problems.h"
#include "harness/document/value.h"
#include "scenarios/common/plan/kafka_plan.h"

namespace logquake::scenario {

/// Tells which [[topic]] the brokers would refuse, and which groups they could never serve.
/// `document` has the places.
void rehearse_topics(const KafkaPlan& plan, const Value& document, Problems& problems);

}  // namespace logquake::scenario
