// What all connector classes share: a name, a type, and the framework's own settings (C-RST-32).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "models/connect/data/config_definition.h"

namespace logquake::connect {

enum class ConnectorType : std::uint8_t { source, sink };
/// "source", "sink".
std::string_view name_of(ConnectorType type);

struct ConnectorPlugin {
  std::string class_name;
  ConnectorType type{};
  std::string version;
};
/// "JdbcSinkConnector": a class's name without its package.
std::string simple_name(std::string_view class_name);

/// The framework's keys of every source or sink connector.
ConfigDefinition common_definition(ConnectorType type);
/// What a source has to say of the topics that the worker is to create for it (C-SRC-9).
ConfigDefinition topic_creation_definition();
/// The same, and the keys of each group in the connector's topic.creation.groups.
ConfigDefinition topic_groups_definition(const Properties& connector);

/// A setting that the configuration names and that changes nothing here.
struct IdleSetting {
  std::string key;      // "connection.url"
  std::string setting;  // "useSSL=false", or the key itself
  std::string reason;
};

/// A configuration for another version of a connector, in the terms of the modelled version.
struct Translation {
  Properties config;
  Properties renamed{};   // from the key as written to the key in `config`
  std::string version{};  // that it was written for: "Debezium 1"
};

}  // namespace logquake::connect
