// What a connector class reads and writes, as pure functions of its settings. The pipeline, the
// ledger and validation ask this instead of knowing the classes.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/connect/api/connector_plugin.h"

namespace logquake::connect {

/// Where a connector's driver will log in, and as whom: what the URL says counts first.
struct ConnectorLogin {
  std::string host_and_port;
  std::string database;
  std::string user;
  std::string password;
};

/// Where in a database's log a record was read.
struct SourcePosition {
  std::string segment;  // a binary log file; empty for a log that has only offsets
  std::int64_t offset = 0;
  std::string transactions{};  // that count as earlier, wherever they are: a GTID set
  bool is_streamed = false;    // otherwise a snapshot has read it
  bool is_in_incremental_snapshot = false;
};

struct ConnectorDescription {
  enum class Role : std::uint8_t { polling_source, log_source, table_sink, external_sink };
  Role role = Role::table_sink;
  /// Its own settings that decide what is lost or duplicated.
  std::vector<std::string_view> delivery_settings{};

  /// Null without a simulated database.
  std::optional<ConnectorLogin> (*login)(const Properties&) = nullptr;
  const char* host_setting = "connection.url";
  const char* password_setting = "connection.password";

  // Of a source. Topics are those before its transformations.
  std::vector<std::string> (*selected_tables)(const Properties&, const std::string& database,
                                              std::vector<std::string> tables) = nullptr;
  std::optional<std::string> (*topic_of)(const Properties&, const std::string& database,
                                         const std::string& table) = nullptr;
  // Of a log source.
  std::vector<std::string> (*own_topics)(const Properties&) = nullptr;
  std::optional<SourcePosition> (*position_of)(std::string_view source_offset) = nullptr;

  // Of a sink.
  /// "users" or "copy.users", or the name of an external store; empty if there is none.
  std::string (*target_of)(const Properties&, const std::string& topic) = nullptr;
  bool (*is_idempotent)(const Properties&) = nullptr;
  std::string key_prefix{};      // "pk." for pk.mode and pk.fields
  bool takes_envelopes = false;  // Debezium's, without ExtractNewRecordState

  bool is_source() const { return role == Role::polling_source || role == Role::log_source; }
};

}  // namespace logquake::connect
