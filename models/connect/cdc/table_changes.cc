#include "models/connect/cdc/table_changes.h"

#include <algorithm>
#include <array>

#include "models/connect/cdc/struct_builder.h"
#include "models/database/values/character_sets.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

/// java.sql.Types, in the order of TypeKind.
constexpr auto java_types =
    std::to_array<int>({5,  5,    4,    4,    -5,   3,  6,  8,  1,    12, 12, 12, 12, 12, -2,
                        -3, 2004, 2004, 2004, 2004, 91, 92, 93, 2014, 0,  1,  1,  -7, 4});
static_assert(java_types.size() == static_cast<std::size_t>(database::TypeKind::year) + 1);

Value length_told(const database::ColumnType& type) {
  if (type.kind == database::TypeKind::enumeration) return 1;
  if (type.kind == database::TypeKind::set) return std::int64_t{2 * std::ssize(type.members) - 1};
  const std::int64_t length = database::is_temporal(type.kind) ? type.scale : type.length;
  return length == 0 || database::is_large(type.kind) ? Value() : Value(length);
}

Value default_told(const database::ColumnDefault& usual) {
  if (usual.kind == database::ColumnDefault::Kind::current_timestamp) return "1970-01-01 00:00:00";
  return usual.value.is_null() ? Value() : Value(to_string(usual.value));
}

SchemaAndValue column_told(const database::Column& column, const std::string& collation,
                           std::int64_t position) {
  const database::ColumnType& type = column.type;
  const bool is_unsigned = type.is_unsigned && type.kind < database::TypeKind::bit;
  const std::string name = upper_case(name_of(type.kind)) + (is_unsigned ? " UNSIGNED" : "");
  const std::string letters(
      database::character_set_of(column.collation.empty() ? collation : column.collation));
  List members;
  for (const std::string& member : type.members)
    members.emplace_back(database::quoted_text(member));
  return StructBuilder("io.debezium.connector.schema.Column", 1)
      .required("name", SchemaType::string, column.name)
      .required("jdbcType", SchemaType::int32, java_types[static_cast<std::size_t>(type.kind)])
      .optional("nativeType", SchemaType::int32)
      .required("typeName", SchemaType::string, name)
      .optional("typeExpression", SchemaType::string, name)
      .optional("charsetName", SchemaType::string,
                database::is_text(type.kind) ? Value(letters) : Value())
      .optional("length", SchemaType::int32, length_told(type))
      .optional("scale", SchemaType::int32,
                type.kind == database::TypeKind::decimal ? Value(type.scale) : Value())
      .required("position", SchemaType::int32, position)
      .optional("optional", SchemaType::boolean, column.is_nullable)
      .optional("autoIncremented", SchemaType::boolean, column.is_auto_increment)
      .optional("generated", SchemaType::boolean, column.is_auto_increment)
      .optional("comment", SchemaType::string)
      .optional("defaultValueExpression", SchemaType::string, default_told(column.default_value))
      .array("enumValues", make_schema(SchemaType::string),
             type.members.empty() ? Value() : Value(std::move(members)), true)
      .build();
}

SchemaAndValue table_told(const database::TableSchema& table, bool is_there) {
  List keys;
  if (const database::Index* primary = table.primary_key()) {
    for (const std::size_t column : primary->columns) keys.emplace_back(table.columns[column].name);
  }
  List columns;
  for (const database::Column& column : table.columns)
    columns.push_back(column_told(column, table.collation, std::ssize(columns) + 1).value);
  return StructBuilder("io.debezium.connector.schema.Table", 1, true)
      .optional("defaultCharsetName", SchemaType::string,
                std::string(database::character_set_of(table.collation)))
      .array("primaryKeyColumnNames", make_schema(SchemaType::string), std::move(keys), true)
      .array("columns", column_told({}, {}, 0).schema, std::move(columns), false)
      .optional("comment", SchemaType::string)
      .build(is_there);
}

}  // namespace

SchemaAndValue table_changes_of(const StructureChange& change) {
  const SchemaAndValue one =
      StructBuilder("io.debezium.connector.schema.Change", 1)
          .required("type", SchemaType::string, change.kind)
          .required("id", SchemaType::string,
                    format("\"{}\".\"{}\"", change.database, change.table))
          .add("table", table_told(change.structure.value_or(database::TableSchema{}),
                                   change.structure.has_value()))
          .build();
  return {
      std::make_shared<const Schema>(Schema{.type = SchemaType::array, .value_schema = one.schema}),
      change.kind.empty() ? List{} : List{one.value}};
}

}  // namespace logquake::connect
