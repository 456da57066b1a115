// Real brokers on the loopback interface. Their processes are those of `record`, which reads what is
// to be done to them from this program's output, and answers with a line when it is done.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "conformance/kafka/platform.h"

namespace logquake::kafka::conformance {

class SocketPlatform : public Platform {
 public:
  /// That of broker 1 first.
  explicit SocketPlatform(std::vector<std::uint16_t> ports) : ports_(std::move(ports)) {}

  std::unique_ptr<Link> dial(BrokerId broker) override;
  void wait(Duration length) override;
  void kill(BrokerId broker) override { order("kill", broker); }
  void stop(BrokerId broker) override { order("stop", broker); }
  void start(BrokerId broker) override { order("start", broker); }

 private:
  static void order(std::string_view deed, BrokerId broker);
  std::vector<std::uint16_t> ports_;
};

}  // namespace logquake::kafka::conformance
