// What the tasks of one instance of a service share.
#pragma once

#include <optional>

#include "models/client/producer.h"
#include "models/scheduling/connection_pool.h"
#include "models/services/event_stream.h"
#include "models/services/http.h"
#include "models/services/service.h"

namespace logquake::services {

/// Defects; right as they stand.
struct ServiceMistakes {
  bool calls_no_handler = false;
  bool commits_first = false;
  bool autocommits = false;
  bool deletes_before_sending = false;
  bool replay_skips = false;
  bool commits_offsets_apart = false;
};

struct ServiceInstance {
  sim::Node& node;
  const Service& service;
  Surroundings& surroundings;
  ServiceMistakes mistakes;
  LoadBalancer balancer;
  EventStreams events;
  std::optional<scheduling::ConnectionPool> pool{};
  std::optional<kafka::Producer> producer{};
};

}  // namespace logquake::services
