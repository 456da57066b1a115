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

  /// Starts the brokers, and makes __consumer_offsets.
  void begin();
  /// With a replica on every broker. Not written to the transcript.
  void create_replicated(std::string_view name, std::int32_t partitions);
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
  /// Even turns end a broker, odd turns start it again. Under KRaft the first three rounds kill each node once, so one of them kills the active controller. Later rounds stop a broker cleanly.
  void fail_in_turn(int turn);

 private:
  void end(BrokerId broker, bool in_order);
  void start(BrokerId broker);
  void describe(BrokerId broker, const MetadataRequest& request);
  std::vector<BrokerId> draw_replicas(std::size_t count);
  std::size_t replicas_of(const TopicPartition& partition);
  bool are_all_up() const { return session_.live().size() == broker_count; }

  Session& session_;
  int topics_made_ = 0;
};

}  // namespace logquake::kafka::conformance
