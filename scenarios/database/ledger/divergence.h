// Which rows of a replica may differ from its primary although replication works correctly.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "scenarios/database/ledger/databases.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {

class Divergence {
 public:
  struct Table {
    Phrase whole;                        // why any row may differ; empty if only `rows` may
    std::map<std::string, Phrase> rows;  // the reason, by key
  };

  void on_fact(const sim::TraceEvent& event);
  Table rows_of(const std::string& table, const Server& primary, const Server& replica) const;

 private:
  struct Edits {
    std::string primary;
    sim::EventId positioned{};        // the last time that it got a primary or a position
    std::set<std::int64_t> local;     // commits; 0 for DDL
    std::set<std::int64_t> unlogged;  // likewise
    std::set<std::string> skipped;    // GTIDs
    std::string last_logged;          // GTID; empty if there is none
    std::set<std::string> lost_ends;  // the last GTID of each log that went with a disk
  };

  const Edits& edits_of(const Server& server) const;

  std::map<std::string, Edits> edits_;  // by server
  Edits none_;
};

}  // namespace logquake::scenario::ledger
