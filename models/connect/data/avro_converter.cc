#include "models/connect/data/avro_converter.h"

#include <bit>

#include "models/connect/data/avro_reader.h"
#include "models/connect/data/avro_schema.h"
#include "models/connect/data/single_precision.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

constexpr std::size_t id_bytes = 4;

class AvroWriter {
 public:
  Bytes bytes;
  bool keeps_nulls = false;

  Status write(const Schema& schema, const Value& given) {
    const bool fills = schema.default_value && !(keeps_nulls && schema.optional);
    const Value& value = given.is_null() && fills ? *schema.default_value : given;
    if (schema.optional) number(value.is_null() == schema.default_value.has_value() ? 1 : 0);
    if (value.is_null())
      return schema.optional ? Status() : data_error("Found null value for non-optional schema");
    if (const auto* whole = value.integer()) number(*whole);
    if (const auto* is_true = value.boolean()) fixed(*is_true ? 1 : 0, 1);
    if (const auto* text = value.text()) sized(*text);
    if (const auto* raw = value.bytes()) sized(text_of(*raw));
    if (const auto* real = value.number(); real != nullptr && schema.type == SchemaType::float32) {
      fixed(bits_of_single(*real), 4);
    } else if (real != nullptr) {
      fixed(std::bit_cast<std::uint64_t>(*real), 8);
    }
    return write_parts(schema, value);
  }

 private:
  Status write_parts(const Schema& schema, const Value& value) {
    Status status;
    const auto part = [&](const SchemaRef& own, const Value& each) {
      if (status) status = write(*own, each);
    };
    if (const auto* structure = value.structure()) {
      for (std::size_t i = 0; i < schema.fields.size(); ++i)
        part(schema.fields[i].schema, structure->values[i]);
    } else if (const auto* items = value.list()) {
      if (!items->empty()) number(std::ssize(*items));
      for (const Value& item : *items) part(schema.value_schema, item);
      number(0);
    } else if (const auto* entries = value.entries()) {
      if (!entries->empty()) number(std::ssize(*entries));
      for (const auto& [key, each] : *entries) {
        part(make_schema(SchemaType::string), key);
        part(schema.value_schema, each);
      }
      number(0);
    }
    return status;
  }

  void number(std::int64_t value) {
    auto rest = (static_cast<std::uint64_t>(value) << 1U) ^ static_cast<std::uint64_t>(value >> 63);
    for (; rest >= 0x80; rest >>= 7U) fixed(rest | 0x80U, 1);
    fixed(rest, 1);
  }
  void fixed(std::uint64_t value, unsigned size) {
    for (unsigned i = 0; i < size; ++i) bytes.push_back(static_cast<std::byte>(value >> (8 * i)));
  }
  void sized(std::string_view text) {
    number(std::ssize(text));
    for (const char letter : text) bytes.push_back(static_cast<std::byte>(letter));
  }
};

}  // namespace

Result<std::int32_t> AvroConverter::id_of(const std::string& topic, const SchemaRef& schema) {
  if (const auto last = last_.find(topic);
      last != last_.end() && same_schema(last->second.first, schema))
    return last->second.second;
  const auto avro = avro_schema_of(*schema);
  if (!avro) return avro.error();
  const std::pair name(topic, to_json_text(*avro));
  if (!ids_.contains(name)) {
    if (settings_.subject_has_record && (schema->type != SchemaType::structure || schema->optional))
      return data_error(format("The message {} must only be a record schema", side_));
    std::string subject = side_;
    if (settings_.subject_has_record) {
      const std::string space = text_member(*avro, "namespace");
      subject = format("{}{}{}", space, space.empty() ? "" : ".", text_member(*avro, "name"));
    }
    if (settings_.subject_has_topic) subject = format("{}-{}", topic, subject);
    const auto id = (settings_.registers ? registry_.add : registry_.look_up)(subject, name.second);
    if (!id)
      return data_error(format("Error {} Avro schema: {}",
                               settings_.registers ? "registering" : "retrieving",
                               id.error().message));
    ids_[name] = *id;
  }
  last_[topic] = {schema, ids_[name]};
  return ids_[name];
}

Result<std::optional<Bytes>> AvroConverter::from_connect(const std::string& topic,
                                                         const SchemaAndValue& data) {
  if (data.value.is_null()) return std::optional<Bytes>();
  const auto failure = [&topic](const std::string& why) {
    return data_error(format("Failed to serialize Avro data from topic {} : {}", topic, why));
  };
  if (data.schema == nullptr) return failure("data without a schema is not modelled in Avro");
  const auto id = id_of(topic, data.schema);
  if (!id) return failure(id.error().message);
  AvroWriter writer{Bytes(1), settings_.keeps_nulls};
  for (std::size_t left = id_bytes; left > 0; --left)
    writer.bytes.push_back(static_cast<std::byte>(*id >> (8 * (left - 1))));
  // Confluent's serializer writes plain bytes without Avro's length.
  if (const Bytes* raw = data.value.bytes(); raw != nullptr && !data.schema->optional) {
    writer.bytes.insert(writer.bytes.end(), raw->begin(), raw->end());
    return std::optional(std::move(writer.bytes));
  }
  if (auto written = writer.write(*data.schema, data.value); !written)
    return failure(written.error().message);
  return std::optional(std::move(writer.bytes));
}

Result<AvroConverter::WriterSchema> AvroConverter::schema_of(std::int32_t id) {
  if (const auto known = schemas_.find(id); known != schemas_.end()) return known->second;
  const auto text = registry_.find(id);
  if (!text) return text.error();
  const auto avro = parse_avro_schema(json_or_null(*text));
  if (!avro) return avro.error();
  const auto schema = connect_schema_of(**avro, settings_.has_full_names);
  if (!schema) return schema.error();
  return schemas_[id] = {*avro, *schema};
}

Result<SchemaAndValue> AvroConverter::to_connect(const std::string& topic,
                                                 const std::optional<Bytes>& bytes) {
  if (!bytes) return SchemaAndValue{};
  const auto failure = [&topic](const std::string& why) {
    return data_error(format("Failed to deserialize data for topic {} to Avro: {}", topic, why));
  };
  if (bytes->size() <= id_bytes || bytes->front() != std::byte{})
    return failure("Unknown magic byte!");
  std::uint32_t id = 0;
  for (std::size_t i = 1; i <= id_bytes; ++i)
    id = id << 8U | static_cast<std::uint32_t>((*bytes)[i]);
  const auto schema = schema_of(static_cast<std::int32_t>(id));
  if (!schema)
    return failure(
        format("Error retrieving Avro {} schema for id {}: {}", side_, id, schema.error().message));
  const ByteView body = ByteView(*bytes).subspan(1 + id_bytes);
  if (schema->avro->kind == AvroType::Kind::bytes)
    return SchemaAndValue{schema->connect, Bytes(body.begin(), body.end())};
  auto value = read_avro(body, *schema->avro, schema->connect);
  if (!value) return failure(format("Error deserializing Avro message for id {}", id));
  return SchemaAndValue{schema->connect, std::move(*value)};
}

}  // namespace logquake::connect
