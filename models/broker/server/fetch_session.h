// What one reader asks for, partition by partition, and what it was last told: the broker's end of
// a fetch session. Source: K-API-1b, K-API-1c; KIP-227; Kafka 3.7, FetchSession.
#pragma once

#include <cstdint>
#include <list>
#include <map>
#include <string>
#include <vector>

#include "models/broker/replication/partition.h"
#include "models/protocol/fetch.h"
#include "sim/base/cached_map.h"
#include "sim/base/small_vector.h"
#include "sim/base/time.h"

namespace logquake::kafka {

/// One partition of a fetch: what is asked, the last look at it, and what was told of it.
struct FetchTarget {
  TopicPartition id{};
  FetchAsk ask{};
  std::int32_t max_bytes = 0;
  Partition* partition = nullptr;  // lives as long as the process
  // The last look, good while the partition keeps that version.
  std::int64_t version = -1;
  ReadBounds bounds{};
  Offset log_end{};            // at the first look of the request
  bool settled = false;        // an error or a divergence: to be answered at once
  bool is_due = false;         // or for another reason
  bool is_idle = false;        // there is nothing to read
  std::int64_t available = 0;  // bytes
  // The answer.
  std::int64_t answered_version = -1;  // of which it tells
  FetchPartitionResult result{};
  // As last told in this session; -1: not yet, or after an error.
  Offset told_high_watermark = no_offset;
  Offset told_log_start = no_offset;
  // In its session.
  std::int64_t place = 0;  // read in this order
  PartitionAlarm alarm{};  // while it rests

  FetchTarget(const std::string& topic, const FetchPartition& asked, const FetchRequest& request);
  void ask_for(const FetchPartition& asked, const FetchRequest& request);
  bool is_current() const { return partition != nullptr && partition->version() == version; }
  /// Another request of the session begins.
  void begin() {
    settled = false;
    log_end = {};
  }
  void note(const ReadBounds& looked, std::int64_t seen_version);
  /// Whether it would be answered alike again.
  bool stands() const { return is_idle && !settled && partition->version() == answered_version; }
  /// Whether nothing is to be done for it, not even for a follower's progress, until the partition
  /// changes.
  bool may_rest() const {
    return partition != nullptr && stands() &&
           (!ask.is_follower() || partition->replica().is_in_sync(ask.replica));
  }
  /// Notes what its answer tells; whether that is news in its session (K-API-1c).
  bool tell();
};
/// In the order in which they are read.
using FetchTargets = std::list<FetchTarget>;

/// Where nothing changes, nothing is looked at: such targets rest, and a request costs what has
/// changed since the last one, however many partitions the session has.
struct FetchSession {
  std::int32_t id = 0;
  std::int32_t epoch = 1;  // that the next request is to have
  bool is_follower = false;
  Instant created;
  Instant last_used;
  FetchTargets targets;             // those that do not rest
  bool is_read = false;             // a request in flight uses the targets
  Instant last_look{};              // when a request last looked for news
  PartitionWatch* watch = nullptr;  // of a request that waits; hears of those that wake up, too

  FetchSession() = default;
  explicit FetchSession(FetchTargets all);
  FetchSession(const FetchSession&) = delete;  // resting targets know their session
  FetchSession& operator=(const FetchSession&) = delete;
  ~FetchSession();

  std::size_t size() const { return targets.size() + resting_.size() + woken_.size(); }
  /// What the reader last asked of each partition.
  std::map<TopicPartition, FetchPartition> requested() const;
  /// Takes over what a request names anew, and forgets what it forgets.
  void update(const FetchRequest& request);
  /// Lets targets rest where nothing is to be done until something changes; after tell().
  void rest();
  /// Puts those back among the targets whose partitions have changed; or all of them.
  void gather(bool everybody = false);

  /// Calls `answer` for every target whose answer is news; those with records go to the end, so
  /// that none starves (K-API-1c).
  template <class Answer>
  void tell(Answer answer) {
    SmallVector<FetchTargets::iterator, 8> served;
    for (auto at = targets.begin(); at != targets.end(); ++at) {
      const bool has_records = !at->result.records.empty();
      if (!at->tell()) continue;
      answer(*at);
      if (has_records) served.push_back(at);
    }
    for (const auto at : served) {
      at->place = ++last_place_;
      targets.splice(targets.end(), targets, at);
    }
  }

 private:
  void enter(FetchTargets::iterator target);
  void wake(FetchTargets::iterator target);

  CachedMap<TopicPartition, FetchTargets::iterator> known_;  // all, wherever they are
  FetchTargets resting_;                                     // with their alarms set
  FetchTargets woken_;                                       // to be gathered
  std::int64_t last_place_ = 0;
};

}  // namespace logquake::kafka
