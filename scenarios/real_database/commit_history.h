// Turns the differences between readings of a real server into the trace events that a model records.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "harness/scenario/excuse.h"
#include "scenarios/real_database/contents_reader.h"

namespace logquake::scenario::real_database {

/// Requests that a server may have committed after the last reading.
struct Unanswered {
  Reach reach = Reach::nothing;
  std::int64_t since = INT64_MAX;  // the last commit before the oldest of them
};

/// Of one machine, across its restarts.
class CommitHistory {
 public:
  const std::shared_ptr<ledger::ObservedDatabase>& observed() const { return observed_; }
  std::int64_t last_commit() const { return last_commit_; }

  /// Records what has changed as one commit. With `truncates`, an emptied table has no deletes.
  void add(sim::Node& node, TablesSnapshot snapshot, bool truncates, std::uint32_t connection);
  /// For the first reading after a start, before add(): takes back the commits that it lacks.
  void recover(sim::Node& node, const Reading& reading, const Unanswered& unanswered,
               const Grant& grant);

 private:
  using RowNames = std::set<std::pair<std::string, std::string>>;  // table and key

  /// Returns the number of row events.
  std::int64_t add_table(sim::Node& node, const std::string& name, ledger::ObservedTable now,
                         bool is_emptied, ledger::ObservedCommit& commit);
  RowNames differences_from(const Reading& reading) const;
  std::int64_t nearest_commit(const Reading& reading) const;
  bool explains(const Unanswered& unanswered, const Reading& reading) const;
  void take_back_to(std::int64_t commit);

  std::shared_ptr<ledger::ObservedDatabase> observed_ =
      std::make_shared<ledger::ObservedDatabase>();
  std::int64_t last_commit_ = 0;
  ledger::LogMark last_mark_;
};

}  // namespace logquake::scenario::real_database
