// The connection that SQL steps with the same subject share, so that a transaction can span steps.
#pragma once

#include <functional>
#include <optional>

#include "models/database/client/database_client.h"
#include "scenarios/common/client_inbox.h"

namespace logquake::scenario {

class SqlSession {
 public:
  /// Runs the step's SQL up to its first error, which is noted in `task`. Blocks. A connection that has
  /// broken outside a transaction is replaced.
  void run(sim::Node& node, const database::ConnectionSettings& server, ClientTask& task,
           const std::function<void(const database::ResultSet&)>& on_answer);

  bool has_committed_change() const { return has_committed_change_; }
  bool has_open_change() const { return has_open_change_; }

 private:
  void note_changes(std::string_view statement,
                    const database::SqlResult<database::ResultSet>& answer);

  std::optional<database::DatabaseClient> client_;
  bool has_open_change_ = false;
  bool has_committed_change_ = false;
};

}  // namespace logquake::scenario
