#include "models/broker/log/producer_snapshots.h"

#include <charconv>
#include <limits>

#include "models/protocol/wire/primitives.h"
#include "sim/base/format.h"
#include "sim/base/hash.h"

namespace logquake::kafka {
namespace {

constexpr std::size_t snapshot_digits = 20;  // K-LOG-20
constexpr std::string_view snapshot_suffix = ".snapshot";
constexpr std::int16_t version = 1;
constexpr std::int32_t no_coordinator = -1;
constexpr std::int64_t no_transaction = -1;

/// The sequence `count` before `sequence`, in 0..2^31-1 with wrap (K-LOG-7).
std::int32_t sequence_before(std::int32_t sequence, std::int32_t count) {
  constexpr auto largest = std::numeric_limits<std::int32_t>::max();
  return sequence < count ? largest - (count - sequence) + 1 : sequence - count;
}

}  // namespace

std::string snapshot_name(Offset end) {
  return logquake::format("{:020}{}", end.value(), snapshot_suffix);
}

std::optional<Offset> parse_snapshot_name(std::string_view name) {
  if (name.size() != snapshot_digits + snapshot_suffix.size() || !name.ends_with(snapshot_suffix))
    return std::nullopt;
  std::int64_t end = 0;
  const auto [stopped, error] = std::from_chars(name.data(), name.data() + snapshot_digits, end);
  if (error != std::errc{} || stopped != name.data() + snapshot_digits) return std::nullopt;
  return Offset{end};
}

Bytes write_snapshot(const ProducerStates& producers) {
  wire::Writer entries;
  entries.int32(static_cast<std::int32_t>(producers.producers().size()));
  for (const auto& [id, state] : producers.producers()) {
    const AppendedBatch last = state.batches.empty() ? AppendedBatch{} : state.batches.back();
    entries.int64(id.value());
    entries.int16(state.epoch.value());
    entries.int32(last.last_sequence);
    entries.int64(last.last_offset.value());
    entries.int32(static_cast<std::int32_t>(last.last_offset - last.base_offset));
    entries.int64(state.last_timestamp);
    entries.int32(no_coordinator);
    entries.int64(no_transaction);
  }
  wire::Writer out;
  out.int16(version);
  out.uint32(crc32c(entries.buffer()));
  out.raw(entries.buffer());
  return std::move(out).take();
}

Outcome<ProducerStates> read_snapshot(ByteView bytes) {
  wire::Reader in(bytes);
  if (const auto found = in.int16(); found != version)
    in.fail(logquake::format("version {}", found));
  if (const auto crc = in.uint32(); in.ok() && crc != crc32c(bytes.subspan(in.position())))
    in.fail("a wrong checksum");
  ProducerStates producers;
  for (auto left = in.array_count(); left > 0 && in.ok(); --left) {
    const ProducerId id{in.int64()};
    ProducerState state;
    state.epoch = ProducerEpoch{in.int16()};
    AppendedBatch last;
    last.last_sequence = in.int32();
    last.last_offset = Offset{in.int64()};
    const std::int32_t delta = in.int32();
    state.last_timestamp = last.timestamp = in.int64();
    in.int32();  // the coordinator's epoch and the open transaction: TransactionIndex rebuilds them
    in.int64();
    last.base_offset = last.last_offset - delta;
    if (last.last_sequence != no_sequence) {
      last.base_sequence = sequence_before(last.last_sequence, delta);
      state.batches.push_back(last);
    }
    producers.restore(id, std::move(state));
  }
  if (in.ok() && in.left() > 0) in.fail(logquake::format("{} bytes too many", in.left()));
  if (!in.ok()) {
    return Error{ErrorCode::corrupt_message,
                 logquake::format("a snapshot of producers: {}", in.failure())};
  }
  return producers;
}

}  // namespace logquake::kafka
