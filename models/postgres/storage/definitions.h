// The objects of the catalogue. Expressions and bodies are SQL text. Only described fields are stored.
#pragma once

#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/postgres/values/type.h"
#include "sim/base/fields.h"

namespace logquake::postgres {

enum class ObjectKind : std::uint8_t {
  database,
  role,
  schema,
  table,
  sequence,
  type,
  function,
  publication
};

/// Kind, database, schema and name together are unique. Those that do not apply are empty.
struct CatalogObject {
  ObjectKind kind{};  // set by Backend::put
  Oid oid = 0;        // 0: Backend::put assigns one
  std::string database{};
  std::string schema{};
  std::string name{};
  LOGQUAKE_FIELDS(kind, oid, database, schema, name);

  /// As facts name it: "db.table" in schema public, else "db.schema.table".
  std::string label() const {
    return database + (schema == "public" ? "." : "." + schema + ".") + name;
  }
};

struct DatabaseDefinition : CatalogObject {
  static constexpr ObjectKind object_kind = ObjectKind::database;
  std::map<std::string, std::string> settings{};  // ALTER DATABASE ... SET
  LOGQUAKE_FIELDS(settings);
};

struct RoleDefinition : CatalogObject {
  static constexpr ObjectKind object_kind = ObjectKind::role;
  std::optional<std::string> password{};
  bool can_log_in = true;
  std::map<std::string, std::string> settings{};  // ALTER ROLE ... SET
  LOGQUAKE_FIELDS(password, can_log_in, settings);
};

struct SchemaDefinition : CatalogObject {
  static constexpr ObjectKind object_kind = ObjectKind::schema;
};

struct ColumnDefinition {
  enum class Identity : std::uint8_t { none, by_default, always };
  std::string name{};
  Type type{};
  bool not_null = false;
  std::string default_sql{};  // empty: none
  bool is_generated = false;  // GENERATED ALWAYS AS (default_sql) STORED
  Identity identity = Identity::none;
  Oid sequence = 0;  // owned by a serial or identity column
  LOGQUAKE_FIELDS(name, type, not_null, default_sql, is_generated, identity, sequence);
};

struct IndexDefinition {
  std::string name{};
  std::vector<std::size_t> columns{};
  std::vector<std::string> expressions{};  // instead of `columns`, if any part is an expression
  std::string predicate{};                 // of a partial index
  bool is_unique = false;
  bool is_primary = false;
  bool is_constraint = false;
  bool nulls_not_distinct = false;
  LOGQUAKE_FIELDS(name, columns, expressions, predicate, is_unique, is_primary, is_constraint,
                  nulls_not_distinct);

  /// Whether its keys come from Backend::compute_key.
  bool is_computed() const { return !expressions.empty() || !predicate.empty(); }
};

struct CheckDefinition {
  std::string name{};
  std::string sql{};
  LOGQUAKE_FIELDS(name, sql);
};

struct ForeignKeyDefinition {
  std::string name{};
  std::vector<std::string> columns{};
  Oid parent = 0;
  std::vector<std::string> parent_columns{};
  // As in pg_constraint: a no action, r restrict, c cascade, n set null, d set default.
  char on_delete = 'a';
  char on_update = 'a';
  bool is_deferrable = false;  // still checked after each statement
  LOGQUAKE_FIELDS(name, columns, parent, parent_columns, on_delete, on_update, is_deferrable);
};

struct TriggerDefinition {
  std::string name{};
  std::string sql{};  // CREATE TRIGGER
  Oid function = 0;
  bool is_enabled = true;
  LOGQUAKE_FIELDS(name, sql, function, is_enabled);
};

/// A table or a view.
struct TableDefinition : CatalogObject {
  static constexpr ObjectKind object_kind = ObjectKind::table;
  std::vector<ColumnDefinition> columns{};
  std::vector<IndexDefinition> indexes{};
  std::vector<CheckDefinition> checks{};
  std::vector<ForeignKeyDefinition> foreign_keys{};
  std::vector<TriggerDefinition> triggers{};
  char relkind = 'r';  // as in pg_class: r table, v view, m materialized view
  std::string view_sql{};
  std::vector<Oid> view_tables{};   // what the view reads
  bool skips_foreign_keys = false;  // DISABLE TRIGGER ALL
  bool is_populated = true;         // of a materialized view
  bool is_unlogged = false;
  char replica_identity = 'd';  // d default, f full, n nothing, i `identity_index`
  std::string identity_index{};
  Oid heap = 0;  // where its rows are; set by the backend
  LOGQUAKE_FIELDS(columns, indexes, checks, foreign_keys, triggers, relkind, view_sql, view_tables,
                  skips_foreign_keys, is_populated, is_unlogged, replica_identity, identity_index,
                  heap);

  const IndexDefinition* primary_key() const {
    for (const IndexDefinition& index : indexes) {
      if (index.is_primary) return &index;
    }
    return nullptr;
  }
  std::optional<std::size_t> find_column(std::string_view column) const {
    for (std::size_t i = 0; i < columns.size(); ++i) {
      if (columns[i].name == column) return i;
    }
    return std::nullopt;
  }
};

struct SequenceDefinition : CatalogObject {
  static constexpr ObjectKind object_kind = ObjectKind::sequence;
  std::int64_t start = 1;
  std::int64_t increment = 1;
  std::int64_t minimum = 1;
  std::int64_t maximum = std::numeric_limits<std::int64_t>::max();
  bool cycles = false;
  Oid owner = 0;    // a table
  Oid counter = 0;  // where its state is; set by the backend. Put it with 0 to restart it.
  LOGQUAKE_FIELDS(start, increment, minimum, maximum, cycles, owner, counter);
};

/// An enum, a domain or another type that CREATE made.
struct TypeDefinition : CatalogObject {
  static constexpr ObjectKind object_kind = ObjectKind::type;
  Type type{};
  std::string sql{};
  LOGQUAKE_FIELDS(type, sql);
};

struct FunctionDefinition : CatalogObject {
  static constexpr ObjectKind object_kind = ObjectKind::function;
  std::string sql{};  // CREATE FUNCTION
  bool is_overloaded = false;
  LOGQUAKE_FIELDS(sql, is_overloaded);
};

struct PublicationDefinition : CatalogObject {
  static constexpr ObjectKind object_kind = ObjectKind::publication;
  bool all_tables = false;
  std::vector<Oid> tables{};  // may name dropped ones
  std::vector<std::string> schemas{};
  std::string operations = "cudt";  // c insert, u update, d delete, t truncate
  LOGQUAKE_FIELDS(all_tables, tables, schemas, operations);

  bool covers(const TableDefinition& table) const;
};

}  // namespace logquake::postgres
