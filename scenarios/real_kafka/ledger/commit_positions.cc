#include "scenarios/real_kafka/ledger/commit_positions.h"

#include <algorithm>
#include <iterator>

#include "models/postgres/facts.h"

namespace logquake::scenario::real {

void CommitPositions::on_fact(const sim::TraceEvent& event) {
  if (const auto* group = event.as<database::GroupLogged>()) {
    add({group->file, group->position},
        {group->commit.value(), std::ssize(*group->events), event.id});
  } else if (const auto* logged = event.as<postgres::CommitLogged>()) {
    add({"", logged->xid}, {logged->commit.value(), 1, event.id});
    by_lsn_.erase(by_lsn_.lower_bound(logged->lsn), by_lsn_.end());
    by_lsn_[logged->lsn] = logged->commit.value();
  }
}

void CommitPositions::add(const ledger::LogPosition& position, const Entry& entry) {
  entries_.emplace(position, entry);
  largest_ = std::max(largest_, entry.size);
  latest_[entry.commit] = entry.fact;
}

std::optional<std::int64_t> CommitPositions::commit_at(const ledger::LogPosition& position,
                                                       sim::EventId seen) const {
  Entry found;
  const auto end = entries_.upper_bound(position);
  for (auto each = entries_.lower_bound({position.segment, position.offset - largest_});
       each != end; ++each) {
    const auto& [start, entry] = *each;
    if (position.offset < start.offset + entry.size && entry.fact < seen && entry.fact > found.fact)
      found = entry;
  }
  if (found.commit == 0 || latest_.at(found.commit) != found.fact) return std::nullopt;
  return found.commit;
}

std::int64_t CommitPositions::commit_before_lsn(std::int64_t lsn) const {
  const auto next = by_lsn_.lower_bound(lsn);
  return next == by_lsn_.begin() ? 0 : std::prev(next)->second;
}

}  // namespace logquake::scenario::real
