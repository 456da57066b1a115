// The kit of what stands on a Kafka platform and beside it: Kafka Streams, RabbitMQ, schedulers and
// small services. Its scenarios may say all that those of the kit "kafka" do.
#pragma once

#include <memory>

#include "harness/scenario/catalog.h"
#include "harness/scenario/kit.h"
#include "scenarios/services/plan/apps_plan.h"
#include "scenarios/streams/plan/streams_plan.h"

namespace logquake::scenario {

/// What a program brings in C++, for scenario files to name.
struct OwnCode {
  NamedHandlers handlers{};
  NamedTopologies topologies{};
};

std::unique_ptr<Kit> services_kit(const OwnCode& code = {});

/// Returns a catalog with only that kit. It must outlive its scenarios.
Catalog catalog_with(const OwnCode& code);

}  // namespace logquake::scenario
