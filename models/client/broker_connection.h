// A client's connection to one broker: a Channel that follows the rules of ConnectionStates.
#pragma once

#include <cstdint>
#include <functional>
#include <utility>
#include <vector>

#include "models/client/config.h"
#include "models/client/connection_states.h"
#include "models/protocol/channel.h"
#include "models/protocol/produce.h"
#include "sim/node.h"
#include "sim/schedule/sync.h"

namespace logquake::kafka {

/// Several tasks may use one connection. Its errors are those of Channel.
class BrokerConnection {
 public:
  /// All connections of one client share this.
  struct Shared {
    sim::Node& node;
    const ClientConfig& config;
    ConnectionStates states;
    sim::Signal attempt_ended;
    std::function<void(bool has_timed_out)> on_disconnect;
  };

  BrokerConnection(Shared& shared, const sim::Address& address);

  ConnectionStates::Index index() const { return index_; }
  Instant next_attempt() const { return shared_.states.next_attempt(index_); }
  /// Reports a disconnect if the broker has closed or reset the connection, even an idle one.
  bool check_ready(bool has_timed_out = false);
  bool is_connecting() const;
  bool is_idle() const { return shared_.states.is_idle(index_); }

  /// Blocks until the broker has answered ApiVersions. During the back-off it fails at once.
  Status connect();

  /// Connects, sends the request and blocks for its response. It waits for the back-off after a
  /// lost connection, but not for that after a failed attempt.
  template <class Request>
  Result<typename Request::Response> call(Request request, Duration timeout) {
    if (auto connected = connect_after_backoff(); !connected) return connected.error();
    const auto id = send_in(-1, std::move(request));
    if (!id) return id.error();
    return await<typename Request::Response>(*id, timeout);
  }

  /// The connection must be ready. Version -1 is the newest. await() follows for each id.
  template <class Request>
  Result<CorrelationId> send_in(std::int16_t version, Request request) {
    for (auto& each : std::exchange(buffered_, {})) (void)channel_.send_unanswered(std::move(each));
    shared_.states.on_request_sent(index_);
    auto id = channel_.send_in(version, std::move(request));
    if (!id) {
      shared_.states.on_request_ended(index_);
      check_ready();
    }
    return id;
  }

  /// Sends a request with acks=0. The connection must be ready.
  Status send_unanswered(ProduceRequest request);

  template <class Response>
  Result<Response> await(CorrelationId id, Duration timeout) {
    auto response = channel_.await<Response>(id, timeout);
    shared_.states.on_request_ended(index_);
    if (!response) check_ready(response.is(logquake::ErrorCode::timed_out));
    return response;
  }

 private:
  Status connect_after_backoff();
  Status shake_hands();
  bool loses_next_write() const;
  void disconnect(logquake::Error why, bool has_timed_out = false);

  Shared& shared_;
  ConnectionStates::Index index_;
  Channel channel_;
  logquake::Error last_failure_;
  bool was_last_attempt_ok_ = false;
  bool has_sent_unanswered_ = false;      // on this connection
  std::vector<ProduceRequest> buffered_;  // with acks=0
};

}  // namespace logquake::kafka
