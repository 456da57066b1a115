// Confluent's AvroConverter: a zero, the schema's number at the registry, and the value in Avro's
// binary encoding. Source: C-CNV-13; Apache Avro 1.11, "Binary Encoding".
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "models/connect/data/schema.h"

namespace logquake::connect {

/// All block. Errors: data, with what the registry or the network said.
struct RegistryAccess {
  std::function<Result<std::int32_t>(const std::string& subject, const std::string& schema)> add{};
  std::function<Result<std::string>(std::int32_t id)> find{};
  /// Like `add`, for a schema that must be registered already.
  std::function<Result<std::int32_t>(const std::string& subject, const std::string& schema)>
      look_up{};
};

struct AvroType;

struct AvroSettings {
  bool registers = true;          // auto.register.schemas
  bool subject_has_topic = true;  // the subject name strategy
  bool subject_has_record = false;
  bool keeps_nulls = false;     // ignore.default.for.nullables
  bool has_full_names = false;  // enhanced.avro.schema.support
};

class AvroConverter {
 public:
  /// `side` is "key" or "value": how its subjects end.
  AvroConverter(std::string side, RegistryAccess registry, AvroSettings settings = {})
      : side_(std::move(side)), registry_(std::move(registry)), settings_(settings) {}

  /// Every null is a tombstone. Blocks for a schema that is new to it. Errors: data.
  Result<std::optional<Bytes>> from_connect(const std::string& topic, const SchemaAndValue& data);
  Result<SchemaAndValue> to_connect(const std::string& topic, const std::optional<Bytes>& bytes);

 private:
  struct WriterSchema {
    std::shared_ptr<const AvroType> avro;
    SchemaRef connect;
  };

  Result<std::int32_t> id_of(const std::string& topic, const SchemaRef& schema);
  Result<WriterSchema> schema_of(std::int32_t id);

  std::string side_;
  RegistryAccess registry_;
  AvroSettings settings_;
  std::map<std::string, std::pair<SchemaRef, std::int32_t>> last_;   // by topic
  std::map<std::pair<std::string, std::string>, std::int32_t> ids_;  // by topic and text
  std::map<std::int32_t, WriterSchema> schemas_;
};

}  // namespace logquake::connect
