// What PostgreSQL's own clients and the server say to each other. A request that fails is answered
// with a SqlError.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "models/database/values/sql_error.h"
#include "models/postgres/pgoutput.h"
#include "models/postgres/slot_state.h"

namespace logquake::postgres {

/// The first message; answered with Ready.
struct Startup {
  std::string user = "postgres";
  std::string password{};
  std::string database{};                         // empty: the user's name
  std::map<std::string, std::string> settings{};  // such as application_name
  bool is_replication = false;                    // counts against max_wal_senders
  LOGQUAKE_FIELDS(user, database, settings, is_replication);
};
struct Ready {
  std::uint32_t pid = 0;
  std::map<std::string, std::string> parameters{};  // ParameterStatus (PG-WIRE-1)
  LOGQUAKE_FIELDS(pid);
};
/// Instead of Startup; not answered.
struct CancelRequest {
  std::uint32_t pid = 0;
  LOGQUAKE_FIELDS(pid);
};
/// Instead of Startup: pg_ctl stop -m fast (PG-SLOT-9). Not answered.
struct ShutdownRequest {
  template <class Io>
  void io(Io&) {}
};
/// The answer to a request that returns nothing.
struct Done {
  template <class Io>
  void io(Io&) {}
};

/// One or more statements; answered with the TextResult of the last.
struct TextQuery {
  std::string sql{};
  LOGQUAKE_FIELDS(sql);
};
struct TextResult {
  std::vector<RelationColumn> columns{};
  std::vector<TextRow> rows{};
  std::string tag{};  // "INSERT 0 1"
  std::vector<database::SqlError> notices{};
  /// For checkers: the highest commit that the last snapshot saw, and the lower ones that it did not.
  CommitNumber seen_commit{};
  std::vector<CommitNumber> hidden_commits{};
  LOGQUAKE_FIELDS(rows, tag);
};

/// Answered with the TableDescriptions of the session's database, in order of creation.
struct DescribeTables {
  std::uint32_t oid = 0;  // 0: all
  LOGQUAKE_FIELDS(oid);
};
struct ColumnDescription {
  std::string name{};
  std::uint32_t type_oid = 0;
  std::int32_t typmod = -1;
  std::string type_name{};
  bool not_null = false;
  std::string default_sql{};
  bool is_generated = false;
  bool is_identity = false;
  std::vector<std::string> enum_labels{};
  LOGQUAKE_FIELDS(name, type_name, not_null);
};
struct TableDescription {
  std::uint32_t oid = 0;
  std::string schema{};
  std::string name{};
  char replica_identity = 'd';
  bool is_unlogged = false;
  std::vector<ColumnDescription> columns{};
  std::vector<std::string> primary_key{};
  std::vector<std::vector<std::string>> unique_keys{};  // the others
  LOGQUAKE_FIELDS(schema, name, columns, primary_key);
};
struct TableDescriptions {
  std::vector<TableDescription> tables{};
  LOGQUAKE_FIELDS(tables);
};

/// Answered with a ServerState.
struct DescribeServer {
  template <class Io>
  void io(Io&) {}
};
struct PublicationState {
  std::string name{};
  bool all_tables = false;
  std::vector<std::string> tables{};  // "schema.table"
  LOGQUAKE_FIELDS(name, all_tables, tables);
};
struct ServerState {
  int major_version = 17;
  std::string wal_level{};
  bool in_recovery = false;
  Lsn current_wal_lsn = 0;
  Xid next_xid = 0;
  std::int32_t timeline = 1;
  std::vector<PublicationState> publications{};  // of the session's database
  std::vector<SlotState> slots{};
  LOGQUAKE_FIELDS(wal_level, in_recovery, current_wal_lsn, timeline, publications, slots);
};

/// CREATE_REPLICATION_SLOT ... LOGICAL; answered with a CreatedSlot.
struct CreateSlot {
  std::string name{};
  std::string plugin = "pgoutput";
  bool failover = false;
  bool is_indirect = false;
  LOGQUAKE_FIELDS(name, plugin, failover, is_indirect);
};
struct CreatedSlot {
  Lsn consistent_point = 0;
  std::string snapshot_name{};  // valid until the connection's next request
  LOGQUAKE_FIELDS(consistent_point, snapshot_name);
};
struct DropSlot {
  std::string name{};
  LOGQUAKE_FIELDS(name);
};

/// Answered with Done, then StreamBatches until a SqlError or the connection's end.
struct StartReplication {
  std::string slot{};
  Lsn from = 0;
  std::vector<std::string> publications{};  // only pgoutput uses them
  bool messages = true;
  LOGQUAKE_FIELDS(slot, from, publications, messages);
};
struct StreamBatch {
  std::vector<StreamMessage> messages{};
  LOGQUAKE_FIELDS(messages);
};
/// Stands in for TCP's window: the server stays at most `stream_window` messages ahead of this count.
struct StreamRead {
  std::int64_t messages = 0;
  LOGQUAKE_FIELDS(messages);
};
inline constexpr std::int64_t stream_window = 16'384;
/// From a logical reader or a standby. Source: PG-SLOT-4, PG-REP-1.
struct StatusUpdate {
  Lsn written = 0;
  Lsn flushed = 0;
  Lsn applied = 0;
  bool wants_reply = false;
  LOGQUAKE_FIELDS(written, flushed, applied, wants_reply);
};

}  // namespace logquake::postgres
