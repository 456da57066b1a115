#include "models/client/share_membership.h"

#include <utility>

#include "models/protocol/group_membership.h"
#include "models/protocol/uuid_text.h"

namespace logquake::kafka {

ShareMembership::ShareMembership(ClusterClient& cluster, const ConsumerConfig& config,
                                 std::vector<std::string> topics, sim::Signal& changed)
    : cluster_(cluster),
      config_(config),
      topics_(std::move(topics)),
      changed_(changed),
      due_(cluster.node(), "the next heartbeat") {
  auto& random = cluster.node().random();
  id_ = base64_of(Uuid{random.next(), random.next()});
}

void ShareMembership::run() {
  while (!is_stopped_ && !fatal_) {
    if (!last_poll_) {
      due_.wait();
    } else if (cluster_.node().now() - *last_poll_ > config_.max_poll_interval) {
      leave();
    } else {
      due_.wait(heartbeat());
    }
  }
}

void ShareMembership::stop() {
  is_stopped_ = true;
  due_.notify_all();
}

void ShareMembership::on_poll() {
  if (!std::exchange(last_poll_, cluster_.node().now())) due_.notify_all();
}

void ShareMembership::leave() {
  last_poll_.reset();
  assigned_.clear();
  if (std::exchange(epoch_, 0) > 0 && coordinator_)
    (void)send({config_.group_id, id_, leave_epoch});
}

Outcome<ShareGroupHeartbeatResponse> ShareMembership::send(
    const ShareGroupHeartbeatRequest& request) {
  if (!coordinator_) {
    const auto found = cluster_.call_any(FindCoordinatorRequest{config_.group_id});
    if (!found) return found.error();
    if (found->error_code != ErrorCode::none) return Error{found->error_code};
    coordinator_ = {found->host, static_cast<std::uint16_t>(found->port)};
  }
  const auto response =
      cluster_.coordinator(*coordinator_).call(request, config_.client.request_timeout);
  if (response && response->error_code == ErrorCode::none) return *response;
  if (!response || response->error_code == ErrorCode::not_coordinator ||
      response->error_code == ErrorCode::coordinator_not_available)
    coordinator_.reset();
  return response ? Error{response->error_code, response->error_message.value_or("")}
                  : client_error(response.error());
}

/// Returns the time until the next one.
Duration ShareMembership::heartbeat() {
  ShareGroupHeartbeatRequest request{config_.group_id, id_, epoch_};
  if (!std::exchange(is_confirmed_, false) || epoch_ == 0) request.subscribed_topic_names = topics_;
  const auto response = send(request);
  if (response.is(ErrorCode::fenced_member_epoch) || response.is(ErrorCode::unknown_member_id)) {
    epoch_ = 0;
    assigned_.clear();
  } else if (!response && !is_retriable(response.error().code)) {
    fatal_ = response.error();
    changed_.notify_all();
  }
  if (!response) return config_.client.retry_backoff;
  is_confirmed_ = true;
  epoch_ = response->member_epoch;
  if (response->assignment) {
    assigned_ = from_heartbeat_topics(response->assignment->topic_partitions);
    cluster_.request_refresh();
    changed_.notify_all();
  }
  return response->heartbeat_interval_ms * 1ms;
}

}  // namespace logquake::kafka
