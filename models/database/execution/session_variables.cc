#include "models/database/execution/session_variables.h"

#include <algorithm>

#include "models/database/execution/binlog_commands.h"
#include "models/database/execution/replica_commands.h"
#include "models/database/values/character_sets.h"
#include "models/database/values/time_zone.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

using Scope = SystemVariable::Scope;

SqlError wrong_value(std::string_view name, const Value& value) {
  return SqlError::of(SqlErrorCode::wrong_value_for_variable,
                      format("Variable '{}' can't be set to the value of '{}'", name, value));
}
SqlError unknown_variable(std::string_view name) {
  return SqlError::of(SqlErrorCode::unknown_system_variable,
                      format("Unknown system variable '{}'", name));
}

std::string in_small_letters(std::string name) {
  for (char& letter : name) {
    if (letter >= 'A' && letter <= 'Z') letter = static_cast<char>(letter - 'A' + 'a');
  }
  return name;
}

std::optional<bool> switch_of(const Value& value) {
  if (const auto* number = value.as<std::int64_t>()) {
    if (*number == 0 || *number == 1) return *number == 1;
    return std::nullopt;
  }
  const std::string text = to_string(value);
  if (same_name(text, "ON") || same_name(text, "TRUE")) return true;
  if (same_name(text, "OFF") || same_name(text, "FALSE")) return false;
  return std::nullopt;
}

bool is_default_of(const SystemVariable& variable, const Value& value) {
  if (variable.kind == SystemVariable::Kind::on_or_off)
    return switch_of(value) == (variable.text == "ON");
  return same_name(to_string(value), variable.text);
}

/// A bare word is taken as its own text: SET tx_isolation = READ-COMMITTED is not, but SET
/// autocommit = off is.
Expression without_bare_word(const Expression& value) {
  if (!value.is_column()) return value;
  return Expression::of(Value(value.nodes[0].name));
}

}  // namespace

SessionVariables::SessionVariables(StatementContext& session) : session_(session) {
  session.view.variable = [this](std::string_view name) { return value_of(name); };
}

// All values are taken before any variable changes: SET @a = 1, @b = @a gives @b the old one.
SqlStatus SessionVariables::set(const SetVariables& set) {
  std::vector<Value> values;
  for (const SetVariable& variable : set.variables) {
    auto value = value_for(variable);
    if (!value) return value.error();
    values.push_back(std::move(*value));
  }
  for (std::size_t i = 0; i < values.size(); ++i) {
    if (auto status = set_one(set.variables[i], std::move(values[i])); !status.ok()) return status;
  }
  return {};
}

/// NULL for DEFAULT.
SqlResult<Value> SessionVariables::value_for(const SetVariable& variable) {
  const bool is_own = variable.name.starts_with('@');
  const std::string name = in_small_letters(variable.name);
  const SystemVariable known = is_own ? SystemVariable{} : find_system_variable(name);
  if (!is_own) {
    const bool exists = !known.name.empty() || is_private_variable(name);
    if (!exists) return unknown_variable(variable.name);
    if (variable.global && (variable.value.empty() || !replication_variable(session_.engine, name)))
      return not_modelled("SET GLOBAL " + name);
    if (known.scope == Scope::global && !variable.global) {
      return SqlError::of(SqlErrorCode::global_variable,
                          format("Variable '{}' is a GLOBAL variable and should be set with SET "
                                 "GLOBAL",
                                 name));
    }
  }
  if (variable.value.empty()) return Value::null();
  Expression expression = is_own ? variable.value : without_bare_word(variable.value);
  if (auto bound = bind(expression, session_.scope(nullptr), "SET"); !bound.ok())
    return bound.error();
  session_.may_block = true;
  auto value = evaluate(expression, session_.evaluation());
  session_.may_block = false;
  return value;
}

SqlStatus SessionVariables::set_one(const SetVariable& variable, Value value) {
  const std::string name = in_small_letters(variable.name);
  if (name.starts_with('@')) {
    session_.user_variables[name] = std::move(value);
    return {};
  }
  if (variable.global) return set_replication_variable(session_.engine, name, value);
  const SystemVariable known = find_system_variable(name);
  const bool to_default = variable.value.empty();
  // Drivers and mariadb-dump ask for what is so anyway: texts as they are stored, and no limit.
  if (name == "character_set_results" && (value.is_null() || same_name(to_string(value), "binary")))
    return set_harmless(known, value, true);
  if (name == "max_statement_time" && to_string(value).find_first_not_of("0.") == std::string::npos)
    return {};
  if (value.is_null() && !to_default) return wrong_value(name, value);
  auto status = set_obeyed(name, value, to_default);
  if (!status.ok() || obeyed(name)) return status;
  if (known.name.empty() || known.scope != Scope::harmless) {
    const bool is_read_only = known.scope == Scope::read_only && !known.name.empty();
    // Tools set variables to the values that they have anyway.
    if (known.scope == Scope::session && (to_default || is_default_of(known, value))) return {};
    if (!is_read_only) return not_modelled("SET " + name);
    return SqlError::of(SqlErrorCode::read_only_variable,
                        format("Variable '{}' is a read only variable", name));
  }
  return set_harmless(known, value, to_default);
}

SqlStatus SessionVariables::set_harmless(const SystemVariable& variable, const Value& value,
                                         bool to_default) {
  const std::string name(variable.name);
  if (to_default) {
    changed_.erase(name);
    if (name == "wait_timeout") idle_timeout_.reset();
    return {};
  }
  std::string text = to_string(value);
  if (variable.kind == SystemVariable::Kind::on_or_off) {
    const auto on = switch_of(value);
    if (!on) return wrong_value(name, value);
    text = *on ? "ON" : "OFF";
  } else if (name == "wait_timeout") {
    const auto* seconds = value.as<std::int64_t>();
    if (seconds == nullptr) return wrong_value(name, value);
    idle_timeout_ = std::chrono::seconds(std::clamp<std::int64_t>(*seconds, 1, 31'536'000));
    text = std::to_string(*idle_timeout_ / 1s);
  } else if (name.starts_with("character_set_")) {
    auto character_set = character_set_named(text);
    if (!character_set) return character_set.error();
    text = std::move(*character_set);
  } else if (name.starts_with("collation_")) {
    auto collation = collation_named(text);
    if (!collation) return collation.error();
    text = std::move(*collation);
  }
  changed_[name] = std::move(text);
  return {};
}

void SessionVariables::set_names(const SetNames& names) {
  const std::string character_set =
      names.character_set.empty() ? session_.engine.settings().character_set : names.character_set;
  changed_["character_set_client"] = character_set;
  changed_["character_set_results"] = character_set;
  const std::string collation =
      names.collation.empty() ? default_collation(character_set) : names.collation;
  const std::string connection =
      names.keeps_connection ? session_.engine.collation_of(session_.view.database) : collation;
  changed_["character_set_connection"] = std::string(character_set_of(connection));
  changed_["collation_connection"] = connection;
}

SqlStatus SessionVariables::set_obeyed(const std::string& name, const Value& value,
                                       bool to_default) {
  SessionTransaction& transaction = session_.transaction;
  if (name == "time_zone" || name == "timestamp") return set_time(name, value, to_default);
  if (name == "tx_isolation") {
    const auto isolation = to_default ? std::optional(session_.engine.settings().isolation)
                                      : isolation_named(to_string(value));
    if (!isolation) return wrong_value(name, value);
    transaction.set_isolation(*isolation);
    return {};
  }
  if (name == "sql_mode") {
    const bool is_zero = value.as<std::int64_t>() != nullptr && *value.as<std::int64_t>() == 0;
    auto mode = to_default ? SqlMode::parse(session_.engine.settings().sql_mode.value_or(
                                 SqlMode::default_mode().text()))
                           : SqlMode::parse(is_zero ? "" : to_string(value));
    if (!mode) return mode.error();
    session_.mode = *mode;
    return {};
  }
  if (name == "lock_wait_timeout" || name == "innodb_lock_wait_timeout")
    return set_timeout(name, value, to_default);
  const bool is_switch = name == "sql_log_bin" || name == "autocommit" || name == "tx_read_only" ||
                         name == "foreign_key_checks" || name == "check_constraint_checks";
  if (!is_switch) return {};
  const auto on = to_default ? std::optional(name != "tx_read_only") : switch_of(value);
  if (!on) return wrong_value(name, value);
  if (name == "sql_log_bin") {
    if (transaction.is_open() || transaction.was_begun()) {
      return SqlError::of(SqlErrorCode::log_switch_in_transaction,
                          "Cannot modify @@session.sql_log_bin inside a transaction");
    }
    session_.is_logged = *on;
  }
  if (name == "autocommit") transaction.set_autocommit(*on);
  if (name == "tx_read_only") transaction.set_read_only(*on);
  if (name == "foreign_key_checks") session_.checks_foreign_keys = *on;
  if (name == "check_constraint_checks") session_.checks_constraints = *on;
  return {};
}

SqlStatus SessionVariables::set_timeout(const std::string& name, const Value& value,
                                        bool to_default) {
  const bool of_rows = name != "lock_wait_timeout";
  const EngineSettings& server = session_.engine.settings();
  Duration timeout = of_rows ? server.innodb_lock_wait_timeout : server.lock_wait_timeout;
  if (!to_default) {
    const auto* seconds = value.as<std::int64_t>();
    if (seconds == nullptr) return wrong_value(name, value);
    timeout = std::chrono::seconds(
        std::clamp<std::int64_t>(*seconds, 0, of_rows ? 100'000'000 : 31'536'000));
  }
  (of_rows ? session_.transaction.row_lock_timeout : session_.transaction.definition_lock_timeout) =
      timeout;
  return {};
}

SqlStatus SessionVariables::set_time(const std::string& name, const Value& value, bool to_default) {
  if (name == "time_zone") {
    const EngineSettings& server = session_.engine.settings();
    const std::string zone = to_default ? server.time_zone : to_string(value);
    const auto offset =
        zone == server.time_zone ? server.zone_offset_seconds : zone_offset_of(zone);
    if (!offset) {
      return SqlError::of(SqlErrorCode{1298}, format("Unknown or incorrect time zone: '{}'", zone));
    }
    session_.time_zone = same_name(zone, "SYSTEM") ? "SYSTEM" : zone;
    session_.view.zone_offset_seconds = *offset;
    return {};
  }
  fixed_time_.reset();
  const double seconds = to_default ? 0 : number_of(value);
  constexpr double last_second = 2'147'483'647;
  if (seconds < 0 || seconds > last_second) return wrong_value(name, value);
  if (seconds > 0)
    fixed_time_ = WallTime(std::chrono::microseconds(static_cast<std::int64_t>(seconds * 1e6)));
  return {};
}

std::optional<Value> SessionVariables::obeyed(std::string_view name) const {
  const SessionTransaction& transaction = session_.transaction;
  if (same_name(name, "autocommit")) return Value::boolean(transaction.autocommits());
  if (same_name(name, "tx_isolation")) return Value::text(name_of(transaction.isolation()));
  if (same_name(name, "tx_read_only")) return Value::boolean(transaction.is_read_only());
  if (same_name(name, "time_zone")) return Value::text(session_.time_zone);
  if (same_name(name, "sql_mode")) return Value(session_.mode.text());
  if (same_name(name, "foreign_key_checks")) return Value::boolean(session_.checks_foreign_keys);
  if (same_name(name, "check_constraint_checks"))
    return Value::boolean(session_.checks_constraints);
  if (same_name(name, "sql_log_bin")) return Value::boolean(session_.is_logged);
  if (same_name(name, "innodb_lock_wait_timeout"))
    return Value::integer(transaction.row_lock_timeout / 1s);
  if (same_name(name, "lock_wait_timeout"))
    return Value::integer(transaction.definition_lock_timeout / 1s);
  if (same_name(name, "timestamp")) {
    const auto since = session_.view.statement_start.time_since_epoch();
    return Value::integer(std::chrono::duration_cast<std::chrono::seconds>(since).count());
  }
  return std::nullopt;
}

std::optional<Value> SessionVariables::value_of(std::string_view name) const {
  if (name.starts_with('@')) {
    const auto own = session_.user_variables.find(in_small_letters(std::string(name)));
    return own == session_.user_variables.end() ? Value::null() : own->second;
  }
  if (const auto point = name.find('.'); point != std::string_view::npos)
    name = name.substr(point + 1);
  if (auto value = obeyed(name)) return value;
  if (same_name(name, "identity") || same_name(name, "last_insert_id"))
    return Value(session_.view.last_insert_id);
  const EngineSettings& settings = session_.engine.settings();
  if (auto value = replication_variable(session_.engine, name)) return value;
  if (auto value = binlog_variable(session_.engine, name)) return value;
  if (same_name(name, "in_transaction"))
    return Value::boolean(session_.transaction.was_begun() ||
                          (session_.transaction.is_open() && !session_.transaction.autocommits()));
  if (same_name(name, "warning_count"))
    return Value::integer(static_cast<std::int64_t>(session_.warnings.size()));
  if (same_name(name, "innodb_flush_log_at_trx_commit"))
    return Value::integer(settings.flush_log_at_commit);
  const std::string collation = session_.engine.collation_of(session_.view.database);
  if (same_name(name, "character_set_database")) return Value::text(character_set_of(collation));
  if (same_name(name, "collation_database")) return Value(collation);
  if (same_name(name, "character_set_server")) return Value(settings.character_set);
  if (same_name(name, "collation_server")) return Value(default_collation(settings.character_set));
  SystemVariable known = find_system_variable(name);
  if (known.name.empty()) return std::nullopt;
  const auto changed = changed_.find(std::string(known.name));
  if (changed != changed_.end()) known.text = changed->second;
  return known.value();
}

}  // namespace logquake::database
