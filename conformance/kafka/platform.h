// Three brokers, real or simulated, as the player meets them: bytes in, bytes out.
#pragma once

#include <memory>
#include <optional>
#include <string_view>

#include "models/protocol/ids.h"
#include "sim/base/bytes.h"
#include "sim/base/time.h"

namespace logquake::kafka::conformance {

inline constexpr int broker_count = 3;

/// One connection. Frames are without their length.
class Link {
 public:
  virtual ~Link() = default;
  virtual void send(const Bytes& frame) = 0;
  /// Nothing where the broker has closed, or says nothing for a minute.
  virtual std::optional<Bytes> receive() = 0;
  /// Whether that would return at once.
  virtual bool has_answer() = 0;
};

class Platform {
 public:
  virtual ~Platform() = default;
  /// Null where nobody listens.
  virtual std::unique_ptr<Link> dial(BrokerId broker) = 0;
  virtual void wait(Duration length) = 0;
  /// As kill -9, and as kill, do it. Each returns when the process has ended.
  virtual void kill(BrokerId broker) = 0;
  virtual void stop(BrokerId broker) = 0;
  /// Returns at once.
  virtual void start(BrokerId broker) = 0;
};

}  // namespace logquake::kafka::conformance
