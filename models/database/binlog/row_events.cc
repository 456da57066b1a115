#include "models/database/binlog/row_events.h"

#include "models/database/binlog/column_format.h"
#include "models/database/values/character_sets.h"

namespace logquake::database {
namespace {

std::string_view letters_of(const TableSchema& schema, const Column& column) {
  return character_set_of(column.collation.empty() ? schema.collation : column.collation);
}

void pack_image(ByteWriter& out, const Row& row, const TableMapEvent& map,
                const TableSchema& schema) {
  Bytes nulls((row.size() + 7) / 8, std::byte{0xff});
  for (std::size_t i = 0; i < row.size(); ++i) {
    if (!row[i].is_null()) nulls[i / 8] ^= std::byte{1} << (i % 8);
  }
  out.raw(nulls);
  for (std::size_t i = 0; i < row.size(); ++i) {
    const Column& column = schema.columns[i];
    if (!row[i].is_null()) pack(out, row[i], column, map.columns[i], letters_of(schema, column));
  }
}

Row unpack_image(ByteReader& in, const TableMapEvent& map, const TableSchema& schema) {
  const Column unknown{.type = {.kind = TypeKind::longblob}};
  const ByteView nulls = in.raw((map.columns.size() + 7) / 8);
  Row row(map.columns.size());
  for (std::size_t i = 0; in.ok() && i < row.size(); ++i) {
    if ((nulls[i / 8] >> (i % 8) & std::byte{1}) != std::byte{}) continue;
    const Column& column = i < schema.columns.size() ? schema.columns[i] : unknown;
    row[i] = unpack(in, column, map.columns[i], letters_of(schema, column));
  }
  return row;
}

}  // namespace

TableMapEvent map_of(const TableSchema& schema, std::uint64_t table) {
  TableMapEvent map{.table = table, .database = schema.database, .name = schema.name};
  for (const Column& column : schema.columns)
    map.columns.push_back(format_of(column, letters_of(schema, column)));
  return map;
}

void add_row(std::vector<RowsEvent>& events, const TableMapEvent& map, const TableSchema& schema,
             const LoggedRow& row) {
  using Kind = RowsEvent::Kind;
  constexpr std::size_t most_bytes = 8192;  // binlog_row_event_max_size
  const Kind kind = !row.before ? Kind::write : !row.after ? Kind::remove : Kind::update;
  ByteWriter images;
  if (row.before) pack_image(images, *row.before, map, schema);
  if (row.after) pack_image(images, *row.after, map, schema);
  const std::size_t width = map.columns.size();
  const std::size_t fixed =
      8 + (width < 251 ? 1 : 3) + (width + 7) / 8 * (kind == Kind::update ? 2 : 1);
  const bool fits = !events.empty() && events.back().kind == kind &&
                    events.back().table == map.table &&
                    fixed + events.back().images.size() + images.bytes().size() <= most_bytes;
  if (!fits) events.push_back({.kind = kind, .table = map.table, .width = width});
  Bytes& all = events.back().images;
  all.insert(all.end(), images.bytes().begin(), images.bytes().end());
}

std::optional<std::vector<LoggedRow>> rows_of(const RowsEvent& event, const TableMapEvent& map,
                                              const TableSchema& schema) {
  if (event.width != map.columns.size() || event.width == 0) return std::nullopt;
  std::vector<LoggedRow> rows;
  ByteReader in(event.images);
  while (!in.at_end()) {
    LoggedRow& row = rows.emplace_back();
    if (event.kind != RowsEvent::Kind::write) row.before = unpack_image(in, map, schema);
    if (event.kind != RowsEvent::Kind::remove) row.after = unpack_image(in, map, schema);
  }
  return in.ok() ? std::optional(std::move(rows)) : std::nullopt;
}

}  // namespace logquake::database
