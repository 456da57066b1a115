// The client settings and the commit order that a user's program showed in its requests.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/base/fields.h"

namespace logquake::report {

struct SeenProducer {
  std::string topic{};
  std::string acks{};  // "all", "1" or "0"
  bool idempotent = false;
  bool transactional = false;
  bool operator==(const SeenProducer&) const = default;
  LOGQUAKE_FIELDS(topic, acks, idempotent, transactional);
};

struct SeenConsumer {
  std::string group{};  // empty for partitions that the program reads without one
  std::vector<std::string> topics{};
  std::int64_t session_timeout_ms = 0;  // 0 where the client sends none
  std::string isolation_level{};        // empty before the first fetch
  /// "after-write", "before-write", "mixed", "in-transaction", "none" (it never committed), or
  /// "unknown" (no write could be related to a commit).
  std::string commit_order{};
  std::int64_t commits_after_write = 0;
  std::int64_t commits_before_write = 0;
  LOGQUAKE_FIELDS(group, topics, session_timeout_ms, isolation_level, commit_order,
                  commits_after_write, commits_before_write);
};

struct SeenProgram {
  std::string name{};
  std::vector<SeenConsumer> consumers{};
  std::vector<SeenProducer> producers{};
  LOGQUAKE_FIELDS(name, consumers, producers);
};

/// A sentence for each consumer and producer: "billing sends to invoices with acks=all".
std::vector<std::string> seen_lines(const std::vector<SeenProgram>& programs);

}  // namespace logquake::report
