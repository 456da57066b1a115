// Statements as the parser understands them.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "models/database/sql/expression.h"
#include "models/database/sql/query.h"
#include "models/database/values/account.h"
#include "models/database/values/isolation.h"
#include "models/database/values/schema.h"

namespace logquake::database {

struct KeyDefinition {
  std::string name{};  // empty: after its first column
  std::vector<std::string> columns{};
  std::vector<std::uint64_t> lengths{};  // of each column the characters that count; 0: all
  bool is_unique = false;
  bool is_primary = false;
  bool is_fulltext = false;
  bool if_not_exists = false;
  std::string method{};  // BTREE, HASH
  std::string comment{};
};
/// What a table's definition has beside columns.
using Constraint = std::variant<KeyDefinition, ForeignKey, Check>;

struct ColumnDefinition {
  Column column{};
  bool says_null = false;    // NULL was written
  bool has_default = false;  // DEFAULT was written
  bool is_unique = false;
  bool is_primary = false;
  std::optional<ForeignKey> references{};
};

struct CreateDatabase {
  std::string name{};
  bool if_not_exists = false;
  std::string collation{};  // empty: the server's
};
struct AlterDatabase {
  std::string name{};  // empty: the session's
  std::string collation{};
};
struct DropDatabase {
  std::string name{};
  bool if_exists = false;
};
/// [DEFAULT] CHARACTER SET x, COLLATE y.
struct TextOptions {
  std::string character_set{};
  std::string collation{};
};
struct TableOptions {
  std::uint64_t auto_increment = 0;
  std::string collation{};  // empty: the database's
  std::optional<std::string> comment{};
  std::string row_format{};
  bool is_sequence = false;
};
struct CreateTable {
  TableName table{};
  bool if_not_exists = false;
  std::vector<ColumnDefinition> columns{};
  std::vector<Constraint> constraints{};
  TableOptions options{};
  std::shared_ptr<const Select> select{};  // gives further columns, and the rows
};
struct CreateView {
  TableName view{};
  std::vector<std::string> columns{};  // empty: as the query calls them
  std::string query{};
  bool or_replace = false;
  bool if_not_exists = false;
};
struct DropView {
  std::vector<TableName> views{};
  bool if_exists = false;
};
/// RENAME TABLE and ALTER TABLE … RENAME TO.
struct RenameTables {
  std::vector<std::pair<TableName, TableName>> renames{};  // one after the other
  bool if_exists = false;                                  // ALTER TABLE IF EXISTS
};
struct CreateTableLike {
  TableName table{};
  TableName like{};
  bool if_not_exists = false;
};
struct DropTable {
  std::vector<TableName> tables{};
  bool if_exists = false;
  bool only_sequences = false;  // DROP SEQUENCE
};
struct TruncateTable {
  TableName table{};
};
/// One change of ALTER TABLE.
struct TableChange {
  enum class Kind : std::uint8_t {
    add_column,
    change_column,  // CHANGE and MODIFY
    rename_column,
    set_default,  // or DROP DEFAULT
    drop_column,
    add_constraint,
    drop_key,
    drop_foreign_key,
    drop_constraint,
    rename_key,  // to the name of `constraint`
  };
  Kind kind{};
  std::string name{};  // of what is changed or dropped
  ColumnDefinition column{};
  Constraint constraint{};
  bool if_exists = false;  // IF EXISTS, and IF NOT EXISTS of what is added
  bool is_first = false;
  std::string after{};
};
/// Source: C-JSI-45, C-DB-80.
struct AlterTable {
  TableName table{};
  std::vector<TableChange> changes{};
  TableOptions options{};
  TextOptions text{};
  bool if_exists = false;
  bool converts_columns = false;  // CONVERT TO CHARACTER SET
};

struct Assignment {
  std::string column{};
  Expression value{};     // empty: DEFAULT
  std::size_t index = 0;  // of the bound column
  std::string qualifier{};
};

/// One value of VALUES (...); empty for DEFAULT.
using InsertRow = std::vector<Expression>;
struct Insert {
  TableName table{};
  bool ignore = false;
  bool replace = false;
  std::vector<std::string> columns{};  // empty: all
  bool has_column_list = false;
  std::vector<InsertRow> rows{};
  std::vector<Assignment> on_duplicate{};
  std::shared_ptr<const Select> select{};  // in the place of rows
  std::vector<SelectItem> returning{};
};

struct Update {
  TableName table{};
  std::string alias{};
  std::vector<Assignment> assignments{};
  RowFilter filter{};
  std::vector<FromItem> from{};  // in the place of the table, where there are several
};
struct Delete {
  TableName table{};
  RowFilter filter{};
  std::vector<FromItem> from{};  // of a join; then `targets` say from which rows go
  std::vector<TableName> targets{};
  std::vector<SelectItem> returning{};
};

struct Show {
  enum class What : std::uint8_t {
    tables,
    full_tables,
    databases,
    create_table,
    columns,
    variables,
    warnings,
    create_database,
    status,
    indexes,
    full_columns,
    table_status,
    grants
  };
  What what{};
  TableName table{};  // its database: of SHOW TABLES FROM
  std::string like{};
  bool has_like = false;
  Expression where{};
};

struct Kill {
  std::uint32_t connection = 0;
  bool only_query = false;  // the session lives on
};
struct Use {
  std::string database{};
};
struct Begin {
  bool consistent_snapshot = false;
  bool read_only = false;
};
struct Commit {};
struct Rollback {
  std::string savepoint{};  // empty: everything
};
struct Savepoint {
  std::string name{};
};
struct ReleaseSavepoint {
  std::string name{};
};
struct SetVariable {
  std::string name{};  // with '@' in front: a user's own
  bool global = false;
  Expression value{};  // empty: DEFAULT
};
/// SET NAMES and SET CHARACTER SET: texts stay Unicode, the session's variables tell what was said.
struct SetNames {
  std::string character_set{};
  std::string collation{};
  bool keeps_connection = false;  // SET CHARACTER SET: the connection's stays the database's
};
struct SetVariables {
  std::vector<SetVariable> variables{};
  std::optional<SetNames> names{};  // among them
};
struct SetTransaction {
  enum class Scope : std::uint8_t { next, session, global };
  Scope scope = Scope::next;
  std::optional<Isolation> isolation{};
  std::optional<bool> read_only{};
};
/// LOCK TABLES a WRITE, b READ; FLUSH TABLES b WITH READ LOCK.
struct LockTables {
  std::vector<TableName> tables{};
  std::vector<TableName> to_read{};
};
/// FLUSH TABLES WITH READ LOCK.
struct LockEverything {};
/// What shows or changes the files of the binary log.
struct BinlogCommand {
  enum class What : std::uint8_t { status, files, events, flush, purge_to, purge_before, reset };
  What what{};
  std::string file{};
  std::uint64_t from = 0;  // an offset
  std::uint64_t skipped = 0;
  std::optional<std::uint64_t> limit{};
  Expression before{};
};
/// What steers or shows a replica.
struct ReplicaCommand {
  enum class What : std::uint8_t { change, start, stop, reset, reset_all, status };
  What what{};
  bool of_reader = true;   // IO_THREAD
  bool of_applier = true;  // SQL_THREAD
  // What CHANGE MASTER TO says, by "master_host" and the like.
  std::map<std::string, std::string> texts{};
  std::map<std::string, std::uint64_t> numbers{};
};
struct UnlockTables {};

struct CreateUser {
  std::vector<Account> accounts{};
  bool if_not_exists = false;
  bool or_replace = false;
};
/// ALTER USER and SET PASSWORD.
struct AlterUser {
  std::vector<Account> accounts{};
  bool if_exists = false;
  bool sets_password = false;  // SET PASSWORD: its error is another
};
struct DropUser {
  std::vector<Account> accounts{};
  bool if_exists = false;
};
struct Grant {
  std::vector<Account> accounts{};
};
/// A comment, FLUSH PRIVILEGES.
struct Nothing {
  bool commits = false;
};

using Statement =
    std::variant<CreateDatabase, DropDatabase, CreateTable, CreateTableLike, DropTable,
                 TruncateTable, AlterTable, Insert, Update, Delete, Select, Show, Use, Begin,
                 Commit, Rollback, Savepoint, ReleaseSavepoint, SetVariables, SetTransaction,
                 SetNames, UnlockTables, LockTables, AlterDatabase, CreateUser, AlterUser, DropUser,
                 Grant, Nothing, Kill, CreateView, DropView, RenameTables, LockEverything,
                 BinlogCommand, ReplicaCommand>;

}  // namespace logquake::database
