// The rows of one table by their primary key, as its server's facts state them.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/database/facts.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

class TableRows {
 public:
  /// What became of a key by one commit.
  struct Version {
    std::optional<database::RowImage> row;  // nothing: deleted
    database::CommitNumber commit;
    sim::EventId fact;
    bool is_lost = false;     // a recovery has taken it back
    bool is_renamed = false;  // it came with another table that took this one's name
  };
  using Versions = std::vector<Version>;  // oldest first

  explicit TableRows(std::string table) : table_(std::move(table)) {}
  void on_fact(const sim::TraceEvent& event);

  const std::string& table() const { return table_; }
  const std::map<std::string, Versions>& keys() const { return keys_; }
  /// How many of its rows the commit changed.
  std::int64_t changed_by(database::CommitNumber commit) const { return changed_.at(commit); }
  /// The fact of the last DROP or TRUNCATE that met rows.
  std::optional<sim::EventId> emptied() const { return emptied_; }
  /// Whether a recovery took back a change of that key.
  bool has_lost(const std::string& key) const { return lost_.contains(key); }

 private:
  void change(const std::string& key, Version version);
  /// Whether the fact states a row that RENAME TABLE has brought; takes that row in.
  bool follow_rename(const sim::TraceEvent& event);

  std::string table_;
  sim::NodeId server_{};
  std::map<std::string, Versions> keys_;
  std::map<database::CommitNumber, std::int64_t> changed_;
  std::set<database::CommitNumber> stated_;  // a recovery may state them again
  std::optional<sim::EventId> emptied_;
  std::set<std::string> lost_;
  // RENAME TABLE is stated as a drop of the other table, a creation of this one, and its rows.
  enum class Rename : std::uint8_t { none, other_dropped, rows_follow } rename_ = Rename::none;
};

}  // namespace logquake::scenario
