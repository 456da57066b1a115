#include "scenarios/database/wire/binlog_stream.h"

#include <algorithm>
#include <utility>

#include "models/database/binlog/event.h"
#include "scenarios/database/wire/mysql_packets.h"
#include "sim/base/checksum.h"
#include "sim/base/text.h"

namespace logquake::database::door {
namespace {

constexpr std::size_t event_head_bytes = 19;
constexpr std::size_t event_checksum_bytes = 4;

Bytes event_packet(ByteView event) {
  ByteWriter out;
  out.number(0, 1);
  out.raw(event);
  return out.take();
}

/// The event with the flag of those that stand in no file.
Bytes artificial(Bytes event, bool has_checksum) {
  constexpr std::size_t size_at = 9;
  event[event_head_bytes - 2] |= std::byte{0x20};
  const ByteView bytes = ByteView(event).first(event.size() - event_checksum_bytes);
  ByteWriter out;
  out.raw(bytes.first(size_at));
  out.number(has_checksum ? event.size() : bytes.size(), 4);
  out.raw(bytes.subspan(size_at + 4));
  if (has_checksum) out.number(crc32_ieee(out.bytes()), event_checksum_bytes);
  return out.take();
}

}  // namespace

BinlogStream::BinlogStream(ByteReader in) {
  dump_.offset = static_cast<std::int64_t>(in.number(4));
  const auto flags = in.number(2);
  waits_ = (flags & 1) == 0;
  dump_.wants_annotations = (flags & 2) != 0;
  dump_.server_id = static_cast<std::uint32_t>(in.number(4));
  dump_.file = text_of(in.rest());
}

BinlogDump BinlogStream::request(const Row& variables) {
  constexpr Duration shortest = 1ms;  // as CHANGE MASTER has it
  if (!variables[0].is_null()) dump_.after = to_string(variables[0]);
  const auto period = parse_number<std::int64_t>(to_string(variables[1])).value_or(0);
  if (period > 0) dump_.heartbeat = std::clamp<Duration>(Duration(period), shortest, 24h);
  if (!waits_) dump_.heartbeat = shortest;
  server_ = parse_number<std::uint32_t>(to_string(variables[2])).value_or(0);
  expects_checksum_ = to_string(variables[3]) == "CRC32";
  return dump_;
}

std::vector<Bytes> BinlogStream::packets(ByteView events) {
  if (events.empty()) {
    is_over_ = !waits_;
    return {is_over_ ? end_packet(0, status::autocommits) : event_packet(heartbeat())};
  }
  std::vector<Bytes> packets;
  for (ByteView before = events; auto event = take_event(events); before = events) {
    const auto* rotation = event->as<RotateEvent>();
    if (rotation == nullptr || event->end != 0) {
      offset_ = event->end;
      packets.push_back(event_packet(before.first(before.size() - events.size())));
      continue;
    }
    file_ = rotation->file;
    offset_ = rotation->offset;
    packets.push_back(event_packet(artificial(bytes_of({.body = *rotation, .server = server_}, 0),
                                              std::exchange(expects_checksum_, true))));
    // Who begins within a file is told its format all the same.
    if (offset_ > first_event_offset)
      packets.push_back(event_packet(bytes_of({.body = FormatEvent{}, .server = server_}, 0)));
  }
  return packets;
}

Bytes BinlogStream::heartbeat() const {
  constexpr std::uint64_t type = 27;
  ByteWriter out;
  out.number(0, 4);
  out.number(type, 1);
  out.number(server_, 4);
  out.number(event_head_bytes + file_.size() + event_checksum_bytes, 4);
  out.number(static_cast<std::uint64_t>(offset_), 4);
  out.number(0, 2);
  out.raw(file_);
  out.number(crc32_ieee(out.bytes()), event_checksum_bytes);
  return out.take();
}

}  // namespace logquake::database::door
