#include "models/postgres/execution/table_editor.h"

#include <algorithm>
#include <array>
#include <set>

#include "models/postgres/execution/statement.h"
#include "models/postgres/values/comparison.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::postgres::execution {
namespace {

std::optional<Type> serial_type(const Syntax& type_name) {
  const auto name = QualifiedName::of(type_name).text();
  if (is_one_of(name, "smallserial serial2")) return Type{TypeKind::int2};
  if (is_one_of(name, "serial serial4")) return Type{TypeKind::int4};
  if (is_one_of(name, "bigserial serial8")) return Type{TypeKind::int8};
  return std::nullopt;
}

void cut_name(std::string& name, std::size_t bytes) {
  while (bytes > 0 && bytes < name.size() && (name[bytes] & 0xC0) == 0x80) --bytes;
  name.resize(std::min(bytes, name.size()));
}

}  // namespace

std::vector<std::string> column_names(const TableDefinition& table, const IndexDefinition& index) {
  std::vector<std::string> names;
  for (const auto at : index.columns) names.push_back(table.columns[at].name);
  return names;
}

bool can_be_referenced(const TableDefinition& table, const IndexDefinition& index,
                       const std::vector<std::string>& columns) {
  return index.is_unique && !index.is_computed() &&
         std::ranges::is_permutation(column_names(table, index), columns);
}

std::string with_column_renamed(std::string_view sql, std::string_view from, std::string_view to) {
  std::string renamed;
  std::size_t copied = 0;
  for (SqlToken before, token = token_at(sql, 0); token;
       before = std::exchange(token, token_at(sql, token.end()))) {
    if (!token.is_name() || token.value() != from || before.is("::") ||
        is_one_of(token_at(sql, token.end()).text, "( ."))
      continue;
    renamed.append(sql.substr(copied, token.offset - copied)).append(quote_identifier(to));
    copied = token.end();
  }
  return renamed.append(sql.substr(copied));
}

bool TableEditor::has_constraint(std::string_view name) const {
  return std::ranges::count(table.checks, name, &CheckDefinition::name) +
             std::ranges::count(table.foreign_keys, name, &ForeignKeyDefinition::name) +
             std::ranges::count_if(
                 table.indexes,
                 [&](const auto& index) { return index.is_constraint && index.name == name; }) >
         0;
}

bool TableEditor::has_index(std::string_view name) const {
  return std::ranges::count(table.indexes, name, &IndexDefinition::name) > 0;
}

std::string TableEditor::unused_name(const std::vector<std::string>& columns,
                                     std::string_view suffix) const {
  constexpr std::size_t longest = 63;
  for (int number = 0;; ++number) {
    std::string first = table.name;
    std::string second = columns.empty() ? "" : "_" + joined(columns, "_");
    const auto last = format("_{}{}", suffix, number == 0 ? "" : std::to_string(number));
    while (first.size() + second.size() + last.size() > longest) {
      auto& longer = first.size() >= second.size() ? first : second;
      cut_name(longer, longer.size() - 1);
    }
    auto name = first + second + last;
    // A renamed table keeps the names of its constraints, and PostgreSQL avoids those of the whole schema.
    const auto is_in_other = [&](const auto& other) {
      return other->oid != table.oid && other->schema == table.schema &&
             (std::ranges::count(other->checks, name, &CheckDefinition::name) > 0 ||
              std::ranges::count(other->foreign_keys, name, &ForeignKeyDefinition::name) > 0);
    };
    if (!has_constraint(name) && !has_index(name) && !is_relation(context_, {table.schema, name}) &&
        std::ranges::none_of(context_.tables(), is_in_other))
      return name;
  }
}

void TableEditor::add_elements(const Command& command, std::span<const Syntax> elements) {
  std::vector<std::pair<const Syntax*, std::vector<std::string>>> constraints;
  for (const auto& element : elements) {
    if (element.kind == "ColumnDef") add_column(command, element);
    if (element.kind == "TableLikeClause") add_like(element);
    if (element.kind == "Constraint") constraints.push_back({&element, {}});
    for (const auto& constraint : element["constraints"])
      constraints.push_back({&constraint, {element["colname"].string()}});
  }
  // The primary key is checked first, and a foreign key may refer to any key of its own table.
  for (const auto* types :
       {"CONSTR_PRIMARY", "CONSTR_UNIQUE CONSTR_CHECK CONSTR_EXCLUSION", "CONSTR_FOREIGN"}) {
    for (std::size_t at = 0; at < constraints.size(); ++at) {
      const auto& [node, column] = constraints[at];
      const auto type = (*node)["contype"].text;
      if (!is_one_of(type, types)) continue;
      add_constraint(command, *node, column);
      // In a column's definition, DEFERRABLE is a node of its own after the constraint.
      if (type == "CONSTR_FOREIGN" && at + 1 < constraints.size() &&
          is_one_of((*constraints[at + 1].first)["contype"].text,
                    "CONSTR_ATTR_DEFERRABLE CONSTR_ATTR_DEFERRED"))
        table.foreign_keys.back().is_deferrable = true;
    }
  }
}

void TableEditor::add_column(const Command& command, const Syntax& node) {
  const auto serial = serial_type(node["typeName"]);
  ColumnDefinition column{node["colname"].string(),
                          serial ? *serial : context_.type(node["typeName"], {}, true)};
  if (table.find_column(column.name))
    raise_error("42701", R"(column "{}" specified more than once)", column.name);
  if (table.columns.size() >= 1600) raise_error("54011", "tables can have at most 1600 columns");
  if (column.type.kind == TypeKind::unknown || column.type.kind == TypeKind::void_type)
    raise_error("42P16", R"(column "{}" has pseudo-type {})", column.name, sql_name(column.type));
  if (node["collClause"]) context_.skip("collations; text sorts by bytes");
  if (node["compression"]) context_.skip("storage options");
  if (serial) add_sequence(column, {});
  const auto domain = context_.find<TypeDefinition>(QualifiedName::of(node["typeName"]));
  if (domain && !domain->sql.empty()) apply_domain(command, domain->sql, column);
  add_attributes(command, node, column);
  table.columns.push_back(std::move(column));
}

void TableEditor::check_default(const Syntax& expression) {
  if (!expression.all("SubLink").empty())
    raise_error("0A000", "cannot use subquery in DEFAULT expression");
  if (!expression.all("ColumnRef").empty())
    raise_error("0A000", "cannot use column reference in DEFAULT expression");
}

void TableEditor::add_attributes(const Command& command, const Syntax& node,
                                 ColumnDefinition& column) {
  const Syntax& constraints = node["constraints"];
  bool follows_foreign_key = false;
  for (std::size_t at = 0; at < constraints.size(); ++at) {
    const Syntax& each = constraints.at(at);
    const auto type = each["contype"].text;
    if (!type.starts_with("CONSTR_ATTR_")) follows_foreign_key = type == "CONSTR_FOREIGN";
    if (!follows_foreign_key && is_one_of(type, "CONSTR_ATTR_DEFERRABLE CONSTR_ATTR_DEFERRED"))
      refuse_syntax(type);
    if (type == "CONSTR_NOTNULL") column.not_null = true;
    if (type == "CONSTR_IDENTITY") add_sequence(column, each);
    if (type == "CONSTR_GENERATED") {
      column.is_generated = has_new_expressions_ = true;
      column.default_sql = parenthesized(command.sql, each.offset());
    } else if (type == "CONSTR_DEFAULT") {
      check_default(each["raw_expr"]);
      const auto begin = command.after("default", each.offset());
      auto end = find_token(command.sql, begin, ", collate").offset;
      if (constraints.at(at + 1)) end = std::min(end, constraints.at(at + 1).offset());
      column.default_sql =
          each["raw_expr"]["isnull"] ? "" : tokens_between(command.sql, begin, end);
      has_new_expressions_ = true;
    }
  }
}

// A column takes over its domain's default and constraints.
void TableEditor::apply_domain(const Command& command, const std::string& sql,
                               ColumnDefinition& column) {
  const auto parsed = must(parse_sql(sql));
  const Syntax& domain = parsed->statements[0].tree;
  add_attributes({context_, domain, sql, command.result}, domain, column);
  for (const auto& each : domain["constraints"]) {
    if (each["contype"].text != "CONSTR_CHECK") continue;
    add_check({unused_name({column.name}, "check"),
               with_column_renamed(parenthesized(sql, each.offset()), "value", column.name)},
              true);
  }
}

void TableEditor::add_sequence(ColumnDefinition& column, const Syntax& identity) {
  const Syntax& given = identity["options"].option("sequence_name")["arg"];
  SequenceDefinition sequence{*new_object(
      context_, ObjectKind::sequence,
      {table.schema, given ? given.last().string() : unused_name({column.name}, "seq")})};
  sequence.maximum = sequence_maximum(column.type);
  sequence.owner = table.oid;
  column.sequence = put_sequence(context_, sequence, identity["options"]);
  column.not_null = true;
  if (identity) {
    column.identity = identity["generated_when"].text == "a"
                          ? ColumnDefinition::Identity::always
                          : ColumnDefinition::Identity::by_default;
  } else {
    column.default_sql = next_value_sql(sequence);
  }
}

std::string next_value_sql(const CatalogObject& sequence) {
  return format("nextval({}::regclass)",
                quote_literal(sequence.schema == "public" ? quote_identifier(sequence.name)
                                                          : sql_reference(sequence)));
}

void TableEditor::add_like(const Syntax& node) {
  enum Option { constraints = 4, defaults = 8, generated = 16, identity = 32, indexes = 64 };
  const auto includes = [&](Option option) { return (node["options"].number() & option) != 0; };
  const auto source = locked_table(context_, node["relation"], TableLock::access_share);
  const std::size_t first = table.columns.size();
  for (const auto& original : source->columns) {
    if (table.find_column(original.name))
      raise_error("42701", R"(column "{}" specified more than once)", original.name);
    if (original.identity != ColumnDefinition::Identity::none && includes(identity))
      refuse_sql("LIKE ... INCLUDING IDENTITY");
    const bool keeps = includes(original.is_generated ? generated : defaults);
    table.columns.push_back({original.name, original.type, original.not_null,
                             keeps ? original.default_sql : "", keeps && original.is_generated});
  }
  if (includes(constraints))
    table.checks.insert(table.checks.end(), source->checks.begin(), source->checks.end());
  for (auto index : source->indexes) {
    index.name.clear();
    for (auto& at : index.columns) at += first;
    if (includes(indexes)) add_index(std::move(index));
  }
}

void TableEditor::add_constraint(const Command& command, const Syntax& node,
                                 const std::vector<std::string>& column) {
  for (const auto* field : {"exclusions", "fk_del_set_cols"}) {
    if (node[field]) refuse_syntax(field);
  }
  const auto type = node["contype"].text;
  if (type != "CONSTR_FOREIGN" && (node["deferrable"] || node["initdeferred"]))
    refuse_syntax("deferrable");
  if (is_one_of(type, "CONSTR_PRIMARY CONSTR_UNIQUE"))
    return add_key(node, node["keys"] ? node["keys"].strings() : column);
  auto name = node["conname"].string();
  if (has_constraint(name))
    raise_error("42710", R"(constraint "{}" for relation "{}" already exists)", name, table.name);
  if (type == "CONSTR_FOREIGN")
    return add_foreign_key(node, node["fk_attrs"] ? node["fk_attrs"].strings() : column);
  if (!node.all("SubLink").empty()) raise_error("0A000", "cannot use subquery in check constraint");
  std::set<std::string> used;
  for (const auto* reference : node.all("ColumnRef"))
    used.insert((*reference)["fields"].last().string());
  if (used.size() > 1) used.clear();
  if (name.empty()) name = unused_name({used.begin(), used.end()}, "check");
  add_check({name, std::string(parenthesized(command.sql, node.offset()))},
            !node["skip_validation"]);
}

// Checks run in the order of their names.
void TableEditor::add_check(CheckDefinition check, bool validates) {
  has_new_expressions_ = true;
  if (validates) unvalidated_.push_back(check.name);
  const auto place = std::ranges::upper_bound(table.checks, check.name, {}, &CheckDefinition::name);
  table.checks.insert(place, std::move(check));
}

void TableEditor::add_key(const Syntax& node, const std::vector<std::string>& columns) {
  if (node["options"] || node["indexspace"] || node["including"]) context_.skip("storage options");
  IndexDefinition index{.is_unique = true,
                        .nulls_not_distinct = node["nulls_not_distinct"].present};
  if (const Syntax& name = node["indexname"]) {
    const auto found = std::ranges::find(table.indexes, name.text, &IndexDefinition::name);
    if (found == table.indexes.end())
      raise_error("42704", R"(index "{}" does not exist)", name.text);
    if (!found->is_unique || found->is_computed())
      raise_error("42809", R"("{}" is not a unique index on columns)", name.text);
    index = *found;
    table.indexes.erase(found);
  }
  if (node["conname"]) index.name = node["conname"].text;
  if (node["indexname"] && table.identity_index == node["indexname"].text)
    table.identity_index = index.name;
  index.is_constraint = true;
  index.is_primary = node["contype"].text == "CONSTR_PRIMARY";
  for (const auto& name : columns) {
    if (!table.find_column(name))
      raise_error("42703", R"(column "{}" named in key does not exist)", name);
    index.columns.push_back(*table.find_column(name));
  }
  add_index(std::move(index));
}

void TableEditor::add_index(IndexDefinition index) {
  if (index.is_primary && table.primary_key() != nullptr)
    raise_error("42P16", R"(multiple primary keys for table "{}" are not allowed)", table.name);
  auto parts = column_names(table, index);
  for (const auto& sql : index.expressions)
    parts.push_back(sql.starts_with('(') ? "expr" : token_at(sql, 0).value());
  if (index.name.empty())
    index.name = index.is_primary ? unused_name({}, "pkey")
                                  : unused_name(parts, index.is_constraint ? "key" : "idx");
  const auto holder = context_.find_index({table.schema, index.name});
  if (has_index(index.name) ||
      (holder ? holder->oid != table.oid : is_relation(context_, {table.schema, index.name}))) {
    raise_error("42P07", R"(relation "{}" already exists)", index.name);
  }
  for (const auto at : index.columns) {
    auto& column = table.columns[at];
    column.not_null |= index.is_primary;
    if (index.is_unique && !is_comparable(column.type))
      raise_error("42704",
                  R"(data type {} has no default operator class for access method "btree")",
                  sql_name(column.type));
  }
  table.indexes.push_back(std::move(index));
}

void TableEditor::add_foreign_key(const Syntax& node, const std::vector<std::string>& columns) {
  if (node["fk_matchtype"].text == "f" && columns.size() > 1) refuse_sql("MATCH FULL");
  const auto name = QualifiedName::of(node["pktable"]);
  const bool is_self = name.name == table.name && creation_schema(context_, name) == table.schema;
  const auto other =
      is_self ? nullptr : locked_table(context_, node["pktable"], TableLock::share_row_exclusive);
  const TableDefinition& parent = is_self ? table : *other;
  ForeignKeyDefinition key{
      node["conname"] ? node["conname"].string() : unused_name(columns, "fkey"),
      columns,
      parent.oid,
      node["pk_attrs"].strings(),
      node["fk_del_action"].text[0],
      node["fk_upd_action"].text[0],
      node["deferrable"].present || node["initdeferred"].present};
  if (key.parent_columns.empty()) {
    if (parent.primary_key() == nullptr)
      raise_error("42704", R"(there is no primary key for referenced table "{}")", parent.name);
    key.parent_columns = column_names(parent, *parent.primary_key());
  }
  if (key.parent_columns.size() != columns.size())
    raise_error("42830", "number of referencing and referenced columns for foreign key disagree");
  for (std::size_t at = 0; at < columns.size(); ++at) {
    const std::array types{table.columns[column_position(table, columns[at])].type,
                           parent.columns[column_position(parent, key.parent_columns[at])].type};
    if (!resolve_operator("=", types))
      raise_error("42804", R"(foreign key constraint "{}" cannot be implemented)", key.name);
  }
  if (std::ranges::none_of(parent.indexes, [&](const auto& index) {
        return can_be_referenced(parent, index, key.parent_columns);
      })) {
    raise_error("42830",
                R"(there is no unique constraint matching given keys for referenced table "{}")",
                parent.name);
  }
  if (!node["skip_validation"]) unvalidated_.push_back(key.name);
  table.foreign_keys.push_back(std::move(key));
}

void TableEditor::save() {
  const bool is_new = context_.backend.catalog().object(table.oid) == nullptr;
  if (!std::exchange(is_stored_, false)) must(context_.backend.put(table));
  const auto stored = context_.backend.catalog().find<TableDefinition>(table.oid);
  table.heap = stored->heap;
  // Binding an INSERT binds all defaults and checks.
  if (std::exchange(has_new_expressions_, false))
    plan_sql(context_, "INSERT INTO " + sql_reference(table) + " DEFAULT VALUES");
  if (!is_new) validate(stored);
  unvalidated_.clear();
}

void TableEditor::validate(const TablePointer& stored) {
  Backend& backend = context_.backend;
  std::vector<Reference> references;
  for (const auto& key : table.foreign_keys) {
    if (contains(unvalidated_, key.name))
      references.push_back(
          describe_reference(key, stored, backend.catalog().find<TableDefinition>(key.parent)));
  }
  backend.scan(*stored, backend.latest_snapshot(), [&](const RowRef& found) {
    const Row& row = *found.values;
    for (std::size_t at = 0; at < row.size(); ++at) {
      if (row[at].is_null() && table.columns[at].not_null)
        raise_error("23502", R"(column "{}" of relation "{}" contains null values)",
                    table.columns[at].name, table.name);
    }
    for (const auto& check : table.checks) {
      if (!contains(unvalidated_, check.name) ||
          run_sql(context_, "SELECT WHERE NOT (" + check.sql + ")", {.table = stored}, row)
              .rows.empty())
        continue;
      raise_error("23514", R"(check constraint "{}" of relation "{}" is violated by some row)",
                  check.name, table.name);
    }
    for (const auto& reference : references) check_parent(context_, reference, row);
    return true;
  });
}

}  // namespace logquake::postgres::execution
