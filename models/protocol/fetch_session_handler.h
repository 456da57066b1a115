// A reader's end of an incremental fetch session with one broker: requests name only what has
// changed since the last one, and the broker answers with what is new. Pure.
// Source: K-API-1b, K-API-1d; KIP-227; Kafka 3.7, FetchSessionHandler.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "models/protocol/fetch.h"
#include "models/protocol/ids.h"
#include "sim/base/cached_map.h"

namespace logquake::kafka {

class FetchSessionHandler {
 public:
  struct Wanted {
    const TopicPartition* id = nullptr;
    FetchPartition partition{};
  };

  /// What is to be asked of one partition from the next request on; nothing: it is read no more.
  void want(const TopicPartition& id, const std::optional<FetchPartition>& partition);
  /// Whether no partition is wanted.
  bool is_idle() const { return wanted_ == 0; }
  /// Sets session, topics and forgotten topics of the next request. In a session that costs what
  /// has changed since the last one.
  void prepare(FetchRequest& request);
  /// The same for a request that is to read `wanted`, sorted by partition, and nothing else; it is
  /// not kept.
  void prepare(const std::vector<Wanted>& wanted, FetchRequest& request);
  /// Takes the answer to that request in; whether it holds partitions to look at: a broker that
  /// does not know the session answers with none, and all is asked for anew.
  bool take(const FetchResponse& response);
  /// There was no answer: whether the broker has seen the request is unknown.
  void fail() { epoch_ = 0; }
  bool is_incremental() const { return epoch_ > 0; }

 private:
  struct Partition {
    std::optional<FetchPartition> asked{};   // with the last request
    std::optional<FetchPartition> wanted{};  // with the next one
    bool is_changed = false;
  };
  using Partitions = CachedMap<TopicPartition, Partition>;
  void want(Partitions::iterator at, const std::optional<FetchPartition>& partition);
  void name(Partitions::iterator at, FetchRequest& request);

  std::int32_t id_ = 0;     // zero: none
  std::int32_t epoch_ = 0;  // of the next request; zero asks for a session
  Partitions partitions_;
  std::vector<Partitions::iterator> changed_;  // since the last request
  std::size_t wanted_ = 0;                     // how many are
};

}  // namespace logquake::kafka
