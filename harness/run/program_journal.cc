#include "harness/run/program_journal.h"

#include <zlib.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "sim/base/check.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

constexpr std::string_view program_journal_magic = "logquake program journal ";

/// Numbers are written as their distance from a base, modulo 2^64, in 7 bits a byte.
struct VarintWriter {
  std::string bytes;

  void number(std::int64_t value, std::int64_t base = 0) {
    auto rest = static_cast<std::uint64_t>(value) - static_cast<std::uint64_t>(base);
    for (; rest >= 0x80; rest >>= 7) bytes += static_cast<char>(rest | 0x80);
    bytes += static_cast<char>(rest);
  }

  void text(std::string_view value) {
    number(std::ssize(value));
    bytes += value;
  }
};

struct VarintReader {
  std::string_view rest;
  bool has_failed = false;

  std::int64_t number(std::int64_t base = 0) {
    std::uint64_t value = 0;
    for (int shift = 0; shift < 64 && !rest.empty(); shift += 7) {
      const std::uint64_t byte = static_cast<unsigned char>(rest.front());
      rest.remove_prefix(1);
      value |= (byte & 0x7f) << shift;
      if (byte < 0x80) return static_cast<std::int64_t>(value + static_cast<std::uint64_t>(base));
    }
    has_failed = true;
    return 0;
  }

  /// Bounded, so that sums of times cannot overflow.
  std::int64_t time(std::int64_t base = 0) {
    const auto value = number(base);
    if (value < INT64_MIN / 4 || value > INT64_MAX / 4) has_failed = true;
    return value;
  }

  std::size_t size(std::size_t most) {
    const auto value = static_cast<std::size_t>(number());
    if (value > most) has_failed = true;
    return has_failed ? 0 : value;
  }

  std::string text() {
    const auto length = size(rest.size());
    if (length > rest.size()) has_failed = true;
    std::string value(rest.substr(0, length));
    rest.remove_prefix(value.size());
    return value;
  }
};

std::int64_t base_of_value(const ProgramFrame& frame) {
  return frame.kind == loader::FrameKind::wait ? frame.at : 0;
}

void write_turn(VarintWriter& out, const ProgramTurn& turn, std::int64_t previous) {
  out.text(turn.machine);
  out.number(turn.at, previous);
  out.number(turn.clock_offset);
  out.number(turn.input_digest);
  out.number(std::ssize(turn.output));
  for (const auto& frame : turn.output) {
    out.number(static_cast<std::int32_t>(frame.kind));
    out.number(frame.id);
    out.number(frame.at, turn.at);
    out.number(frame.value, base_of_value(frame));
    out.text(frame.bytes);
  }
}

std::optional<ProgramTurn> read_turn(VarintReader& in, std::int64_t previous) {
  using Kind = loader::FrameKind;
  ProgramTurn turn;
  turn.machine = in.text();
  turn.at = in.time(previous);
  turn.clock_offset = in.time();
  turn.input_digest = static_cast<std::uint32_t>(in.number());
  turn.output.resize(
      in.size(std::min(in.rest.size(), ProgramJournal::most_bytes / sizeof(ProgramFrame))));
  for (auto& frame : turn.output) {
    frame.kind = static_cast<Kind>(static_cast<std::int32_t>(in.number()));
    frame.id = static_cast<std::int32_t>(in.number());
    frame.at = in.time(turn.at);
    frame.value = in.number(base_of_value(frame));
    frame.bytes = in.text();
  }
  if (in.has_failed || turn.output.empty()) return std::nullopt;
  const auto last = turn.output.back().kind;
  if (last != Kind::wait && last != Kind::exit && last != Kind::failure) return std::nullopt;
  return turn;
}

std::string compress_turns(std::string_view plain) {
  auto size = ::compressBound(plain.size());
  std::string packed(size, '\0');
  const int code = ::compress(reinterpret_cast<Bytef*>(packed.data()), &size,
                              reinterpret_cast<const Bytef*>(plain.data()), plain.size());
  LOGQUAKE_CHECK(code == Z_OK, "zlib cannot compress a program journal");
  packed.resize(size);
  VarintWriter out;
  out.number(std::ssize(plain));
  return out.bytes + packed;
}

std::optional<std::string> uncompress_turns(std::string_view packed) {
  VarintReader in{packed};
  std::string plain(in.size(2 * ProgramJournal::most_bytes), '\0');
  uLongf size = plain.size();
  const int code = ::uncompress(reinterpret_cast<Bytef*>(plain.data()), &size,
                                reinterpret_cast<const Bytef*>(in.rest.data()), in.rest.size());
  if (in.has_failed || code != Z_OK || size != plain.size()) return std::nullopt;
  return plain;
}

}  // namespace

void ProgramJournal::add(ProgramTurn turn) {
  if (is_full()) return;
  bytes_ += sizeof turn;
  for (const auto& frame : turn.output) bytes_ += sizeof frame + frame.bytes.size();
  turns_.push_back(std::move(turn));
}

std::string ProgramJournal::encode() const {
  VarintWriter out;
  std::int64_t previous = 0;
  for (const auto& turn : turns_) write_turn(out, turn, std::exchange(previous, turn.at));
  // Under the checksum too: one flipped bit turns the "3" of the first line into a valid "2".
  if (version >= 3) out.bytes += static_cast<char>(version);
  return format("{}{}\n", program_journal_magic, version) + compress_turns(out.bytes);
}

Result<ProgramJournal> ProgramJournal::decode(std::string_view file) {
  if (!file.starts_with(program_journal_magic))
    return Error{ErrorCode::corrupt, "is not a program journal"};
  file.remove_prefix(program_journal_magic.size());
  ProgramJournal journal;
  while (journal.version > 0 && !file.starts_with(format("{}\n", journal.version)))
    --journal.version;
  if (journal.version == 0)
    return Error{ErrorCode::corrupt, "has a format that this version of logquake cannot read"};
  const Error damaged{ErrorCode::corrupt, "is damaged or truncated"};
  auto plain = uncompress_turns(file.substr(file.find('\n') + 1));
  if (!plain) return damaged;
  if (journal.version >= 3) {
    if (!plain->ends_with(static_cast<char>(journal.version))) return damaged;
    plain->pop_back();
  }
  for (VarintReader in{*plain}; !in.rest.empty();) {
    auto turn = read_turn(in, journal.turns_.empty() ? 0 : journal.turns_.back().at);
    if (!turn) return damaged;
    journal.add(std::move(*turn));
  }
  return journal;
}

}  // namespace logquake::scenario
