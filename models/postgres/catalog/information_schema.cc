// The views of information_schema, for users' objects.
#include <array>

#include "models/postgres/catalog/catalog_rows.h"

namespace logquake::postgres {
namespace {

const char* yes_or_no_cell(bool value) { return value ? "YES" : "NO"; }

void list_schemata(CatalogRows& out) {
  for (const auto& name : out.schemas()) out.add({out.login.database, name});
}

void list_information_tables(CatalogRows& out) {
  for (const auto& table : out.all<TableDefinition>()) {
    if (table->relkind != 'm')
      out.add({table->database, table->schema, table->name,
               table->relkind == 'v' ? "VIEW" : "BASE TABLE"});
  }
}

std::string information_type_name(const Type& type) {
  if (type.is_array) return "ARRAY";
  return type.named && type.named->schema != "pg_catalog" ? "USER-DEFINED" : sql_name(type);
}

CatalogCell numeric_precision_cell(const Type& type) {
  if (type.is(TypeKind::numeric)) return cell_if(type.length >= 0, type.length);
  return cell_if(is_number(type), is_integer(type)            ? storage_length(type) * 8
                                  : type.is(TypeKind::float4) ? 24
                                                              : 53);
}

CatalogCell datetime_precision_cell(const Type& type) {
  if (type.is(TypeKind::date)) return 0;
  return cell_if(type.is(TypeKind::time) || type.is(TypeKind::timestamp) ||
                     type.is(TypeKind::timestamptz) || type.is(TypeKind::interval),
                 type.scale >= 0 ? type.scale : 6);
}

CatalogCell identity_increment_cell(const CatalogRows& out, const ColumnDefinition& column) {
  if (column.identity == ColumnDefinition::Identity::none) return {};
  const auto sequence = out.catalog.find<SequenceDefinition>(column.sequence);
  return sequence ? CatalogCell(std::to_string(sequence->increment)) : CatalogCell();
}

void list_information_columns(CatalogRows& out) {
  for (const auto& table : out.all<TableDefinition>()) {
    int position = 0;
    for (const auto& column : table->columns) {
      const Type& type = column.type;
      out.add(
          {table->database, table->schema, table->name, column.name, ++position,
           cell_if(has_catalog_default(column) && !column.is_generated, column.default_sql),
           yes_or_no_cell(!column.not_null), information_type_name(type),
           cell_if(is_string(type) && type.length >= 0, type.length), numeric_precision_cell(type),
           cell_if(is_integer(type) || (is_number(type) && type.scale >= 0),
                   std::max(type.scale, 0)),
           native_name(type), yes_or_no_cell(column.identity != ColumnDefinition::Identity::none),
           column.is_generated ? "ALWAYS" : "NEVER",
           cell_if(is_number(type), type.is(TypeKind::numeric) ? 10 : 2),
           datetime_precision_cell(type), identity_increment_cell(out, column)});
    }
  }
}

void list_information_sequences(CatalogRows& out) {
  for (const auto& each : out.all<SequenceDefinition>()) {
    const auto owner = out.catalog.find<TableDefinition>(each->owner);
    const auto is_identity = [&each](const ColumnDefinition& column) {
      return column.sequence == each->oid && column.identity != ColumnDefinition::Identity::none;
    };
    if (owner && std::any_of(owner->columns.begin(), owner->columns.end(), is_identity)) continue;
    const Type type{each->maximum == INT16_MAX   ? TypeKind::int2
                    : each->maximum == INT32_MAX ? TypeKind::int4
                                                 : TypeKind::int8};
    out.add({each->database, each->schema, each->name, sql_name(type), numeric_precision_cell(type),
             2, 0, std::to_string(each->start), std::to_string(each->minimum),
             std::to_string(each->maximum), std::to_string(each->increment),
             yes_or_no_cell(each->cycles)});
  }
}

void list_table_constraints(CatalogRows& out) {
  for (const auto& table : out.all<TableDefinition>()) {
    for (const auto& each : catalog_constraints(*table)) {
      const auto* type = std::array{"PRIMARY KEY", "UNIQUE", "CHECK",
                                    "FOREIGN KEY"}[std::string_view("pucf").find(each.type)];
      out.add({table->database, table->schema, each.name, table->database, table->schema,
               table->name, type});
    }
  }
}

void list_key_column_usage(CatalogRows& out) {
  for (const auto& table : out.all<TableDefinition>()) {
    for (const auto& each : catalog_constraints(*table)) {
      int position = 0;
      for (const auto column : each.columns)
        out.add({table->database, table->schema, each.name, table->database, table->schema,
                 table->name, table->columns[column].name, ++position});
    }
  }
}

// A foreign key lists the columns that it refers to. Checks are left out.
void list_constraint_column_usage(CatalogRows& out) {
  for (const auto& table : out.all<TableDefinition>()) {
    for (const auto& each : catalog_constraints(*table)) {
      const auto* key = each.foreign_key;
      const auto parent = key != nullptr ? out.catalog.find<TableDefinition>(key->parent) : nullptr;
      const TableDefinition& used = parent ? *parent : *table;
      const auto columns = parent ? catalog_positions(used, key->parent_columns) : each.columns;
      for (const auto column : columns)
        out.add({used.database, used.schema, used.name, used.columns[column].name, table->database,
                 table->schema, each.name});
    }
  }
}

constexpr auto information_schema_table = std::to_array<VirtualTableSource>({
    {"schemata", "catalog_name schema_name", list_schemata},
    {"tables", "table_catalog table_schema table_name table_type:varchar", list_information_tables},
    {"columns",
     "table_catalog table_schema table_name column_name ordinal_position:int4 "
     "column_default:varchar is_nullable:varchar data_type:varchar character_maximum_length:int4 "
     "numeric_precision:int4 numeric_scale:int4 udt_name is_identity:varchar is_generated:varchar "
     "numeric_precision_radix:int4 datetime_precision:int4 identity_increment:varchar",
     list_information_columns},
    {"sequences",
     "sequence_catalog sequence_schema sequence_name data_type:varchar numeric_precision:int4 "
     "numeric_precision_radix:int4 numeric_scale:int4 start_value:varchar minimum_value:varchar "
     "maximum_value:varchar increment:varchar cycle_option:varchar",
     list_information_sequences},
    {"table_constraints",
     "constraint_catalog constraint_schema constraint_name table_catalog table_schema table_name "
     "constraint_type:varchar",
     list_table_constraints},
    {"key_column_usage",
     "constraint_catalog constraint_schema constraint_name table_catalog table_schema table_name "
     "column_name ordinal_position:int4",
     list_key_column_usage},
    {"constraint_column_usage",
     "table_catalog table_schema table_name column_name constraint_catalog constraint_schema "
     "constraint_name",
     list_constraint_column_usage},
});

}  // namespace

std::span<const VirtualTableSource> information_schema_sources() {
  return information_schema_table;
}

}  // namespace logquake::postgres
