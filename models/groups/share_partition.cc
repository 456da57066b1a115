#include "models/groups/share_partition.h"

#include <algorithm>
#include <iterator>
#include <limits>

#include "sim/base/check.h"

namespace logquake::kafka {
namespace {

void add_settlement(Settlements& all, std::int64_t offset, RecordState state, std::int16_t count,
                    Settlement::Why why) {
  if (!all.empty()) {
    auto& [batch, known] = all.back();
    if (known == why && batch.last_offset + 1 == offset && batch.delivery_state == state &&
        batch.delivery_count == count) {
      batch.last_offset = offset;
      return;
    }
  }
  all.push_back({{offset, offset, state, count}, why});
}

}  // namespace

SharePartition::SharePartition(const SharePartitionRules& initial_rules, std::int64_t start,
                               const std::vector<StateBatch>& stored)
    : rules(initial_rules), start_(start), end_(start) {
  std::optional<std::int64_t> first_gap;
  auto expected = start;
  for (const auto& [first, last, state, count] : stored) {
    if (!first_gap && first > expected) first_gap = expected;
    ranges_[first].records.assign(static_cast<std::size_t>(last - first + 1), {state, count});
    expected = last + 1;
    end_ = last;
  }
  if (first_gap && !rules.mistakes.skips_gaps) gaps_ = {*first_gap, end_};
  advance();
}

SharePartition::Ranges::iterator SharePartition::range_from(std::int64_t offset) {
  const auto above = ranges_.upper_bound(offset);
  return above == ranges_.begin() ? ranges_.end() : std::prev(above);
}

template <class Visit>
void SharePartition::visit(std::int64_t first, std::int64_t last, Visit visit) {
  auto range = range_from(first);
  if (range == ranges_.end()) range = ranges_.begin();
  for (; range != ranges_.end() && range->first <= last; ++range) {
    const auto end = std::min(last, last_of(*range));
    for (auto offset = std::max(first, range->first); offset <= end; ++offset)
      visit(offset, range->second.records[static_cast<std::size_t>(offset - range->first)]);
  }
}

std::int32_t SharePartition::complete_count() const {
  std::int32_t count = 0;
  for (const auto& [first, range] : ranges_) {
    for (auto offset = first; const auto& record : range.records)
      count += offset++ >= start_ && record.next.value_or(record.state) > RecordState::acquired;
  }
  return count;
}

std::int64_t SharePartition::first_available() const {
  if (ranges_.empty() || start_ > last_of(*ranges_.rbegin())) return end_;
  auto gap = has_gaps() ? gaps_->next : std::numeric_limits<std::int64_t>::max();
  for (const auto& range : ranges_) {
    if (range.first > gap) return gap;
    gap = std::max(gap, last_of(range) + 1);
    const auto& records = range.second.records;
    const auto found =
        std::ranges::find_if(records, [this](const auto& each) { return is_acquirable(each); });
    if (found != records.end()) return range.first + (found - records.begin());
  }
  return end_ + 1;
}

std::optional<std::int64_t> SharePartition::next_offset() const {
  const auto next = first_available();
  if (next > end_ && in_flight() >= rules.max_locks && !rules.mistakes.ignores_window)
    return std::nullopt;
  return next;
}

RecordState SharePartition::state_after_release(std::int64_t offset, const Delivery& record) const {
  const auto limit = rules.delivery_limit - (rules.mistakes.archives_early ? 1 : 0);
  return offset < start_ || record.count >= limit ? RecordState::archived : RecordState::available;
}

Outcome<Settlements> SharePartition::acknowledge(const std::string& member,
                                                 const std::vector<AcknowledgementBatch>& batches,
                                                 Instant now) {
  Settlements changes;
  for (const auto& batch : batches) {
    if (batch.last_offset < start_) continue;
    if (const auto done = acknowledge(member, batch, now, changes); !done) {
      for (const auto& change : changes)
        visit(change.batch.first_offset, change.batch.last_offset,
              [](std::int64_t, Delivery& record) { record.next.reset(); });
      return done.error();
    }
  }
  return changes;
}

Outcome<> SharePartition::acknowledge(const std::string& member, const AcknowledgementBatch& batch,
                                      Instant now, Settlements& changes) {
  const auto& [first, last, types] = batch;
  const Error not_held{ErrorCode::invalid_record_state, "The member does not hold the record."};
  auto range = range_from(first);
  if (range == ranges_.end() && first < start_) range = range_from(start_);
  if (range == ranges_.end()) return not_held;
  if (last_of(*range_from(last)) < last)
    return Error{ErrorCode::invalid_request, "The offsets are past the acquired records."};
  const auto is_held = [&member](const Delivery& record) {
    return record.member == member && !record.next;
  };
  for (; range != ranges_.end() && range->first <= last; ++range) {
    auto& [records, is_divided] = range->second;
    if (last_of(*range) < start_) continue;
    if (!is_divided && !is_held(records.front())) return not_held;
    is_divided |=
        types.size() > 1 || range->first < std::max(first, start_) || last_of(*range) > last;
    const auto end = std::min(last, last_of(*range));
    for (auto offset = std::max({first, start_, range->first}); offset <= end; ++offset) {
      auto& record = records[static_cast<std::size_t>(offset - range->first)];
      if (!is_held(record)) return not_held;
      const auto type =
          AcknowledgeType{types[types.size() > 1 ? static_cast<std::size_t>(offset - first) : 0]};
      if (type == AcknowledgeType::renew) {
        if (!rules.allows_renewal)
          return Error{ErrorCode::invalid_record_state, "The group may not renew locks."};
        record.lock_ends = now + rules.lock_duration;
        continue;
      }
      record.next = type == AcknowledgeType::accept    ? RecordState::acknowledged
                    : type == AcknowledgeType::release ? state_after_release(offset, record)
                                                       : RecordState::archived;
      add_settlement(changes, offset, *record.next, record.count,
                     static_cast<Settlement::Why>(type));
    }
  }
  return {};
}

Settlements SharePartition::release_all(const std::string& member) {
  Settlements changes;
  visit(0, end_, [&](std::int64_t offset, Delivery& record) {
    if (record.member != member || record.next) return;
    record.next = state_after_release(offset, record);
    add_settlement(changes, offset, *record.next, record.count, Settlement::Why::session_closed);
  });
  return changes;
}

void SharePartition::end_write(const Settlements& changes, bool is_stored) {
  for (const auto& change : changes) {
    visit(change.batch.first_offset, change.batch.last_offset, [&](std::int64_t, Delivery& record) {
      LOGQUAKE_CHECK(record.next.has_value(), "nothing changes a record while it is being stored");
      if (is_stored) record = {*record.next, record.count};
      if (!is_stored && rules.mistakes.loses_lock_in_rollback) record.lock_ends = Instant::max();
      record.next.reset();
    });
  }
  if (is_stored) advance();
}

std::optional<Instant> SharePartition::next_expiry() const {
  auto next = Instant::max();
  for (const auto& [first, range] : ranges_) {
    for (const auto& record : range.records) {
      if (record.state == RecordState::acquired && !record.next)
        next = std::min(next, record.lock_ends);
    }
  }
  return next == Instant::max() ? std::nullopt : std::optional(next);
}

Settlements SharePartition::expire_locks(Instant now) {
  Settlements changes;
  visit(0, end_, [&](std::int64_t offset, Delivery& record) {
    if (record.state != RecordState::acquired || record.next || record.lock_ends > now) return;
    record = {state_after_release(offset, record), record.count};
    add_settlement(changes, offset, record.state, record.count, Settlement::Why::lock_expired);
  });
  return changes;
}

void SharePartition::archive(std::int64_t first, std::int64_t last, RecordState from,
                             Settlement::Why why, Settlements& archived) {
  visit(first, last, [&](std::int64_t offset, Delivery& record) {
    if (record.state != from || record.next) return;
    auto& range = *range_from(offset);
    range.second.is_divided |= range.first < first || last_of(range) > last;
    record = {RecordState::archived, record.count};
    add_settlement(archived, offset, record.state, record.count, why);
  });
}

void SharePartition::advance() {
  // Kafka keeps its gaps until it acquires beyond them, which it cannot with all locks taken (K-SHR-7).
  if (has_gaps() && !next_offset()) gaps_.reset();
  const auto limit = has_gaps() ? gaps_->next : std::numeric_limits<std::int64_t>::max();
  while (!ranges_.empty() && last_of(*ranges_.begin()) < limit) {
    const auto& [first, range] = *ranges_.begin();
    const auto open = std::ranges::find_if_not(range.records, &Delivery::is_complete);
    start_ = std::max(start_, first + (open - range.records.begin()));
    if (open != range.records.end()) break;
    ranges_.erase(ranges_.begin());
  }
  end_ = std::max(end_, start_);
  check_invariants();
}

void SharePartition::move_start_to(std::int64_t log_start) {
  if (log_start <= start_) return;
  Settlements ignored;
  archive(start_, log_start - 1, RecordState::available, {}, ignored);
  if (const auto range = range_from(log_start); range != ranges_.end() && range->first < log_start)
    range->second.is_divided = true;
  start_ = log_start;
  end_ = std::max(end_, start_);
  if (gaps_) gaps_->next = std::max(gaps_->next, start_);
}

void SharePartition::check_invariants() const {
  std::int64_t next = 0;
  for (const auto& range : ranges_) {
    LOGQUAKE_CHECK(range.first >= next, "ranges do not overlap");
    next = last_of(range) + 1;
  }
  LOGQUAKE_CHECK(end_ == std::max(start_, next - 1), "the end offset is that of the last range");
}

}  // namespace logquake::kafka
