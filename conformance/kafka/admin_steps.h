// Steps of an administrator, and the deaths of brokers. Each leaves the cluster at rest.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "conformance/kafka/session.h"

namespace logquake::kafka::conformance {

class AdminSteps {
 public:
  explicit AdminSteps(Session& session) : session_(session) {}

  /// Starts the brokers, and makes __consumer_offsets and the first topics.
  void begin();
  void describe();
  void create_topic();
  /// The name of one that is gone now.
  std::optional<std::string> delete_topic();
  void grow_topic();
  void change_settings();
  void elect();
  void move();
  /// Kills or stops a broker; starts the one that is down instead, if there is one.
  void end_or_start_broker();

 private:
  std::vector<BrokerId> draw_replicas(std::size_t count);
  std::size_t replicas_of(const TopicPartition& partition);
  bool are_all_up() const { return session_.live().size() == broker_count; }

  Session& session_;
  int topics_made_ = 0;
};

}  // namespace logquake::kafka::conformance
