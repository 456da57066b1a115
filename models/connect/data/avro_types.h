// An Avro schema as a graph of types. Source: Apache Avro 1.11, "Schema Declaration".
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "models/connect/data/json.h"

namespace logquake::connect {

struct AvroType;

struct AvroField {
  std::string name;
  const AvroType* type = nullptr;
  std::vector<std::string> aliases{};
  const Json* default_value = nullptr;  // null without one
};

struct AvroType {
  /// The numbers are in the order in which they can be promoted.
  enum class Kind : std::uint8_t {
    null,
    boolean,
    int32,
    int64,
    float32,
    float64,
    bytes,
    string,
    array,
    map,
    record,
    enumeration,
    fixed,
    choice
  };

  Kind kind{};
  const Json* json = nullptr;  // its declaration, for logical types and other properties
  std::string name{};  // with its namespace; empty unless it is a record, an enum or a fixed
  std::vector<std::string> aliases{};
  std::vector<AvroField> fields{};
  std::map<std::string, const AvroType*> field_types{};  // by field name
  std::vector<const AvroType*> members{};  // a union's branches, or the one type of items or values
  std::vector<std::string> symbols{};
  std::int64_t size = 0;  // of a fixed

  /// As schemas spell it: "long", "record", "union".
  std::string_view kind_name() const;
  std::string short_name() const { return name.substr(name.rfind('.') + 1); }
};

/// The root type, which keeps all that it refers to alive. Named types may form cycles.
using AvroSchema = std::shared_ptr<const AvroType>;

/// Errors: data, for an invalid schema and for one of more than most_avro_types types.
Result<AvroSchema> parse_avro_schema(Json json);

/// Errors: data, unless it is a valid name without a namespace.
Status check_avro_name(const std::string& name);

}  // namespace logquake::connect
