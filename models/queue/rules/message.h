// What a publisher hands to an exchange.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/describe.h"
#include "sim/base/time.h"

namespace logquake::queue {

/// One line of the header x-death (S-QUE-11).
struct Death {
  std::string queue{};
  std::string reason{};  // "rejected", "expired", "maxlen", "delivery_limit"
  std::int64_t count = 1;
  LOGQUAKE_FIELDS(queue, reason, count);
};

struct Message {
  std::string exchange{};  // empty: the default exchange
  std::string routing_key{};
  std::string body{};
  std::map<std::string, std::string> headers{};
  bool is_persistent = true;
  std::int64_t priority = 0;
  std::optional<Duration> expiration{};
  std::vector<Death> deaths{};  // the last one first
  std::int64_t serial = 0;      // given by publish(), for those who follow it; no broker reads it
  LOGQUAKE_FIELDS(exchange, routing_key, body, headers, is_persistent, priority, expiration, deaths,
                  serial);
};

}  // namespace logquake::queue
