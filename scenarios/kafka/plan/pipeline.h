// Topics, producers and consumer groups in the pipeline.
#pragma once

#include "scenarios/common/pipeline.h"
#include "scenarios/common/plan/kafka_plan.h"

namespace logquake::scenario {

void describe_workloads(const KafkaPlan& plan, Pipeline& pipeline);
/// Gives every topic its settings, so call it after the last link was added.
void describe_topics(const KafkaPlan& plan, Pipeline& pipeline);

/// Both add the client with its effective settings. `library` has the defaults.
void add_producer(Link& link, const kafka::Config& config, const std::vector<SettingPlace>& levels,
                  const std::string& library);
void add_consumer(Link& link, const kafka::Config& config, const std::vector<SettingPlace>& levels,
                  const std::string& library);

}  // namespace logquake::scenario
