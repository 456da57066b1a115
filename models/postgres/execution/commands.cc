#include "models/postgres/execution/commands.h"

#include <algorithm>

#include "models/postgres/execution/routines.h"
#include "models/postgres/storage/engine.h"
#include "models/postgres/storage/server_functions.h"
#include "sim/base/ascii.h"

namespace logquake::postgres::execution {
namespace {

struct ObjectWords {
  std::string_view noun;
  std::string_view exists;  // SQLSTATEs
  std::string_view is_missing;
  std::string_view parser_types;
};
// In the order of ObjectKind.
constexpr ObjectWords object_words[] = {
    {"database", "42P04", "3D000", "OBJECT_DATABASE"},
    {"role", "42710", "42704", "OBJECT_ROLE"},
    {"schema", "42P06", "3F000", "OBJECT_SCHEMA"},
    {"table", "42P07", "42P01", "OBJECT_TABLE OBJECT_VIEW OBJECT_MATVIEW"},
    {"sequence", "42P07", "42P01", "OBJECT_SEQUENCE"},
    {"type", "42710", "42704", "OBJECT_TYPE OBJECT_DOMAIN"},
    {"function", "42723", "42883",
     "OBJECT_FUNCTION OBJECT_PROCEDURE OBJECT_ROUTINE OBJECT_AGGREGATE"},
    {"publication", "42710", "42704", "OBJECT_PUBLICATION"},
};
const ObjectWords& words_of(ObjectKind kind) {
  return object_words[static_cast<std::size_t>(kind)];
}

// A function must not redefine a table under the statement that called it.
void require_unused(const Context& context, const CatalogObject& table) {
  const auto is_it = [&](const auto& used) { return used.first->oid == table.oid; };
  for (const Plan* plan : context.running) {
    if (std::ranges::any_of(plan->tables, is_it) ||
        (plan->signature.table && plan->signature.table->oid == table.oid)) {
      raise_error(
          "55006",
          R"(cannot change "{}" because it is being used by active queries in this session)",
          table.name);
    }
  }
}

void run_block(const Command& command) {
  const Syntax& options = command.node["args"];
  const auto language = options.option("language")["arg"].string();
  if (!language.empty() && language != "plpgsql") refuse_sql("DO in language " + language);
  const auto routine = std::make_unique<Routine>();
  routine->signature.is_plpgsql = true;
  routine->result = {TypeKind::void_type};
  routine->body = parse_plpgsql(options.option("as")["arg"].text);
  call_routine(command.context, *routine, {});
}

void run_checkpoint(const Command& command) {
  if (auto* server = command.context.backend.engine().functions) server->checkpoint();
}

void deallocate(const Command& command) {
  if (!command.node["name"]) command.result.tag += " ALL";
  if (command.context.hooks.deallocate) command.context.hooks.deallocate(command.node["name"].text);
}

void close_cursor(const Command& command) {
  if (command.node["portalname"])
    raise_error("34000", R"(cursor "{}" does not exist)", command.node["portalname"].text);
  command.result.tag = "CLOSE CURSOR ALL";
}

struct CommandHandler {
  std::string_view kinds;
  void (*run)(const Command&);
  std::string_view skipped{};  // PG-SQL-5
};
constexpr CommandHandler command_handlers[] = {
    {"VariableSetStmt", set_variable},
    {"VariableShowStmt", show_variable},
    {"CreateStmt", create_table},
    {"AlterTableStmt", alter_table},
    {"IndexStmt", create_index},
    {"CreateTrigStmt", create_trigger},
    {"ViewStmt CreateTableAsStmt", create_from_query},
    {"RefreshMatViewStmt", refresh_view},
    {"TruncateStmt", truncate_tables},
    {"LockStmt", lock_tables},
    {"CreatedbStmt", create_database},
    {"CreateRoleStmt AlterRoleStmt", define_role},
    {"CreateSchemaStmt", create_schema},
    {"CreateSeqStmt AlterSeqStmt", define_sequence},
    {"CreateEnumStmt CreateDomainStmt CompositeTypeStmt", create_type},
    {"AlterEnumStmt", alter_enum},
    {"CreateFunctionStmt DefineStmt", create_function},
    {"CreatePublicationStmt AlterPublicationStmt", define_publication},
    {"DropStmt DropdbStmt DropRoleStmt", drop_objects},
    {"RenameStmt AlterObjectSchemaStmt", rename_object},
    {"AlterSystemStmt", alter_system},
    {"AlterDatabaseSetStmt AlterRoleSetStmt", alter_default_setting},
    {"DiscardStmt", discard},
    {"DoStmt", run_block},
    {"CheckPointStmt", run_checkpoint},
    {"DeallocateStmt", deallocate},
    {"ClosePortalStmt", close_cursor},
    // LISTEN is refused and no check is ever deferred, so these have nothing to act on.
    {"UnlistenStmt ConstraintsSetStmt", nullptr},
    {"NotifyStmt", nullptr, "NOTIFY"},
    {"GrantStmt GrantRoleStmt AlterDefaultPrivilegesStmt", nullptr, "GRANT and REVOKE"},
    {"AlterOwnerStmt ReassignOwnedStmt", nullptr, "owners"},
    {"CommentStmt", nullptr, "COMMENT"},
    {"CreateExtensionStmt AlterExtensionStmt", nullptr, "extensions"},
    {"VacuumStmt ReindexStmt ClusterStmt CreateStatsStmt", nullptr,
     "VACUUM, ANALYZE and other maintenance"},
};

[[gnu::noinline]] std::string command_tag(const Command& command) {
  auto token = token_at(command.sql, 0);
  const auto verb = upper_case(token.text);
  if (is_one_of(verb, "TRUNCATE LOCK")) return verb + " TABLE";
  if (!is_one_of(verb, "CREATE ALTER DROP DISCARD REFRESH") &&
      command.node.kind != "ConstraintsSetStmt")
    return verb;
  do token = token_at(command.sql, token.end());
  while (is_one_of(token.value(), "or replace unique unlogged"));
  if (token.is("materialized")) return verb + " MATERIALIZED VIEW";
  if (token.is("default")) return verb + " DEFAULT PRIVILEGES";
  return verb + " " + (token.is("user") || token.is("group") ? "ROLE" : upper_case(token.text));
}

[[gnu::noinline]] void check_transaction(const Command& command) {
  const auto& tag = command.result.tag;
  const bool is_concurrent = command.node["concurrent"] && tag.ends_with("INDEX");
  const bool is_nested = command.context.nesting > Nesting::statement;
  if (is_concurrent || is_one_of(command.node.kind, "CreatedbStmt DropdbStmt AlterSystemStmt") ||
      tag == "VACUUM" || tag == "DISCARD ALL") {
    if (is_nested) raise_error("25001", "{} cannot be executed from a function", tag);
    if (command.context.in_block)
      raise_error("25001", "{}{} cannot run inside a transaction block", tag,
                  is_concurrent ? " CONCURRENTLY" : "");
  }
  if (tag == "LOCK TABLE" && !is_nested && !command.context.in_block)
    raise_error("25P01", "LOCK TABLE can only be used in transaction blocks");
  if (tag != "ALTER SYSTEM" &&
      is_one_of(tag.substr(0, tag.find(' ')),
                "CREATE ALTER DROP TRUNCATE REFRESH GRANT REVOKE COMMENT")) {
    command.context.spend(2000);
    must(command.context.backend.check_writable(tag));
    command.context.backend.snapshot();  // fixes that of REPEATABLE READ
  }
}

}  // namespace

void run_command(const Command& command) {
  for (const auto& handler : command_handlers) {
    if (!is_one_of(command.node.kind, handler.kinds)) continue;
    command.result.tag = command_tag(command);
    check_transaction(command);
    const Nesting nesting(command.context, Nesting::statement);
    if (!handler.skipped.empty()) command.context.skip(handler.skipped);
    if (handler.run != nullptr) handler.run(command);
    return;
  }
  if (command.node.kind == "TransactionStmt") refuse_sql("transaction control in a function");
  refuse_syntax(command.node.kind);
}

void raise_or_skip(Context& context, bool skips, std::string_view sqlstate,
                   std::string_view message, std::string_view first, std::string_view second) {
  try {
    raise_error(sqlstate, message, first, second);
  } catch (const SqlError& error) {
    if (!skips) throw;
    context.notice("NOTICE", message.ends_with("exists") ? error.sqlstate : "00000",
                   error.message + ", skipping");
  }
}

TablePointer locked_table(Context& context, const Syntax& name, TableLock mode) {
  while (true) {
    auto table = context.table(name);
    if (mode >= TableLock::share_row_exclusive) require_unused(context, *table);
    must(context.backend.lock_table(*table, mode));
    if (context.table(name) == table) return table;
  }
}

TableDefinition locked_table(Context& context, const CatalogObject& table) {
  require_unused(context, table);
  const auto current = [&] {
    auto found = context.backend.catalog().find<TableDefinition>(table.oid);
    if (!found) raise_error("42P01", R"(relation "{}" does not exist)", table.name);
    return found;
  };
  must(context.backend.lock_table(*current(), TableLock::access_exclusive));
  return *current();
}

bool is_relation(const Context& context, const QualifiedName& name) {
  return context.find(ObjectKind::table, name) || context.find(ObjectKind::sequence, name) ||
         context.find_index(name);
}

std::string creation_schema(const Context& context, const QualifiedName& name) {
  if (name.schema == "pg_temp") refuse_sql("temporary objects");
  if (!name.schema.empty()) return context.require_schema(name.schema), name.schema;
  if (context.search_path().empty())
    raise_error("3F000", "no schema has been selected to create in");
  return context.search_path()[0];
}

std::optional<CatalogObject> new_object(Context& context, ObjectKind kind,
                                        const QualifiedName& name, bool if_not_exists) {
  CatalogObject object{.kind = kind, .name = name.name};
  const bool is_global = kind == ObjectKind::database || kind == ObjectKind::role;
  if (!is_global) object.database = context.database();
  if (!is_global && kind != ObjectKind::schema && kind != ObjectKind::publication)
    object.schema = creation_schema(context, name);
  const QualifiedName full{object.schema, object.name};
  const bool as_relation = kind == ObjectKind::table || kind == ObjectKind::sequence;
  if (as_relation ? !is_relation(context, full) : !context.find(kind, full)) return object;
  raise_or_skip(context, if_not_exists, words_of(kind).exists, R"({} "{}" already exists)",
                as_relation ? "relation" : noun_of(kind), name.name);
  return std::nullopt;
}

ObjectPointer existing_object(Context& context, ObjectKind kind, const QualifiedName& name,
                              bool if_exists) {
  auto object = context.find(kind, name);
  if (!object)
    raise_or_skip(context, if_exists, words_of(kind).is_missing, R"({} "{}" does not exist)",
                  noun_of(kind), name.name);
  return object;
}

std::string_view noun_of(ObjectKind kind) { return words_of(kind).noun; }

std::optional<ObjectKind> object_kind(std::string_view type) {
  for (const auto& words : object_words) {
    if (is_one_of(type, words.parser_types)) return static_cast<ObjectKind>(&words - object_words);
  }
  return std::nullopt;
}

}  // namespace logquake::postgres::execution
