#include "models/streams/runtime/changelog_reader.h"

#include <map>
#include <utility>
#include <vector>

namespace logquake::streams {

void ChangelogReader::add(LocalState& state, bool is_standby) {
  for (const auto& [store, offset] : *state.offsets())
    changelogs_[instance_.changelog_of(store, state.task())] = {&state, store, is_standby};
  has_changed_ = true;
}

void ChangelogReader::remove(const LocalState& state) {
  std::erase_if(changelogs_, [&state](const auto& each) { return each.second.state == &state; });
  has_changed_ = true;
}

void ChangelogReader::position() {
  std::vector<kafka::TopicPartition> partitions;
  for (const auto& [partition, changelog] : changelogs_) partitions.push_back(partition);
  (void)consumer_.assign(partitions);
  for (auto& [partition, changelog] : changelogs_) {
    if (std::exchange(changelog.is_positioned, true)) continue;
    (void)(changelog.offset() == 0 ? consumer_.seek_to_beginning(partition)
                                   : consumer_.seek(partition, kafka::Offset(changelog.offset())));
  }
}

void ChangelogReader::find_ends() {
  std::vector<kafka::TopicPartition> open;
  for (const auto& [partition, changelog] : changelogs_) {
    if (!changelog.is_standby && !changelog.end) open.push_back(partition);
  }
  if (open.empty()) return;
  if (instance_.config.is_exactly_once) return find_high_watermarks(open);
  const auto ends = consumer_.end_offsets(open);
  if (!ends) return;
  for (const auto& [partition, end] : *ends)
    changelogs_.at(partition).end = end.value() / (instance_.mistakes.restores_half ? 2 : 1);
}

// The consumer would give the last stable offset, and committed records may follow it (KAFKA-10167).
void ChangelogReader::find_high_watermarks(const std::vector<kafka::TopicPartition>& partitions) {
  if (!admin_)
    admin_.emplace(std::move(*kafka::Admin::create(
        instance_.node, instance_.client_config({}, instance_.client_id + "-admin"))));
  for (const auto& partition : partitions) {
    const auto end = admin_->offset_at(partition, -1);
    if (!end) return;
    changelogs_.at(partition).end = end->value() / (instance_.mistakes.restores_half ? 2 : 1);
  }
}

void ChangelogReader::read(Duration timeout) {
  if (std::exchange(has_changed_, false)) position();
  if (changelogs_.empty()) return;
  find_ends();
  const auto records = consumer_.poll(timeout);
  if (records.is(kafka::ErrorCode::offset_out_of_range)) {
    // The checkpoint is of a changelog that is not there any more (S-EOS-6).
    for (auto& [partition, changelog] : changelogs_) {
      changelog.state->wipe();
      changelog.is_positioned = false;
      changelog.end.reset();
    }
    has_changed_ = true;
  }
  if (!records) return;
  std::map<TaskId, LocalState*> moved;
  for (const auto& record : *records) {
    const auto& changelog = changelogs_.at(record.partition);
    const auto offset = record.offset.value();
    if (instance_.mistakes.restores_half && changelog.end && offset >= *changelog.end) continue;
    const bool skips = instance_.mistakes.standby_skips && changelog.is_standby && offset % 2 == 1;
    changelog.state->restore(changelog.store, record, skips);
    if (changelog.is_standby) moved[changelog.state->task()] = changelog.state;
  }
  for (const auto& [task, state] : moved) {
    instance_.offset_sums[task] = state->offset_sum();
    state->tell(0);
    state->checkpoint(false);
  }
  // There may be no record just before the end: retention, a marker or an aborted transaction.
  for (auto& [partition, changelog] : changelogs_) {
    if (!changelog.end || changelog.offset() >= *changelog.end ||
        consumer_.current_lag(partition) != 0)
      continue;
    if (const auto next = consumer_.position(partition)) changelog.offset() = next->value();
  }
}

bool ChangelogReader::is_complete(const LocalState& state) const {
  return std::ranges::all_of(changelogs_, [&state](const auto& each) {
    const auto& changelog = each.second;
    return changelog.state != &state || (changelog.end && changelog.offset() >= *changelog.end);
  });
}

}  // namespace logquake::streams
