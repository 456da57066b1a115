// How the engine commits: in one phase without a binary log, in two with one. Source: C-DB-24, 48,
// 49, 60 to 62.
#include <algorithm>
#include <utility>

#include "models/database/storage/engine.h"
#include "sim/base/check.h"

namespace logquake::database {
namespace {

const Gtid& gtid_of(const EventGroup& group) { return group.front().as<GtidEvent>()->gtid; }

}  // namespace

void Engine::commit(Transaction& transaction) {
  if (transaction.changes.empty() || settings_.stores_nothing) {
    undo_to(transaction, {});  // versions that changed nothing
    finish(transaction);
    return;
  }
  // A commit cannot be refused here: it outlasts time-outs and KILL QUERY.
  for (bool waited = false;
       !lock(transaction, all_commits(), LockMode::shared, waited, LockKind::writing).ok();)
    LOGQUAKE_CHECK(carrier_.wait != nullptr,
                   "nobody commits under a read lock without a way to wait");
  RedoCommit record{.number = next_commit_, .stated_up_to = stated_up_to_};
  std::vector<std::pair<TableId, std::string>> keys = transaction.undo;
  std::sort(keys.begin(), keys.end());
  keys.erase(std::unique(keys.begin(), keys.end()), keys.end());
  for (const auto& [table, key] : keys) {
    const auto& row = find(table)->find(key)->newest();
    record.rows.push_back({table, key, row ? std::optional(*row) : std::nullopt});
  }
  EventGroup group = prepare(std::move(transaction.events), false);
  const bool is_unlogged = binlog_ && group.empty();
  if (is_unlogged) state(ChangeUnlogged{next_commit_}, {});
  log(std::move(record));
  transaction.cause = carrier_.cause ? carrier_.cause() : sim::EventId{};
  pending_.push_back({redo_end_, next_commit_, &transaction, std::move(group)});
  ++next_commit_;
  see_through(redo_end_);
  LOGQUAKE_CHECK(transaction.is_committed, "a commit is complete when its redo is durable");
  // No recovery would find it in the binary log.
  if (is_unlogged && carrier_.make_durable) carrier_.make_durable(redo_end_);
  finish(transaction);
}

void Engine::log_definition(RedoDefinition definition, std::optional<BinlogEvent> query) {
  EventGroup group;
  if (query) group = prepare({std::move(*query)}, true);
  if (binlog_ && !query && !definition_facts_.empty()) state(ChangeUnlogged{}, {});
  log(definition);
  const std::vector<EngineFact> facts = std::exchange(definition_facts_, {});
  if (!group.empty())
    pending_.push_back({.redo_end = redo_end_, .number = {}, .group = std::move(group)});
  see_through(redo_end_);
  for (const EngineFact& fact : facts)
    state(fact, carrier_.cause ? carrier_.cause() : sim::EventId{});
}

EventGroup Engine::prepare(std::vector<BinlogEvent> events, bool is_definition) {
  if (!binlog_) return {};
  RedoInDoubt doubt;
  if (!events.empty()) {
    std::uint64_t last = binlog_->last_sequence();
    for (const Pending& before : pending_) {
      if (!before.group.empty()) last = gtid_of(before.group).sequence;
    }
    const std::uint32_t server = settings_.server_id;
    const std::uint32_t time = events.back().time;
    const GtidEvent begin{{0, server, last + 1}, is_definition, is_definition};
    events.insert(events.begin(), {begin, time, server});
    if (!is_definition) events.push_back({XidEvent{take_xid()}, time, server});
    for (std::size_t i = 0; i < (is_definition ? events.size() : 1); ++i) {
      const Bytes bytes = bytes_of(events[i], 0);
      doubt.events.insert(doubt.events.end(), bytes.begin(), bytes.end());
    }
  }
  log(std::move(doubt));
  return events;
}

void Engine::see_through(std::int64_t redo_end) {
  const auto write_groups = [&] {
    if (!binlog_) return;
    append_groups_up_to(redo_end);
    if (carrier_.write_binlog) carrier_.write_binlog(false);
  };
  if (settings_.logs_before_prepare) write_groups();
  if (carrier_.make_durable) carrier_.make_durable(redo_end);
  write_groups();
  complete_up_to(redo_end);
}

void Engine::append_groups_up_to(std::int64_t redo_end) {
  for (Pending& each : pending_) {
    if (each.redo_end > redo_end || each.group.empty()) continue;
    append_group(std::exchange(each.group, {}), each.number,
                 each.transaction == nullptr ? sim::EventId{} : each.transaction->cause);
  }
}

void Engine::append_group(const EventGroup& group, CommitNumber commit, sim::EventId cause) {
  auto [file, offset] = binlog_->end();
  auto events = std::make_shared<const Bytes>(binlog_->append(group, seconds_now()));
  state(GroupLogged{commit, to_string(gtid_of(group)), std::move(file), offset, std::move(events)},
        cause);
}

void Engine::open_binlog(std::string why) {
  if (why == "reset") binlog_->reset();
  binlog_->open(seconds_now());
  state(LogOpened{binlog_->end().file, static_cast<std::int64_t>(binlog_->last_sequence()),
                  std::move(why)},
        {});
}

void Engine::complete_up_to(std::int64_t redo_end) {
  // In the order of the log, whoever comes first: commits become visible as they were logged
  // (C-DB-24).
  while (!pending_.empty() && pending_.front().redo_end <= redo_end) {
    const Pending done = std::move(pending_.front());
    pending_.pop_front();
    if (binlog_) log(RedoOutcome{});
    if (done.transaction == nullptr) continue;
    Transaction& transaction = *done.transaction;
    state_changes(transaction, done.number);
    for (const auto& [table, key] : transaction.undo) {
      find(table)->commit(key, done.number);
      history_.push_back({done.number, table, key});
    }
    visible_ = done.number;
    stated_up_to_ = done.number;
    transaction.is_committed = true;
    locks_.release_all(transaction.id);
    wake_all();
  }
}

void Engine::sync_binlog() const {
  if (carrier_.write_binlog) carrier_.write_binlog(true);
}

// ---- recovery ----

void Engine::apply(const RedoInDoubt& doubt) {
  EventGroup& group = doubts_.emplace_back().group;
  ByteView bytes = doubt.events;
  while (auto event = take_event(bytes)) group.push_back(std::move(*event));
  is_next_in_doubt_ = true;
}

void Engine::apply(const RedoCommit& commit) {
  if (!std::exchange(is_next_in_doubt_, false)) return apply_committed(commit);
  doubts_.back().commit = commit;
}

void Engine::apply(const RedoOutcome& outcome) {
  is_next_in_doubt_ = false;
  if (doubts_.empty()) return;
  if (outcome.committed && doubts_.front().commit) apply_committed(*doubts_.front().commit);
  doubts_.pop_front();
}

void Engine::resolve_doubts() {
  const auto is_logged = [this](const Doubt& doubt) {
    return !doubt.group.empty() && binlog_->has(gtid_of(doubt.group));
  };
  // They were logged in their order: what comes before the last that is there, is committed.
  auto logged = std::find_if(doubts_.rbegin(), doubts_.rend(), is_logged).base() - doubts_.begin();
  if (settings_.recovers_all_prepared) logged = std::ssize(doubts_);
  for (; !doubts_.empty(); --logged) {
    const Doubt& doubt = doubts_.front();
    const bool is_torn = doubts_.size() == 1 && is_next_in_doubt_;  // its record never came
    if (logged <= 0 && doubt.group.size() > 1 && !is_torn) {
      append_group(doubt.group, {}, {});
      // The rollbacks before it are durable first: another recovery would take them for logged.
      sync_binlog();
    }
    const RedoOutcome outcome{.committed = logged > 0};
    log(outcome);
    if (outcome.committed && doubt.commit) apply_committed(*doubt.commit);
    doubts_.pop_front();
  }
  is_next_in_doubt_ = false;
}

}  // namespace logquake::database
