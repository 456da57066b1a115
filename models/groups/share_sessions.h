// The share sessions of one broker, as a pure state machine. Source: K-SHR-4.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "models/groups/server_assignors.h"
#include "models/protocol/share_fetch.h"

namespace logquake::kafka {

class ShareSessions {
 public:
  struct Key {
    std::string group;
    std::string member;
    auto operator<=>(const Key&) const = default;
  };
  using Partitions = std::vector<TopicIdPartition>;

  /// Returns the partitions to read, of which each epoch prefers another.
  /// Errors: INVALID_REQUEST, SHARE_SESSION_NOT_FOUND, INVALID_SHARE_SESSION_EPOCH.
  Outcome<Partitions> fetch(const Key& key, const ShareFetchRequest& request,
                            std::int64_t connection);
  /// Checks the epoch of a request that opens no session.
  /// Errors: SHARE_SESSION_NOT_FOUND, INVALID_SHARE_SESSION_EPOCH.
  Outcome<> resume(const Key& key, std::int32_t epoch);
  /// Returns the partitions in which the member's records are to be released.
  Partitions close(const Key& key);

  /// Forgets the connection. Returns the session that it has opened last, and whether that is still its own.
  std::optional<std::pair<Key, bool>> disconnect(std::int64_t connection);
  bool has_any_of(const std::string& group) const;

 private:
  struct Session {
    std::int32_t epoch = 1;  // of the next request
    std::int64_t connection = 0;
    Partitions partitions{};
  };

  std::map<Key, Session> sessions_;
  std::map<std::int64_t, Key> openers_;  // by connection
};

}  // namespace logquake::kafka
