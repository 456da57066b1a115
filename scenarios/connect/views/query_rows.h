// What a source's own query returns after each commit. It is asked of a server of its own, which is
// given the rows that the facts state.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "models/database/facts.h"
#include "scenarios/connect/plan/row_route.h"
#include "sim/base/phrase.h"
#include "sim/trace/fact.h"

namespace logquake::database {
class Engine;
class Session;
}  // namespace logquake::database

namespace logquake::scenario {

class QueryRows {
 public:
  /// `key` is the column of the answer by which its rows are told apart.
  QueryRows(const std::string& database, std::string query, std::string key);
  ~QueryRows();

  struct Change {
    std::string key;
    std::optional<database::RowImage> row;  // nothing: the answer has it no more
  };
  /// How the fact has changed the answer.
  std::vector<Change> on_fact(const sim::TraceEvent& event);

  database::CommitNumber commit() const { return commit_; }
  /// Why nobody can say what the query returns; empty where that is known.
  const Phrase& trouble() const { return trouble_; }

 private:
  bool is_read(const std::string& table) const;
  void define(const std::string& table, const std::vector<std::string>& columns);
  void store(const std::string& table, const std::string& key, const database::RowImage* row);
  std::vector<Change> ask();

  std::string query_;
  std::string key_;
  std::unique_ptr<database::Engine> engine_;
  std::unique_ptr<database::Session> session_;
  std::map<std::string, database::RowImage> answer_;
  database::CommitNumber commit_{-1};  // the last; a recovery may state earlier ones again
  bool is_outdated_ = false;
  std::string altered_;  // a table whose rows have changed without a fact
  Phrase trouble_;
};

}  // namespace logquake::scenario
