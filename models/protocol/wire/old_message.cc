#include "models/protocol/wire/old_message.h"

#include <cstdint>
#include <limits>
#include <string_view>
#include <utility>
#include <vector>

#include "models/protocol/wire/primitives.h"
#include "sim/base/checksum.h"
#include "sim/base/format.h"

namespace logquake::kafka::wire {
namespace {

constexpr unsigned codec_bits = 0x07;
constexpr unsigned broker_time_bit = 0x08;

struct OldMessage {
  BatchHeader header{};
  Record record{};
};

Error corrupt(Offset offset, std::string_view what) {
  return {ErrorCode::corrupt_message, format("message at offset {}: {}", offset, what)};
}

Outcome<OldMessage> read_message(ByteView bytes) {
  Reader in(bytes);
  OldMessage message;
  auto& header = message.header;
  header.base_offset = Offset(in.int64());
  header.batch_length = in.int32();
  if (in.ok() && (header.batch_length < 0 || bytes.size() < header.total_bytes())) {
    return corrupt(header.base_offset, format("length {}, {} bytes are left", header.batch_length,
                                              bytes.size() - batch_prefix_bytes));
  }
  if (header.base_offset < Offset{0}) return corrupt(header.base_offset, "a negative offset");
  header.crc = in.uint32();
  const auto covered = in.position();
  header.magic = in.int8();
  const auto attributes = static_cast<unsigned>(static_cast<std::uint8_t>(in.int8()));
  if (header.magic == 1) message.record.timestamp = in.int64();
  message.record.key = in.nullable_bytes();
  message.record.value = in.nullable_bytes();
  if (!in.ok()) return corrupt(header.base_offset, in.failure());
  if (header.magic != 0 && header.magic != 1) {
    return corrupt(header.base_offset, format("magic {}, expected 0 or 1", header.magic));
  }
  if (in.position() != header.total_bytes() ||
      crc32(bytes.first(in.position()).subspan(covered)) != header.crc) {
    return corrupt(header.base_offset, "length or CRC do not fit the bytes");
  }
  if ((attributes & codec_bits) > static_cast<unsigned>(Compression::lz4)) {
    return corrupt(header.base_offset, format("unknown codec {}", attributes & codec_bits));
  }
  header.compression = static_cast<Compression>(attributes & codec_bits);
  header.timestamp_type =
      (attributes & broker_time_bit) ? TimestampType::log_append_time : TimestampType::create_time;
  header.base_timestamp = header.max_timestamp = message.record.timestamp;
  header.record_count = 1;
  return message;
}

// The messages that a compressed one holds, in order; they are never compressed themselves.
Outcome<std::vector<OldMessage>> held_by(const OldMessage& outer) {
  if (!outer.record.value) return corrupt(outer.header.base_offset, "compressed, but empty");
  const auto value = decompress(outer.header.compression, *outer.record.value);
  if (!value) return corrupt(outer.header.base_offset, value.error().message);
  std::vector<OldMessage> held;
  for (auto rest = ByteView(*value); !rest.empty();) {
    auto message = read_message(rest);
    if (!message) return message.error();
    const auto& header = message->header;
    if (header.magic != outer.header.magic || header.compression != Compression::none ||
        (!held.empty() && header.base_offset <= held.back().header.base_offset)) {
      return corrupt(outer.header.base_offset, "the messages in it do not belong together");
    }
    rest = rest.subspan(header.total_bytes());
    held.push_back(std::move(*message));
  }
  if (held.empty()) return corrupt(outer.header.base_offset, "compressed, but empty");
  return held;
}

}  // namespace

Outcome<RecordBatch> decode_old_message(ByteView bytes) {
  auto outer = read_message(bytes);
  if (!outer) return outer.error();
  RecordBatch batch{outer->header, {}};
  if (outer->header.compression == Compression::none) {
    batch.records.push_back({0, std::move(outer->record)});
    return batch;
  }
  auto held = held_by(*outer);
  if (!held) return held.error();
  // The offset outside is that of the last one inside.
  const auto first = held->front().header.base_offset;
  const auto delta = held->back().header.base_offset - first;
  if (delta > std::numeric_limits<std::int32_t>::max() || outer->header.base_offset.value() < delta)
    return corrupt(outer->header.base_offset, "offsets inside that do not fit");
  batch.header.base_offset = outer->header.base_offset - delta;
  batch.header.last_offset_delta = static_cast<std::int32_t>(delta);
  batch.header.record_count = static_cast<std::int32_t>(held->size());
  for (auto& message : *held) {
    if (outer->header.timestamp_type == TimestampType::log_append_time) {
      message.record.timestamp = outer->header.max_timestamp;
    }
    batch.records.push_back(
        {static_cast<std::int32_t>(message.header.base_offset - first), std::move(message.record)});
  }
  batch.header.base_timestamp = batch.records.front().record.timestamp;
  return batch;
}

Bytes encode_old_messages(const RecordBatch& batch, std::int8_t magic) {
  constexpr std::int8_t appended = 0x08;  // the attribute of LogAppendTime
  const bool is_appended = batch.header.timestamp_type == TimestampType::log_append_time;
  Writer all;
  for (const auto& [delta, record] : batch.records) {
    Writer message;
    message.int8(magic);
    message.int8(magic > 0 && is_appended ? appended : std::int8_t{0});
    if (magic > 0) message.int64(is_appended ? batch.header.max_timestamp : record.timestamp);
    message.nullable_bytes(record.key);
    message.nullable_bytes(record.value);
    all.int64((batch.header.base_offset + delta).value());
    all.int32(static_cast<std::int32_t>(message.size() + sizeof(std::uint32_t)));
    all.uint32(crc32_ieee(message.buffer()));
    all.raw(message.buffer());
  }
  return std::move(all).take();
}

}  // namespace logquake::kafka::wire
