#include "models/client/broker_connection.h"

#include "models/client/library_behaviour.h"
#include "models/protocol/api_versions.h"
#include "sim/base/format.h"

namespace logquake::kafka {

using ConnectionState = ConnectionStates::State;

// The channel needs no back-off of its own.
BrokerConnection::BrokerConnection(Shared& shared, const sim::Address& address)
    : shared_(shared),
      index_(shared.states.add()),
      channel_(shared.node, {.address = address,
                             .client_id = shared.config.client_id,
                             .reconnect_backoff = {},
                             .reconnect_backoff_max = {}}) {}

bool BrokerConnection::check_ready(bool has_timed_out) {
  if (shared_.states.state(index_) != ConnectionState::ready) return false;
  if (channel_.is_connected() && (!channel_.has_peer_closed() || loses_next_write())) return true;
  // After a reset, responses that had arrived can still be read.
  if (channel_.has_peer_closed()) channel_.close();
  disconnect({logquake::ErrorCode::connection_reset,
              format("the connection to {} was lost", channel_.address())},
             has_timed_out);
  return false;
}

Status BrokerConnection::send_unanswered(ProduceRequest request) {
  if (loses_next_write()) {
    channel_.close();
    return {};
  }
  has_sent_unanswered_ = true;
  if (shared_.config.library->buffers_unanswered_requests) {
    buffered_.push_back(std::move(request));
    return {};
  }
  auto sent = channel_.send_unanswered(std::move(request));
  if (!sent) check_ready();
  return sent;
}

bool BrokerConnection::loses_next_write() const {
  return has_sent_unanswered_ && shared_.config.library->misses_closed_connections &&
         channel_.has_peer_closed();
}

bool BrokerConnection::is_connecting() const {
  const auto state = shared_.states.state(index_);
  return state == ConnectionState::connecting || state == ConnectionState::checking_versions;
}

Status BrokerConnection::connect() {
  if (is_connecting()) {
    shared_.attempt_ended.wait_until([this] { return !is_connecting(); });
    return check_ready() ? Status() : last_failure_;
  }
  if (check_ready()) return {};
  if (!shared_.states.can_connect(index_, shared_.node.now())) return last_failure_;
  const auto done = shake_hands();
  was_last_attempt_ok_ = done.ok();
  if (!done) disconnect(done.error());
  shared_.attempt_ended.notify_all();
  return done;
}

Status BrokerConnection::connect_after_backoff() {
  if (check_ready()) return {};
  if (const auto now = shared_.node.now(); was_last_attempt_ok_ && now < next_attempt())
    shared_.node.sleep_for(next_attempt() - now);
  return connect();
}

// A frozen broker's kernel completes the TCP handshake, so only ApiVersions shows that it runs.
Status BrokerConnection::shake_hands() {
  const auto timeout = shared_.states.on_connecting(index_, shared_.node.now());
  if (auto connected = channel_.connect(timeout); !connected) return connected;
  shared_.states.on_connected(index_);
  if (shared_.config.library->asks_api_versions) {
    const auto versions =
        channel_.call(ApiVersionsRequest{"logquake", "1"}, shared_.config.request_timeout);
    if (!versions) return versions.error();
    if (versions->error_code != ErrorCode::none) {
      channel_.close();
      return logquake::Error{logquake::ErrorCode::closed,
                             format("ApiVersions: {}", name_of(versions->error_code))};
    }
  }
  shared_.states.on_ready(index_);
  return {};
}

void BrokerConnection::disconnect(logquake::Error why, bool has_timed_out) {
  has_sent_unanswered_ = false;
  buffered_.clear();
  last_failure_ = std::move(why);
  shared_.states.on_disconnected(index_, shared_.node.now());
  shared_.on_disconnect(has_timed_out);
}

}  // namespace logquake::kafka
