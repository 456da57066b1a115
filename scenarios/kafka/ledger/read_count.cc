#include "scenarios/kafka/ledger/read_count.h"

#include "scenarios/kafka/excuses.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {

Outcome ReaderView::outcome(const RecordFates& fates, RecordNumber number, bool has_settled) const {
  const auto& records = fates.records();
  auto seen = seen_of(records, number);
  if (const auto invisible = fates.why_invisible(number)) {
    if (seen.times == 0 || !sees_processing()) return invisible->upstream();
    if (invisible->column == Column::removed) {
      const auto cause = is_read_committed()
                             ? entry_of(fates.brokers().why_torn(*records[number].transaction))
                             : causes::read_uncommitted;
      return {Column::duplicated, cause,
              Phrase("the group processed records of an aborted transaction"),
              records[number].fact};
    }
  }
  int copies = seen.times > 0 ? 1 : 0;
  auto surviving = number;
  for (const auto retry : fates.retries_of(number)) {
    const auto other = seen_of(records, retry);
    copies += other.times > 0 ? 1 : 0;
    if (other.times > seen.times || (seen.times == 0 && seen.cause == nullptr)) seen = other;
    if (fates[surviving] == Fate::lost) surviving = retry;
  }
  if (seen.times > 1) return *seen.cause;
  if (copies > 1 && sees_processing()) {
    auto twice = fates.why_stored_twice(number);
    twice.is_upstream = fates.outcome(number).column == Column::duplicated;
    return twice;
  }
  // Fetches and commits name only an offset, which another record may have taken.
  if (copies > 0 && (fates[surviving] != Fate::lost || sees_processing())) return {};
  if (seen.cause != nullptr) return *seen.cause;
  if (fates[surviving] == Fate::lost) return fates.why_lost(number).upstream();
  if (fates[number] == Fate::expired && records[number].has_expired_early)
    return fates.outcome(number).upstream();
  return why_unprocessed(fates, surviving, has_settled);
}

void ReaderView::count_reads(report::Flow& flow, const RecordFates& fates) const {
  const auto& records = fates.records();
  for (auto number = records.begin(); number < fates.end(); ++number) {
    if (!records[number].is_acknowledged) continue;
    ++flow.total;
    count(flow, outcome(fates, number, true));
  }
}

}  // namespace logquake::scenario::ledger
