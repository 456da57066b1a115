#include "scenarios/connect/views/row_copies.h"

#include <algorithm>
#include <iterator>

namespace logquake::scenario {
namespace {

/// The batch that has the record, on whichever replica still holds it; null where none does.
const LoggedBatches::value_type* batch_of(const ReplicaLogs& logs, const RowTracker::Place& place) {
  const auto partition = logs.partitions().find(place.partition);
  if (partition == logs.partitions().end()) return nullptr;
  for (const auto& [broker, log] : partition->second.replicas) {
    const auto next = log.batches.upper_bound(place.offset);
    if (next == log.batches.begin()) continue;
    const auto& batch = *std::prev(next);
    if (place.offset <= batch.second.last_offset && place.epoch == batch.second.epoch)
      return &batch;
  }
  return nullptr;
}

}  // namespace

RowCopies::RowCopies(const RowTracker& rows) : rows_(rows) {
  for (const auto& [row_key, row] : rows.target()) commits_[row.key].insert(rows.commit_of(row));
}

std::vector<sim::EventId> RowCopies::commits(const std::string& key) const {
  const auto found = commits_.find(key);
  if (found == commits_.end()) return {};
  return {found->second.begin(), found->second.end()};
}

RowCopies::Stored RowCopies::stored_again(const std::string& key) {
  Stored stored;
  const auto source = rows_.source().find(key);
  if (source == rows_.source().end()) return stored;
  std::map<std::int64_t, Places> records;  // by what the connector read
  for (const auto* places : {&source->second.earlier_places, &source->second.places}) {
    for (const auto& place : *places) add(place, records[place.reading]);
  }
  for (const auto& [reading, places] : records) {
    if (places.size() < 2) continue;
    stored.again += static_cast<std::int64_t>(places.size()) - 1;
    if (!stored.appends.empty()) continue;
    for (const auto& [place, append] : places) stored.appends.push_back(append);
  }
  std::sort(stored.appends.begin(), stored.appends.end());
  return stored;
}

// A batch whose answer was lost is sent again as it was, and without idempotence stored again: only
// one of the two was ever acknowledged.
void RowCopies::add(const RowTracker::Place& place, Places& places) {
  const auto* batch = batch_of(rows_.logs(), place);
  if (batch == nullptr) {  // retention took it: its acknowledgement is what is left
    places.emplace(std::pair(place.partition, place.offset), place.fact);
    return;
  }
  for (const auto& [base, append] : appends_of(place.partition).at(batch->second.digest))
    places.emplace(std::pair(place.partition, base + (place.offset - batch->first)), append);
}

const RowCopies::Appends& RowCopies::appends_of(const kafka::TopicPartition& partition) {
  const auto [known, is_new] = appends_.try_emplace(partition);
  if (!is_new) return known->second;
  for (const auto& [broker, log] : rows_.logs().partitions().at(partition).replicas) {
    for (const auto& [base, batch] : log.batches) {
      auto& append = known->second[batch.digest].try_emplace(base, batch.fact).first->second;
      append = std::min(append, batch.fact);  // the leader has it first
    }
  }
  return known->second;
}

}  // namespace logquake::scenario
