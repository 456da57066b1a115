// Runs a Quorum on a simulated machine: its disk, timers and connections.
#pragma once

#include <functional>
#include <map>
#include <optional>

#include "models/kraft/controller_link.h"
#include "models/kraft/raft_storage.h"
#include "models/protocol/describe_quorum.h"
#include "sim/schedule/sync.h"

namespace logquake::kafka::kraft {

class RaftNode {
 public:
  struct Options {
    QuorumRules rules;
    Voters voters;
    Duration request_timeout = 2s;
    Duration retry_backoff = 20ms;
    /// After every step, before anything is sent. Must not block.
    std::function<void()> on_step;
  };

  /// Loads what the disk has.
  RaftNode(sim::Node& node, Options options);
  void start();

  const Quorum& quorum() const { return quorum_; }
  /// Changes the state machine, and blocks until that is durable. Steps exclude one another, as on Kafka's single Raft thread.
  void step(const std::function<void(Quorum&)>& change);
  RaftResponse handle(const RaftRequest& request);
  /// As leader. Blocks until the change is committed, or this node no longer leads.
  ErrorCode change_voters(const ChangeVoter& change, bool awaits_commit = true);
  /// For a directory id that describe() shows. For any other id, a number that no replica has.
  std::int32_t directory_number(BrokerId replica, const Uuid& id) const;
  QuorumPartition describe() const;
  /// Notified when the role, the log or the high watermark has changed.
  sim::Signal& changed() { return changed_; }
  /// A leader hands over before its process ends (K-KR-11). Blocks.
  void shut_down();

 private:
  Uuid directory_id(const Voter& voter) const;
  void send_to(BrokerId voter, sim::Signal& wanted);
  void run_timer();

  sim::Node& node_;
  const Options options_;
  RaftStorage storage_;
  const Election stored_;
  Quorum quorum_;
  sim::Mutex stepping_;
  sim::Signal changed_;
  sim::Signal timer_moved_;
  Instant wakes_at_{};
  std::map<BrokerId, sim::Signal> senders_;
  std::optional<std::pair<std::string_view, Election>> recorded_;
  bool is_stopping_ = false;
};

}  // namespace logquake::kafka::kraft
