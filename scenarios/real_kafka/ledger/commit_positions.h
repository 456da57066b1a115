// Finds the commit that the `source` block of a Debezium record names.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "scenarios/database/ledger/databases.h"

namespace logquake::scenario::real {

/// Of one server. It keeps lost commits too, because their positions and numbers are used again.
class CommitPositions {
 public:
  void on_fact(const sim::TraceEvent& event);

  /// The commit that had this binlog position, or PostgreSQL transaction id, at the event `seen`.
  /// Nothing if there was none, or if another commit has taken its number.
  std::optional<std::int64_t> commit_at(const ledger::LogPosition& position,
                                        sim::EventId seen) const;
  std::int64_t commit_before_lsn(std::int64_t lsn) const;

 private:
  struct Entry {
    std::int64_t commit = 0;
    std::int64_t size = 0;
    sim::EventId fact{};
  };
  void add(const ledger::LogPosition& position, const Entry& entry);

  std::multimap<ledger::LogPosition, Entry> entries_;
  std::int64_t largest_ = 0;
  std::map<std::int64_t, sim::EventId> latest_;  // by commit
  std::map<std::int64_t, std::int64_t> by_lsn_;
};

}  // namespace logquake::scenario::real
