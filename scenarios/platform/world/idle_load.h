// The parts of a load that achieved nothing, and why: a run with such a part proves nothing.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/common/progress.h"
#include "scenarios/connect/views/copy_work.h"
#include "scenarios/connect/views/obstacles.h"
#include "scenarios/kafka/views/cluster_view.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

/// A load at its end, with all that is known of it; lent for one call.
struct LoadAtEnd {
  using Clients = std::vector<std::shared_ptr<Progress>>;
  const KafkaPlan& plan;
  const ClusterView& view;
  const Obstacles& obstacles;
  const CopyWork& copies;
  const Clients& databases;  // empty where a StoreWorld reports on them
  const Clients& producers;
  const Clients& consumers;
  const Clients& terminals;
};

/// A line for each, with the reason in the system's own words.
std::vector<Phrase> idle_parts(const LoadAtEnd& load);

}  // namespace logquake::scenario
