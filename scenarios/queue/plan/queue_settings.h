// The typed settings of RabbitMQ's nodes, queues and clients, named as the scenario's keys.
#pragma once

#include <vector>

#include "scenarios/common/typed_setting.h"
#include "scenarios/queue/plan/queue_plan.h"

namespace logquake::scenario {

std::vector<TypedSetting> rabbit_settings(const queue::ServerSettings& cluster);
std::vector<TypedSetting> rabbit_settings(const queue::QueueSpec& spec);
std::vector<TypedSetting> rabbit_settings(const PublishWorkload& load);
std::vector<TypedSetting> rabbit_settings(const ReceiveWorkload& load);

}  // namespace logquake::scenario
