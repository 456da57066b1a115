// Converters: between Connect data and the bytes of a Kafka record (C-CNV-10, C-CNV-11).
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/connect/data/avro_converter.h"
#include "models/connect/data/config_definition.h"
#include "models/connect/data/json_converter.h"
#include "models/connect/data/schema.h"
#include "sim/base/bytes.h"

namespace logquake::connect {

class Converter {
 public:
  enum class Kind : std::uint8_t {
    json,
    string,
    byte_array,
    int16,
    int32,
    int64,
    float32,
    float64,
    boolean,
    avro
  };

  /// JsonConverter with the given settings.
  explicit Converter(JsonConverter::Settings settings = {}) : json_(settings) {}
  explicit Converter(Kind kind) : kind_(kind) {}

  /// Reads `<which>` ("key.converter" or "value.converter") and its `<which>.` properties from a
  /// worker's or a connector's properties. Errors: config, for a class that is no converter here,
  /// naming those that are.
  static Result<Converter> from_properties(const Properties& properties, std::string_view which,
                                           const RegistryAccess& registry = {});

  Kind kind() const { return kind_; }
  std::string class_name() const;
  /// The record's bytes, or none for null. Avro's may block for the registry. Errors: data.
  Result<std::optional<Bytes>> from_connect(const SchemaRef& schema, const Value& value,
                                            const std::string& topic = {});
  Result<SchemaAndValue> to_connect(const std::optional<Bytes>& bytes,
                                    const std::string& topic = {});

 private:
  Kind kind_ = Kind::json;
  JsonConverter json_;
  std::optional<AvroConverter> avro_;
};

/// What a converter of this class reads behind "value.converter.", as JsonConverter reads
/// "schemas.enable"; empty for a class that is none.
std::vector<std::string> converter_settings(std::string_view class_name);

/// What a well-known converter that is not modelled is called: "Protobuf". Empty for other classes.
std::string unmodelled_converter(std::string_view class_name);
/// The class or settings of `which` ("key.converter") that are valid and not modelled.
std::vector<ConfigProblem> converter_limits(const Properties& properties, const std::string& which);

}  // namespace logquake::connect
