#include "models/broker/log/transaction_index.h"

#include <algorithm>

namespace logquake::kafka {

void TransactionIndex::apply(const wire::BatchHeader& header, ByteView batch) {
  if (!header.is_transactional) return;
  const ProducerId producer = header.producer_id;
  if (!header.is_control) {
    open_.try_emplace(producer, header.base_offset);
  } else if (const auto marker = wire::marker_in(batch)) {
    ended_.push_back({producer, open_since(producer), header.base_offset, *marker});
    latest_[producer] = ended_.back();
    open_.erase(producer);
  }
}

void TransactionIndex::truncate(Offset end) {
  for (; !ended_.empty() && ended_.back().marker >= end; ended_.pop_back()) {
    if (ended_.back().first != no_offset) open_[ended_.back().producer] = ended_.back().first;
  }
  std::erase_if(open_, [end](const auto& entry) { return entry.second >= end; });
  latest_.clear();
  for (const auto& each : ended_) latest_[each.producer] = each;
}

void TransactionIndex::forget_markers(Offset first, Offset last) {
  ended_.erase(ended_from(first), ended_from(last + 1));
}

Offset TransactionIndex::open_since(ProducerId producer) const {
  const auto found = open_.find(producer);
  return found == open_.end() ? no_offset : found->second;
}

Offset TransactionIndex::last_marker(ProducerId producer) const {
  const auto found = latest_.find(producer);
  return found == latest_.end() ? no_offset : found->second.marker;
}

std::int32_t TransactionIndex::coordinator_epoch(ProducerId producer) const {
  const auto found = latest_.find(producer);
  return found == latest_.end() ? -1 : found->second.outcome.coordinator_epoch;
}

Offset TransactionIndex::last_stable(Offset high_watermark) const {
  Offset stable = high_watermark;
  if (open_.empty() && ended_.empty()) return stable;
  for (const auto& [producer, first] : open_) stable = std::min(stable, first);
  for (auto each = ended_from(high_watermark); each != ended_.end(); ++each) {
    if (each->first != no_offset) stable = std::min(stable, each->first);
  }
  return stable;
}

std::vector<AbortedTransaction> TransactionIndex::aborted_between(Offset from, Offset to) const {
  std::vector<AbortedTransaction> aborted;
  for (auto each = ended_from(from); each != ended_.end(); ++each) {
    if (!each->outcome.commits && each->first != no_offset && each->first < to)
      aborted.push_back({each->producer, each->first});
  }
  return aborted;
}

bool TransactionIndex::is_aborted(const wire::BatchHeader& data) const {
  if (!data.is_transactional || data.is_control) return false;
  const auto closing = std::ranges::find(ended_from(data.base_offset), ended_.end(),
                                         data.producer_id, &Ended::producer);
  return closing != ended_.end() && !closing->outcome.commits;
}

std::vector<TransactionIndex::Ended>::const_iterator TransactionIndex::ended_from(
    Offset offset) const {
  return std::ranges::lower_bound(ended_, offset, {}, &Ended::marker);
}

}  // namespace logquake::kafka
