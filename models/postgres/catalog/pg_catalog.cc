// The tables of pg_catalog. They list users' objects and the built-in types. Owners are not
// modelled, so the session's user owns everything.
#include <algorithm>
#include <array>

#include "models/postgres/catalog/catalog_rows.h"
#include "models/postgres/values/scanner.h"
#include "models/postgres/values/text_format.h"

namespace logquake::postgres {
namespace {

CatalogCell attribute_numbers(const std::vector<std::size_t>& positions) {
  Row numbers;
  for (const auto position : positions) numbers.push_back(CatalogCell(position + 1).value);
  return cell_if(!positions.empty(), Value::of_array(std::move(numbers)));
}

void list_pg_namespace(CatalogRows& out) {
  for (const auto& name : out.schemas()) out.add({out.schema_oid(name), name});
}

void list_pg_database(CatalogRows& out) {
  for (const auto& each : out.catalog.all<DatabaseDefinition>())
    out.add({each->oid, each->name, 6, false, true, "C", "C"});
}

void list_pg_roles(CatalogRows& out) {
  // Privileges are not checked: every role acts as a superuser.
  for (const auto& role : out.catalog.all<RoleDefinition>())
    out.add({role->oid, role->name, role->can_log_in, true, true, true, true, true});
}

void list_pg_user(CatalogRows& out) {
  for (const auto& role : out.catalog.all<RoleDefinition>()) {
    if (role->can_log_in) out.add({role->name, role->oid, true, true});
  }
}

void list_pg_class(CatalogRows& out) {
  for (const auto& table : out.all<TableDefinition>()) {
    const Oid schema = out.schema_oid(table->schema);
    const char persistence = table->is_unlogged ? 'u' : 'p';
    out.add({table->oid, table->name, schema, table->relkind, persistence, table->replica_identity,
             false});
    for (std::size_t i = 0; i < table->indexes.size(); ++i)
      out.add(
          {member_oid(*table, i), table->indexes[i].name, schema, 'i', persistence, 'n', false});
  }
  for (const auto& each : out.all<SequenceDefinition>())
    out.add({each->oid, each->name, out.schema_oid(each->schema), 'S', 'p', 'n', false});
}

void list_pg_tables(CatalogRows& out) {
  for (const auto& table : out.all<TableDefinition>()) {
    if (table->relkind == 'r')
      out.add({table->schema, table->name, out.login.user, {}, !table->indexes.empty()});
  }
}

/// p plain, m main, x extended: the last two can be TOASTed.
char storage_strategy(const Type& type) {
  return storage_length(type) > 0 ? 'p' : type.is(TypeKind::numeric) ? 'm' : 'x';
}

void list_pg_attribute(CatalogRows& out) {
  for (const auto& table : out.all<TableDefinition>()) {
    int number = 0;
    for (const auto& column : table->columns) {
      const auto* identity = std::array{"", "d", "a"}[static_cast<std::size_t>(column.identity)];
      out.add({table->oid, column.name, oid_of(column.type), storage_length(column.type), ++number,
               typmod_of(column.type), column.not_null, has_catalog_default(column), identity,
               column.is_generated ? "s" : "", false, storage_strategy(column.type)});
    }
  }
}

void list_pg_attrdef(CatalogRows& out) {
  for (const auto& table : out.all<TableDefinition>()) {
    for (std::size_t i = 0; i < table->columns.size(); ++i) {
      if (has_catalog_default(table->columns[i]))
        out.add({table->oid, i + 1, table->columns[i].default_sql});
    }
  }
}

void add_pg_type(CatalogRows& out, const Type& type, std::string_view schema) {
  constexpr std::string_view categories = "XBNNNNNNNSSSSUDDDDTUUUNPEU";  // by TypeKind
  const char category = type.is_array ? 'A' : categories[static_cast<std::size_t>(type.kind)];
  const Oid array = type.is_array ? 0 : oid_of(type.array());
  out.add({oid_of(type), native_name(type), out.schema_oid(schema), storage_length(type),
           category == 'E' ? 'e' : 'b', category, ',', 0,
           type.is_array ? oid_of(type.element()) : 0, array,
           type.is_array ? "pg_catalog.array_in" : "-", false, 0, -1});
  if (array != 0) add_pg_type(out, type.array(), schema);
}

/// A domain is not a type of its own here: its columns have the base type.
bool is_domain_definition(const TypeDefinition& each) {
  return !each.type.named || each.type.named->name != each.name;
}

void list_pg_type(CatalogRows& out) {
  const auto tables = out.all<TableDefinition>();
  const auto is_used = [&tables](const Type& type) {
    for (const auto& table : tables) {
      for (const auto& column : table->columns) {
        if (same_type(column.type.element(), type)) return true;
      }
    }
    return false;
  };
  // Extensions are not tracked: their types appear once a column has them.
  for (const auto& type : builtin_types()) {
    const std::string schema = type.named ? type.named->schema : "pg_catalog";
    if (schema == "pg_catalog" || is_used(type)) add_pg_type(out, type, schema);
  }
  for (const auto& each : out.all<TypeDefinition>()) {
    if (!is_domain_definition(*each))
      add_pg_type(out, each->type, each->schema);
    else
      out.add({each->oid, each->name, out.schema_oid(each->schema), storage_length(each->type), 'd',
               'U', ',', 0, 0, 0, "-", false, oid_of(each->type), typmod_of(each->type)});
  }
}

void list_pg_enum(CatalogRows& out) {
  for (const auto& each : out.all<TypeDefinition>()) {
    if (is_domain_definition(*each)) continue;
    int order = 0;
    for (const auto& label : each->type.named->labels)
      out.add({oid_of(each->type), Value::of_real(++order), label});
  }
}

void list_pg_proc(CatalogRows& out) {
  for (const auto& each : out.all<FunctionDefinition>())
    out.add({each->oid, each->name, out.schema_oid(each->schema)});
}

void list_pg_trigger(CatalogRows& out) {
  for (const auto& table : out.all<TableDefinition>()) {
    for (const auto& trigger : table->triggers)
      out.add({table->oid, trigger.name, trigger.function, trigger.is_enabled ? 'O' : 'D', false});
  }
}

Oid unique_index_oid(const TableDefinition& table, const std::vector<std::size_t>& columns) {
  for (std::size_t i = 0; i < table.indexes.size() && !columns.empty(); ++i) {
    const auto& index = table.indexes[i];
    if (index.is_unique && std::is_permutation(columns.begin(), columns.end(),
                                               index.columns.begin(), index.columns.end()))
      return member_oid(table, i);
  }
  return 0;
}

void list_pg_constraint(CatalogRows& out) {
  for (const auto& table : out.all<TableDefinition>()) {
    std::size_t position = table->indexes.size();
    for (const auto& each : catalog_constraints(*table)) {
      const auto* key = each.foreign_key;
      const auto parent = key != nullptr ? out.catalog.find<TableDefinition>(key->parent) : nullptr;
      const auto indexed = parent ? catalog_positions(*parent, key->parent_columns) : each.columns;
      out.add({member_oid(*table, position++), each.name, out.schema_oid(table->schema), each.type,
               false, false, table->oid, unique_index_oid(parent ? *parent : *table, indexed),
               parent ? parent->oid : 0, parent ? key->on_update : ' ',
               parent ? key->on_delete : ' ', attribute_numbers(each.columns),
               cell_if(parent != nullptr, attribute_numbers(indexed))});
    }
  }
}

void list_pg_index(CatalogRows& out) {
  for (const auto& table : out.all<TableDefinition>()) {
    for (std::size_t i = 0; i < table->indexes.size(); ++i) {
      const auto& index = table->indexes[i];
      out.add({member_oid(*table, i), table->oid, index.is_unique, index.is_primary,
               table->replica_identity == 'i' && table->identity_index == index.name});
    }
  }
}

void list_pg_indexes(CatalogRows& out) {
  for (const auto& table : out.all<TableDefinition>()) {
    for (const auto& index : table->indexes) out.add({table->schema, table->name, index.name});
  }
}

void list_index_columns(CatalogRows& out) {
  for (const auto& table : out.all<TableDefinition>()) {
    for (const auto& index : table->indexes) {
      auto parts = index.expressions;
      for (const auto column : index.columns) parts.push_back(table->columns[column].name);
      int ordinal = 0;
      for (const auto& part : parts)
        out.add({table->oid, index.name, index.is_unique, index.is_primary,
                 cell_if(!index.predicate.empty(), index.predicate), ++ordinal, part});
    }
  }
}

void list_keywords(CatalogRows& out) {
  for (const auto word : split_text(reserved_words(), " ")) out.add({std::string(word)});
}

constexpr auto pg_catalog_table = std::to_array<VirtualTableSource>({
    {"pg_namespace", "oid:oid nspname", list_pg_namespace},
    {"pg_database",
     "oid:oid datname encoding:int4 datistemplate:bool datallowconn:bool datcollate:text "
     "datctype:text",
     list_pg_database},
    {"pg_roles",
     "oid:oid rolname rolcanlogin:bool rolsuper:bool rolreplication:bool rolinherit:bool "
     "rolcreaterole:bool rolcreatedb:bool",
     list_pg_roles},
    {"pg_user", "usename usesysid:oid usesuper:bool userepl:bool", list_pg_user},
    {"pg_class",
     "oid:oid relname relnamespace:oid relkind:char relpersistence:char relreplident:char "
     "relispartition:bool",
     list_pg_class},
    {"pg_tables", "schemaname tablename tableowner tablespace hasindexes:bool", list_pg_tables},
    {"pg_attribute",
     "attrelid:oid attname atttypid:oid attlen:int2 attnum:int2 atttypmod:int4 attnotnull:bool "
     "atthasdef:bool attidentity:char attgenerated:char attisdropped:bool attstorage:char",
     list_pg_attribute},
    {"pg_attrdef", "adrelid:oid adnum:int2 adbin:text", list_pg_attrdef},
    {"pg_type",
     "oid:oid typname typnamespace:oid typlen:int2 typtype:char typcategory:char typdelim:char "
     "typrelid:oid typelem:oid typarray:oid typinput:regproc typnotnull:bool typbasetype:oid "
     "typtypmod:int4",
     list_pg_type},
    {"pg_enum", "enumtypid:oid enumsortorder:float4 enumlabel", list_pg_enum},
    {"pg_proc", "oid:oid proname pronamespace:oid", list_pg_proc},
    {"pg_trigger", "tgrelid:oid tgname tgfoid:oid tgenabled:char tgisinternal:bool",
     list_pg_trigger},
    {"pg_constraint",
     "oid:oid conname connamespace:oid contype:char condeferrable:bool condeferred:bool "
     "conrelid:oid conindid:oid confrelid:oid confupdtype:char confdeltype:char conkey:_int2 "
     "confkey:_int2",
     list_pg_constraint},
    {"pg_index",
     "indexrelid:oid indrelid:oid indisunique:bool indisprimary:bool indisreplident:bool",
     list_pg_index},
    {"pg_indexes", "schemaname tablename indexname", list_pg_indexes},
    // Empty, because comments and extensions are skipped (PG-SQL-5). Flyway reads pg_depend only to leave out the objects of extensions.
    {"pg_description", "objoid:oid classoid:oid objsubid:int4 description:text", nullptr},
    {"pg_depend", "objid:oid deptype:char", nullptr},
    // Empty, because grants are skipped.
    {"pg_auth_members", "roleid:oid member:oid", nullptr},
    // For driver_queries.cc.
    {"pg_logquake_index_columns",
     "indrelid:oid indexname indisunique:bool indisprimary:bool indpred:text ordinal:int4 attname",
     list_index_columns},
    {"pg_logquake_keywords", "word:text", list_keywords},
});

}  // namespace

std::span<const VirtualTableSource> pg_catalog_sources() { return pg_catalog_table; }

}  // namespace logquake::postgres
