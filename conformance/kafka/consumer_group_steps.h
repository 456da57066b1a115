// Steps of groups with the consumer protocol of KIP-848.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "conformance/kafka/session.h"
#include "models/protocol/consumer_group_messages.h"

namespace logquake::kafka::conformance {

class ConsumerGroupSteps {
 public:
  explicit ConsumerGroupSteps(Session& session) : session_(session) {}

  /// A member joins, acknowledges, changes its subscription or leaves. Some responses get lost.
  void heartbeat();
  void commit();
  void describe();

 private:
  struct Member {
    std::string group;
    std::string id;
    std::optional<std::string> instance{};
    std::int32_t epoch = 0;
    std::vector<HeartbeatTopic> owned{};
  };

  Member& any_member();
  BrokerId broker_for(const Member& member);
  std::int32_t epoch_claimed_by(const Member& member);
  std::vector<std::string> draw_topics();

  Session& session_;
  std::map<std::string, Member> members_;
};

}  // namespace logquake::kafka::conformance
