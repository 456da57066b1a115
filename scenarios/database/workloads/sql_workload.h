// A client of a database that executes statements, one every so often.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "models/database/client/database_client.h"
#include "models/database/values/error_texts.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/common/progress.h"
#include "scenarios/common/rhythm.h"
#include "scenarios/common/workload_spec.h"
#include "sim/base/format.h"
#include "sim/node.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

/// A statement that is a transaction of its own was answered: so many rows are changed.
struct ChangeAnswered {
  static constexpr std::string_view kind = "workload.change-answered";
  static constexpr sim::Level level = sim::Level::debug;
  std::string server{};  // its machine
  std::int64_t rows = 0;
  LOGQUAKE_FIELDS(server, rows);
  std::string sentence() const {
    return format("gets the response that {} changed {} rows", server, rows);
  }
};

/// Executes a round's statements one after another, each in its own transaction, and repeats after
/// a lost connection what was not answered: rows may then be inserted twice, as with any such
/// client. A statement that the server refuses counts as failed and is not repeated. On PostgreSQL,
/// a lost connection, a deadlock or a timeout within a transaction ends the round.
sim::Program sql_client(SqlWorkload workload, std::shared_ptr<Progress> progress);

/// Whether this is the error of PG-OUT-4, which a checker reports with its cause.
inline bool lacks_replica_identity(std::string_view error) {
  return database::error_texts::has(error, database::error_texts::no_replica_identity);
}

WorkloadType sql_load();
/// For a real server, which takes SQL that the models cannot parse.
WorkloadType unparsed_sql_load();

}  // namespace logquake::scenario
