// A share consumer's heartbeats, and the partitions that they assign to it. Source: K-SHR-1.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "models/client/cluster_client.h"
#include "models/groups/consumer_group.h"
#include "models/protocol/share_group_messages.h"

namespace logquake::kafka {

class ShareMembership {
 public:
  /// It notifies `changed` of a new assignment and of a fatal error.
  ShareMembership(ClusterClient& cluster, const ConsumerConfig& config,
                  std::vector<std::string> topics, sim::Signal& changed);

  /// Sends heartbeats until stop(). Blocks.
  void run();
  void stop();
  /// The member joins at its first poll, and leaves when it has not polled for too long.
  void on_poll();
  /// Blocks.
  void leave();

  const std::string& id() const { return id_; }
  const TopicIdPartitions& assigned() const { return assigned_; }
  const std::optional<Error>& fatal() const { return fatal_; }

 private:
  Outcome<ShareGroupHeartbeatResponse> send(const ShareGroupHeartbeatRequest& request);
  Duration heartbeat();

  ClusterClient& cluster_;
  const ConsumerConfig& config_;
  std::vector<std::string> topics_;
  sim::Signal& changed_;
  sim::Signal due_;
  std::string id_;
  std::int32_t epoch_ = 0;
  TopicIdPartitions assigned_;
  std::optional<sim::Address> coordinator_;
  std::optional<Instant> last_poll_;  // It is empty while the member stays out of its group.
  std::optional<Error> fatal_;
  bool is_confirmed_ = false;  // The last heartbeat got its response.
  bool is_stopped_ = false;
};

}  // namespace logquake::kafka
