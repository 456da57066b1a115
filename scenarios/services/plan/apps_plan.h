// What a scenario says about services: [[service]], [discovery], the loads of type "requests" and
// "devices", and what is audited in the end.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/services/service.h"
#include "scenarios/common/rhythm.h"

namespace logquake::scenario {

struct RequestsWorkload {
  Rhythm rhythm{};
  std::string service{};
  services::HttpRequest request{};  // its fields may have places for the round
  services::CallOptions options{};
};

/// One device.
struct DeviceWorkload {
  std::string audience{};
  std::string service{};  // whose events it listens to; empty: those of the push service
  Duration open{};        // zero: all the time
  Duration closed = 5s;
  bool is_behind_proxy = false;  // which answers 503 for an instance that is down
  bool reopens = true;           // the page makes a new EventSource when the browser has given up
};

/// What the auditor reads when all has come to rest: a query's rows, or of each record of a topic its
/// key and one field.
struct AuditSource {
  database::ConnectionSettings database{};
  std::string query{};
  std::string topic{};
  std::string field{};

  std::string name() const {
    return topic.empty() ? database.database + ": " + query
                         : "the events of " + topic + ", by " + field;
  }
};

struct AppsPlan {
  std::vector<services::Service> services{};
  std::optional<services::DiscoverySettings> discovery{};
  bool has_push = false;
  std::vector<RequestsWorkload> requests{};
  std::vector<DeviceWorkload> devices{};
  std::vector<AuditSource> audits{};
  std::string bootstrap_servers{};
  std::set<std::pair<std::string, std::string>> sent_topics{};  // by service, as its scripts say

  /// Null where there is none of that name.
  const services::Service* service(std::string_view name) const;
};

/// Handlers that a program has written in C++, by the names that `handler` may then give.
using NamedHandlers = std::map<std::string, services::Handler>;

}  // namespace logquake::scenario
