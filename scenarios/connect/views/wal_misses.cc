// The changes that the real connector misses too. Each rule starts from the server's history and
// the stored offset, never from what the connector says that it skipped.
#include <algorithm>

#include "scenarios/connect/postgres_excuses.h"
#include "scenarios/connect/views/wal_capture.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

void WalCapture::start_at(postgres::Lsn lsn) {
  origin_ = lsn;
  for (; !awaited_.empty() && first_awaited()->commit->lsn < lsn; awaited_.erase(awaited_.begin()))
    changes_[*awaited_.begin()].state = WalChange::State::initial;
  review();
}

// Source: PG-DBZ-5 to 7.
void WalCapture::complete_snapshot(const Start& start, sim::EventId fact) {
  using State = WalChange::State;
  has_snapshot_ = true;
  const auto origin = origin_.value_or(start.snapshot);
  const bool was_unfinished = !start.offset || start.offset->is_within_snapshot();
  const AllowedBy cause =
      was_unfinished ? AllowedBy(causes::repeated_snapshot)
                     : AllowedBy(causes::snapshot_mode, "snapshot.mode=" + settings_.snapshot_mode);
  for (std::size_t at = 0; at < changes_.size(); ++at) {
    auto& change = changes_[at];
    if (change.commit->lsn >= start.snapshot ||
        (change.state != State::awaited && change.state != State::missed))
      continue;
    const auto commit = change.commit->commit.value();
    const auto scan = start.scans.find(change.logged->table);
    change.is_in_snapshot = scan == start.scans.end() || (commit <= scan->second.seen_commit &&
                                                          !scan->second.invisible.contains(commit));
    if (change.state == State::missed) continue;
    if (!change.is_in_snapshot && settings_.snapshot_mode == "initial_only") {
      change.state = State::unwanted;
      awaited_.erase(at);
    } else if (!change.is_in_snapshot) {
      if (!start.has_new_slot)
        miss(
            at,
            {&excuses::invisible_commit,
             Phrase(
                 "their commit was not yet visible to the snapshot, and the stream began after it"),
             {fact}});
    } else if (change.commit->lsn >= origin &&
               (was_unfinished || settings_.snapshot_mode != "initial")) {
      miss(at, {&excuses::between_snapshots,
                Phrase("Debezium took a new snapshot after a restart, and never sent the changes "
                       "in between"),
                {fact},
                cause.text,
                cause.entry});
    }
  }
  start_at(origin);
}

void WalCapture::share_slot(const std::string& other, postgres::Lsn lsn, sim::EventId fact) {
  sharing_ = {&excuses::shared_slot,
              Phrase("{} reads the slot {} too", other, settings_.postgres.slot),
              {fact}};
  confirmed_by_other_ = std::max(confirmed_by_other_, lsn);
  review();
}

void WalCapture::review() {
  if (std::exchange(forks_taken_, history_.forks().size()) != history_.forks().size()) {
    for (auto& start : starts_) start.is_streaming &= start.fact > history_.forks().back().fact;
  }
  for (auto next = awaited_.begin(); next != awaited_.end();) judge(*next++);
}

void WalCapture::judge(std::size_t at) {
  auto& change = changes_[at];
  if (change.commit->lost_in == nullptr &&
      (!origin_ || (!has_snapshot_ && change.commit->lsn < *origin_)))
    return;
  const bool is_skipped = settings_.skips(std::string_view(&change.logged->op, 1));
  if (change.commit->lost_in != nullptr || settings_.snapshot_mode == "initial_only" ||
      (wants_only_inserts_ && change.op != 'c') || (is_skipped && change.op != 't')) {
    change.state = WalChange::State::unwanted;
    awaited_.erase(at);
    return;
  }
  auto why = is_skipped ? Grant{&excuses::skipped_truncate,
                                Phrase("Debezium skips TRUNCATE"),
                                {change.commit->fact}}
                        : why_unsent(change);
  for (const auto& [worker, start] : tasks_) {
    if (!why && start->resumes) why = why_skipped(change, *start);
  }
  if (why) miss(at, std::move(why));
}

void WalCapture::miss(std::size_t at, Grant why) {
  if (grants_.empty() || grants_.back().why != why.why || grants_.back().evidence != why.evidence)
    grants_.push_back(std::move(why));
  changes_[at].state = WalChange::State::missed;
  changes_[at].why_missed = &grants_.back();
  awaited_.erase(at);
}

// A slot has a file of its own, so it can outlive the WAL that created its publication (PG-OUT-3).
Grant WalCapture::why_publication_is_lost(sim::EventId before) const {
  for (const auto& fork : history_.forks()) {
    if (fork.fact < before && fork.lsn < slot().created && fork.grant.excuse == &excuses::lost_wal)
      return fork.grant;
  }
  return {};
}

// By the server.
Grant WalCapture::why_unsent(const WalChange& change) const {
  const auto& own = slot();
  if (own.loss && (!own.exists || own.is_invalidated || change.commit->lsn < own.created)) {
    auto why = own.loss;
    if (why.excuse == &excuses::dropped_slot && settings_.postgres.drops_slot_on_stop) {
      why.allowed_by = "slot.drop.on.stop=true";
      why.cause = why.excuse->name;
    }
    return why;
  }
  if (!is_published(*change.logged)) {
    if (auto lost = why_publication_is_lost(change.commit->fact)) return lost;
    return {&excuses::unpublished_table,
            Phrase("the publication {} did not include them", settings_.postgres.publication)};
  }
  return change.commit->lsn < confirmed_by_other_ ? sharing_ : Grant{};
}

// By a connector that resumes from its offset. Source: PG-DBZ-11, 12.
Grant WalCapture::why_skipped(const WalChange& change, const Start& start) const {
  if (!start.offset) return {};
  if (auto why = why_below_offset(change, start)) return why;
  const auto& offset = *start.offset;
  if (change.logged->lsn > offset.processed || change.commit->lsn < offset.processed) return {};
  if (offset.message_type != "COMMIT" && offset.message_type != "BEGIN") {
    if (change.logged->lsn != offset.processed) return {};
    return {
        &excuses::shared_lsn,
        Phrase(
            "they have the same LSN as the stored offset, so after a restart they count as sent"),
        {start.fact}};
  }
  const auto& all = *change.commit->changes;
  const auto match =
      std::ranges::lower_bound(all, offset.processed, {}, &postgres::LoggedChange::lsn);
  const auto is_sent = [this](const auto& each) {
    return each.table.empty() || is_published(each);
  };
  if (match == all.end() || match->lsn != offset.processed || !is_sent(*match) ||
      std::none_of(all.begin(), match, is_sent))
    return {};
  return {&excuses::commit_offset,
          Phrase("the stored offset was the end of a commit, and their open transaction wrote its "
                 "next change "
                 "at that LSN, so after a restart they count as sent"),
          {start.fact}};
}

// The offset is from WAL that the server has lost, and has filled with other commits (PG-DBZ-15).
Grant WalCapture::why_below_offset(const WalChange& change, const Start& start) const {
  const auto position = start.offset ? std::max(start.offset->start(), start.offset->commit) : 0;
  if (change.logged->lsn > position) return {};
  if (change.commit->lsn >= position &&
      !std::ranges::binary_search(*change.commit->changes, position, {},
                                  &postgres::LoggedChange::lsn))
    return {};
  for (const auto& fork : history_.forks()) {
    const auto had_read_it = [&](const Start& each) {
      return each.fact < fork.fact && each.furthest >= position;
    };
    if (!fork.grant || fork.lsn >= position || change.commit->fact < fork.fact ||
        std::ranges::none_of(starts_, had_read_it))
      continue;
    auto why = fork.grant;
    why.why += Phrase(", and new commits got LSNs below the stored offset");
    return why;
  }
  return {};
}

}  // namespace logquake::scenario
