#include "models/protocol/fetch_session_handler.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "sim/base/hot.h"

namespace logquake::kafka {

LOGQUAKE_HOT void FetchSessionHandler::want(const TopicPartition& id,
                                            const std::optional<FetchPartition>& partition) {
  const auto known = partitions_.find(id);
  if (known != partitions_.end()) return want(known, partition);
  if (partition) want(partitions_.try_emplace(id).first, partition);
}

void FetchSessionHandler::want(Partitions::iterator at,
                               const std::optional<FetchPartition>& partition) {
  Partition& known = at->second;
  if (known.wanted == partition) return;
  if (known.wanted) --wanted_;
  if (partition) ++wanted_;
  known.wanted = partition;
  if (std::exchange(known.is_changed, true)) return;
  changed_.push_back(at);
}

void FetchSessionHandler::prepare(const std::vector<Wanted>& wanted, FetchRequest& request) {
  auto known = partitions_.begin();
  for (const auto& now : wanted) {
    for (; known != partitions_.end() && known->first < *now.id; ++known) want(known, std::nullopt);
    if (known == partitions_.end() || known->first != *now.id)
      known = partitions_.try_emplace(*now.id).first;
    want(known++, now.partition);
  }
  for (; known != partitions_.end(); ++known) want(known, std::nullopt);
  prepare(request);
}

void FetchSessionHandler::prepare(FetchRequest& request) {
  request.session_id = id_;
  request.session_epoch = epoch_;
  if (is_incremental()) {
    if (changed_.size() > 1)
      std::ranges::sort(
          changed_, {}, [](const auto& at) -> const auto& { return at->first; });
    for (const auto at : changed_) name(at, request);
  } else {
    for (auto at = partitions_.begin(); at != partitions_.end();) {
      const auto next = std::next(at);
      at->second.asked.reset();
      name(at, request);
      at = next;
    }
  }
  changed_.clear();
}

/// Names what the last request did not say, and forgets the partition if nobody wants it.
LOGQUAKE_HOT void FetchSessionHandler::name(Partitions::iterator at, FetchRequest& request) {
  const auto entry_of = [&](auto& topics) -> auto& {
    if (topics.empty() || topics.back().topic != at->first.topic)
      topics.emplace_back().topic = at->first.topic;
    return topics.back().partitions;
  };
  Partition& partition = at->second;
  partition.is_changed = false;
  if (!partition.wanted) {
    if (partition.asked) entry_of(request.forgotten_topics).push_back(at->first.partition);
    partitions_.erase(at);
    return;
  }
  if (partition.asked == partition.wanted) return;
  entry_of(request.topics).push_back(*partition.wanted);
  partition.asked = partition.wanted;
}

bool FetchSessionHandler::take(const FetchResponse& response) {
  if (response.error_code != ErrorCode::none) {
    // An unknown session needs no closing; any other is closed by the next request.
    if (response.error_code == ErrorCode::fetch_session_id_not_found) id_ = 0;
    epoch_ = 0;
    return false;
  }
  id_ = response.session_id;
  if (id_ == 0) {
    epoch_ = 0;  // none was given, or it was closed
  } else {
    epoch_ = epoch_ == std::numeric_limits<std::int32_t>::max() ? 1 : epoch_ + 1;
  }
  return true;
}

}  // namespace logquake::kafka
