#include "models/database/queries/information_schema.h"

#include <algorithm>
#include <array>
#include <utility>

#include "models/database/queries/column_facts.h"
#include "models/database/values/character_sets.h"
#include "sim/base/setting_values.h"

namespace logquake::database {
namespace {

/// Of labels with commas between; behind one `#` says that it is a number, `?` that it may be NULL.
ResultSet table_with(std::string_view labels) {
  ResultSet table;
  for (std::string label : list_value(labels)) {
    ResultColumn& column = table.columns.emplace_back();
    column.is_nullable = std::erase(label, '?') > 0;
    column.type = std::erase(label, '#') > 0
                      ? ColumnType{.kind = TypeKind::bigint, .length = 21}
                      : ColumnType{.kind = TypeKind::varchar, .length = 2048};
    column.label = std::move(label);
  }
  return table;
}

Value text(std::string_view words) { return Value::text(words); }
Value number(auto count) { return Value::integer(static_cast<std::int64_t>(count)); }
Value only_if(bool is_there, Value value) { return is_there ? std::move(value) : Value(); }

void add_table(Engine& engine, const TableSchema& schema, std::vector<Row>& rows) {
  const Table* table = engine.find(schema.database, schema.name);
  const bool is_stored = table != nullptr;
  Row& row = rows.emplace_back(
      Row{text("def"), text(schema.database), text(schema.name),
          text(schema.is_sequence ? "SEQUENCE"
               : is_stored        ? "BASE TABLE"
                                  : "VIEW"),
          only_if(is_stored, text("InnoDB")), only_if(is_stored, number(10)),
          only_if(is_stored, text("Dynamic")), is_stored ? number(table->live_rows()) : Value()});
  row.insert(row.end(), 5, Value());  // sizes
  row.push_back(is_stored && schema.auto_increment_column() ? number(table->next_id()) : Value());
  row.insert(row.end(), 3, Value());  // times
  row.insert(row.end(),
             {only_if(is_stored, text(schema.collation)), Value(), only_if(is_stored, text("")),
              text(is_stored ? schema.comment : "VIEW"), Value(), only_if(is_stored, text("N"))});
}

Value precision_of(const ColumnType& type) {
  constexpr std::array<int, 8> digits{3, 5, 7, 10, 19, 0, 12, 22};  // in the order of TypeKind
  if (type.kind == TypeKind::bit) return number(type.length);
  if (type.kind > TypeKind::real_double) return {};
  if (type.kind == TypeKind::decimal) return number(type.length);
  return number(digits.at(static_cast<std::size_t>(type.kind)) +
                (type.kind == TypeKind::bigint && type.is_unsigned ? 1 : 0));
}

void add_columns(Engine& engine, const TableSchema& schema, std::vector<Row>& rows) {
  for (std::size_t at = 0; at < schema.columns.size(); ++at) {
    const Column& column = schema.columns[at];
    const ColumnType& type = column.type;
    std::string collation = column.collation.empty() ? schema.collation : column.collation;
    if (collation.empty()) collation = engine.collation_of(schema.database);
    const int widest_letter = bytes_per_character(character_set_of(collation));
    const bool has_text = is_text(type.kind) && !type.is_uuid;
    const bool has_default =
        column.default_value.kind != ColumnDefault::Kind::none && !column.is_generated();
    rows.push_back(
        {text("def"),
         text(schema.database),
         text(schema.name),
         text(column.name),
         number(at + 1),
         has_default ? text(default_text(column)) : only_if(column.is_nullable, text("NULL")),
         text(column.is_nullable ? "YES" : "NO"),
         text(type.is_uuid ? "uuid" : name_of(type.kind)),
         only_if(has_text || is_binary(type.kind), number(type.length)),
         only_if(has_text || is_binary(type.kind),
                 number(type.length *
                        (is_text(type.kind) && !is_large(type.kind) ? widest_letter : 1))),
         precision_of(type),
         only_if(type.kind <= TypeKind::decimal, number(type.scale)),
         only_if(is_temporal(type.kind) && type.kind != TypeKind::date, number(type.scale)),
         only_if(has_text, text(character_set_of(collation))),
         only_if(has_text, text(collation)),
         text(to_string(type)),
         text(key_mark(schema, at)),
         text(extra_text(column)),
         text("select,insert,update,references"),
         text(column.comment),
         text(column.is_generated() ? "ALWAYS" : "NEVER"),
         only_if(column.is_generated(), text(column.default_value.text))});
  }
}

/// What SHOW INDEX and STATISTICS share, a row for each column of each key.
std::vector<Row> key_parts(const TableSchema& schema) {
  std::vector<Row> rows;
  for (const Index& index : schema.indexes) {
    for (std::size_t at = 0; at < index.columns.size(); ++at) {
      const Column& column = schema.columns[index.columns[at]];
      const std::uint64_t length = index.lengths.empty() ? 0 : index.lengths[at];
      rows.push_back({text(schema.name), number(index.is_unique ? 0 : 1), text(index.name),
                      number(at + 1), text(column.name), only_if(!index.is_fulltext, text("A")),
                      Value(), only_if(length > 0, number(length)), Value(),
                      text(column.is_nullable ? "YES" : ""),
                      text(index.is_fulltext ? "FULLTEXT" : "BTREE"), text(""), text(index.comment),
                      text("NO")});
    }
  }
  return rows;
}

void add_statistics(Engine& /*engine*/, const TableSchema& schema, std::vector<Row>& rows) {
  for (Row& row : key_parts(schema)) {
    row.insert(row.begin() + 2, text(schema.database));
    row.insert(row.begin(), {text("def"), text(schema.database)});
    rows.push_back(std::move(row));
  }
}

void add_constraints(Engine& /*engine*/, const TableSchema& schema, std::vector<Row>& rows) {
  const auto add = [&](const std::string& name, std::string_view type) {
    rows.push_back({text("def"), text(schema.database), text(name), text(schema.database),
                    text(schema.name), text(type)});
  };
  for (const Index& index : schema.indexes) {
    if (index.is_unique) add(index.name, index.is_primary ? "PRIMARY KEY" : "UNIQUE");
  }
  for (const Column& column : schema.columns) {
    if (!column.check.empty()) add(column.name, "CHECK");
  }
  for (const Check& check : schema.checks) add(check.name, "CHECK");
  for (const ForeignKey& key : schema.foreign_keys) add(key.name, "FOREIGN KEY");
}

void add_key_columns(Engine& /*engine*/, const TableSchema& schema, std::vector<Row>& rows) {
  const auto add = [&](const std::string& key, const std::string& column, std::size_t at) -> Row& {
    return rows.emplace_back(Row{text("def"), text(schema.database), text(key), text("def"),
                                 text(schema.database), text(schema.name), text(column),
                                 number(at + 1)});
  };
  for (const Index& index : schema.indexes) {
    for (std::size_t at = 0; index.is_unique && at < index.columns.size(); ++at) {
      Row& row = add(index.name, schema.columns[index.columns[at]].name, at);
      row.insert(row.end(), 4, Value());
    }
  }
  for (const ForeignKey& key : schema.foreign_keys) {
    for (std::size_t at = 0; at < key.columns.size(); ++at) {
      Row& row = add(key.name, key.columns[at], at);
      row.insert(row.end(), {number(at + 1), text(key.parent_database), text(key.parent),
                             text(key.parent_columns[at])});
    }
  }
}

/// The first index of the parent that begins with the referenced columns.
Value referenced_key(Engine& engine, const ForeignKey& key) {
  const Table* parent = engine.find(key.parent_database, key.parent);
  if (parent == nullptr) return {};
  const auto is_column = [parent](const std::string& name, std::size_t at) {
    return parent->schema().find_column(name) == at;
  };
  for (const Index& index : parent->schema().indexes) {
    if (std::ranges::mismatch(key.parent_columns, index.columns, is_column).in1 ==
        key.parent_columns.end())
      return text(index.name);
  }
  return {};
}

void add_references(Engine& engine, const TableSchema& schema, std::vector<Row>& rows) {
  constexpr std::array rules{"RESTRICT", "NO ACTION", "CASCADE", "SET NULL"};  // by Action
  for (const ForeignKey& key : schema.foreign_keys) {
    rows.push_back({text("def"), text(schema.database), text(key.name), text("def"),
                    text(key.parent_database), referenced_key(engine, key), text("NONE"),
                    text(rules.at(static_cast<std::size_t>(key.on_update))),
                    text(rules.at(static_cast<std::size_t>(key.on_delete))), text(schema.name),
                    text(key.parent)});
  }
}

void add_checks(Engine& /*engine*/, const TableSchema& schema, std::vector<Row>& rows) {
  const auto add = [&](const std::string& name, std::string_view level, const std::string& clause) {
    rows.push_back({text("def"), text(schema.database), text(schema.name), text(name), text(level),
                    text(clause)});
  };
  for (const Column& column : schema.columns) {
    if (!column.check.empty()) add(column.name, "Column", column.check);
  }
  for (const Check& check : schema.checks) add(check.name, "Table", check.condition);
}

void add_view(Engine& engine, const TableSchema& schema, std::vector<Row>& rows) {
  if (const View* view = engine.find_view(schema.database, schema.name))
    rows.push_back(
        {text("def"), text(schema.database), text(schema.name), text(view->query), text("NONE")});
}

/// For objects that cannot be created.
void add_no_rows(Engine& /*engine*/, const TableSchema& /*schema*/, std::vector<Row>& /*rows*/) {}

/// One that has rows for each table.
struct InformationTable {
  std::string_view name;
  std::string_view labels;
  void (*add)(Engine&, const TableSchema&, std::vector<Row>&);
};
constexpr auto information_tables = std::to_array<InformationTable>(
    {{"TABLES",
      "TABLE_CATALOG, TABLE_SCHEMA, TABLE_NAME, TABLE_TYPE, ENGINE?, VERSION#?, ROW_FORMAT?, "
      "TABLE_ROWS#?, AVG_ROW_LENGTH#?, DATA_LENGTH#?, MAX_DATA_LENGTH#?, INDEX_LENGTH#?, "
      "DATA_FREE#?, AUTO_INCREMENT#?, CREATE_TIME?, UPDATE_TIME?, CHECK_TIME?, TABLE_COLLATION?, "
      "CHECKSUM#?, CREATE_OPTIONS?, TABLE_COMMENT, MAX_INDEX_LENGTH#?, TEMPORARY?",
      add_table},
     {"COLUMNS",
      "TABLE_CATALOG, TABLE_SCHEMA, TABLE_NAME, COLUMN_NAME, ORDINAL_POSITION#, COLUMN_DEFAULT?, "
      "IS_NULLABLE, DATA_TYPE, "
      "CHARACTER_MAXIMUM_LENGTH#?, CHARACTER_OCTET_LENGTH#?, NUMERIC_PRECISION#?, NUMERIC_SCALE#?, "
      "DATETIME_PRECISION#?, "
      "CHARACTER_SET_NAME?, "
      "COLLATION_NAME?, COLUMN_TYPE, COLUMN_KEY, EXTRA, PRIVILEGES, COLUMN_COMMENT, IS_GENERATED, "
      "GENERATION_EXPRESSION?",
      add_columns},
     {"STATISTICS",
      "TABLE_CATALOG, TABLE_SCHEMA, TABLE_NAME, NON_UNIQUE#, INDEX_SCHEMA, INDEX_NAME, "
      "SEQ_IN_INDEX#, COLUMN_NAME, COLLATION?, "
      "CARDINALITY#?, SUB_PART#?, PACKED?, NULLABLE, INDEX_TYPE, COMMENT?, INDEX_COMMENT, IGNORED",
      add_statistics},
     {"TABLE_CONSTRAINTS",
      "CONSTRAINT_CATALOG, CONSTRAINT_SCHEMA, CONSTRAINT_NAME, TABLE_SCHEMA, TABLE_NAME, "
      "CONSTRAINT_TYPE",
      add_constraints},
     {"KEY_COLUMN_USAGE",
      "CONSTRAINT_CATALOG, CONSTRAINT_SCHEMA, CONSTRAINT_NAME, TABLE_CATALOG, TABLE_SCHEMA, "
      "TABLE_NAME, COLUMN_NAME, "
      "ORDINAL_POSITION#, POSITION_IN_UNIQUE_CONSTRAINT#?, REFERENCED_TABLE_SCHEMA?, "
      "REFERENCED_TABLE_NAME?, REFERENCED_COLUMN_NAME?",
      add_key_columns},
     {"REFERENTIAL_CONSTRAINTS",
      "CONSTRAINT_CATALOG, CONSTRAINT_SCHEMA, CONSTRAINT_NAME, UNIQUE_CONSTRAINT_CATALOG, "
      "UNIQUE_CONSTRAINT_SCHEMA, UNIQUE_CONSTRAINT_NAME?, MATCH_OPTION, UPDATE_RULE, DELETE_RULE, "
      "TABLE_NAME, REFERENCED_TABLE_NAME?",
      add_references},
     {"CHECK_CONSTRAINTS",
      "CONSTRAINT_CATALOG, CONSTRAINT_SCHEMA, TABLE_NAME, CONSTRAINT_NAME, LEVEL, CHECK_CLAUSE",
      add_checks},
     {"TRIGGERS",
      "TRIGGER_CATALOG, TRIGGER_SCHEMA, TRIGGER_NAME, EVENT_MANIPULATION, EVENT_OBJECT_CATALOG, "
      "EVENT_OBJECT_SCHEMA, EVENT_OBJECT_TABLE, ACTION_ORDER#, ACTION_CONDITION?, "
      "ACTION_STATEMENT?, ACTION_ORIENTATION, ACTION_TIMING, ACTION_REFERENCE_OLD_TABLE?, "
      "ACTION_REFERENCE_NEW_TABLE?, ACTION_REFERENCE_OLD_ROW, ACTION_REFERENCE_NEW_ROW, CREATED?, "
      "SQL_MODE, DEFINER?, CHARACTER_SET_CLIENT, COLLATION_CONNECTION, DATABASE_COLLATION",
      add_no_rows},
     {"EVENTS",
      "EVENT_CATALOG, EVENT_SCHEMA, EVENT_NAME, DEFINER, TIME_ZONE, EVENT_BODY, EVENT_DEFINITION, "
      "EVENT_TYPE, EXECUTE_AT?, INTERVAL_VALUE?, INTERVAL_FIELD?, SQL_MODE, STARTS?, ENDS?, "
      "STATUS, ON_COMPLETION, CREATED, LAST_ALTERED, LAST_EXECUTED?, EVENT_COMMENT, ORIGINATOR#, "
      "CHARACTER_SET_CLIENT, COLLATION_CONNECTION, DATABASE_COLLATION",
      add_no_rows},
     {"ROUTINES",
      "SPECIFIC_NAME, ROUTINE_CATALOG, ROUTINE_SCHEMA, ROUTINE_NAME, ROUTINE_TYPE, DATA_TYPE, "
      "CHARACTER_MAXIMUM_LENGTH#?, CHARACTER_OCTET_LENGTH#?, NUMERIC_PRECISION#?, NUMERIC_SCALE#?, "
      "DATETIME_PRECISION#?, CHARACTER_SET_NAME?, COLLATION_NAME?, DTD_IDENTIFIER?, ROUTINE_BODY, "
      "ROUTINE_DEFINITION?, EXTERNAL_NAME?, EXTERNAL_LANGUAGE?, PARAMETER_STYLE, IS_DETERMINISTIC, "
      "SQL_DATA_ACCESS, SQL_PATH?, SECURITY_TYPE, CREATED, LAST_ALTERED, SQL_MODE, "
      "ROUTINE_COMMENT, DEFINER, CHARACTER_SET_CLIENT, COLLATION_CONNECTION, DATABASE_COLLATION",
      add_no_rows},
     {"VIEWS", "TABLE_CATALOG, TABLE_SCHEMA, TABLE_NAME, VIEW_DEFINITION, CHECK_OPTION",
      add_view}});

ResultSet collations_table() {
  ResultSet table =
      table_with("COLLATION_NAME, CHARACTER_SET_NAME?, ID#?, IS_DEFAULT?, IS_COMPILED, SORTLEN#");
  for (const auto& [name, id, sort_length] : common_collations()) {
    const std::string_view set = character_set_of(name);
    table.rows.push_back({text(name), text(set), number(id),
                          text(name == default_collation(set) ? "Yes" : ""), text("Yes"),
                          number(sort_length)});
  }
  return table;
}

ResultSet schemata(const Engine& engine) {
  ResultSet table = table_with(
      "CATALOG_NAME, SCHEMA_NAME, DEFAULT_CHARACTER_SET_NAME, DEFAULT_COLLATION_NAME, SQL_PATH?, "
      "SCHEMA_COMMENT");
  const auto add = [&table](const std::string& name, const std::string& collation) {
    table.rows.push_back({text("def"), text(name), text(character_set_of(collation)),
                          text(collation), Value(), text("")});
  };
  add("information_schema", "utf8mb3_general_ci");
  for (const std::string& name : engine.databases()) add(name, engine.collation_of(name));
  return table;
}

}  // namespace

SqlResult<ResultSet> information_table(Engine& engine, const std::string& name) {
  if (same_name(name, "SCHEMATA")) return schemata(engine);
  if (same_name(name, "COLLATIONS")) return collations_table();
  for (const InformationTable& known : information_tables) {
    if (!same_name(name, known.name)) continue;
    ResultSet table = table_with(known.labels);
    for (const std::string& database : engine.databases()) {
      for (const TableSchema* schema : schemas_of(engine, database))
        known.add(engine, *schema, table.rows);
    }
    return table;
  }
  return not_modelled("information_schema." + name);
}

ResultSet user_variables_table(const std::map<std::string, Value>& variables) {
  ResultSet result = table_with("VARIABLE_NAME, VARIABLE_VALUE?");
  for (const auto& [name, value] : variables)
    result.rows.push_back(
        {text(name.substr(1)), only_if(!value.is_null(), text(to_string(value)))});
  return result;
}

ResultSet table_status(Engine& engine, const std::string& database) {
  ResultSet result = table_with(
      "Name, Engine?, Version#?, Row_format?, Rows#?, Avg_row_length#?, Data_length#?, "
      "Max_data_length#?, "
      "Index_length#?, Data_free#?, Auto_increment#?, Create_time?, Update_time?, Check_time?, "
      "Collation?, "
      "Checksum#?, Create_options?, Comment, Max_index_length#?, Temporary?");
  for (const TableSchema* schema : schemas_of(engine, database))
    add_table(engine, *schema, result.rows);
  for (Row& row : result.rows) {  // those of TABLES without catalog, schema and type
    row[3] = row[2];
    row.erase(row.begin(), row.begin() + 3);
  }
  return result;
}

ResultSet show_indexes(const Table& table) {
  ResultSet result = table_with(
      "Table, Non_unique#, Key_name, Seq_in_index#, Column_name, Collation?, Cardinality#?, "
      "Sub_part#?, Packed?, Null, "
      "Index_type, Comment?, Index_comment, Ignored");
  result.rows = key_parts(table.schema());
  // The real server's cardinality is an estimate; for small tables it is mostly this.
  for (Row& row : result.rows) row[6] = number(table.live_rows());
  return result;
}

std::vector<const TableSchema*> schemas_of(Engine& engine, const std::string& database) {
  std::vector<const TableSchema*> schemas;
  for (const std::string& name : engine.tables_of(database))
    schemas.push_back(&engine.find(database, name)->schema());
  for (const View& view : engine.views()) {
    if (view.schema.database == database) schemas.push_back(&view.schema);
  }
  std::ranges::sort(schemas, {}, &TableSchema::name);
  return schemas;
}

}  // namespace logquake::database
