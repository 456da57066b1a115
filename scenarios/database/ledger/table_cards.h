// Tables, their last changes and PostgreSQL's replication slots, as cards.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "harness/picture/picture_source.h"
#include "scenarios/database/ledger/databases.h"

namespace logquake::scenario::ledger {

class TableCards {
 public:
  /// Returns the key that a row of a copy has in its source.
  using KeyOf = std::function<std::string(const database::RowImage&)>;

  /// The databases must outlive this.
  explicit TableCards(const Databases& databases) : databases_(databases) {}

  void on_event(const sim::TraceEvent& event);
  /// Adds the roles of PostgreSQL's servers, and a card for the slots of each.
  void draw_servers(picture::Picture& picture) const;

  /// Shows the table's rows. `flagged` stay in view, and replace the rows with their keys.
  picture::Card table_card(picture::Picture& picture, const Server& server,
                           const std::string& table, std::vector<picture::Item> flagged = {},
                           const KeyOf& key_of = {}) const;
  picture::Card change_card(const Server& server, const std::string& table) const;

 private:
  struct Change {
    std::int64_t commit = 0;
    Phrase kind;
    std::string key;
    database::RowImage row;
    Instant at{};
  };
  struct Slot {
    std::int64_t restart = 0;
    bool is_lost = false;
  };
  struct Postgres {
    bool is_standby = false;
    bool is_full = false;
    std::int64_t wal_end = 0;
    std::map<std::string, Slot> slots;
  };

  void on_postgres_event(const sim::TraceEvent& event);
  const std::deque<Change>& changes_of(const Server& server, const std::string& table) const;
  std::string node_of(const Server& server) const;

  const Databases& databases_;
  std::map<std::pair<const Server*, std::string>, std::deque<Change>> changes_;
  std::deque<Change> no_changes_;
  std::map<std::string, Postgres> postgres_;       // by node
  std::map<const Server*, std::string> promoted_;  // the present primary, after a failover
};

/// Returns the row's values on one line.
std::string row_line(const database::RowImage& row);

}  // namespace logquake::scenario::ledger
