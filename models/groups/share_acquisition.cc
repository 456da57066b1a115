// Which records a ShareFetch acquires. Source: K-SHR-2, K-SHR-5 to K-SHR-8.
#include <algorithm>
#include <iterator>
#include <utility>

#include "models/groups/share_partition.h"

namespace logquake::kafka {

struct SharePartition::Acquisition {
  const Ask& ask;
  std::span<const LogBatch> batches;
  Instant lock_ends;
  std::int64_t room = 0;  // for further records
  std::int64_t last = 0;  // that it may acquire
  std::vector<AcquiredRecords> acquired{};

  void lock(Delivery& record) {
    record = {RecordState::acquired, static_cast<std::int16_t>(record.count + 1), ask.member,
              lock_ends};
    --room;
  }
};

std::vector<AcquiredRecords> SharePartition::acquire(const Ask& ask,
                                                     std::span<const LogBatch> batches, Instant now,
                                                     Settlements& archived) {
  if (ask.max_records <= 0 || batches.empty() || batches.back().last < start_) return {};
  const auto position = first_available();
  const auto free_locks =
      rules.mistakes.ignores_window ? ask.max_records : rules.max_locks - in_flight();
  Acquisition taken{ask, batches, now + rules.lock_duration, std::min(ask.max_records, free_locks),
                    batches.back().last};
  if (free_locks <= 0) {
    taken.room = std::min(ask.max_records, end_ - position + 1);
    taken.last = std::min(taken.last, end_);
  }
  if (taken.room <= 0) return {};

  const auto base = batches.front().first;
  if (position < base) {
    archive(position, base - 1, RecordState::available, Settlement::Why::compacted, archived);
    if (has_gaps()) gaps_->next = std::max(gaps_->next, base);
  }
  acquire_known(taken, std::max(base, start_));
  if (!taken.acquired.empty()) pass_gaps(taken.acquired.back().last_offset + 1);
  hide_aborted(taken, archived);
  // Kafka moves the start offset only after a write, and none comes while nobody holds a record.
  if (!archived.empty() && !next_offset()) advance();
  check_invariants();
  return std::move(taken.acquired);
}

bool SharePartition::is_acquirable(const Delivery& record) const {
  return record.state == RecordState::available ||
         (rules.mistakes.acquires_held && record.state == RecordState::acquired && !record.next &&
          record.count == 2);
}

void SharePartition::acquire_known(Acquisition& taken, std::int64_t from) {
  auto range = range_from(from);
  if (range == ranges_.end() || last_of(*range) < from) range = ranges_.lower_bound(from);
  for (; range != ranges_.end() && range->first <= taken.last && taken.room > 0; ++range) {
    if (has_gaps() && from < range->first) acquire_new(taken, from, range->first - 1);
    if (taken.room > 0) acquire_again(taken, *range);
    from = last_of(*range) + 1;
  }
  if (taken.room > 0 && from <= taken.last) acquire_new(taken, from, taken.last);
}

// From half the delivery limit on, fewer records go out together, and at the limit only one. So a
// record that kills its consumers takes few others with it (K-SHR-5).
void SharePartition::acquire_again(Acquisition& taken, Ranges::value_type& range) {
  auto& [records, is_divided] = range.second;
  const auto limit = rules.delivery_limit;
  const auto suspect_from = std::max(2, (limit + 1) / 2);
  const auto first = std::max(range.first, taken.batches.front().first);
  const auto last = std::min(last_of(range), taken.last);
  std::vector<std::pair<std::int64_t, Delivery*>> free;
  for (auto offset = first; offset <= last; ++offset) {
    auto& record = records[static_cast<std::size_t>(offset - range.first)];
    if (is_acquirable(record)) free.emplace_back(offset, &record);
  }
  if (free.empty()) return;
  const bool is_throttled = std::ranges::any_of(
      free, [&](const auto& each) { return each.second->count >= suspect_from; });
  if (is_throttled && !taken.acquired.empty()) {
    taken.room = 0;
    return;
  }
  is_divided |= is_throttled || free.size() < records.size() ||
                (taken.ask.is_exact && std::ssize(records) > taken.room);
  std::optional<std::size_t> most;
  for (std::size_t count = 0; const auto& [offset, record] : free) {
    const bool is_last_chance = limit > 2 && record->count == limit - 1;
    if (is_last_chance && count > 0) break;
    if (!most && record->count >= suspect_from)
      most = std::max<std::size_t>(1, records.size() >> (record->count - suspect_from + 1));
    taken.lock(*record);
    auto& all = taken.acquired;
    if (count++ > 0 && all.back().last_offset + 1 == offset &&
        all.back().delivery_count == record->count) {
      all.back().last_offset = offset;
    } else {
      all.push_back({offset, offset, record->count});
    }
    if (is_last_chance || count == most || (taken.ask.is_exact && taken.room == 0)) break;
  }
  if (is_throttled) taken.room = 0;
}

void SharePartition::acquire_new(Acquisition& taken, std::int64_t first, std::int64_t last) {
  if (const auto wanted = first + taken.room - 1; wanted < last) {
    const auto batch = std::ranges::lower_bound(taken.batches, wanted, {}, &LogBatch::last);
    last = std::min(last, batch->first <= wanted ? batch->last : wanted);
  }
  if (ranges_.empty() || first < ranges_.begin()->first) start_ = first;
  end_ = std::max(end_, last);
  std::vector<std::int64_t> ends;
  for (auto begin = first; const auto& batch : taken.batches) {
    if (taken.ask.is_exact || batch.first > last || batch.first <= begin) continue;
    if (batch.first - begin >= taken.ask.batch_size) ends.push_back((begin = batch.first) - 1);
  }
  ends.push_back(last);
  for (const auto end : ends) {
    auto& [records, is_divided] = ranges_[first];
    records.resize(static_cast<std::size_t>(end - first + 1));
    is_divided = taken.ask.is_exact && std::ssize(records) > taken.room;
    const auto count = is_divided ? taken.room : std::ssize(records);
    for (auto& record : std::span(records).first(static_cast<std::size_t>(count)))
      taken.lock(record);
    taken.acquired.push_back({first, first + count - 1, 1});
    first = end + 1;
  }
  pass_gaps(taken.acquired.back().last_offset + 1);
}

void SharePartition::pass_gaps(std::int64_t next) {
  if (has_gaps() && next <= gaps_->last) {
    gaps_->next = next;
  } else {
    gaps_.reset();
  }
}

void SharePartition::hide_aborted(Acquisition& taken, Settlements& archived) {
  for (const auto& [first, last, is_aborted] : taken.batches) {
    if (!is_aborted) continue;
    archive(first, last, RecordState::acquired, Settlement::Why::aborted, archived);
    for (const auto& each : std::exchange(taken.acquired, {})) {
      if (each.first_offset < first)
        taken.acquired.push_back(
            {each.first_offset, std::min(each.last_offset, first - 1), each.delivery_count});
      if (each.last_offset > last)
        taken.acquired.push_back(
            {std::max(each.first_offset, last + 1), each.last_offset, each.delivery_count});
    }
  }
}

}  // namespace logquake::kafka
