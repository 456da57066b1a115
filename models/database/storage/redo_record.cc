#include "models/database/storage/redo_record.h"

#include <bit>

#include "models/database/values/byte_stream.h"
#include "sim/base/hash.h"

namespace logquake::database {
namespace {

enum class RecordKind : std::uint8_t {
  definition = 1,
  counter = 2,
  commit = 3,
  initialised = 4,
  in_doubt = 5,
  outcome = 6,
  replica = 7
};
constexpr std::size_t frame_header = 8;  // length and CRC

class Writer : public ByteWriter {
 public:
  void value(const Value& value) {
    number(static_cast<std::uint64_t>(value.kind()), 1);
    switch (value.kind()) {
      case Value::Kind::null:
        break;
      case Value::Kind::integer:
        number(static_cast<std::uint64_t>(*value.as<std::int64_t>()));
        break;
      case Value::Kind::unsigned_integer:
        number(*value.as<std::uint64_t>());
        break;
      case Value::Kind::decimal:
      case Value::Kind::text:
      case Value::Kind::binary:
        text(to_string(value));
        break;
      case Value::Kind::real:
        number(std::bit_cast<std::uint64_t>(*value.as<double>()));
        break;
      case Value::Kind::single:
        number(std::bit_cast<std::uint32_t>(*value.as<float>()), 4);
        break;
      case Value::Kind::date:
        number(static_cast<std::uint32_t>(value.as<Date>()->days), 4);
        break;
      case Value::Kind::time:
        number(static_cast<std::uint64_t>(value.as<Time>()->microseconds));
        number(static_cast<std::uint64_t>(value.as<Time>()->digits), 1);
        break;
      case Value::Kind::date_time:
        number(static_cast<std::uint64_t>(value.as<DateTime>()->microseconds));
        number(static_cast<std::uint64_t>(value.as<DateTime>()->digits), 1);
        break;
    }
  }
};

class RecordReader : public ByteReader {
 public:
  using ByteReader::ByteReader;
  Value value() {
    switch (static_cast<Value::Kind>(number(1))) {
      case Value::Kind::null:
        return {};
      case Value::Kind::integer:
        return Value(static_cast<std::int64_t>(number()));
      case Value::Kind::unsigned_integer:
        return Value(number());
      case Value::Kind::decimal:
        return Value(Decimal::parse(text()).value_or(Decimal()));
      case Value::Kind::text:
        return Value(text());
      case Value::Kind::binary:
        return Value(Binary{text()});
      case Value::Kind::real:
        return Value(std::bit_cast<double>(number()));
      case Value::Kind::single:
        return Value(std::bit_cast<float>(static_cast<std::uint32_t>(number(4))));
      case Value::Kind::date:
        return Value(Date{static_cast<std::int32_t>(number(4))});
      case Value::Kind::time: {
        const auto microseconds = static_cast<std::int64_t>(number());
        return Value(Time{microseconds, static_cast<std::int8_t>(number(1))});
      }
      case Value::Kind::date_time: {
        const auto microseconds = static_cast<std::int64_t>(number());
        return Value(DateTime{microseconds, static_cast<std::int8_t>(number(1))});
      }
    }
    fail();
    return {};
  }
  TableId table() { return TableId(static_cast<std::int32_t>(number(4))); }
};

/// Stands last in its record, or not at all.
void write_position(Writer& out, const std::optional<ReplicaPosition>& position) {
  if (!position) return;
  out.text(to_string(position->gtids));
  out.text(position->end.file);
  out.number(static_cast<std::uint64_t>(position->end.offset));
}
std::optional<ReplicaPosition> read_position(RecordReader& in) {
  if (in.at_end()) return std::nullopt;
  ReplicaPosition position{parse_gtids(in.text()).value_or(Gtids{})};
  position.end.file = in.text();
  position.end.offset = static_cast<std::int64_t>(in.number());
  return position;
}

void write(Writer& out, const RedoReplica& record) {
  const PrimaryLink& link = record.link;
  out.number(static_cast<std::uint64_t>(RecordKind::replica), 1);
  for (const auto& text : {link.host, link.user, link.password}) out.text(text);
  for (const auto number : {link.port, link.connect_retry_seconds, link.delay_seconds})
    out.number(static_cast<std::uint64_t>(number));
  out.number(static_cast<std::uint64_t>(link.use_gtid), 1);
  write_position(out, record.position);
}
RedoReplica read_replica(RecordReader& in) {
  PrimaryLink link;
  for (auto* text : {&link.host, &link.user, &link.password}) *text = in.text();
  for (auto* number : {&link.port, &link.connect_retry_seconds, &link.delay_seconds})
    *number = static_cast<std::int64_t>(in.number());
  link.use_gtid = static_cast<PrimaryLink::UseGtid>(in.number(1));
  return {link, read_position(in).value_or(ReplicaPosition{})};
}

void write(Writer& out, const RedoDefinition& record) {
  out.number(static_cast<std::uint64_t>(RecordKind::definition), 1);
  out.text(record.database);
  out.text(record.sql);
  out.number(static_cast<std::uint64_t>(record.statement_start.time_since_epoch().count()));
  out.number(static_cast<std::uint64_t>(record.zone_offset_seconds));
  out.number(static_cast<std::uint32_t>(record.next_table.value()), 4);
  out.text(record.sql_mode);
  write_position(out, record.position);
}
void write(Writer& out, const RedoCounter& record) {
  out.number(static_cast<std::uint64_t>(RecordKind::counter), 1);
  out.number(static_cast<std::uint32_t>(record.table.value()), 4);
  out.number(record.next_id);
}
void write(Writer& out, const RedoCommit& record) {
  out.number(static_cast<std::uint64_t>(RecordKind::commit), 1);
  out.number(static_cast<std::uint64_t>(record.number.value()));
  out.number(static_cast<std::uint64_t>(record.stated_up_to.value()));
  out.number(record.rows.size(), 4);
  for (const RedoRow& row : record.rows) {
    out.number(static_cast<std::uint32_t>(row.table.value()), 4);
    out.text(row.key);
    out.number(row.row ? row.row->size() + 1 : 0, 4);
    if (!row.row) continue;
    for (const Value& value : *row.row) out.value(value);
  }
  write_position(out, record.position);
}
void write(Writer& out, const RedoInitialised&) {
  out.number(static_cast<std::uint64_t>(RecordKind::initialised), 1);
}

void write(Writer& out, const RedoInDoubt& record) {
  out.number(static_cast<std::uint64_t>(RecordKind::in_doubt), 1);
  out.text(text_of(record.events));
}
void write(Writer& out, const RedoOutcome& record) {
  out.number(static_cast<std::uint64_t>(RecordKind::outcome), 1);
  out.number(record.committed ? 1 : 0, 1);
}

RedoDefinition read_definition(RecordReader& in) {
  RedoDefinition record;
  record.database = in.text();
  record.sql = in.text();
  record.statement_start = WallTime(Duration(static_cast<std::int64_t>(in.number())));
  record.zone_offset_seconds = static_cast<std::int64_t>(in.number());
  record.next_table = in.table();
  record.sql_mode = in.text();
  record.position = read_position(in);
  return record;
}
RedoCounter read_counter(RecordReader& in) {
  RedoCounter record;
  record.table = in.table();
  record.next_id = in.number();
  return record;
}
RedoCommit read_commit(RecordReader& in) {
  RedoCommit record;
  record.number = CommitNumber(static_cast<std::int64_t>(in.number()));
  record.stated_up_to = CommitNumber(static_cast<std::int64_t>(in.number()));
  for (std::uint64_t left = in.number(4); left > 0 && in.ok(); --left) {
    RedoRow& row = record.rows.emplace_back();
    row.table = in.table();
    row.key = in.text();
    const std::uint64_t width = in.number(4);
    if (width == 0) continue;
    row.row.emplace();
    for (std::uint64_t i = 1; i < width && in.ok(); ++i) row.row->push_back(in.value());
  }
  record.position = read_position(in);
  return record;
}

}  // namespace

Bytes frame_of(const RedoRecord& record) {
  Writer out;
  std::visit([&out](const auto& kind) { write(out, kind); }, record);
  ByteWriter frame;
  frame.number(out.bytes().size(), 4);
  frame.number(crc32c(out.bytes()), 4);
  frame.raw(out.bytes());
  return frame.take();
}

ByteView RedoReader::next_payload() const {
  const ByteView rest = bytes_.subspan(static_cast<std::size_t>(position_));
  if (rest.size() < frame_header) return {};
  RecordReader header(rest);
  const std::size_t size = header.number(4);
  const auto crc = static_cast<std::uint32_t>(header.number(4));
  if (size == 0 || rest.size() - frame_header < size) return {};
  const ByteView payload = rest.subspan(frame_header, size);
  if (crc32c(payload) != crc) return {};
  return payload;
}

std::optional<CommitNumber> RedoReader::skip_to_end() {
  std::optional<CommitNumber> last;
  for (auto payload = next_payload(); !payload.empty(); payload = next_payload()) {
    RecordReader in(payload);
    if (static_cast<RecordKind>(in.number(1)) == RecordKind::commit)
      last = CommitNumber(static_cast<std::int64_t>(in.number()));
    position_ += static_cast<std::int64_t>(frame_header + payload.size());
  }
  return last;
}

std::optional<RedoRecord> RedoReader::next() {
  const ByteView payload = next_payload();
  if (payload.empty()) return std::nullopt;
  RecordReader in(payload);
  std::optional<RedoRecord> record;
  switch (static_cast<RecordKind>(in.number(1))) {
    case RecordKind::definition:
      record = read_definition(in);
      break;
    case RecordKind::counter:
      record = read_counter(in);
      break;
    case RecordKind::commit:
      record = read_commit(in);
      break;
    case RecordKind::initialised:
      record = RedoInitialised{};
      break;
    case RecordKind::in_doubt:
      record = RedoInDoubt{to_bytes(in.text())};
      break;
    case RecordKind::replica:
      record = read_replica(in);
      break;
    case RecordKind::outcome:
      record = RedoOutcome{in.number(1) != 0};
      break;
  }
  if (!record || !in.ok()) return std::nullopt;
  position_ += static_cast<std::int64_t>(frame_header + payload.size());
  return record;
}

}  // namespace logquake::database
