// What a classic group must be, given its requests and its log. Source: K-GRP-1 to K-GRP-18, K-API-8.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "models/broker/group_facts.h"
#include "models/groups/group.h"
#include "scenarios/kafka/checkers/precondition.h"
#include "sim/payload.h"

namespace logquake::scenario {

class ExpectedClassicGroup {
 public:
  void load(const kafka::GroupSnapshot& stored, Instant now);
  void on_record(const kafka::GroupSnapshot& stored, kafka::Offset offset) {
    records_[offset] = stored;
  }
  void on_request(const sim::Payload& request, const Preconditions& step);
  void on_response(const sim::Payload& request, const sim::Payload& response,
                   kafka::Offset high_watermark, const Preconditions& step);
  void on_joined(const std::string& id, const Preconditions& step);
  void on_replaced(const kafka::GroupMemberReplaced& fact, const Preconditions& step);
  void on_removed(const kafka::GroupMemberRemoved& fact, const Preconditions& step);
  void on_state(const kafka::GroupStateChanged& fact, kafka::Offset high_watermark,
                const Preconditions& step);
  /// False once the requests no longer determine the group.
  bool is_known() const { return is_known_; }

 private:
  using State = kafka::GroupState;
  using Request = const sim::Payload*;
  struct Member {
    kafka::StoredMember about{};
    Request join = nullptr;  // parked
    Request sync = nullptr;
    Instant renewed{};  // its session, certainly
    Instant named{};    // in any request or response
    bool is_new = false;
    bool has_synced = true;
    std::optional<kafka::StoredMember> replaced{};  // its static predecessor
  };
  /// What the response to an open request must say.
  struct Expected {
    std::string member{};
    kafka::ErrorCode error{};
    std::optional<kafka::JoinGroupResponse> joined{};
    std::optional<Bytes> assignment{};
    bool is_replacement = false;
    bool may_be_early = false;  // the write of a replacement answers whichever join is parked
  };

  Member* identify(Expected& expected, const std::string& id, const kafka::InstanceId& instance,
                   kafka::Generation generation, Instant now);
  void join(const kafka::JoinGroupRequest& request, Request key, Instant now);
  void sync(const kafka::SyncGroupRequest& request, Request key, Instant now);
  void check_joined(const Expected& expected, Request key, const kafka::JoinGroupResponse& response,
                    kafka::Offset high_watermark, const Preconditions& step);
  void complete_join(const kafka::GroupStateChanged& fact, const Preconditions& step);
  void complete_sync(kafka::Offset high_watermark, const Preconditions& step);
  void check_timers(const Preconditions& step);
  kafka::JoinGroupResponse generation_for(const std::string& id) const;
  bool matches(const kafka::GroupSnapshot& stored) const;

  bool is_known_ = true;
  State state_ = State::empty;
  kafka::Generation generation_{0};
  std::string leader_;
  std::map<std::string, Member> members_;
  std::set<std::string> reserved_ids_;
  std::optional<Member> entering_;  // from the JoinGroup that is being handled
  std::map<Request, Expected> open_;
  std::optional<std::vector<kafka::SyncGroupAssignment>> proposed_;  // by the leader
  std::map<kafka::Offset, kafka::GroupSnapshot> records_;
  bool must_rebalance_ = false;
  bool was_empty_ = false;  // before this phase
  Instant phase_began_{};
  Duration phase_timeout_{};
  Duration longest_timeout_{};  // of any member so far
  MissedTimer timer_;
};

}  // namespace logquake::scenario
