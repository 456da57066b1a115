#include "app/init/postgres_rows.h"

#include <algorithm>
#include <set>

#include "harness/document/patterns.h"
#include "models/postgres/execution/script.h"
#include "models/postgres/values/text_format.h"
#include "scenarios/common/rhythm.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::init {
namespace {

using postgres::ColumnDefinition;
using postgres::quote_identifier;
using postgres::TableDefinition;

bool is_in_unique_index(const TableDefinition& table, const ColumnDefinition& column) {
  return std::ranges::any_of(table.indexes, [&](const auto& index) {
    return index.is_unique && contains(index.columns, *table.find_column(column.name));
  });
}

/// A literal that a CHECK lists for the column, or names as its lowest value; otherwise empty.
std::string checked_literal(const TableDefinition& table, const ColumnDefinition& column) {
  if (!config::has_match(column.name, R"(^\w+$)")) return {};
  for (const auto& check : table.checks) {
    auto literal = config::captured(
        check.sql,
        format(
            R"((?i)\b{}\b"?(?:\)?::\w+)?\s*(?:IN|BETWEEN|>?=)(?:ANY|ARRAY|[\s(\[])*('[^']*'|[1-9]\d*))",
            column.name));
    if (!literal.empty()) return literal;
  }
  return {};
}

std::string postgres_sample_text(const ColumnDefinition& column, bool is_unique) {
  const auto length = column.type.length < 0 ? INT32_MAX : column.type.length;
  if (length < 6) return format("right('{{n}}', {})", length);
  if (config::has_match(column.name, "(?i)json|payload") && length >= 20) return R"('{"n": {n}}')";
  if (config::has_match(column.name, "(?i)email") && length >= 20) return "'v{n}@example.com'";
  // An outbox makes a topic of each value.
  if (!is_unique &&
      config::has_match(column.name, "(?i)^(aggregate|event)?_?type$|topic|destination"))
    return "'order'";
  return "'v{n}'";
}

std::string postgres_sample(const ColumnDefinition& column, bool is_unique) {
  using Kind = postgres::TypeKind;
  const auto& type = column.type;
  if (type.is_array) return "'{}'";
  if (is_string(type)) return postgres_sample_text(column, is_unique);
  // Above the ids of sample data.
  if (is_number(type) && is_unique)
    return type.is(Kind::int4) || type.is(Kind::int8) ? "1000000 + {n}" : "10000 + {n}";
  if (is_number(type)) return type.length > 0 && type.length == type.scale ? "0" : "1";
  switch (type.kind) {
    case Kind::boolean:
      return "false";
    case Kind::bytea:
      return "'v{n}'";
    case Kind::date:
      return is_unique ? "CURRENT_DATE + {n}" : "CURRENT_DATE";
    case Kind::time:
    case Kind::interval:
      return "'12:00:00'";
    case Kind::timestamp:
    case Kind::timestamptz:
      return "now()";
    case Kind::uuid:
      return "('ffffffff-0000-4000-8000-' || lpad('{n}', 12, '0'))::uuid";
    case Kind::json:
    case Kind::jsonb:
      return R"('{"n": {n}}')";
    case Kind::enumeration:
      return type.named->labels.empty() ? "NULL"
                                        : postgres::quote_literal(type.named->labels.front());
    default:
      return native_name(type) == "inet" ? "'192.0.2.1'" : column.not_null ? "'1'" : "NULL";
  }
}

class PostgresRound {
 public:
  PostgresRound(postgres::Engine& engine, const TableDefinition& table, OutboxRoute route,
                bool sets_serials)
      : engine_(engine), table_(table), route_(std::move(route)), sets_serials_(sets_serials) {
    add_insert(table);
  }

  /// Empty if three rounds work. They are rolled back.
  std::string error() const {
    std::string script = "BEGIN;\n";
    for (int round = 3; round <= 5; ++round) {
      for (const auto& statement : statements) script += statement_of(statement, round) + ";\n";
    }
    const auto outcome = run_script(engine_, script, table_.database, "postgres");
    return outcome.error ? outcome.error->message : "";
  }

  void add_changes(WantedChanges wanted) {
    if (table_.primary_key() == nullptr) return;
    const auto name = postgres_table_sql(table_);
    const auto add = [&](const std::string& change, int old_rows) {
      statements.push_back(
          format("{0} {1} IN (SELECT {1} FROM {2} ORDER BY {1} {3})", change,
                 quote_identifier(table_.columns[table_.primary_key()->columns.front()].name), name,
                 wanted.of_old_rows ? format("LIMIT {}", old_rows) : "DESC LIMIT 1"));
      if (!error().empty()) statements.pop_back();
    };
    if (const auto set = assignments(); wanted.updates && !set.empty())
      add(format("UPDATE {} SET {} WHERE", name, set), 2);  // one of them outlives the DELETE
    const bool is_parent = std::ranges::any_of(
        engine_.catalog().all<TableDefinition>(table_.database), [&](const auto& other) {
          return std::ranges::count(other->foreign_keys, table_.oid,
                                    &postgres::ForeignKeyDefinition::parent) > 0;
        });
    if (wanted.deletes && !is_parent)
      add(format("DELETE FROM {} WHERE {{n}} % 5 = 0 AND", name), 1);
  }

  std::vector<std::string> statements;

 private:
  /// Empty for a column that the server fills.
  std::string value_for(const TableDefinition& table, const ColumnDefinition& column) const {
    if (column.is_generated || column.identity == ColumnDefinition::Identity::always) return {};
    if (table.oid == table_.oid && column.name == route_.column && is_string(column.type) &&
        checked_literal(table, column).empty())
      return postgres::quote_literal(route_.value);
    for (const auto& key : table.foreign_keys) {
      const auto at = std::ranges::find(key.columns, column.name);
      if (at == key.columns.end()) continue;
      if (key.parent == table.oid) return "NULL";
      return format("(SELECT {0} FROM {1} ORDER BY {0} DESC LIMIT 1)",
                    quote_identifier(key.parent_columns.begin()[at - key.columns.begin()]),
                    postgres_table_sql(*engine_.catalog().object(key.parent)));
    }
    const bool is_unique = is_in_unique_index(table, column);
    const bool is_serial =
        column.sequence != 0 || config::has_match(column.default_sql, "(?i)nextval");
    if (is_serial ? !sets_serials_ : !column.default_sql.empty() && !is_unique) return {};
    const auto literal = is_unique && is_number(column.type) ? "" : checked_literal(table, column);
    return literal.empty() ? postgres_sample(column, is_unique) : literal;
  }

  void add_insert(const TableDefinition& table) {
    if (!visited_.insert(table.oid).second) return;
    for (const auto& key : table.foreign_keys)
      add_insert(*engine_.catalog().find<TableDefinition>(key.parent));
    std::vector<std::string> names;
    std::vector<std::string> values;
    for (const auto& column : table.columns) {
      if (auto value = value_for(table, column); !value.empty()) {
        names.push_back(quote_identifier(column.name));
        values.push_back(std::move(value));
      }
    }
    statements.push_back(format("INSERT INTO {} {}", postgres_table_sql(table),
                                names.empty()
                                    ? "DEFAULT VALUES"
                                    : format("({}) VALUES ({})", joined(names), joined(values))));
  }

  /// One plain column. There is no ON UPDATE, so applications set their update time themselves.
  std::string assignments() const {
    std::string plain;
    std::string stamps;
    for (const auto& column : table_.columns) {
      if (is_in_unique_index(table_, column)) continue;
      const auto value = value_for(table_, column);
      if (plain.empty() && (value.starts_with("'v{n}") || value == "1"))
        plain = format("{} = {}", quote_identifier(column.name),
                       value == "1" ? "2" : "'w" + value.substr(2));
      if (postgres_sample(column, false) == "now()" &&
          config::has_match(column.name, "(?i)updat|modif"))
        stamps += format(", {} = now()", quote_identifier(column.name));
    }
    return plain.empty() ? "" : plain + stamps;
  }

  postgres::Engine& engine_;
  const TableDefinition& table_;
  OutboxRoute route_;
  bool sets_serials_;
  std::set<postgres::Oid> visited_;
};

}  // namespace

std::string postgres_table_sql(const postgres::CatalogObject& table) {
  return quote_identifier(table.schema) + "." + quote_identifier(table.name);
}

postgres::CatalogObject postgres_table_named(const std::string& database,
                                             const std::string& table) {
  const auto dot = table.find('.');
  return {.database = database,
          .schema = dot == std::string::npos ? "public" : table.substr(0, dot),
          .name = table.substr(dot + 1)};
}

Result<std::vector<std::string>> postgres_row_changes(postgres::Engine& engine,
                                                      const TableDefinition& table,
                                                      WantedChanges wanted) {
  std::string error;
  // PG-WAL-9: sample rows with explicit ids leave the sequence behind.
  for (const bool sets_serials : {false, true}) {
    PostgresRound round(engine, table, wanted.route, sets_serials);
    error = round.error();
    if (!error.empty()) continue;
    round.add_changes(wanted);
    return round.statements;
  }
  return Error{ErrorCode::invalid_argument, error};
}

}  // namespace logquake::scenario::init
