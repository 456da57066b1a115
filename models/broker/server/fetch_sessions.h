// The fetch sessions that a broker keeps, and which of them has to go for a new one.
// Source: K-API-1b, K-API-1d; KIP-227; Kafka 3.7, FetchSessionCache.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <utility>
#include <vector>

#include "models/broker/server/fetch_session.h"
#include "models/protocol/errors.h"
#include "models/protocol/fetch.h"
#include "sim/base/time.h"
#include "sim/random.h"

namespace logquake::kafka {

class FetchSessions {
 public:
  FetchSessions(sim::Random random, std::size_t slots) : random_(random), slots_(slots) {}

  /// What a request's session fields lead to.
  struct Resumed {
    ErrorCode error = ErrorCode::none;
    std::shared_ptr<FetchSession> session;  // none: to be answered without one
  };
  /// Continues the session of an incremental request with its changes; one that is left empty is
  /// closed. Errors: FETCH_SESSION_ID_NOT_FOUND, INVALID_FETCH_SESSION_EPOCH.
  Resumed resume(const FetchRequest& request, Instant now);
  /// A session of `targets` for the reader of a full fetch, or null where there is no room
  /// (K-API-1d).
  std::shared_ptr<FetchSession> open(bool is_follower, FetchTargets& targets, Instant now);
  /// The request with the partitions that an incremental one leaves out. Changes no session.
  FetchRequest in_full(FetchRequest request) const;
  void close(std::int32_t id);
  std::size_t size() const { return sessions_.size(); }

 private:
  bool make_room(bool is_follower, std::size_t partitions, Instant now);
  std::vector<const FetchSession*> evictable(bool for_follower, Instant now) const;

  sim::Random random_;
  std::size_t slots_;
  std::map<std::int32_t, std::shared_ptr<FetchSession>>
      sessions_;                                            // a request in flight keeps its own
  std::set<std::pair<Instant, std::int32_t>> by_creation_;  // the ids of sessions_
};

}  // namespace logquake::kafka
