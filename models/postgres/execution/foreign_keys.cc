// Foreign keys are enforced by queries, as in PostgreSQL, and so take its locks (PG-TXN-6).
#include <algorithm>

#include "models/postgres/execution/statement.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::postgres::execution {
namespace {

struct KeyValues {
  Signature signature;
  Row values;

  KeyValues(const TableDefinition& table, const std::vector<std::string>& columns, const Row& row) {
    append(table, columns, row);
  }
  void append(const TableDefinition& table, const std::vector<std::string>& columns,
              const Row& row) {
    for (const auto& name : columns) {
      const auto at = column_position(table, name);
      signature.types.push_back(table.columns[at].type);
      values.push_back(row[at]);
    }
  }
  bool has_null() const { return std::ranges::any_of(values, &Value::is_null); }
};

// "a = $1 AND b = $2", or with `value` in place of the parameters.
std::string equations(const std::vector<std::string>& columns, std::string_view between,
                      std::size_t first = 1, const std::string& value = {}) {
  std::vector<std::string> parts;
  for (const auto& column : columns)
    parts.push_back(quote_identifier(column) + " = " +
                    (value.empty() ? format("${}", first++) : value));
  return joined(parts, between);
}

[[noreturn]] void violate_reference(const Context& context, const Reference& reference,
                                    const KeyValues& key, bool by_child) {
  // The real server may wait for the commit, and a later statement may repair the reference.
  if (reference.key.is_deferrable)
    refuse_sql(format(R"(deferred checks: a statement violates the deferrable foreign key "{}")",
                      reference.key.name));
  std::vector<std::string> texts;
  for (std::size_t at = 0; at < key.values.size(); ++at)
    texts.push_back(to_text(key.values[at], key.signature.types[at], context.zone()));
  const auto& child = reference.child->name;
  const auto& parent = reference.parent->name;
  const auto& name = reference.key.name;
  auto error =
      by_child
          ? sql_error(
                "23503",
                format(R"(insert or update on table "{}" violates foreign key constraint "{}")",
                       child, name),
                format(R"(Key ({})=({}) is not present in table "{}".)",
                       joined(reference.key.columns), joined(texts), parent))
          : sql_error(
                "23503",
                format(
                    R"(update or delete on table "{}" violates foreign key constraint "{}" on table "{}")",
                    parent, name, child),
                format(R"(Key ({})=({}) is still referenced from table "{}".)",
                       joined(reference.key.parent_columns), joined(texts), child));
  error.constraint = name;
  raise_error(error);
}

bool finds_row(Context& context, const std::string& sql, const KeyValues& key,
               RowEvents* events = nullptr) {
  return Statement(context, sql, key.signature).run(key.values, events).row_count > 0;
}

bool keeps_key(const RowEvent& event, const std::vector<std::string>& columns) {
  return event.before && event.after && std::ranges::all_of(columns, [&](const std::string& name) {
           const auto at = column_position(*event.rules->table, name);
           return (*event.before)[at] == (*event.after)[at];
         });
}

void follow_parent(Context& context, const Reference& reference, const RowEvent& event,
                   RowEvents& events) {
  KeyValues key(*reference.parent, reference.key.parent_columns, *event.before);
  if (key.has_null()) return;
  const char action = event.after ? reference.key.on_update : reference.key.on_delete;
  if (const auto& sql = event.after ? reference.on_update : reference.on_delete; !sql.empty()) {
    if (event.after && action == 'c')
      key.append(*reference.parent, reference.key.parent_columns, *event.after);
    finds_row(context, sql, key, &events);
    if (action != 'd') return;  // the default may be the key that has just gone
  }
  if (action != 'r' && finds_row(context, reference.find_parent, key, &events)) return;
  if (finds_row(context, reference.find_child, key, &events))
    violate_reference(context, reference, key, false);
}

}  // namespace

Reference describe_reference(const ForeignKeyDefinition& key, TablePointer child,
                             TablePointer parent) {
  const auto find = [](const TableDefinition& table, const std::vector<std::string>& columns) {
    return format("SELECT FROM {} WHERE {} FETCH FIRST ROW ONLY FOR KEY SHARE",
                  sql_reference(table), equations(columns, " AND "));
  };
  const auto where = " WHERE " + equations(key.columns, " AND ");
  const auto update = [&](char action) {
    if (action == 'a' || action == 'r') return std::string();
    const auto* value = action == 'n' ? "NULL" : action == 'd' ? "DEFAULT" : "";
    return "UPDATE " + sql_reference(*child) + " SET " +
           equations(key.columns, ", ", key.columns.size() + 1, value) + where;
  };
  return {
      key,
      child,
      parent,
      find(*parent, key.parent_columns),
      find(*child, key.columns),
      key.on_delete == 'c' ? "DELETE FROM " + sql_reference(*child) + where : update(key.on_delete),
      update(key.on_update)};
}

void check_parent(Context& context, const Reference& reference, const Row& row) {
  const KeyValues key(*reference.child, reference.key.columns, row);
  if (key.has_null() || finds_row(context, reference.find_parent, key)) return;
  // A cascade or a trigger may have changed the row again.
  RowEvents none;
  if (finds_row(context, reference.find_child, key, &none))
    violate_reference(context, reference, key, true);
}

void enforce_foreign_keys(Context& context, const RowEvent& event, RowEvents& events) {
  for (const auto& reference : event.rules->children) {
    if (!keeps_key(event, reference.key.parent_columns))
      follow_parent(context, reference, event, events);
  }
  for (const auto& reference : event.rules->parents) {
    if (!keeps_key(event, reference.key.columns)) check_parent(context, reference, *event.after);
  }
}

}  // namespace logquake::postgres::execution
