// The background thread of a consumer with group.protocol=consumer: it joins, sends heartbeats and receives
// assignments, which poll() takes up. Source: K-CON-15 to K-CON-18.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "models/client/group_membership.h"
#include "models/groups/server_assignors.h"

namespace logquake::kafka {

class ConsumerHeartbeat {
 public:
  /// All arguments must outlive it. `changed` is notified when poll() has something to do.
  ConsumerHeartbeat(ClusterClient& cluster, const ConsumerConfig& config, GroupMembership& group,
                    sim::Signal& changed);

  /// Sends heartbeats until close(), and calls `on_wake` before each. Blocks.
  void run(const std::function<void()>& on_wake);
  void close();

  /// The application polls with this subscription. Joins if needed, unless is_lost().
  void on_poll(const std::set<std::string>& topics, const std::string& regex);
  /// Blocks for at most `timeout`. False if the coordinator may still have the member.
  bool leave(Duration timeout);

  /// The member was fenced or has left. It joins again only after release().
  bool is_lost() const { return phase_ == Phase::lost; }
  /// The application owns nothing any more.
  void release();
  const std::optional<Error>& fatal() const { return fatal_; }

  /// The latest assignment; nothing while the consumer is no member.
  const std::optional<TopicIdPartitions>& target() const { return target_; }
  /// What the application has taken up; nothing before its first assignment.
  using Owned = std::map<TopicIdPartition, TopicPartition>;
  const std::optional<Owned>& owned() const { return owned_; }
  /// Reports it to the coordinator at once.
  void acknowledge(Owned owned);

 private:
  enum class Phase : std::uint8_t { idle, member, lost, closed };

  bool reach_coordinator();
  ConsumerGroupHeartbeatRequest full_request() const;
  void heartbeat();
  Outcome<ConsumerGroupHeartbeatResponse> send(const ConsumerGroupHeartbeatRequest& request,
                                               Duration timeout);
  void lose(std::optional<Error> fatal = {});
  void send_now();

  sim::Node& node_;
  const ConsumerConfig& config_;
  GroupMembership& group_;
  sim::Signal& changed_;
  sim::Signal due_;
  Phase phase_ = Phase::idle;
  std::int64_t losses_ = 0;  // tells responses to an earlier membership apart
  std::set<std::string> topics_;
  std::string regex_;
  std::optional<TopicIdPartitions> target_;
  std::optional<Owned> owned_;
  std::optional<ConsumerGroupHeartbeatRequest> confirmed_;  // what the coordinator knows
  std::optional<Error> fatal_;
  bool is_supported_ = false;
  bool has_abandoned_a_request_ = false;
  Instant last_poll_{};
  Instant next_heartbeat_{};
};

}  // namespace logquake::kafka
