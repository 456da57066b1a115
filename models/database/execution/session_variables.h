// SET, and what @@name and @name are.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "models/database/rows/statement_context.h"
#include "models/database/sql/statement.h"
#include "models/database/sql/system_variables.h"

namespace logquake::database {

/// The variables of a session: those that this model obeys are settings of its context, the others
/// are kept and shown.
class SessionVariables {
 public:
  /// Answers the session's expressions from now on.
  explicit SessionVariables(StatementContext& session);
  SessionVariables(const SessionVariables&) = delete;
  SessionVariables& operator=(const SessionVariables&) = delete;

  /// Errors: 1193, 1229, 1231, 1238, 1298; 1235 for what this model would have to obey.
  SqlStatus set(const SetVariables& set);
  void set_names(const SetNames& names);

  /// Nothing for a system variable that does not exist; NULL for a user's own that was never set.
  std::optional<Value> value_of(std::string_view name) const;
  /// What the variable `timestamp` puts in the clock's place (C-DB-56).
  std::optional<WallTime> fixed_time() const { return fixed_time_; }
  /// wait_timeout, if the session has set it.
  std::optional<Duration> idle_timeout() const { return idle_timeout_; }

 private:
  SqlResult<Value> value_for(const SetVariable& variable);
  SqlStatus set_one(const SetVariable& variable, Value value);
  SqlStatus set_obeyed(const std::string& name, const Value& value, bool to_default);
  SqlStatus set_timeout(const std::string& name, const Value& value, bool to_default);
  SqlStatus set_time(const std::string& name, const Value& value, bool to_default);
  SqlStatus set_harmless(const SystemVariable& variable, const Value& value, bool to_default);
  std::optional<Value> obeyed(std::string_view name) const;

  StatementContext& session_;
  std::optional<WallTime> fixed_time_;
  std::optional<Duration> idle_timeout_;
  std::map<std::string, std::string> changed_;  // of the system's, without effect here
};

}  // namespace logquake::database
