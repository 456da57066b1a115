// A process's copy of the metadata log and, on a voter, its controller. Source: K-KR-14, 16, 19, 29.
#pragma once

#include <functional>
#include <map>
#include <memory>

#include "models/broker/kraft/active_controller.h"
#include "models/broker/kraft/kraft_cluster.h"
#include "models/kraft/raft_node.h"

namespace logquake::kafka::kraft {

class KraftServer {
 public:
  KraftServer(sim::Node& node, BrokerConfig config, KraftCluster& cluster);
  void start();

  /// The committed metadata.
  const MetadataState& state() const { return state_; }
  std::int64_t applied_end() const { return applied_end_; }
  /// Where the last batch that changed state() ends.
  std::int64_t changed_end() const { return changed_end_; }
  sim::Signal& state_changed() { return state_changed_; }
  RaftNode& raft() { return raft_; }

 private:
  RaftNode::Options raft_options();
  void apply_committed();
  void follow_role();
  void accept();
  void serve(sim::Connection& connection);
  ControllerReply handle(const sim::Payload& request);
  bool is_overtaken(const sim::Payload& request, std::int64_t arrival);
  /// Runs `decide` if this is the active controller, and appends its records. The log's end after that, or -1.
  std::int64_t write(const std::function<void(ActiveController&)>& decide,
                     bool even_nothing = false);
  void run_ticks();
  void join_voters();

  sim::Node& node_;
  const BrokerConfig config_;
  KraftCluster& cluster_;
  RaftNode raft_;
  MetadataState state_;
  sim::Signal state_changed_;
  std::int64_t arrivals_ = 0;                               // numbers the requests
  std::map<BrokerId, std::int64_t> registration_arrivals_;  // the latest that was handled
  std::int64_t applied_end_ = 0;
  std::int64_t changed_end_ = 0;
  std::int64_t bytes_since_snapshot_ = 0;
  Instant last_snapshot_;
  std::unique_ptr<ActiveController> active_;
  ControllerEpoch active_epoch_{};
};

}  // namespace logquake::kafka::kraft
