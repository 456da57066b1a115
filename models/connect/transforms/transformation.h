// What the framework and a transformation or predicate promise each other. Pure.
// Source: C-SMT-1; Apache Kafka 3.7.0, Transformation, Predicate, ConnectRecord.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "models/connect/data/config_definition.h"
#include "models/connect/data/header.h"
#include "models/connect/data/schema.h"

namespace logquake::connect {

/// Which half of a record a class such as Cast$Key or Cast$Value works on.
enum class Side : std::uint8_t { key, value };

/// What the records of sources and of sinks share.
struct ConnectRecord {
  std::string topic;
  std::optional<std::int32_t> partition{};
  std::optional<std::int64_t> offset{};  // only a sink's records have one
  std::optional<std::int64_t> timestamp{};
  SchemaAndValue key{};
  SchemaAndValue value{};
  std::vector<Header> headers{};
  bool is_dropped = false;

  SchemaAndValue& half(Side side) { return side == Side::key ? key : value; }
};

/// Changes the record in place; after an error the record is of no use.
using Transformation = std::function<Status(ConnectRecord&)>;
using Predicate = std::function<bool(const ConnectRecord&)>;

struct TransformationClass {
  std::string name;  // without the package
  bool has_sides = false;
  ConfigDefinition settings;
  /// Errors: config, for settings that are right each by itself.
  std::function<Result<Transformation>(const ParsedConfig&, Side)> make;
  /// It changes where a record goes, and nothing else.
  bool only_routes = false;
  std::string package = "org.apache.kafka.connect.transforms.";
  bool routes_by_content = false;
};

struct PredicateClass {
  std::string name;  // without the package
  ConfigDefinition settings;
  std::function<Predicate(const ParsedConfig&)> make;
};

}  // namespace logquake::connect
