// This worker as one of several: a member of their group, and perhaps its leader. Source: C-GRP-1 to
// 7, 16, 17, 20; Apache Kafka 3.7.0, WorkerCoordinator.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "models/client/cluster_client.h"
#include "models/client/group_membership.h"
#include "models/connect/group/assignors.h"
#include "models/connect/group/group_messages.h"
#include "models/connect/stores/config_store.h"
#include "models/connect/worker/worker_environment.h"

namespace logquake::connect {

class WorkerGroup {
 public:
  /// Blocks until that work has stopped, or is given up.
  using Revoke = std::function<void(const Work&)>;
  /// All are lent for the group's life. `changed` is notified when there may be something to do.
  WorkerGroup(const WorkerEnvironment& environment, ConfigStore& configs, sim::Signal& changed,
              Revoke revoke);

  /// Begins its background tasks.
  void start();
  /// Joins, round after round, until it has an assignment for the configuration that it has read.
  /// Blocks. Whether there was any round.
  bool ensure_active();
  bool needs_round() const;
  void request_rejoin() { membership_.request_rejoin(); }
  /// How long the herder may rest before it calls ensure_active() again.
  Duration patience() const;
  /// Blocks for the coordinator's answer.
  void leave();

  const Work& work() const { return work_; }
  int generation() const { return generation_; }
  bool is_leader() const { return leader_ == environment_.worker_id && membership_.is_leader(); }
  /// "connect-1:8083"; empty where none is known.
  const std::string& leader() const { return leader_; }
  /// Only the leader knows; empty for others, and for what nobody has.
  std::string owner_of(const TaskId& job) const;

 private:
  /// Defects; right as they stand.
  struct Mistakes {
    bool keeps_work_without_coordinator = false;
    bool ignores_revocations = false;
    bool forgets_delay = false;
  };

  void watch_coordinator();
  WorkerAssignment join();
  void take(const WorkerAssignment& assignment);
  /// Whether this worker has read exactly what the assignment was made for (C-GRP-5).
  bool catches_up(const WorkerAssignment& assignment);
  void give_up(Work work);
  std::map<std::string, Bytes> lead(const std::vector<kafka::JoinGroupMember>& members);

  const WorkerEnvironment& environment_;
  ConfigStore& configs_;
  sim::Signal& changed_;
  Revoke revoke_;
  const Mistakes mistakes_;
  kafka::ClusterClient cluster_;
  kafka::GroupMembership membership_;
  CooperativeAssignor assignor_;
  Work work_;
  int revoked_in_ = 0;   // see WorkerState
  int generation_ = -1;  // of the last assignment
  std::string leader_;
  std::map<TaskId, std::string> owners_;
  std::optional<Instant> delay_ends_;
  std::optional<Instant> without_coordinator_since_;
};

}  // namespace logquake::connect
