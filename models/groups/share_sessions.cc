#include "models/groups/share_sessions.h"

#include <algorithm>
#include <utility>

#include "sim/base/contains.h"

namespace logquake::kafka {

Outcome<ShareSessions::Partitions> ShareSessions::fetch(const Key& key,
                                                        const ShareFetchRequest& request,
                                                        std::int64_t connection) {
  const auto epoch = request.share_session_epoch;
  if (epoch == initial_share_epoch) {
    for (const auto& topic : request.topics) {
      for (const auto& each : topic.partitions) {
        if (!each.acknowledgement_batches.empty()) return Error{ErrorCode::invalid_request};
      }
    }
    // The member keeps the records of the session that this one replaces.
    sessions_[key] = {.connection = connection};
    openers_[connection] = key;
  } else if (const auto resumed = resume(key, epoch); !resumed) {
    return resumed.error();
  }
  if (epoch == final_share_epoch) return Partitions();
  auto& partitions = sessions_.at(key).partitions;
  for (const auto& topic : request.topics) {
    for (const auto& each : topic.partitions) {
      const TopicIdPartition id{topic.topic_id, each.partition_index};
      if (!contains(partitions, id)) partitions.push_back(id);
    }
  }
  for (const auto& topic : request.forgotten_topics) {
    for (const auto each : topic.partitions) {
      if (epoch != initial_share_epoch)
        std::erase(partitions, TopicIdPartition{topic.topic_id, each});
    }
  }
  auto rotated = partitions;
  if (!rotated.empty()) std::ranges::rotate(rotated, rotated.begin() + epoch % std::ssize(rotated));
  return rotated;
}

Outcome<> ShareSessions::resume(const Key& key, std::int32_t epoch) {
  if (epoch == initial_share_epoch) return Error{ErrorCode::invalid_share_session_epoch};
  const auto found = sessions_.find(key);
  if (found == sessions_.end()) return Error{ErrorCode::share_session_not_found};
  if (epoch == final_share_epoch) return {};
  if (epoch != found->second.epoch) return Error{ErrorCode::invalid_share_session_epoch};
  ++found->second.epoch;
  return {};
}

ShareSessions::Partitions ShareSessions::close(const Key& key) {
  auto session = sessions_.extract(key);
  return session ? std::move(session.mapped().partitions) : Partitions();
}

std::optional<std::pair<ShareSessions::Key, bool>> ShareSessions::disconnect(
    std::int64_t connection) {
  const auto opener = openers_.extract(connection);
  if (!opener) return std::nullopt;
  const auto session = sessions_.find(opener.mapped());
  return std::pair(opener.mapped(),
                   session != sessions_.end() && session->second.connection == connection);
}

bool ShareSessions::has_any_of(const std::string& group) const {
  const auto first = sessions_.lower_bound({group, ""});
  return first != sessions_.end() && first->first.group == group;
}

}  // namespace logquake::kafka
