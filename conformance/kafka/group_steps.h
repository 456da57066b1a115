// Steps of consumer groups: members that come and go, commit, and ask out of turn.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "conformance/kafka/session.h"
#include "models/protocol/group_membership.h"

namespace logquake::kafka::conformance {

class GroupSteps {
 public:
  explicit GroupSteps(Session& session) : session_(session) {}

  /// Somebody comes, goes, or asks anew; the rebalance is played to its end, with other steps of the
  /// group in each of its states.
  void change_members();
  /// A heartbeat, a commit, or a question; also with wrong names and generations.
  void ask();
  /// Deletes a group, or offsets of it.
  void remove();
  /// Waits until no group has offsets of the topic.
  void await_forgetting(const std::string& topic);

 private:
  struct Member {
    int lane = 0;
    JoinGroupRequest request;  // as it joins, with the id that it has
  };
  struct Group {
    std::string name;
    Generation generation{0};
    std::string protocol;
    std::vector<Member> members;  // the leader first
  };

  Group& any_group();
  BrokerId coordinator_of(const Group& group);
  BrokerId broker_for(const Group& group);
  std::string state_of(const Group& group);
  std::vector<JoinGroupProtocol> draw_protocols();
  JoinGroupResponse take_join(const Asked& asked, Member& member);

  void come(Group& group);
  void go(Group& group);
  void join_again(Group& group);
  /// Sends the member's request, and goes on as the answer, or its staying away, demands.
  void join(Group& group, std::size_t member);
  /// `waiting`: who has asked to join already.
  void rebalance(Group& group, std::map<std::size_t, Asked> waiting);
  void share_out(Group& group);

  void ask(Group& group);
  void ask_as_member(Group& group);
  void ask_as_anybody(Group& group);

  Session& session_;
  std::map<std::string, Group> groups_;
  int ids_given_ = 0;
};

}  // namespace logquake::kafka::conformance
