// A KIP-848 consumer group as a pure state machine. The coordinator stores data() after each input, and answers
// once that is replicated. Source: K-GRP-41 to K-GRP-56.
#pragma once

#include <limits>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/groups/group.h"
#include "models/groups/group_topics.h"
#include "models/groups/server_assignors.h"

namespace logquake::kafka {

struct ConsumerGroupRules {
  Duration session_timeout = 45s;
  Duration heartbeat_interval = 5s;
  Duration assignment_interval = 1s;  // K-GRP-45
  std::int32_t max_size = std::numeric_limits<std::int32_t>::max();
  /// Injected bugs.
  struct Mistakes {
    bool extras_go_first = false;
    bool refuses_rejoins = false;
    bool ignores_regex_topics = false;
    bool assigns_unrevoked = false;
  } mistakes{};
};

struct ClassicMemberMetadata {
  std::int32_t session_timeout_ms = 0;
  std::vector<JoinGroupProtocol> protocols{};
  bool operator==(const ClassicMemberMetadata&) const = default;
  LOGQUAKE_FIELDS(session_timeout_ms, protocols);
};

/// What a member has told the coordinator, in the layout of ConsumerGroupMemberMetadataValue.
struct ConsumerMetadata {
  InstanceId instance_id{};
  std::optional<std::string> rack_id{};
  std::string client_id{};
  std::string client_host{};
  std::vector<std::string> topics{};
  std::string regex{};
  std::int32_t rebalance_timeout_ms = -1;
  std::optional<std::string> assignor{};
  std::optional<ClassicMemberMetadata> classic{};  // if it uses JoinGroup and SyncGroup
  bool operator==(const ConsumerMetadata&) const = default;
  template <class Io>
  void io(Io& io) {
    io("instance_id", instance_id);
    io("rack_id", rack_id);
    io("client_id", client_id);
    io("client_host", client_host);
    io("topics", topics);
    io("regex", regex);
    io("rebalance_timeout_ms", rebalance_timeout_ms);
    io("assignor", assignor);
    versioned(io, {.tag = 0}, "classic", classic);
  }
};

/// Each partition with the member epoch at which it was assigned.
using AssignmentEpochs = std::map<TopicIdPartition, std::int32_t>;
TopicIdPartitions without_epochs(const AssignmentEpochs& partitions);

inline constexpr std::int32_t leave_epoch = -1;
inline constexpr std::int32_t static_leave_epoch = -2;

struct ConsumerGroupMember {
  enum class State : std::uint8_t { stable, unrevoked, unreleased };
  ConsumerMetadata metadata{};
  std::int32_t epoch = 0;
  std::int32_t previous_epoch = 0;
  State state = State::stable;
  AssignmentEpochs assigned{};
  AssignmentEpochs revoking{};
  TopicIdPartitions target{};
  bool operator==(const ConsumerGroupMember&) const = default;
};

/// All that survives a change of coordinator (K-GRP-43).
struct ConsumerGroupData {
  std::int32_t epoch = 1;
  std::int32_t assignment_epoch = 1;  // Invariant: member epochs <= assignment_epoch <= epoch
  std::int64_t topics_hash = 0;       // of the subscribed topics when `epoch` began
  std::map<std::string, ConsumerGroupMember> members{};
  std::map<std::string, std::vector<std::string>> regex_topics{};
  bool operator==(const ConsumerGroupData&) const = default;
};

class ConsumerGroup {
 public:
  /// What comes with every input.
  struct Context {
    Instant now{};
    GroupTopics topics{};
    std::string client_id{};
    std::string client_host{};
  };

  /// New, or as loaded: all timers start now (K-GRP-50).
  ConsumerGroup(const ConsumerGroupRules& rules, ConsumerGroupData data, Instant now);

  const ConsumerGroupData& data() const { return data_; }
  /// "Empty", "Assigning", "Reconciling" or "Stable".
  std::string_view state() const;
  /// The one that most members name.
  std::string_view assignor() const;
  /// Subscribed by name or by a resolved regular expression.
  std::set<std::string> topics_of(const ConsumerGroupMember& member) const;
  std::set<std::string> subscribed_topics() const;

  /// Checks what needs no group. Errors: INVALID_REQUEST, UNSUPPORTED_ASSIGNOR, INVALID_REGULAR_EXPRESSION.
  static Outcome<> validate(const ConsumerGroupHeartbeatRequest& request);
  /// For a valid request. An error changes nothing. Source: K-GRP-46 to K-GRP-48, K-GRP-51.
  ConsumerGroupHeartbeatResponse heartbeat(const ConsumerGroupHeartbeatRequest& request,
                                           const Context& context);
  /// Errors: UNKNOWN_MEMBER_ID, STALE_MEMBER_EPOCH, ILLEGAL_GENERATION. Source: K-GRP-52.
  ErrorCode check_commit(const std::string& id, std::int32_t epoch,
                         const TopicIdPartitions& partitions) const;

  std::optional<Instant> next_deadline() const;
  /// Removes members that timed out, and resolves regular expressions.
  void on_time(const Context& context);
  /// Who joined, was removed or was replaced since the last call.
  GroupEffects take_effects() { return std::exchange(effects_, {}); }

  // ---- classic_members.cc (K-GRP-54 to K-GRP-56) ----

  /// Errors: GROUP_ID_NOT_FOUND (its members are not plain consumers).
  static Outcome<ConsumerGroupData> from_classic(const Group& group, const GroupTopics& topics);
  /// Nothing unless there are members and all are classic.
  std::optional<GroupSnapshot> to_classic(const GroupTopics& topics) const;
  JoinGroupResponse join(const JoinGroupRequest& request, const JoinContext& joiner,
                         const Context& context);
  SyncGroupResponse sync(const SyncGroupRequest& request, const Context& context);
  HeartbeatResponse heartbeat(const HeartbeatRequest& request, const Context& context);
  /// An administrator can remove any kind of member this way.
  LeaveGroupResponse leave(const LeaveGroupRequest& request, const Context& context);

 private:
  using Member = ConsumerGroupMember;
  using Owned = std::optional<TopicIdPartitions>;  // as reported; nothing: unchanged
  struct Timers {
    Instant session{};
    std::optional<Instant> rebalance{};
  };

  /// The member id of a static member, or empty.
  std::string holder_of(const InstanceId& instance) const;
  ErrorCode check_epoch(const std::string& id, std::int32_t epoch) const;
  ErrorCode check_identity(const std::string& id, const InstanceId& instance) const;
  ErrorCode check_heartbeat(const ConsumerGroupHeartbeatRequest& request, const Owned& owned) const;
  ErrorCode check_classic(const std::string& id, const InstanceId& instance,
                          Generation generation) const;
  bool has_room_for(const std::string& id, const InstanceId& instance) const;
  std::optional<std::string> common_protocol(const std::vector<JoinGroupProtocol>& offered) const;
  Member& admit(const std::string& id, const InstanceId& instance);
  void update(const std::string& id, ConsumerMetadata metadata, const Owned& owned,
              const Context& context);
  void check_invariants(const std::string& id) const;
  void remove(const std::string& id, std::string why, const GroupTopics& topics);
  void raise_epoch(const GroupTopics& topics);
  std::int64_t hash_of(const GroupTopics& topics) const;
  void resolve_regexes(const Context& context);
  void compute_target(const Context& context);
  void reconcile(const std::string& id, const Owned& owned, const Context& context);
  bool is_free(const TopicIdPartition& partition) const;
  void renew_session(const std::string& id, Instant now);
  void start_rebalance_timer(const std::string& id, Instant now);

  ConsumerGroupRules rules_;
  ConsumerGroupData data_;
  std::map<std::string, Timers> timers_;  // of every member
  std::optional<Instant> assigned_at_;
  std::optional<Instant> resolved_at_;
  std::optional<Instant> resolve_deadline_;
  GroupEffects effects_;
};

}  // namespace logquake::kafka
