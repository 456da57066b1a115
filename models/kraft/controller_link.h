// A connection to a controller's listener, with one request at a time.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "models/protocol/ids.h"
#include "sim/node.h"

namespace logquake::kafka::kraft {

inline constexpr std::uint16_t controller_port = 9093;
/// controller.quorum.voters: the host of each.
using Voters = std::map<BrokerId, std::string>;

class ControllerLink {
 public:
  explicit ControllerLink(sim::Node& node) : node_(node) {}

  /// Blocks. Nothing if the connection fails or the time is over; the request may still arrive.
  template <class Response>
  std::optional<Response> call(const std::string& host, sim::Payload request, Duration timeout) {
    if (!connection_.is_open() || host != host_) {
      auto opened = node_.connect({host, controller_port}, timeout);
      if (!opened) return std::nullopt;
      connection_ = std::move(*opened);
      host_ = host;
    }
    if (connection_.send(std::move(request))) {
      if (const auto response = connection_.receive(timeout)) return *response->as<Response>();
    }
    connection_.close();
    return std::nullopt;
  }

 private:
  sim::Node& node_;
  std::string host_;
  sim::Connection connection_;
};

}  // namespace logquake::kafka::kraft
