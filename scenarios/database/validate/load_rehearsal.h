// Tries the statements of a scenario's loads on its databases, before any run.
#pragma once

#include <functional>
#include <string>

#include "harness/document/problems.h"
#include "harness/document/value.h"
#include "models/database/values/sql_error.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/database/plan/database_trial.h"

namespace logquake::scenario {

/// Whether a sink connector makes in `database` what the server misses there.
using MadeBySink = std::function<bool(const std::string& database, database::SqlErrorCode missing)>;

/// Executes the first rounds of each load on `databases`, in the order in which they begin, and
/// leaves there what they do. A statement that works in no round is a problem, one that fails in
/// some a notice; both stand where `document`, which `plan` was read from, has the statement.
void rehearse_loads(const KafkaPlan& plan, const Value& document, DatabaseTrial& databases,
                    const MadeBySink& is_made_by_a_sink, Problems& problems);

}  // namespace logquake::scenario
