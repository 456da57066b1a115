#include "models/database/binlog/event.h"

#include <array>

#include "models/database/binlog/column_format.h"
#include "models/database/values/byte_stream.h"
#include "models/database/values/schema.h"
#include "sim/base/checksum.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

constexpr std::size_t event_header_size = 19;
constexpr std::size_t checksum_size = 4;
constexpr std::string_view logging_version = "10.11.19-MariaDB-0+deb12u1-log";

enum class EventType : std::uint8_t {
  query = 2,
  rotate = 4,
  format = 15,
  xid = 16,
  table_map = 19,
  write_rows = 23,
  update_rows = 24,
  delete_rows = 25,
  annotate_rows = 160,
  checkpoint = 161,
  gtid = 162,
  gtid_list = 163,
};
/// What a query event tells of its session.
enum class SessionField : std::uint8_t {
  options = 0,
  sql_mode = 1,
  character_sets = 4,
  time_zone = 5,
  catalog = 6,
  invoker = 11,
  microseconds = 128,
  xid = 129,
};

constexpr std::uint64_t suppresses_use = 0x8;
constexpr std::uint64_t usual_options = 1U << 24U;  // explicit_defaults_for_timestamp
constexpr std::uint64_t without_foreign_keys = 1U << 26U;
constexpr std::uint64_t group_is_standalone = 0x1;
constexpr std::uint64_t group_is_transactional = 0x4;
constexpr std::uint64_t group_may_be_parallel = 0x8;
constexpr std::uint64_t group_is_definition = 0x20;
constexpr std::uint64_t rows_end_statement = 0x1;
constexpr std::uint64_t rows_without_foreign_keys = 0x2;

// ---- writing: each gives its type ----

EventType put(ByteWriter& out, const FormatEvent& event, std::uint32_t time) {
  // The length of each type's fixed part, from type 1 on.
  constexpr auto first = std::to_array<std::uint8_t>(
      {56, 13, 0, 8, 0, 18, 0, 4, 4,  4,  4,  18, 0, 0, 228, 0, 4, 26, 8,  0, 0,
       0,  8,  8, 8, 2, 0,  0, 0, 10, 10, 10, 0,  0, 0, 0,   0, 0, 10, 10, 10});
  constexpr auto last = std::to_array<std::uint8_t>({4, 19, 4, 0, 13, 8, 8, 8, 10, 10, 10});
  constexpr std::size_t types = 171;
  constexpr std::size_t version_size = 50;
  out.number(4, 2);
  out.raw(logging_version);
  out.raw(Bytes(version_size - logging_version.size()));
  out.number(event.is_after_start ? time : 0, 4);
  out.number(event_header_size, 1);
  out.raw(std::as_bytes(std::span(first)));
  out.raw(Bytes(types - first.size() - last.size()));
  out.raw(std::as_bytes(std::span(last)));
  out.number(1, 1);  // CRC32
  return EventType::format;
}

EventType put(ByteWriter& out, const GtidListEvent& event) {
  out.number(event.gtids.size(), 4);
  for (const Gtid& gtid : event.gtids) {
    out.number(gtid.domain, 4);
    out.number(gtid.server, 4);
    out.number(gtid.sequence);
  }
  if (event.gtids.empty()) out.number(0, 2);  // room for what an old replica gets in its place
  return EventType::gtid_list;
}

EventType put(ByteWriter& out, const CheckpointEvent& event) {
  out.text(event.file);
  return EventType::checkpoint;
}

EventType put(ByteWriter& out, const GtidEvent& event) {
  out.number(event.gtid.sequence);
  out.number(event.gtid.domain, 4);
  out.number(group_may_be_parallel |
                 (event.is_standalone ? group_is_standalone : group_is_transactional) |
                 (event.is_definition ? group_is_definition : 0),
             1);
  out.number(0, 6);
  return EventType::gtid;
}

EventType put(ByteWriter& out, const AnnotateEvent& event) {
  out.raw(event.sql);
  return EventType::annotate_rows;
}

EventType put(ByteWriter& out, const TableMapEvent& event) {
  out.number(event.table, 6);
  out.number(1, 2);
  for (const std::string* name : {&event.database, &event.name}) {
    out.text(*name, 1);
    out.number(0, 1);
  }
  out.packed(event.columns.size());
  ByteWriter details;
  Bytes nullable((event.columns.size() + 7) / 8);
  for (std::size_t i = 0; i < event.columns.size(); ++i) {
    const ColumnFormat& column = event.columns[i];
    out.number(column.type, 1);
    details.number(column.details, details_size(column.type));
    if (column.is_nullable) nullable[i / 8] |= std::byte{1} << (i % 8);
  }
  out.packed(details.bytes().size());
  out.raw(details.bytes());
  out.raw(nullable);
  return EventType::table_map;
}

EventType put(ByteWriter& out, const RowsEvent& event) {
  out.number(event.table, 6);
  out.number((event.ends_statement ? rows_end_statement : 0) |
                 (event.checks_foreign_keys ? 0 : rows_without_foreign_keys),
             2);
  out.packed(event.width);
  Bytes present((event.width + 7) / 8);
  for (std::size_t i = 0; i < event.width; ++i) present[i / 8] |= std::byte{1} << (i % 8);
  out.raw(present);
  if (event.kind == RowsEvent::Kind::update) out.raw(present);
  out.raw(event.images);
  return static_cast<EventType>(static_cast<int>(EventType::write_rows) +
                                static_cast<int>(event.kind));
}

EventType put(ByteWriter& out, const XidEvent& event) {
  out.number(event.xid);
  return EventType::xid;
}

EventType put(ByteWriter& out, const QueryEvent& event) {
  constexpr std::uint64_t utf8mb4_general_ci = 45;
  ByteWriter session;
  const auto field = [&session](SessionField which) -> ByteWriter& {
    session.number(static_cast<std::uint64_t>(which), 1);
    return session;
  };
  field(SessionField::options)
      .number(usual_options | (event.checks_foreign_keys ? 0 : without_foreign_keys), 4);
  field(SessionField::sql_mode).number(event.sql_mode);
  field(SessionField::catalog).text("std", 1);
  field(SessionField::character_sets);
  for (int each = 0; each < 3; ++each) session.number(utf8mb4_general_ci, 2);
  if (!event.time_zone.empty()) field(SessionField::time_zone).text(event.time_zone, 1);
  if (const auto at = event.invoker.rfind('@'); at != std::string::npos) {
    field(SessionField::invoker).text(event.invoker.substr(0, at), 1);
    session.text(event.invoker.substr(at + 1), 1);
  }
  if (event.microseconds) field(SessionField::microseconds).number(*event.microseconds, 3);
  if (event.xid) field(SessionField::xid).number(*event.xid);
  out.number(event.connection, 4);
  out.number(0, 4);  // seconds that it took
  out.number(event.database.size(), 1);
  out.number(event.error, 2);
  out.text(text_of(session.bytes()), 2);
  out.raw(event.database);
  out.number(0, 1);
  out.raw(event.sql);
  return EventType::query;
}

EventType put(ByteWriter& out, const RotateEvent& event) {
  out.number(static_cast<std::uint64_t>(event.offset));
  out.raw(event.file);
  return EventType::rotate;
}

// ---- reading ----

std::uint32_t take_word(ByteReader& in) { return static_cast<std::uint32_t>(in.number(4)); }

GtidListEvent take_gtid_list(ByteReader& in) {
  GtidListEvent event;
  for (std::uint32_t left = take_word(in); left > 0 && in.ok(); --left)
    event.gtids.push_back({take_word(in), take_word(in), in.number()});
  return event;
}

GtidEvent take_gtid(ByteReader& in, std::uint32_t server) {
  const std::uint64_t sequence = in.number();
  const std::uint32_t domain = take_word(in);
  const std::uint64_t flags = in.number(1);
  return {{domain, server, sequence},
          (flags & group_is_standalone) != 0,
          (flags & group_is_definition) != 0};
}

TableMapEvent take_table_map(ByteReader& in) {
  TableMapEvent event{.table = in.number(6)};
  in.raw(2);
  for (std::string* name : {&event.database, &event.name}) {
    *name = in.text(1);
    in.raw(1);
  }
  const ByteView types = in.raw(in.packed());
  ByteReader details(in.raw(in.packed()));
  const ByteView nullable = in.raw((types.size() + 7) / 8);
  for (std::size_t i = 0; in.ok() && i < types.size(); ++i) {
    const auto type = std::to_integer<std::uint8_t>(types[i]);
    event.columns.push_back({type, static_cast<std::uint16_t>(details.number(details_size(type))),
                             (nullable[i / 8] >> (i % 8) & std::byte{1}) != std::byte{}});
  }
  return event;
}

RowsEvent take_rows(ByteReader& in, RowsEvent::Kind kind) {
  RowsEvent event{.kind = kind, .table = in.number(6)};
  const std::uint64_t flags = in.number(2);
  event.ends_statement = (flags & rows_end_statement) != 0;
  event.checks_foreign_keys = (flags & rows_without_foreign_keys) == 0;
  event.width = in.packed();
  in.raw((event.width + 7) / 8 * (kind == RowsEvent::Kind::update ? 2 : 1));
  const ByteView images = in.rest();
  event.images.assign(images.begin(), images.end());
  return event;
}

void take_session(ByteReader in, QueryEvent& event) {
  while (!in.at_end()) {
    switch (static_cast<SessionField>(in.number(1))) {
      case SessionField::options:
        event.checks_foreign_keys = (in.number(4) & without_foreign_keys) == 0;
        break;
      case SessionField::sql_mode:
        event.sql_mode = in.number();
        break;
      case SessionField::character_sets:
        in.raw(6);
        break;
      case SessionField::time_zone:
        event.time_zone = in.text(1);
        break;
      case SessionField::catalog:
        in.text(1);
        break;
      case SessionField::invoker:
        event.invoker = in.text(1);
        event.invoker += "@" + in.text(1);
        break;
      case SessionField::microseconds:
        event.microseconds = static_cast<std::uint32_t>(in.number(3));
        break;
      case SessionField::xid:
        event.xid = in.number();
        break;
      default:
        return;  // its length is not told: the server, too, gives up the rest
    }
  }
}

QueryEvent take_query(ByteReader& in, std::uint64_t flags) {
  QueryEvent event{.connection = take_word(in), .needs_database = (flags & suppresses_use) == 0};
  in.raw(4);
  const std::size_t database_size = in.number(1);
  event.error = static_cast<std::uint16_t>(in.number(2));
  take_session(ByteReader(in.raw(in.number(2))), event);
  event.database = text_of(in.raw(database_size));
  in.raw(1);
  event.sql = text_of(in.rest());
  return event;
}

std::optional<EventBody> take_body(ByteReader& in, EventType type, std::uint32_t server,
                                   std::uint64_t flags) {
  switch (type) {
    case EventType::query:
      return take_query(in, flags);
    case EventType::rotate: {
      const auto offset = static_cast<std::int64_t>(in.number());
      return RotateEvent{std::string(text_of(in.rest())), offset};
    }
    case EventType::format:
      in.raw(52);
      return FormatEvent{take_word(in) != 0};
    case EventType::xid:
      return XidEvent{in.number()};
    case EventType::table_map:
      return take_table_map(in);
    case EventType::write_rows:
      return take_rows(in, RowsEvent::Kind::write);
    case EventType::update_rows:
      return take_rows(in, RowsEvent::Kind::update);
    case EventType::delete_rows:
      return take_rows(in, RowsEvent::Kind::remove);
    case EventType::annotate_rows:
      return AnnotateEvent{std::string(text_of(in.rest()))};
    case EventType::checkpoint:
      return CheckpointEvent{in.text()};
    case EventType::gtid:
      return take_gtid(in, server);
    case EventType::gtid_list:
      return take_gtid_list(in);
  }
  return std::nullopt;
}

}  // namespace

Bytes bytes_of(const BinlogEvent& event, std::int64_t offset) {
  ByteWriter body;
  const EventType type = std::visit(
      [&](const auto& kind) {
        if constexpr (std::is_same_v<decltype(kind), const FormatEvent&>) {
          return put(body, kind, event.time);
        } else {
          return put(body, kind);
        }
      },
      event.body);
  const std::size_t size = event_header_size + body.bytes().size() + checksum_size;
  const auto* query = event.as<QueryEvent>();
  ByteWriter out;
  out.number(event.time, 4);
  out.number(static_cast<std::uint64_t>(type), 1);
  out.number(event.server, 4);
  out.number(size, 4);
  out.number(offset == 0 ? 0 : static_cast<std::uint64_t>(offset) + size, 4);
  out.number(
      type == EventType::gtid || (query != nullptr && !query->needs_database) ? suppresses_use : 0,
      2);
  out.raw(body.bytes());
  out.number(crc32_ieee(out.bytes()), checksum_size);
  return out.take();
}

std::optional<BinlogEvent> take_event(ByteView& bytes) {
  ByteReader header(bytes);
  BinlogEvent event{.time = take_word(header)};
  const auto type = static_cast<EventType>(header.number(1));
  event.server = take_word(header);
  const std::size_t size = take_word(header);
  event.end = take_word(header);
  const std::uint64_t flags = header.number(2);
  if (size < event_header_size + checksum_size || size > bytes.size()) return std::nullopt;
  ByteReader in(header.raw(size - event_header_size - checksum_size));
  if (take_word(header) != crc32_ieee(bytes.first(size - checksum_size))) return std::nullopt;
  auto body = take_body(in, type, event.server, flags);
  if (!body || !in.ok()) return std::nullopt;
  event.body = std::move(*body);
  event.begin = event.end == 0 ? 0 : event.end - static_cast<std::int64_t>(size);
  bytes = bytes.subspan(size);
  return event;
}

std::string_view type_name_of(const BinlogEvent& event) {
  constexpr auto of_rows =
      std::to_array<std::string_view>({"Write_rows_v1", "Update_rows_v1", "Delete_rows_v1"});
  constexpr std::array<std::string_view, std::variant_size_v<EventBody>> names{"Format_desc",
                                                                               "Gtid_list",
                                                                               "Binlog_checkpoint",
                                                                               "Gtid",
                                                                               "Annotate_rows",
                                                                               "Table_map",
                                                                               "",
                                                                               "Xid",
                                                                               "Query",
                                                                               "Rotate"};
  const auto* rows = event.as<RowsEvent>();
  return rows == nullptr ? names[event.body.index()]
                         : of_rows[static_cast<std::size_t>(rows->kind)];
}

std::string info_of(const BinlogEvent& event) {
  if (const auto* list = event.as<GtidListEvent>()) return format("[{}]", to_string(list->gtids));
  if (const auto* checkpoint = event.as<CheckpointEvent>()) return checkpoint->file;
  if (const auto* group = event.as<GtidEvent>())
    return format("{}GTID {}", group->is_standalone ? "" : "BEGIN ", to_string(group->gtid));
  if (const auto* annotation = event.as<AnnotateEvent>()) return annotation->sql;
  if (const auto* map = event.as<TableMapEvent>())
    return format("table_id: {} ({}.{})", map->table, map->database, map->name);
  if (const auto* rows = event.as<RowsEvent>())
    return format("table_id: {}{}", rows->table, rows->ends_statement ? " flags: STMT_END_F" : "");
  if (const auto* commit = event.as<XidEvent>()) return format("COMMIT /* xid={} */", commit->xid);
  if (const auto* query = event.as<QueryEvent>()) {
    const bool uses = query->needs_database && !query->database.empty();
    return uses ? format("use {}; {}", quoted_name(query->database), query->sql) : query->sql;
  }
  if (const auto* rotate = event.as<RotateEvent>())
    return format("{};pos={}", rotate->file, rotate->offset);
  return format("Server ver: {}, Binlog ver: 4", logging_version);
}

}  // namespace logquake::database
