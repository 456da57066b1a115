#include "models/database/storage/locks.h"

#include <algorithm>
#include <utility>

#include "sim/base/hot.h"

namespace logquake::database {
namespace {

bool is_of_definition(const LockName& name) { return name.index == LockName::definition; }
bool has_gap(LockKind kind) { return kind == LockKind::next_key || kind == LockKind::gap; }
bool has_record(LockKind kind) {
  return kind != LockKind::gap && kind != LockKind::insert_intention;
}

/// At a table's end there is nothing but the gap, and InnoDB counts it with the next-key locks.
LockKind kind_at(const LockName& name, LockKind kind) {
  return name.is_end && kind == LockKind::gap ? LockKind::next_key : kind;
}

}  // namespace

LOGQUAKE_HOT LockTable::Outcome LockTable::acquire(TransactionId who, const LockName& name,
                                                   LockMode mode, LockKind kind) {
  Lock wanted{.who = who, .mode = mode, .kind = kind_at(name, kind)};
  if (covers(name, wanted)) return {.answer = Answer::granted, .victim = {}};
  if (wanted.kind == LockKind::next_key && !name.is_end && holds(who, name, mode)) {
    wanted.kind = LockKind::gap;
    if (covers(name, wanted)) return {.answer = Answer::granted, .victim = {}};
  }
  const bool waits = is_blocked(name, wanted);
  wanted.is_waiting = waits;
  if (waits || kind != LockKind::insert_intention) enter(name, wanted);
  if (!waits) return {.answer = Answer::granted, .victim = {}};
  const auto victim = break_cycle(who);
  if (victim == who) {
    std::erase(woken_, who);
    return {.answer = Answer::deadlock, .victim = {}};
  }
  return {.answer = holders_[who].waits_at ? Answer::waiting : Answer::granted, .victim = victim};
}

void LockTable::intend(TransactionId who, TableId table, LockMode mode) {
  std::vector<LockMode>& modes = holders_[who].intentions[table];
  if (modes.empty() || modes.back() < mode) modes.push_back(mode);
}

void LockTable::make_explicit(TransactionId writer, const LockName& row) {
  if (!holds(writer, row, LockMode::exclusive))
    give(row, {.who = writer, .mode = LockMode::exclusive, .kind = LockKind::record});
}

void LockTable::split_gap(const LockName& row, const LockName& next) {
  const auto queue = queues_.find(next);
  if (queue == queues_.end()) return;
  for (const Lock& lock : queue->second) {
    if (has_gap(lock.kind)) give(row, {.who = lock.who, .mode = lock.mode, .kind = LockKind::gap});
  }
}

void LockTable::join_gaps(const LockName& row, const LockName& next) {
  const auto queue = queues_.extract(row);
  if (!queue) return;
  for (const Lock& lock : queue.mapped()) {
    Holder& holder = holders_[lock.who];
    holder.names.erase(row);
    if (lock.kind != LockKind::insert_intention &&
        (holder.keeps_gaps || lock.mode == LockMode::shared)) {
      give(next, {.who = lock.who, .mode = lock.mode, .kind = kind_at(next, LockKind::gap)});
    }
  }
  for (const Lock& lock : queue.mapped()) {
    if (!lock.is_waiting) continue;
    holders_[lock.who].waits_at.reset();
    woken_.push_back(lock.who);
  }
  break_cycles();
}

void LockTable::lock_gap(TransactionId who, TableId table, Gap gap) {
  const LockName next{.table = table, .index = 0, .key = gap.before, .is_end = !gap.has_before};
  acquire(who, next, LockMode::shared, LockKind::gap);
  gaps_.emplace(next, std::move(gap));
}

LockTable::Outcome LockTable::intend_insert(TransactionId who, TableId table,
                                            const std::string& key) {
  for (const auto& [next, gap] : gaps_) {
    if (next.table == table && gap.contains(key) &&
        would_wait(who, next, LockMode::exclusive, LockKind::insert_intention))
      return acquire(who, next, LockMode::exclusive, LockKind::insert_intention);
  }
  return {.answer = Answer::granted, .victim = {}};
}

// ---- queues ----

bool LockTable::covers(const LockName& name, const Lock& wanted) const {
  const auto queue = queues_.find(name);
  if (queue == queues_.end() || wanted.kind == LockKind::insert_intention) return false;
  return std::ranges::any_of(queue->second, [&](const Lock& held) {
    if (held.who != wanted.who || held.is_waiting || held.mode < wanted.mode) return false;
    if (wanted.kind == LockKind::writing && held.mode == LockMode::exclusive) return true;
    return held.kind == wanted.kind || held.kind == LockKind::next_key ||
           (held.kind == LockKind::writing && wanted.kind == LockKind::record);
  });
}

bool LockTable::conflicts(const LockName& name, const Lock& wanted, const Lock& other) {
  if (other.who == wanted.who) return false;
  if (wanted.kind == LockKind::insert_intention) return has_gap(other.kind);
  if (std::min(wanted.kind, other.kind) == LockKind::writing && wanted.kind != other.kind)
    return true;
  return !name.is_end && has_record(wanted.kind) && has_record(other.kind) &&
         (wanted.mode == LockMode::exclusive || other.mode == LockMode::exclusive);
}

bool LockTable::is_blocked(const LockName& name, const Lock& wanted) const {
  const auto queue = queues_.find(name);
  return queue != queues_.end() && std::ranges::any_of(queue->second, [&](const Lock& other) {
           return conflicts(name, wanted, other);
         });
}

LOGQUAKE_HOT void LockTable::enter(const LockName& name, Lock lock) {
  Holder& holder = holders_[lock.who];
  Queue& queue = queues_[name];
  auto at = queue.end();
  if (!is_of_definition(name)) {
    const auto alike = std::ranges::find_if(holder.structures, [&](const Structure& each) {
      return each.table == name.table && each.index == name.index && each.mode == lock.mode &&
             each.kind == lock.kind && !(holder.waits_at && each.number == holder.waits_with);
    });
    if (alike != holder.structures.end() && !lock.is_waiting &&
        std::ranges::none_of(queue, &Lock::is_waiting)) {
      lock.structure = alike->number;
      at = std::ranges::find_if(queue,
                                [&](const Lock& each) { return each.structure > lock.structure; });
    } else {
      lock.structure = ++structures_;
      holder.structures.push_back({name.table, name.index, lock.mode, lock.kind, lock.structure});
    }
  }
  queue.insert(at, lock);
  holder.names.insert(name);
  if (!lock.is_waiting) return;
  holder.waits_at = name;
  holder.waits_with = lock.structure;
}

void LockTable::give(const LockName& name, const Lock& lock) {
  const Queue& queue = queues_[name];
  const bool has_it = std::ranges::any_of(queue, [&lock](const Lock& held) {
    return held.who == lock.who && held.mode == lock.mode && held.kind == lock.kind &&
           !held.is_waiting;
  });
  if (!has_it) enter(name, lock);
}

LOGQUAKE_HOT void LockTable::leave(TransactionId who, const LockName& name,
                                   const std::function<bool(const Lock&)>& is) {
  const auto queue = queues_.find(name);
  if (queue == queues_.end()) return;
  std::erase_if(queue->second, [&](const Lock& lock) { return lock.who == who && is(lock); });
  if (std::ranges::count(queue->second, who, &Lock::who) == 0) holders_[who].names.erase(name);
  if (queue->second.empty()) {
    queues_.erase(queue);
    gaps_.erase(name);
  } else {
    grant_waiting(name);
  }
}

void LockTable::grant_waiting(const LockName& name) {
  Queue& queue = queues_.at(name);
  for (auto lock = queue.begin(); lock != queue.end(); ++lock) {
    const auto blocks = [&](const Lock& other) { return conflicts(name, *lock, other); };
    if (!lock->is_waiting || std::any_of(queue.begin(), lock, blocks)) continue;
    lock->is_waiting = false;
    holders_[lock->who].waits_at.reset();
    woken_.push_back(lock->who);
  }
}

void LockTable::stop_waiting(TransactionId who) {
  const auto found = holders_.find(who);
  if (found == holders_.end() || !found->second.waits_at) return;
  Holder& holder = found->second;
  const LockName name = *std::exchange(holder.waits_at, {});
  leave(who, name, [&holder](const Lock& lock) {
    const auto is_its = [&lock](const Structure& each) { return each.number == lock.structure; };
    if (lock.is_waiting) std::erase_if(holder.structures, is_its);
    return lock.is_waiting;
  });
}

void LockTable::cancel(TransactionId who) {
  stop_waiting(who);
  if (const auto holder = holders_.find(who); holder != holders_.end())
    holder->second.is_victim = false;
  break_cycles();
}

void LockTable::release(TransactionId who, const LockName& name, std::optional<LockMode> mode) {
  // InnoDB gives back the first lock of the mode, of whatever kind: who once waited to insert
  // before the row loses that lock, and keeps the row's.
  bool is_given_back = false;
  leave(who, name, [&](const Lock& lock) {
    if (lock.is_waiting) return false;
    if (!mode) return has_record(lock.kind);
    return lock.mode == *mode && !std::exchange(is_given_back, true);
  });
  break_cycles();
}

void LockTable::release_all(TransactionId who) {
  const auto holder = holders_.find(who);
  if (holder == holders_.end()) return;
  for (const LockName& name : std::exchange(holder->second.names, {}))
    leave(who, name, [](const Lock&) { return true; });
  holders_.erase(holder);
  break_cycles();
}

bool LockTable::holds(TransactionId who, const LockName& name, LockMode mode) const {
  return covers(name, {.who = who, .mode = mode, .kind = LockKind::record});
}

bool LockTable::would_wait(TransactionId who, const LockName& name, LockMode mode,
                           LockKind kind) const {
  if (has_record(kind) && holds(who, name, mode)) return false;
  return is_blocked(name, {.who = who, .mode = mode, .kind = kind});
}

LockTable::State LockTable::state_of(TransactionId who) const {
  const auto holder = holders_.find(who);
  if (holder == holders_.end()) return State::running;
  if (holder->second.waits_at) return State::waiting;
  return holder->second.is_victim ? State::victim : State::running;
}

std::vector<TransactionId> LockTable::take_woken() { return std::exchange(woken_, {}); }

// ---- deadlocks ----

std::vector<TransactionId> LockTable::waits_for(TransactionId who) const {
  const auto holder = holders_.find(who);
  if (holder == holders_.end() || !holder->second.waits_at) return {};
  const LockName& name = *holder->second.waits_at;
  const Queue& queue = queues_.at(name);
  const auto own = std::ranges::find_if(
      queue, [who](const Lock& lock) { return lock.who == who && lock.is_waiting; });
  std::vector<TransactionId> found;
  for (auto other = queue.begin(); other != own; ++other) {
    if (conflicts(name, *own, *other) && std::ranges::count(found, other->who) == 0)
      found.push_back(other->who);
  }
  return found;
}

std::vector<TransactionId> LockTable::cycle_from(TransactionId start) const {
  // The server and InnoDB each search their own waits, and InnoDB knows of a waiter only the first
  // lock in its way. A cycle through another is found when that one is gone.
  const auto waits_for_definition = [this](TransactionId who) {
    const auto& name = holders_.at(who).waits_at;
    return name && is_of_definition(*name);
  };
  const bool of_definitions = waits_for_definition(start);
  std::map<TransactionId, TransactionId> reached_from;
  std::vector<TransactionId> open{start};
  while (!open.empty()) {
    const TransactionId who = open.back();
    open.pop_back();
    if (waits_for_definition(who) != of_definitions) continue;
    for (const TransactionId blocker : waits_for(who)) {
      if (blocker == start) {
        std::vector<TransactionId> cycle{start};
        for (TransactionId step = who; step != start; step = reached_from.at(step))
          cycle.push_back(step);
        if (!of_definitions) std::reverse(cycle.begin() + 1, cycle.end());
        return cycle;
      }
      if (reached_from.emplace(blocker, who).second) open.push_back(blocker);
      if (!of_definitions) break;
    }
  }
  return {};
}

std::int64_t LockTable::weight_of(TransactionId who) const {
  const Holder& holder = holders_.at(who);
  if (is_of_definition(*holder.waits_at)) {
    // Who is to change the definition is spared.
    return std::ranges::count_if(queues_.at(*holder.waits_at), [who](const Lock& lock) {
      return lock.who == who && lock.is_waiting &&
             (lock.mode == LockMode::exclusive || lock.kind == LockKind::freezing);
    });
  }
  std::int64_t weight = holder.changed_rows + std::ssize(holder.structures);
  for (const auto& [table, modes] : holder.intentions) weight += std::ssize(modes);
  return weight;
}

std::optional<TransactionId> LockTable::break_cycle(TransactionId start) {
  const std::vector<TransactionId> cycle = cycle_from(start);
  if (cycle.empty()) return std::nullopt;
  // Least work done gives way; at equal work the one whose request closed the cycle, or else the
  // nearest that it waits for (C-DB-31).
  const TransactionId victim =
      std::ranges::min(cycle, {}, [this](TransactionId who) { return weight_of(who); });
  holders_[victim].is_victim = true;
  woken_.push_back(victim);
  stop_waiting(victim);
  break_cycles();
  return victim;
}

void LockTable::break_cycles() {
  for (const auto& [who, holder] : holders_) {
    if (holder.waits_at) break_cycle(who);
  }
}

bool LockTable::has_cycle() const {
  return std::ranges::any_of(holders_,
                             [this](const auto& each) { return !cycle_from(each.first).empty(); });
}

}  // namespace logquake::database
