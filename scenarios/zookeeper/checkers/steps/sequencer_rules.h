// What only a leader or standalone server decides: the outcome of writes, and which sessions live.
#pragma once

#include <map>

#include "scenarios/zookeeper/checkers/steps/reference_tree.h"
#include "scenarios/zookeeper/checkers/steps/server_steps.h"

namespace logquake::scenario::zookeeper_steps {

/// For one period of serving.
class SequencerRules {
 public:
  SequencerRules(WatchedServer& server, const zookeeper::ZnodeTree& served);

  ExpectedWrite prepare(const zookeeper::steps::Prepared& step);
  /// Compares the served tree with the write that it has just applied.
  void check_applied(const ExpectedWrite& write);

  void touch(zookeeper::SessionTouch touch);
  void revalidate(zookeeper::SessionTouch session, zookeeper::ServerId origin, bool is_valid);
  zookeeper::ErrorCode session_error(zookeeper::SessionId session,
                                     zookeeper::ServerId origin) const;
  void expire(zookeeper::SessionId session);
  /// After the server has expired what it found due.
  void check_expiries();
  void check_containers(const zookeeper::steps::ContainersChecked& step);

 private:
  struct Session {
    Instant deadline;
    zookeeper::ServerId owner{};
  };

  WatchedServer& server_;
  const zookeeper::ZnodeTree& served_;
  ReferenceTree proposed_;
  std::map<zookeeper::SessionId, Session> live_;
  Instant latest_expired_;  // deadline
  Instant containers_checked_;
};

}  // namespace logquake::scenario::zookeeper_steps
