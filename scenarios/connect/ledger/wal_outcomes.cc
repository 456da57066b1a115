// The part of a Capture that is about PostgreSQL's WAL. WalCapture knows the causes.
#include "scenarios/connect/ledger/capture_flow.h"
#include "scenarios/connect/postgres_excuses.h"
#include "scenarios/connect/views/wal_capture.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {

const WalChange* Capture::undelivered(const std::string& key, const KeyChange& change) const {
  if (!wal_index_) {
    wal_index_.emplace();
    for (const auto& each : source_->wal->changes()) {
      if (each.logged->table != table_ || each.commit->lost_in != nullptr) continue;
      wal_index_->is_logged = true;
      if (each.op == 't') {
        wal_index_->truncates[each.commit->fact] = &each;
      } else if (each.state != WalChange::State::delivered) {
        auto& known = wal_index_->rows[{each.commit->commit.value(), each.key()}];
        if (known == nullptr || known->state < each.state) known = &each;
      }
    }
  }
  if (change.kind == KeyChange::Kind::truncate) {
    const auto after = wal_index_->truncates.upper_bound(change.fact);
    if (after == wal_index_->truncates.begin()) return nullptr;
    const auto* last = std::prev(after)->second;
    return last->commit->at == change.at ? last : nullptr;
  }
  const auto found = wal_index_->rows.find({change.commit, key});
  return found == wal_index_->rows.end() ? nullptr : found->second;
}

bool Capture::is_partly_missed(const std::string& key, const KeyChange& change) const {
  const auto* found =
      source_->wal != nullptr && source_->wal->has_misses() ? undelivered(key, change) : nullptr;
  return found != nullptr && found->state == WalChange::State::missed &&
         (!found->is_in_snapshot || change.removes());
}

Outcome Capture::why_not_decoded(const std::string& key, const KeyHistory& row, std::size_t at,
                                 bool was_read) const {
  using State = WalChange::State;
  const auto& change = row.changes[at];
  const auto& wal = *source_->wal;
  const auto* found = undelivered(key, change);
  const bool is_last = at + 1 == row.changes.size();
  const auto missed = [&](AllowedBy allowed_by, Phrase why) {
    const bool is_stale = found != nullptr && found->op == 'c' && change.removes()
                              ? false
                              : change.removes() || (was_read && is_last);
    return Outcome{is_stale ? Column::stale : Column::lost, std::move(allowed_by), std::move(why),
                   change.fact};
  };
  const auto& mode = wal.settings().snapshot_mode;
  const AllowedBy by_mode(causes::snapshot_mode, "snapshot.mode=" + mode);
  if (found == nullptr) {
    if (!wal.has_started()) return waiting();
    if (wal_index_ && !wal_index_->is_logged)
      return missed(causes::unlogged_table, Phrase("its changes are not in the WAL"));
    if (change.kind == KeyChange::Kind::truncate)
      return was_read ? missed(causes::emptied_table, Phrase("DROP TABLE is not streamed"))
                      : replaced();
    if (source_->server->history(table_).was_redefined)
      return missed(causes::altered_table, Phrase("DDL is not streamed"));
  } else if (found->state == State::delivered) {
    return {};  // a TRUNCATE has one record for all rows
  } else if (found->state == State::missed ||
             (found->state == State::awaited && !found->was_read && wal.why_blocked())) {
    const Grant grant = found->why_missed != nullptr ? *found->why_missed : wal.why_blocked();
    if (found->is_in_snapshot && is_last && !change.removes() && !wal.has_passed(*found))
      return waiting();
    return missed(grant.cause.empty() ? AllowedBy(*grant.excuse)
                                      : AllowedBy({grant.cause, ""}, grant.allowed_by),
                  grant.why);
  } else if (found->state == State::initial && (!is_last || (change.removes() && !was_read))) {
    return replaced();
  } else if (found->state == State::initial && !wal.takes_snapshots()) {
    return {Column::removed, by_mode, Phrase("they were written before the connector started")};
  } else if (found->state == State::unwanted) {
    if (mode == "initial_only")
      return {Column::removed, by_mode, Phrase("they were written after the snapshot")};
    if (wal.settings().skips(std::string_view(&found->logged->op, 1)))
      return {Column::removed, causes::skipped_operations,
              Phrase("the connector skips such changes")};
    if (source_->reconfigured == sim::EventId())
      return {Column::removed, excuses::source_filter,
              Phrase("the outbox router sends only inserts")};
    return missed(causes::reconfiguration,
                  Phrase("the connector did not capture the table at that time"));
  } else if (!end_->has_settled || !wal.has_passed(*found)) {
    return waiting();
  }
  auto [allowed_by, why] = why_passed(change);
  return missed(std::move(allowed_by), std::move(why));
}

}  // namespace logquake::scenario::ledger
