#include "scenarios/connect/views/wal_capture.h"

#include <algorithm>

#include "sim/base/contains.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

Phrase WalChange::text() const {
  const auto* verb = op == 'c' ? "insert" : op == 'u' ? "update" : "delete";
  const auto what = op == 't' ? Phrase("TRUNCATE of") : Phrase("{} of key {} in", verb, key());
  return Phrase("the {} {} at {}", what, logged->table, postgres::lsn_text(logged->lsn));
}

void WalCapture::configure(connect::CdcSettings settings, bool wants_only_inserts) {
  settings_ = std::move(settings);
  wants_only_inserts_ = wants_only_inserts;
  captures_.clear();
  take_commits();
}

void WalCapture::take_commits() {
  while (commits_taken_ < history_.commits().size()) {
    const auto& commit = history_.commits()[commits_taken_++];
    if (commit.database != settings_.postgres.database) continue;
    postgres::Lsn previous = 0;
    for (const auto& logged : *commit.changes) {
      if (std::exchange(previous, logged.lsn) != logged.lsn)
        first_at_.emplace(logged.lsn, changes_.size());
      const bool moves = logged.op == 'u' && logged.key != logged.key_before;
      if (moves) add_change(commit, logged, 'd');
      add_change(commit, logged, moves ? 'c' : logged.op);
    }
  }
}

void WalCapture::add_change(const WalHistory::Commit& commit, const postgres::LoggedChange& logged,
                            char op) {
  auto& change = changes_.emplace_back(WalChange{&commit, &logged, op});
  const auto [captures, is_new] = captures_.try_emplace(logged.table);
  if (is_new && !logged.table.empty() && logged.table != settings_.signal_table)
    captures->second =
        settings_.captures(commit.database, logged.table.substr(commit.database.size() + 1));
  if (!logged.unchanged.empty() && logged.replica_identity != 'f' && op != 'd') {
    auto& row = unchanged_[{logged.table, logged.key}];
    row.columns.insert(logged.unchanged.begin(), logged.unchanged.end());
    row.last = &change;
  }
  if (!captures->second || commit.lost_in != nullptr) return;
  change.state = WalChange::State::awaited;
  awaited_.insert(awaited_.end(), changes_.size() - 1);
  judge(changes_.size() - 1);
}

void WalCapture::on_fact(const sim::TraceEvent& event) {
  const auto own = [this](const auto* fact) {
    return fact != nullptr && fact->connector == connector_;
  };
  if (const auto task = tasks_.find(event.node); task != tasks_.end())
    on_task_fact(event, *task->second);
  if (const auto* chosen = event.as<connect::SlotChosen>(); own(chosen)) {
    begin(*chosen, event);
  } else if (own(event.as<connect::SlotUnavailable>())) {
    waits_for_slot_ = true;
  } else if (const auto* ended = event.as<connect::CaptureInterrupted>(); own(ended)) {
    lacks_publication_ = ended->lacks_publication;
  } else if (own(event.as<connect::OffsetUnavailable>())) {
    lacks_offset_ = true;
  } else if (own(event.as<connect::TaskFailed>())) {
    has_failed_ = true;
    is_misconfigured_ = starts_.empty() && !has_struck_;
  } else if (event.as<sim::FaultStruck>() != nullptr) {
    has_struck_ = true;
  } else if (const auto* status = event.as<connect::StatusWritten>();
             own(status) && !status->task) {
    was_stopped_ |= status->status == "STOPPED";
    is_at_rest_ = status->status == "PAUSED" || status->status == "STOPPED";
  }
}

void WalCapture::on_task_fact(const sim::TraceEvent& event, Start& start) {
  const auto own = [this](const auto* fact) {
    return fact != nullptr && fact->connector == connector_;
  };
  if (const auto* record = event.as<connect::RecordRead>(); own(record)) {
    read(*record, event.id, start);
  } else if (const auto* scanned = event.as<connect::TableScanned>(); own(scanned)) {
    scan(*scanned, start);
  } else if (const auto* taken = event.as<connect::SnapshotTaken>();
             own(taken) && takes_snapshots()) {
    start.snapshot = taken->position;
    start.unread_rows += taken->rows;
    complete_snapshot(start, event.id);
  } else if (const auto* began = event.as<connect::StreamingBegan>(); own(began)) {
    start.is_streaming = true;
    start.resumes = start.offset && start.snapshot == 0 && start.offset->start() == began->position;
    start.passed = std::max(began->position, slot().confirmed);
    waits_for_slot_ = lacks_offset_ = has_failed_ = is_misconfigured_ = false;
    if (!origin_) start_at(start.passed);  // from an offset that an operator has set
    review();
  } else if (own(event.as<connect::CaptureInterrupted>()) ||
             own(event.as<connect::TaskStopped>()) || own(event.as<connect::TaskCancelled>()) ||
             own(event.as<connect::TaskFailed>()) || event.as<sim::NodeStarted>() ||
             event.as<sim::NodeCrashed>() || event.as<sim::NodeLostPower>()) {
    start.is_streaming = false;
  }
}

void WalCapture::begin(const connect::SlotChosen& chosen, const sim::TraceEvent& event) {
  // A cancelled task may finish its start on a worker where its successor already streams.
  if (const auto task = tasks_.find(event.node); task != tasks_.end() && task->second->is_streaming)
    return;
  auto& start = starts_.emplace_back(Start{.fact = event.id, .has_new_slot = chosen.is_new});
  if (chosen.offset != "null")
    start.offset = connect::WalOffset::of(connect::json_or_null(chosen.offset));
  tasks_[event.node] = &start;
  if (!origin_ && !takes_snapshots()) start_at(slot().confirmed);
}

void WalCapture::scan(const connect::TableScanned& fact, Start& start) {
  if (!start.is_streaming) start.snapshot = fact.position;
  auto& scan = start.scans[fact.table] = {fact.seen_commit,
                                          {fact.hidden_commits.begin(), fact.hidden_commits.end()}};
  if (scan.invisible.empty()) return;
  for (const auto& change : changes_) {
    const auto commit = change.commit->commit.value();
    if (commit <= scan.seen_commit && scan.invisible.contains(commit) &&
        change.logged->table == fact.table)
      scan.older_rows.try_emplace(change.key(), commit - 1);
  }
}

void WalCapture::read(const connect::RecordRead& fact, sim::EventId id, Start& start) {
  const auto offset = connect::WalOffset::of(connect::json_or_null(fact.source_offset));
  start.furthest = std::max({start.furthest, offset.start(), offset.commit});
  last_read_ = {.is_snapshot = offset.is_snapshot};
  if (fact.table.empty()) return;
  const auto found = offset.is_snapshot ? std::nullopt : find(fact, offset, start);
  unanswered_.emplace_hint(unanswered_.end(), id, Record{&start, found, fact.value == "null"});
  ++start.unanswered;
  const auto scan = start.scans.find(fact.table);
  const bool was_scanned = scan != start.scans.end();
  if (found) {
    auto& change = changes_[*found];
    last_read_ = {&change, change.commit->commit.value(), false,
                  !std::exchange(change.was_read, true)};
    last_read_.is_also_in_snapshot =
        start.has_new_slot && was_scanned && last_read_.commit <= scan->second.seen_commit;
    lacks_publication_ = false;
    start.next = *found + 1;
    start.passed = std::max(start.passed, change.commit->lsn);
  } else if (offset.is_snapshot && was_scanned) {
    const auto older = scan->second.older_rows.find(fact.key);
    last_read_.commit =
        older == scan->second.older_rows.end() ? scan->second.seen_commit : older->second;
    --start.unread_rows;
    if (!origin_) origin_ = start.snapshot;
  } else if (const auto after = first_at_.upper_bound(offset.lsn); after != first_at_.begin()) {
    // A chunk of an incremental snapshot is sent at its closing watermark.
    last_read_.commit = changes_[std::prev(after)->second].commit->commit.value();
  }
}

// Changes that share an LSN are sent in order, and a tombstone follows its delete.
std::optional<std::size_t> WalCapture::find(const connect::RecordRead& fact,
                                            const connect::WalOffset& offset,
                                            const Start& start) const {
  for (auto [each, end] = first_at_.equal_range(offset.lsn); each != end; ++each) {
    const auto* commit = changes_[each->second].commit;
    if (commit->xid != offset.xid ||
        (commit->lost_in != nullptr && commit->lost_in->fact < start.fact))
      continue;
    const auto is_there = [&](std::size_t at) {
      return at < changes_.size() && changes_[at].commit == commit &&
             changes_[at].logged->lsn == offset.lsn;
    };
    const bool continues = start.next > 0 && is_there(start.next - 1);
    if (continues && fact.value == "null") return start.next - 1;
    std::optional<std::size_t> next;
    for (auto at = continues && is_there(start.next) ? start.next : each->second; is_there(at);
         ++at) {
      if (changes_[at].logged->table != fact.table) continue;
      if (fact.key.empty() || changes_[at].key() == fact.key) return at;
      if (!next) next = at;
    }
    return next;
  }
  return std::nullopt;
}

void WalCapture::acknowledge(sim::EventId read) {
  const auto open = unanswered_.extract(read);
  if (!open) return;
  const Record& record = open.mapped();
  --record.start->unanswered;
  if (!record.change) return;
  auto& change = changes_[*record.change];
  (record.is_tombstone ? change.has_tombstone : change.has_event) = true;
  if (!change.has_event || (change.op == 'd' && settings_.has_tombstones && !change.has_tombstone))
    return;
  change.state = WalChange::State::delivered;
  awaited_.erase(*record.change);
}

const WalCapture::Unchanged* WalCapture::unchanged(const std::string& table,
                                                   const std::string& key) const {
  const auto found = unchanged_.find({table, key});
  return found == unchanged_.end() ? nullptr : &found->second;
}

bool WalCapture::has_passed(const WalChange& change) const {
  return !starts_.empty() && starts_.back().unanswered == 0 && starts_.back().unread_rows <= 0 &&
         change.commit->lsn < starts_.back().passed;
}

bool WalCapture::is_published(const postgres::LoggedChange& change) const {
  return settings_.postgres.plugin != "pgoutput" ||
         contains(change.publications, settings_.postgres.publication);
}

bool WalCapture::takes_snapshots() const {
  const auto& mode = settings_.snapshot_mode;
  return mode.starts_with("initial") || mode == "always" || mode == "when_needed";
}

bool WalCapture::is_streaming() const {
  return std::ranges::any_of(tasks_, [](const auto& task) { return task.second->is_streaming; });
}

Grant WalCapture::why_blocked() const {
  if (slot().is_invalidated) return slot().loss;
  if (lacks_publication_ && has_started()) return why_publication_is_lost(starts_.back().fact);
  if (is_streaming()) return {};
  if (lacks_offset_ && has_failed_) return slot().loss ? slot().loss : sharing_;
  return waits_for_slot_ ? sharing_ : Grant{};
}

std::optional<Phrase> WalCapture::lack() const {
  if (is_at_rest_ || is_misconfigured_ || history_.is_disk_full() || why_blocked())
    return std::nullopt;
  const bool streams = settings_.snapshot_mode != "initial_only";
  if (!streams && !has_snapshot_) return Phrase("{} has not completed its snapshot", connector_);
  if (streams && !is_streaming())
    return Phrase("{} is not streaming from the slot {} of {}", connector_, settings_.postgres.slot,
                  history_.primary());
  if (const auto* first = first_awaited())
    return Phrase("{} has not delivered {} row changes to Kafka, starting with {}", connector_,
                  awaited_.size(), first->text());
  for (const auto& [worker, start] : tasks_) {
    if ((streams ? start->is_streaming : start == &starts_.back()) &&
        (start->unanswered > 0 || start->unread_rows > 0))
      return Phrase("Kafka has not yet acknowledged all changes that {} has read", connector_);
  }
  return std::nullopt;
}

}  // namespace logquake::scenario
