#include "scenarios/connect/ledger/polling_evidence.h"

#include <algorithm>

#include "scenarios/connect/excuses.h"
#include "scenarios/connect/views/row_copies.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {

void PollingEvidence::on_fact(const sim::TraceEvent& event) {
  obstacles_.on_fact(event);
  rereads_.on_fact(event);
  redeliveries_.on_fact(event);
  repeat_causes_.on_fact(event);
}

bool PollingEvidence::is_repeated_below_stored_offset(const RowTracker& rows,
                                                      const RowTracker::SourceRow& row) const {
  const auto groups = obstacles_->sink_groups();
  return std::ranges::any_of(row.places, [&](const RowTracker::Place& place) {
    if (rows.mode() == "incrementing" && rereads_->has(place.partition, place.offset.value()))
      return true;
    return std::ranges::any_of(groups, [&](const std::string& group) {
      return redeliveries_->has(group, place.partition, place.offset);
    });
  });
}

std::vector<ExplainedRows> PollingEvidence::duplicates(const RowTracker& rows,
                                                       const std::vector<ComparedKey>& keys) const {
  if (std::ranges::all_of(keys, [](const auto& each) { return each.copies.size() < 2; })) return {};
  const auto* at_least_once = repeat_causes_->exist() ? &excuses::at_least_once : nullptr;
  ExplainedRows below_stored_offset{
      nullptr, Phrase("more than once: a task repeated records from before its stored offset")};
  ExplainedRows updated{
      &excuses::row_per_update,
      Phrase("in several versions: the table has no key, so each update is inserted as a new row")};
  ExplainedRows read_again{&excuses::bulk_mode,
                           Phrase("more than once: mode=bulk reads the whole table at every poll")};
  ExplainedRows aborted{
      at_least_once, Phrase("more than once: the sink also inserted aborted records, because its "
                            "isolation.level is read_uncommitted")};
  ExplainedRows stored_again{
      rows.is_exactly_once() ? nullptr : at_least_once,
      Phrase("more than once: Kafka stored one record twice, and the table has no key")};
  ExplainedRows inserted_again{
      at_least_once,
      Phrase("more than once: the sink inserted one record twice, and the table has no key")};
  RowCopies reasons(rows);
  for (const auto& each : keys) {
    auto extra = std::ssize(each.copies) - 1;
    if (extra < 1) continue;
    const auto commits = reasons.commits(each.key);
    const auto explain = [&extra](ExplainedRows& reason, std::int64_t most,
                                  const std::vector<sim::EventId>& facts) {
      const auto count = std::clamp<std::int64_t>(most, 0, extra);
      if (count > 0 && reason.facts.empty()) reason.facts = facts;
      reason.count += count;
      extra -= count;
    };
    const auto found = rows.source().find(each.key);
    const auto* source = found == rows.source().end() ? nullptr : &found->second;
    if (source != nullptr && rows.reads_updates())
      explain(updated, std::ssize(source->versions) - 1, commits);
    if (rows.mode() == "bulk") explain(read_again, extra, commits);
    if (extra == 0) continue;
    if (source != nullptr && is_repeated_below_stored_offset(rows, *source))
      explain(below_stored_offset, extra, commits);
    const auto stored = reasons.stored_again(each.key);
    explain(stored_again, stored.again, stored.appends);
    if (source != nullptr) explain(aborted, rows.aborted_copies(*source), commits);
    explain(inserted_again, extra, commits);
  }
  std::vector all{below_stored_offset, updated, read_again, aborted, stored_again, inserted_again};
  std::erase_if(all, [](const auto& each) { return each.count == 0; });
  return all;
}

std::vector<ComparedKey> differences_of(const RowTracker& rows, CopiesByKey& copies) {
  // The tracker has compared each copy when it arrived, so a row that never changed and arrived
  // once needs no second look. Most runs have only such rows.
  const bool are_exact =
      std::ranges::all_of(rows.target(), [](const auto& row) { return row.second.is_exact_copy; });
  std::vector<KeyedRow> source;
  auto arrived = rows.copies().begin();  // if all are exact, each of its keys is the source's
  for (const auto& [key, row] : rows.source()) {
    const bool has_copies = are_exact && arrived != rows.copies().end() && arrived->first == key;
    if (has_copies && (arrived++)->second == 1 && row.rows.size() == 1 && !row.is_deleted) continue;
    source.push_back({&key, row.is_deleted ? nullptr : &row.rows.back()});
  }
  for (const auto& [own_key, row] : rows.target()) {
    if (!are_exact || std::ranges::binary_search(source, row.key, {}, &KeyedRow::key_text))
      copies[row.key].push_back({&own_key, &row.row});
  }
  std::vector<ComparedKey> differences;
  for (auto& each : TableComparison{rows.route()}.compare(source, copies)) {
    if (each.state != KeyState::equal || each.copies.size() > 1)
      differences.push_back(std::move(each));
  }
  return differences;
}

ExplainedRows why_outdated(const RowTracker& rows, const RowTracker::SourceRow& row) {
  const auto& route = rows.route();
  if (!rows.reads_updates())
    return {&excuses::unseen_update,
            Phrase("rows of {} were updated after they had been read: {} keeps the version read "
                   "first",
                   route.from, route.to)};
  if (row.is_missed())
    return {&excuses::late_timestamp,
            Phrase("rows of {} were updated with timestamps that a query had already read past: "
                   "{} keeps an older version",
                   route.from, route.to)};
  return {&excuses::unordered_versions,
          Phrase("an older version of rows of {} reached {} after the newest: their records are in "
                 "different partitions{}",
                 route.from, route.to,
                 row.partitions.size() > 1
                     ? ""
                     : Phrase(", or one was still in flight when its worker died"))};
}

}  // namespace logquake::scenario::ledger
