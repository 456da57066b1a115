// The events of a binary log, and their bytes: those of MariaDB 10.11 with CRC32 checksums, so that
// sizes and positions are the real ones. Source: C-DB-43, C-GLD-1; MariaDB, "Replication Protocol".
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "models/database/binlog/gtid.h"
#include "sim/base/bytes.h"

namespace logquake::database {

/// What every file begins with, before its first event.
inline constexpr std::string_view binlog_magic =
    "\xfe"
    "bin";
inline constexpr std::int64_t first_event_offset = 4;

/// The first event of a file.
struct FormatEvent {
  bool is_after_start = false;  // of the server
};
/// The last id of each domain and server in all files before this one.
struct GtidListEvent {
  Gtids gtids{};
};
/// The oldest file that a recovery would need.
struct CheckpointEvent {
  std::string file{};
};
/// Begins a group.
struct GtidEvent {
  Gtid gtid{};
  bool is_standalone = false;  // one query follows, and no XidEvent
  bool is_definition = false;
};
/// The statement that changed the rows which follow.
struct AnnotateEvent {
  std::string sql{};
};
/// How a column's values are packed. Names, signs and character sets are not told.
struct ColumnFormat {
  std::uint8_t type = 0;
  std::uint16_t details = 0;  // lengths and digits, by type
  bool is_nullable = false;
  bool operator==(const ColumnFormat&) const = default;
};
struct TableMapEvent {
  std::uint64_t table = 0;  // what the statement's rows events call it
  std::string database{};
  std::string name{};
  std::vector<ColumnFormat> columns{};
};
struct RowsEvent {
  enum class Kind : std::uint8_t { write, update, remove };
  Kind kind{};
  std::uint64_t table = 0;
  std::size_t width = 0;
  Bytes images{};  // of an update: before and after by turns
  bool ends_statement = false;
  bool checks_foreign_keys = true;
};
/// Commits a group.
struct XidEvent {
  std::uint64_t xid = 0;
};
/// A definition, or a savepoint, as text, with what its session was set to.
struct QueryEvent {
  std::uint32_t connection = 0;
  std::string database{};
  std::string sql{};
  std::uint64_t sql_mode = 0;
  bool checks_foreign_keys = true;
  bool needs_database = true;  // false: `database` is what it is about, and is not to be used
  std::uint16_t error = 0;     // of a statement that failed half done
  // The server tells these of some statements only.
  std::string time_zone{};
  std::string invoker{};  // "root@localhost"
  std::optional<std::uint32_t> microseconds{};
  std::optional<std::uint64_t> xid{};
};
/// The last event of a file; and what tells a reader where it is.
struct RotateEvent {
  std::string file{};
  std::int64_t offset = first_event_offset;
};

using EventBody =
    std::variant<FormatEvent, GtidListEvent, CheckpointEvent, GtidEvent, AnnotateEvent,
                 TableMapEvent, RowsEvent, XidEvent, QueryEvent, RotateEvent>;

struct BinlogEvent {
  EventBody body{};
  std::uint32_t time = 0;  // seconds since 1970, at the start of its statement
  std::uint32_t server = 0;
  // Where it stands in its file: known of what was read. Both are 0 for what is in no file.
  std::int64_t begin = 0;
  std::int64_t end = 0;

  template <class Body>
  const Body* as() const {
    return std::get_if<Body>(&body);
  }
};

/// The event's bytes, if it is to begin at that offset of a file; at 0: in none.
Bytes bytes_of(const BinlogEvent& event, std::int64_t offset);
/// Takes the event that `bytes` begin with off them. Nothing, and no change, where that is not whole
/// or its checksum is wrong.
std::optional<BinlogEvent> take_event(ByteView& bytes);

// The columns Event_type and Info of SHOW BINLOG EVENTS.
std::string_view type_name_of(const BinlogEvent& event);
std::string info_of(const BinlogEvent& event);

}  // namespace logquake::database
