// The part of RowTracker that says which rows are missing from the target, and why.
#include <algorithm>
#include <iterator>

#include "scenarios/connect/views/row_images.h"
#include "scenarios/connect/views/row_tracker.h"
#include "scenarios/database/excuses.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

RowTracker::Stage RowTracker::stage_of(const std::string& key) const {
  const auto& row = source_.at(key);
  if (row.places.empty()) return row.is_read ? Stage::read : Stage::committed;
  const bool was_written = std::any_of(row.places.begin(), row.places.end(),
                                       [&](const Place& place) { return was_put(place); });
  return was_written ? Stage::written : Stage::stored;
}

std::vector<std::string> RowTracker::missing(std::size_t most, std::int64_t& count) const {
  std::vector<std::string> keys;
  count = 0;
  for (const auto& key : unread_) {
    if (!is_missing(key)) continue;
    ++count;
    if (keys.size() < most) keys.push_back(key);
  }
  return keys;
}

// From the end, where newer rows mostly stand: they arrive last, so that one look mostly answers.
bool RowTracker::lacks_rows() const {
  return std::any_of(unread_.rbegin(), unread_.rend(),
                     [&](const std::string& key) { return is_missing(key); });
}

bool RowTracker::is_missing(const std::string& key) const {
  const auto& row = source_.at(key);
  if (row.is_missed() || unsaved_.contains(key) || was_there(key, row) || excused(row))
    return false;
  return !row.is_overtaken() || !copies_.contains(key);
}

bool RowTracker::was_there(const std::string& key, const SourceRow& row) const {
  auto first = row.rows.begin();
  if (reads_updates() && !row.rows.empty()) first = std::prev(row.rows.end());
  for (auto at = initial_.lower_bound({key, {}}); at != initial_.end() && at->first.first == key;
       ++at) {
    if (std::any_of(first, row.rows.end(), [&](const database::RowImage& version) {
          return is_carried(version, at->second);
        }))
      return true;
  }
  return false;
}

std::optional<RowTracker::Excuse> RowTracker::excused(const SourceRow& row) const {
  std::optional<Excuse> excuse = row.skipped;
  for (const auto& place : row.places) {
    excuse = excuse_of(place);
    if (!excuse) return std::nullopt;  // one record is enough
  }
  return excuse;
}

std::optional<RowTracker::Excuse> RowTracker::excuse_of(const Place& place) const {
  if (const auto* lost = history_->excuse(place.partition, place.offset, place.epoch)) return *lost;
  if (const auto torn = is_aborted(place) ? sources_->why_torn(connector_) : Grant{})
    return Excuse::by(*torn.excuse, torn.why);
  if (const auto unwritten = unwritten_.find({place.partition, place.offset.value()});
      unwritten != unwritten_.end() && was_put(place))
    return unwritten->second;
  const auto topic = deleted_topics_.find(place.partition.topic);
  // A sink takes its position along into the next topic of that name.
  if (topic != deleted_topics_.end() && (place.fact < topic->second || was_put(place)))
    return Excuse::by(excuses::deleted_topic,
                      Phrase("topic {} was deleted before the sink had read them", topic->first));
  if (auto skipped = skipped_.excuse(place.partition, place.offset); skipped || was_put(place))
    return skipped;
  const auto& partitions = history_->logs().partitions();
  const auto logs = partitions.find(place.partition);
  if (logs == partitions.end()) return std::nullopt;
  const bool is_retired =
      std::any_of(logs->second.replicas.begin(), logs->second.replicas.end(),
                  [&](const auto& replica) { return place.offset < replica.second.start; });
  if (!is_retired) return std::nullopt;
  return Excuse::by(excuses::retention,
                    Phrase("the topic's retention removed them before the sink had read them"));
}

std::optional<RowTracker::Excuse> RowTracker::loss_of(const std::string& key) const {
  if (!unread_.contains(key)) return std::nullopt;
  const auto& row = source_.at(key);
  if (row.is_missed() || was_there(key, row)) return std::nullopt;
  if (!unsaved_.contains(key)) return excused(row);
  return Excuse::by(excuses::unsynced_commit,
                    Phrase("{} had them but lost its last commits in a power failure, which its "
                           "innodb_flush_log_at_trx_commit allows",
                           target_server_));
}

}  // namespace logquake::scenario
