// What a KIP-848 group must answer and store, given its heartbeats. Source: K-GRP-41 to K-GRP-50.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "models/broker/consumer_group_facts.h"
#include "models/broker/coordinator/consumer_group_records.h"
#include "models/broker/group_facts.h"
#include "models/protocol/ids.h"
#include "scenarios/kafka/checkers/precondition.h"
#include "sim/payload.h"

namespace logquake::scenario {

class ExpectedConsumerGroup {
 public:
  using TopicNames = std::map<kafka::Uuid, std::string>;

  /// `values` is all that the log says about the group, up to the offset `at`.
  void on_stored(const kafka::ConsumerGroupValues& values, kafka::Offset at);
  void on_update(const kafka::ConsumerGroupUpdated& fact, const Preconditions& step);
  void on_removed(const kafka::GroupMemberRemoved& fact, const Preconditions& step);
  /// It is deleted, or a classic group again.
  void end();
  void on_request(const sim::Payload& request, const Preconditions& step);
  void on_response(const sim::Payload& request, const sim::Payload& response,
                   kafka::Offset high_watermark, const TopicNames& names,
                   const Preconditions& step);

 private:
  using Update = std::shared_ptr<const kafka::ConsumerGroupUpdated>;
  using Partitions = std::set<kafka::TopicPartition>;
  struct Open {
    Instant at{};
    Update before{};
    Update after{};
    std::size_t version = 0;        // of `after` in summaries_
    std::int32_t missed_epoch = 0;  // the member's epoch before its latest response
  };
  struct Session {
    Instant renewed{};  // certainly
    Instant named{};    // in any request
    std::int32_t missed_epoch = 0;
  };

  static void check_heartbeat(const Open& open, const kafka::ConsumerGroupHeartbeatRequest& request,
                              const kafka::ConsumerGroupHeartbeatResponse& response,
                              const TopicNames& names, const Preconditions& step);
  static void check_reconciled(const kafka::ConsumerShare& before,
                               const kafka::ConsumerShare& after,
                               const kafka::ConsumerGroupUpdated& group, const Partitions& owned,
                               const Preconditions& step);
  void check_replicated(const Open& open, kafka::Offset high_watermark, const Preconditions& step);

  Update state_;
  std::vector<std::string> summaries_;           // of its states in memory
  std::map<kafka::Offset, std::string> stored_;  // the same in the log; empty after tombstones
  std::map<const sim::Payload*, Open> open_;
  const sim::Payload* handling_ = nullptr;
  std::map<std::string, Session> sessions_;
  std::optional<Instant> assigned_at_;
  bool has_lost_member_ = false;
  MissedTimer timer_;
};

}  // namespace logquake::scenario
