// What clients and the server say to each other.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "models/database/values/engine_kind.h"
#include "models/database/values/sql_error.h"
#include "models/database/wire/result_set.h"
#include "sim/base/bytes.h"
#include "sim/base/fields.h"
#include "sim/base/time.h"

namespace logquake::database {

struct Hello {
  std::string user{};
  std::string password{};
  std::string database{};
  LOGQUAKE_FIELDS(user, password, database);
};
/// Who knows of no password but its proof begins with this, and is answered a Greeting.
struct Knock {
  template <class Io>
  void io(Io&) {}
};
struct Greeting {
  std::uint32_t connection_id = 0;
  std::string salt{};
  LOGQUAKE_FIELDS(connection_id, salt);
};
struct ProvedHello {
  std::string user{};
  Bytes proof{};  // as mysql_native_password makes it of password and salt
  std::string database{};
  int collation = 0;  // the number in the handshake
  LOGQUAKE_FIELDS(user, database);
};
struct Welcome {
  std::uint32_t connection_id = 0;
  std::optional<SqlError> error{};
  const EngineKind* engine = &mariadb_engine;
  LOGQUAKE_FIELDS(connection_id, error);
};

struct Query {
  std::string sql{};
  std::vector<Value> parameters{};
  LOGQUAKE_FIELDS(sql, parameters);
};
/// Asks what a statement will take and give, without executing it: an Answer without rows.
struct Prepare {
  std::string sql{};
  LOGQUAKE_FIELDS(sql);
};
/// Rolls back and forgets all that the session has set: an Answer.
struct ResetSession {
  template <class Io>
  void io(Io&) {}
};
struct Answer {
  std::optional<SqlError> error{};
  ResultSet result{};
  // How the session stands afterwards, which real drivers are told.
  bool in_transaction = false;
  bool autocommits = true;
  LOGQUAKE_FIELDS(error, result);
};

struct MetadataQuery {
  enum class What : std::uint8_t { tables, columns, primary_key, databases };
  What what{};
  std::string database{};  // empty: the session's
  std::string table{};     // a LIKE pattern for columns
  LOGQUAKE_FIELDS(what, database, table);
};
struct MetadataAnswer {
  std::optional<SqlError> error{};
  std::vector<std::string> names{};
  std::vector<ColumnInfo> columns{};
  LOGQUAKE_FIELDS(error, names, columns);
};

/// Turns the connection into a stream of BinlogEvents. Source: C-DB-63, C-DBZ-45.
struct BinlogDump {
  std::uint32_t server_id = 0;  // of the reader
  std::string file{};           // empty: the first
  std::int64_t offset = 4;
  std::optional<std::string> after{};  // GTIDs, in the place of file and offset
  bool wants_annotations = false;
  Duration heartbeat{};       // zero: none
  bool acknowledges = false;  // with BinlogReceipts
  LOGQUAKE_FIELDS(server_id, file, offset, after, wants_annotations, heartbeat, acknowledges);
};
/// A semi-synchronous replica has all groups up to this one.
struct BinlogReceipt {
  std::uint64_t sequence = 0;
  LOGQUAKE_FIELDS(sequence);
};
/// Whole events, each file's first a RotateEvent; none is a heartbeat. An error ends the stream.
struct BinlogEvents {
  std::optional<SqlError> error{};
  Bytes events{};
  LOGQUAKE_FIELDS(error, events);
};

struct Ping {
  template <class Io>
  void io(Io&) {}
};

}  // namespace logquake::database
