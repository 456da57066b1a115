// Steps of share groups (KIP-932).
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "conformance/kafka/session.h"
#include "models/protocol/share_fetch.h"

namespace logquake::kafka::conformance {

class ShareSteps {
 public:
  explicit ShareSteps(Session& session) : session_(session) {}

  /// Creates the groups, once the topics exist.
  void begin();
  /// Has each leader load the groups' states, which a real one does in the background.
  void await_leaders();

  void produce();
  void fetch();
  void acknowledge();
  void heartbeat();
  void describe();

 private:
  /// It reads one partition, because a real broker serves several in no fixed order.
  struct Member {
    std::string group;
    std::string id;
    TopicPartition partition;
    int lane = 0;
    std::map<BrokerId, std::int32_t> session_epochs{};
    std::set<std::int64_t> held{};
    std::int32_t epoch = 0;
  };

  Member& any_member();
  void append(const TopicPartition& partition, std::int64_t count);
  std::vector<AcknowledgementBatch> draw_acknowledgements(Member& member);
  void fetch_as(Member& member, ShareFetchRequest request,
                std::vector<AcknowledgementBatch> batches);
  template <class Request>
  Request::Response exchange(Member& member, Request request,
                             std::vector<AcknowledgementBatch> batches);

  Session& session_;
  std::map<std::string, Uuid> topic_ids_;
  std::vector<Member> members_;
  std::vector<Member> keepers_;  // Their sessions keep the states loaded.
};

}  // namespace logquake::kafka::conformance
