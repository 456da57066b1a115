// Fetch, for consumers and followers, with and without sessions.
// Source: K-API-1a to 1g, K-REP-11 to 13.
#pragma once

#include <cstdint>

#include "models/broker/replication/replica_manager.h"
#include "models/broker/server/fetch_sessions.h"
#include "models/protocol/fetch.h"

namespace logquake::kafka {

class FetchHandler {
 public:
  FetchHandler(sim::Node& node, const BrokerConfig& config, ReplicaManager& replicas);

  /// Reads what is there; if that is too little, blocks until there is enough or max_wait_ms is
  /// over. In a session only what is news there is answered.
  FetchResponse handle(const FetchRequest& request);
  const FetchSessions& sessions() const { return sessions_; }

 private:
  void serve(const FetchRequest& request, FetchSession& session);
  /// Reads every target in order; `is_first` notes the followers' progress: a parked fetch reads
  /// again. What would be answered alike again is not read.
  void read_all(const FetchRequest& request, FetchSession& session, bool is_first);
  void read(FetchTarget& target, std::int64_t limit, bool whole_first_batch);
  /// Whether a consumer is sent to a replica in its own rack instead (K-REP-50).
  bool redirect(FetchTarget& target, const std::string& rack);
  void note_progress(FetchTarget& target);
  /// Whether the answer is not to wait any longer; looks again only at what has changed.
  bool is_due(const FetchRequest& request, FetchSession& session);
  static void answer(FetchTarget& target, FetchResponse& response);

  sim::Node& node_;
  const BrokerConfig& config_;
  ReplicaManager& replicas_;
  FetchSessions sessions_;
};

}  // namespace logquake::kafka
