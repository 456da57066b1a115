#include "models/postgres/wire/pgoutput_format.h"

#include <gtest/gtest.h>

#include "models/postgres/wire/protocol.h"

namespace logquake::postgres::pgoutput_format_test {
namespace {

using Kind = StreamMessage::Kind;

WallTime since_2000(std::int64_t microseconds) {
  return WallTime(946'684'800s + std::chrono::microseconds(microseconds));
}

/// Each CopyData in hex, without its first `skipped` bytes.
std::string hex_of(const StreamMessage& message, std::size_t skipped = 25) {
  Bytes bytes;
  send_stream_message(
      message, since_2000(0x0306fa3e110089), [](std::uint32_t) { return "x"; }, bytes);
  std::string hex;
  for (MessageReader in(bytes); !in.at_end();) {
    EXPECT_EQ(in.number(1), std::uint64_t{'d'});
    hex += (hex.empty() ? "" : " ") + to_hex(in.raw(in.big_endian(4) - 4).subspan(skipped));
  }
  return hex;
}

// PG-OUT-1, PG-WIRE-8. The bytes are those of PostgreSQL 15.18.
TEST(PgoutputFormat, EqualsTheRealServer) {
  const auto table = std::make_shared<const Relation>(Relation{
      0x400f, "public", "k", 'i', {{"a", 23, -1, "int4", true}, {"b", 25, -1, "text", false}}});
  const WallTime time = since_2000(0x0306fa3e0f26a5);
  EXPECT_EQ(
      hex_of({.kind = Kind::insert, .lsn = 0x153b900, .relation = table, .new_row = {"1", "a"}}, 0),
      "77000000000153b900000000000153b900000306fa3e110089490000400f4e0002740000000131740000000161");
  const std::pair<StreamMessage, std::string_view> cases[] = {
      {{.kind = Kind::begin, .xid = 735, .commit_lsn = 0x153bab8, .commit_time = time},
       "42000000000153bab8000306fa3e0f26a5000002df"},
      {{.kind = Kind::relation, .relation = table},
       "520000400f7075626c6963006b0069000201610000000017ffffffff00620000000019ffffffff"},
      {{.kind = Kind::update,
        .relation = table,
        .old_row = {"1", std::nullopt},
        .new_row = {"2", "a"}},
       "550000400f4b00027400000001316e4e0002740000000132740000000161"},
      {{.kind = Kind::erase, .relation = table, .old_row = {"2", std::nullopt}},
       "440000400f4b00027400000001326e"},
      {{.kind = Kind::truncate, .truncated = {0x4007, 0x400f}, .truncate_options = 2},
       "540000000202000040070000400f"},
      {{.kind = Kind::message, .lsn = 0x153d4a0, .xid = 737, .prefix = "p", .content = "m"},
       "4d01000000000153d4a07000000000016d"},
      {{.kind = Kind::message, .lsn = 0x153d508, .prefix = "p", .content = "n"},
       "4d00000000000153d5087000000000016e"},
      {{.kind = Kind::commit, .lsn = 0x153bae8, .commit_lsn = 0x153bab8, .commit_time = time},
       "4300000000000153bab8000000000153bae8000306fa3e0f26a5"}};
  for (const auto& [message, hex] : cases) EXPECT_EQ(hex_of(message), hex);
}

// PG-OUT-4, PG-OUT-5
TEST(PgoutputFormat, MarksTypesFullRowsAndUnchangedValues) {
  const auto table = std::make_shared<const Relation>(
      Relation{1, "s", "t", 'f', {{"m", 0x4002, -1, "mood", true}}});
  EXPECT_EQ(hex_of({.kind = Kind::relation, .relation = table}),
            "590000400278006d6f6f6400 520000000173007400660001016d0000004002ffffffff");
  EXPECT_EQ(hex_of({.kind = Kind::update,
                    .relation = table,
                    .old_row = {"a"},
                    .new_row = {std::nullopt},
                    .unchanged = {0}}),
            "55000000014f00017400000001614e000175");
  EXPECT_EQ(hex_of({.kind = Kind::keepalive, .lsn = 2, .wants_reply = true}, 0),
            "6b0000000000000002000306fa3e11008901");
}

}  // namespace
}  // namespace logquake::postgres::pgoutput_format_test
