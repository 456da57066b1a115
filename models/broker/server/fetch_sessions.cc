#include "models/broker/server/fetch_sessions.h"

#include <algorithm>
#include <limits>
#include <tuple>
#include <utility>

namespace logquake::kafka {
namespace {

constexpr Duration eviction_age =
    120s;  // Kafka 3.7, KafkaServer: MinIncrementalFetchSessionEvictionMs

}  // namespace

FetchSessions::Resumed FetchSessions::resume(const FetchRequest& request, Instant now) {
  const auto found = sessions_.find(request.session_id);
  if (found == sessions_.end()) return {ErrorCode::fetch_session_id_not_found, nullptr};
  auto session = found->second;
  if (session->epoch != request.session_epoch)
    return {ErrorCode::invalid_fetch_session_epoch, nullptr};
  if (session->is_read) {
    // A reader that does not wait for its answers: those before this request go their own way.
    session->gather(true);
    auto own = std::make_shared<FetchSession>(session->targets);
    own->id = session->id;
    own->epoch = session->epoch;
    own->is_follower = session->is_follower;
    own->created = session->created;
    session->epoch = 0;  // whoever still reads finds that it is not the last one any more
    session = found->second = std::move(own);
  }
  session->update(request);
  if (session->size() == 0) {
    close(session->id);
    return {};
  }
  session->last_used = now;
  session->epoch =
      session->epoch == std::numeric_limits<std::int32_t>::max() ? 1 : session->epoch + 1;
  return {ErrorCode::none, std::move(session)};
}

std::shared_ptr<FetchSession> FetchSessions::open(bool is_follower, FetchTargets& targets,
                                                  Instant now) {
  if (targets.empty() || !make_room(is_follower, targets.size(), now)) return nullptr;
  auto session = std::make_shared<FetchSession>(std::move(targets));
  do {
    session->id =
        static_cast<std::int32_t>(1 + random_.below(std::numeric_limits<std::int32_t>::max() - 1));
  } while (sessions_.contains(session->id));
  session->is_follower = is_follower;
  session->created = session->last_used = now;
  sessions_.emplace(session->id, session);
  by_creation_.emplace(now, session->id);
  return session;
}

void FetchSessions::close(std::int32_t id) {
  if (const auto closed = sessions_.extract(id)) by_creation_.erase({closed.mapped()->created, id});
}

FetchRequest FetchSessions::in_full(FetchRequest request) const {
  const auto found = sessions_.find(request.session_id);
  if (request.session_epoch <= 0 || found == sessions_.end()) return request;
  auto all = found->second->requested();
  for (const auto& topic : std::exchange(request.topics, {})) {
    for (const auto& each : topic.partitions) all[{topic.topic, each.partition}] = each;
  }
  for (const auto& topic : std::exchange(request.forgotten_topics, {})) {
    for (const auto index : topic.partitions) all.erase({topic.topic, index});
  }
  for (const auto& [name, partition] : all) {
    if (request.topics.empty() || request.topics.back().topic != name.topic)
      request.topics.push_back({name.topic});
    request.topics.back().partitions.push_back(partition);
  }
  return request;
}

bool FetchSessions::make_room(bool is_follower, std::size_t partitions, Instant now) {
  if (slots_ == 0) return false;
  if (sessions_.size() < slots_) return true;
  const auto candidates = evictable(is_follower, now);
  if (candidates.empty()) return false;
  const auto* stalest = std::ranges::min(candidates, {}, [](const FetchSession* session) {
    return std::tuple(session->last_used, session->id);
  });
  if (now - stalest->last_used > eviction_age) {
    close(stalest->id);
    return true;
  }
  using Rank = std::tuple<bool, std::size_t, std::int32_t>;
  const auto rank_of = [](const FetchSession* session) {
    return Rank(session->is_follower, session->size(), session->id);
  };
  const auto* least = std::ranges::min(candidates, {}, rank_of);
  // The newcomer has no id yet: among equals what is there stays.
  if (Rank(is_follower, partitions, 0) < rank_of(least)) return false;
  close(least->id);
  return true;
}

// A rebalance storm fills the cache with young sessions, which a consumer need not search.
std::vector<const FetchSession*> FetchSessions::evictable(bool for_follower, Instant now) const {
  std::vector<const FetchSession*> found;
  for (const auto& [created, id] : by_creation_) {
    const bool is_old = now - created > eviction_age;
    if (!is_old && !for_follower) break;
    const FetchSession& session = *sessions_.at(id);
    if (is_old || !session.is_follower) found.push_back(&session);
  }
  return found;
}

}  // namespace logquake::kafka
