// Who may change what, who waits for whom, and who must give way. Pure: waiting itself is the
// carrier's.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/database/storage/table.h"

namespace logquake::database {

enum class LockMode : std::uint8_t { shared, exclusive };

/// What of a name is locked, in InnoDB's terms.
enum class LockKind : std::uint8_t {
  record,
  next_key,  // the record and the gap before it
  gap,       // keeps inserts out, and nothing else
  insert_intention,
  writing,   // of a definition: its rows are going to be changed
  freezing,  // of a definition: nobody may be writing
};

/// A row's key, a unique key's value, or a table's definition.
struct LockName {
  static constexpr std::int32_t definition = -1;  // the metadata lock of the table (C-DB-35)
  TableId table;
  std::int32_t index = 0;  // 0: rows by primary key; i: unique key number i
  std::string key;
  bool is_end = false;  // of the table: it has a gap before it, as a row has
  auto operator<=>(const LockName&) const = default;
};

// What FLUSH TABLES WITH READ LOCK freezes, one after the other (C-DB-36).
inline LockName all_writes() { return {.table = {}, .index = LockName::definition, .key = "w"}; }
inline LockName all_commits() { return {.table = {}, .index = LockName::definition, .key = "c"}; }

/// The open interval between two keys of a table's primary order; an empty end is the table's end.
struct Gap {
  std::string after;
  std::string before;
  bool has_after = false;
  bool has_before = false;
  bool contains(const std::string& key) const {
    return (!has_after || after < key) && (!has_before || key < before);
  }
};

/// Row, gap and metadata locks of all transactions, in a queue for each name, with deadlock
/// detection. Who is a victim depends on how InnoDB keeps its locks: one structure for all of a
/// mode and kind on a page. A table is one page here. Source: C-DB-30 to 35.
class LockTable {
 public:
  enum class Answer : std::uint8_t {
    granted,
    waiting,   // until state_of() says otherwise
    deadlock,  // the asker is the victim
  };
  struct Outcome {
    Answer answer{};
    /// Another transaction that waited and was chosen as the victim; its state is now `victim`.
    std::optional<TransactionId> victim;
  };
  enum class State : std::uint8_t { running, waiting, victim };

  Outcome acquire(TransactionId who, const LockName& name, LockMode mode,
                  LockKind kind = LockKind::record);
  /// Says that rows of the table are going to be locked so. It never waits, and counts as work.
  void intend(TransactionId who, TableId table, LockMode mode);
  /// A row that is written is locked by its version alone, until another wants it.
  void make_explicit(TransactionId writer, const LockName& row);
  /// A row came into the gap before `next`: who held the gap holds both parts.
  void split_gap(const LockName& row, const LockName& next);
  /// A row is gone for good: its locks pass to the gap before `next`, and who waited looks again.
  void join_gaps(const LockName& row, const LockName& next);
  /// READ COMMITTED: its exclusive locks never turn into locks of gaps.
  void forgo_gaps(TransactionId who) { holders_[who].keeps_gaps = false; }

  /// For callers that know gaps by their ends, and not the rows behind them (C-DB-32).
  void lock_gap(TransactionId who, TableId table, Gap gap);
  /// Waits for the gaps that others locked by lock_gap() around `key`.
  Outcome intend_insert(TransactionId who, TableId table, const std::string& key);

  State state_of(TransactionId who) const;
  /// The holders, and the earlier waiters, that it waits for now.
  std::vector<TransactionId> waits_for(TransactionId who) const;
  /// Gives up waiting (after a timeout, or as a victim).
  void cancel(TransactionId who);
  /// Gives one lock back before the end (READ COMMITTED, rows that did not match).
  void release(TransactionId who, const LockName& name, std::optional<LockMode> mode = {});
  void release_all(TransactionId who);
  /// Counts a changed row: a transaction with more of them is spared by the deadlock detector
  /// (C-DB-31).
  void note_change(TransactionId who) { ++holders_[who].changed_rows; }
  void note_undone(TransactionId who) { --holders_[who].changed_rows; }

  bool holds(TransactionId who, const LockName& name, LockMode mode) const;
  bool holds_any(TransactionId who) const {
    return holders_.contains(who) && !holders_.at(who).names.empty();
  }
  /// Whether an acquire() would have to wait.
  bool would_wait(TransactionId who, const LockName& name, LockMode mode,
                  LockKind kind = LockKind::record) const;
  /// Who woke up since the last call: granted at last, or made a victim.
  std::vector<TransactionId> take_woken();

  /// Whether the waits-for graph has a cycle now (C-INV-83).
  bool has_cycle() const;

 private:
  struct Lock {
    TransactionId who;
    LockMode mode{};
    LockKind kind{};
    bool is_waiting = false;
    std::int64_t structure = 0;  // queues are in the order in which these were made
  };
  using Queue = std::vector<Lock>;
  struct Structure {
    TableId table;
    std::int32_t index = 0;
    LockMode mode{};
    LockKind kind{};
    std::int64_t number = 0;
  };
  struct Holder {
    std::int64_t changed_rows = 0;
    std::vector<Structure> structures;
    std::map<TableId, std::vector<LockMode>> intentions;
    std::set<LockName> names;  // in whose queues it stands
    std::optional<LockName> waits_at;
    std::int64_t waits_with = 0;  // this structure takes no other lock while it waits
    bool keeps_gaps = true;
    bool is_victim = false;
  };

  bool covers(const LockName& name, const Lock& wanted) const;
  static bool conflicts(const LockName& name, const Lock& wanted, const Lock& other);
  bool is_blocked(const LockName& name, const Lock& wanted) const;
  void enter(const LockName& name, Lock lock);
  void give(const LockName& name, const Lock& lock);
  /// Takes its locks of that sort out of the name's queue.
  void leave(TransactionId who, const LockName& name, const std::function<bool(const Lock&)>& is);
  void grant_waiting(const LockName& name);
  void stop_waiting(TransactionId who);

  /// The cycle through `start`, if there is one; `start` first.
  std::vector<TransactionId> cycle_from(TransactionId start) const;
  std::int64_t weight_of(TransactionId who) const;
  /// Ends the cycle through `start`, if there is one: whose wait it ended.
  std::optional<TransactionId> break_cycle(TransactionId start);
  void break_cycles();

  std::map<LockName, Queue> queues_;
  std::map<TransactionId, Holder> holders_;
  std::multimap<LockName, Gap> gaps_;  // of lock_gap(), under the row behind each
  std::int64_t structures_ = 0;
  std::vector<TransactionId> woken_;
};

}  // namespace logquake::database
