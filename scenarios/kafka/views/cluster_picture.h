// Draws the roles of brokers and controllers, the KRaft quorum, and the sends of each producer.
#pragma once

#include <memory>
#include <set>
#include <string>

#include "harness/picture/picture_source.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/kafka/views/cluster_view.h"

namespace logquake::scenario {

/// The arguments of both functions must outlive the result.
std::unique_ptr<PictureSource> cluster_picture(const KafkaPlan& plan, const ClusterView& cluster);
std::unique_ptr<PictureSource> producer_picture(const std::set<std::string>& internal_topics);

}  // namespace logquake::scenario
