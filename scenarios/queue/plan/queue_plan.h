// What a scenario says about RabbitMQ: [rabbitmq], [[exchange]], [[queue]], and the loads of type
// "publish" and "receive".
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "models/queue/client/channel.h"
#include "models/queue/server/server.h"
#include "scenarios/common/rhythm.h"

namespace logquake::scenario {

struct QueueClient {
  std::vector<std::string> nodes{};  // tried in turn
  Duration heartbeat = 60s;
  std::string table{};  // in the scenario: "workload.0"
};

struct PublishWorkload {
  QueueClient client{};
  Rhythm rhythm{};
  queue::Message message{};  // its routing key may have places for the round
  bool has_confirms = true;
  bool is_mandatory = false;
};

/// One consumer.
struct ReceiveWorkload {
  QueueClient client{};
  std::string queue{};
  queue::ConsumerOptions consumer{};
  Duration after{};
  Duration processing = 10ms;
  Ratio rejects{};
  bool requeues = true;
};

struct QueuePlan {
  queue::ServerSettings cluster{};
  std::vector<PublishWorkload> publishers{};
  std::vector<ReceiveWorkload> receivers{};
};

}  // namespace logquake::scenario
