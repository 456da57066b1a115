// The packets of MariaDB's client protocol, without their headers. Source: MariaDB,
// "Client/Server Protocol".
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "models/database/values/byte_stream.h"
#include "models/database/wire/messages.h"

namespace logquake::database::door {

inline constexpr std::string_view native_password = "mysql_native_password";

/// What a client may ask for when it logs in.
namespace capability {
inline constexpr std::uint64_t found_rows = 1 << 1;
inline constexpr std::uint64_t names_database = 1 << 3;
inline constexpr std::uint64_t protocol_41 = 1 << 9;
inline constexpr std::uint64_t tls = 1 << 11;
inline constexpr std::uint64_t multi_statements = 1 << 16;
inline constexpr std::uint64_t names_plugin = 1 << 19;
inline constexpr std::uint64_t long_proof = 1 << 21;
}  // namespace capability

/// What a server says of its session behind each answer.
namespace status {
inline constexpr std::uint16_t in_transaction = 1;
inline constexpr std::uint16_t autocommits = 2;
inline constexpr std::uint16_t more_results = 8;
}  // namespace status

// The length-encoded forms.
void put_count(ByteWriter& out, std::uint64_t count);
void put_text(ByteWriter& out, std::string_view text);
std::string take_text(ByteReader& in);

struct LogIn {
  std::uint64_t capabilities = 0;
  ProvedHello hello{};
  std::string plugin{};  // that has made the proof
};
/// Nothing where the bytes are none of protocol 4.1.
std::optional<LogIn> read_log_in(ByteView packet);

Bytes greeting_packet(const Greeting& greeting);
/// Asks for a proof by mysql_native_password.
Bytes switch_packet(std::string_view salt);
Bytes ok_packet(const ResultSet& result, std::uint16_t status, bool counts_found_rows);
Bytes error_packet(const SqlError& error);
Bytes end_packet(std::int64_t warnings, std::uint16_t status);
Bytes column_packet(const ResultColumn& column);

}  // namespace logquake::database::door
