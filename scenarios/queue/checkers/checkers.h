// The promises of RabbitMQ's queues, and the losses that each kind allows.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "harness/scenario/checker.h"
#include "models/queue/facts.h"
#include "models/queue/rules/definitions.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/common/nodes.h"
#include "scenarios/queue/views/message_moves.h"

namespace logquake::scenario {

CheckerFactory confirmed_messages_survive(queue::Definitions definitions);  // S-INV-30, S-INV-33
CheckerFactory deliveries_are_orderly(queue::Definitions definitions);      // S-INV-31, 32, 34, 35
CheckerFactory queue_against_log(std::string queue, std::string topic);     // S-INV-36

}  // namespace logquake::scenario
