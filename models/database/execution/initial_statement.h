// One statement of a database's initial script. Most such scripts were written for MySQL 8 in a
// container, so they get more leeway than a client, which is answered as MariaDB answers.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "models/database/execution/session.h"

namespace logquake::database {

struct InitialOutcome {
  SqlStatus status{};
  /// How the statement was changed or why it was skipped, for a notice to the user.
  std::vector<std::string> differences{};
  /// The error says that the script is for another database system.
  bool is_foreign = false;
};

/// Executes the statement as it is; failing that, its translation; failing that, skips it if it
/// cannot change rows or their replication. The logs get the text that was executed.
InitialOutcome execute_initial(Session& session, std::string_view sql);

}  // namespace logquake::database
