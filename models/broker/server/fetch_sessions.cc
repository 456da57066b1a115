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
    sessions_.erase(found);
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
  return session;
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
  const auto oldest = std::ranges::min_element(sessions_, {}, [](const auto& entry) {
    return std::tuple(entry.second->last_used, entry.first);
  });
  if (now - oldest->second->last_used > eviction_age) {
    sessions_.erase(oldest);
    return true;
  }
  using Rank = std::tuple<bool, std::size_t, std::int32_t>;
  const auto rank_of = [](const FetchSession& session) {
    return Rank(session.is_follower, session.size(), session.id);
  };
  auto least = sessions_.end();
  for (auto at = sessions_.begin(); at != sessions_.end(); ++at) {
    const FetchSession& session = *at->second;
    const bool may_go =
        now - session.created > eviction_age || (is_follower && !session.is_follower);
    if (may_go && (least == sessions_.end() || rank_of(session) < rank_of(*least->second)))
      least = at;
  }
  // The newcomer has no id yet: among equals what is there stays.
  if (least == sessions_.end() || Rank(is_follower, partitions, 0) < rank_of(*least->second))
    return false;
  sessions_.erase(least);
  return true;
}

}  // namespace logquake::kafka
