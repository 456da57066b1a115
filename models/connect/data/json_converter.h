// JsonConverter: Connect data to JSON bytes and back. Source: C-CNV-1 to 9 and 12; Apache
// Kafka 3.7.0.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "models/connect/data/json.h"
#include "models/connect/data/schema.h"

namespace logquake::connect {

class JsonConverter {
 public:
  struct Settings {
    bool schemas_enable = true;
    bool decimal_numeric = false;           // decimal.format=NUMERIC
    bool replace_null_with_default = true;  // replace.null.with.default
  };

  JsonConverter() = default;
  explicit JsonConverter(Settings settings) : settings_(settings) {}

  /// The bytes as text; nothing for a tombstone (C-CNV-2). Errors: data.
  Result<std::optional<std::string>> from_connect(const SchemaRef& schema, const Value& value);
  /// Errors: data, for bytes that are no JSON or (with schemas) no envelope of exactly schema and
  /// payload.
  Result<SchemaAndValue> to_connect(std::optional<std::string_view> bytes);

 private:
  Result<SchemaAndValue> with_schema(const SchemaRef& schema, const Json& payload) const;

  const std::string& text_of_schema(const SchemaRef& schema);

  Settings settings_;
  struct KnownSchema {
    SchemaRef schema;
    std::string text;
  };
  // The latest few schemas: a task alternates between its topics, each of which repeats one.
  std::vector<KnownSchema> written_;
  std::vector<KnownSchema> read_;  // with the envelope up to its payload
};

}  // namespace logquake::connect
