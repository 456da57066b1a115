#include "models/connect/data/avro_converter.h"

#include <bit>

#include "models/connect/data/avro_schema.h"
#include "models/connect/data/single_precision.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

constexpr std::size_t id_bytes = 4;

class AvroWriter {
 public:
  Bytes bytes;

  Status write(const Schema& schema, const Value& given) {
    const Value& value = given.is_null() && schema.default_value ? *schema.default_value : given;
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

class AvroReader {
 public:
  explicit AvroReader(ByteView bytes) : bytes_(bytes) {}
  bool ok() const { return ok_; }

  Value read(const SchemaRef& schema) {
    if (schema->optional && (number() == 1) == schema->default_value.has_value()) return {};
    switch (schema->type) {
      case SchemaType::float32:
        return single_of_bits(static_cast<std::uint32_t>(fixed(4)));
      case SchemaType::float64:
        return std::bit_cast<double>(fixed(8));
      case SchemaType::boolean:
        return fixed(1) != 0;
      case SchemaType::string:
        return std::string(text_of(take(number())));
      case SchemaType::bytes:
        return to_bytes(text_of(take(number())));
      case SchemaType::array:
      case SchemaType::map:
        return read_blocks(*schema);
      case SchemaType::structure: {
        Struct structure{schema, {}};
        for (const Field& field : schema->fields) structure.values.push_back(read(field.schema));
        return structure;
      }
      default:
        return number();
    }
  }

 private:
  Value read_blocks(const Schema& schema) {
    List items;
    Entries entries;
    for (std::int64_t left = number(); left != 0 && ok_; left = left == 1 ? number() : left - 1) {
      ok_ = left > 0 && left <= std::ssize(bytes_);
      if (schema.type == SchemaType::array) {
        items.push_back(read(schema.value_schema));
      } else {
        Value key = read(schema.key_schema);
        entries.emplace_back(std::move(key), read(schema.value_schema));
      }
    }
    return schema.type == SchemaType::array ? Value(std::move(items)) : Value(std::move(entries));
  }

  ByteView take(std::int64_t size) {
    ok_ = ok_ && size >= 0 && size <= std::ssize(bytes_);
    const auto taken = ok_ ? static_cast<std::size_t>(size) : 0;
    return std::exchange(bytes_, bytes_.subspan(taken)).first(taken);
  }
  std::uint64_t fixed(std::int64_t size) {
    std::uint64_t value = 0;
    const ByteView bytes = take(size);
    for (std::size_t i = 0; i < bytes.size(); ++i)
      value |= static_cast<std::uint64_t>(bytes[i]) << (8 * i);
    return value;
  }
  std::int64_t number() {
    std::uint64_t value = 0;
    for (unsigned shift = 0; shift < 64; shift += 7) {
      const std::uint64_t byte = fixed(1);
      value |= (byte & 0x7fU) << shift;
      if (byte < 0x80) break;
    }
    return static_cast<std::int64_t>((value >> 1U) ^ (0 - (value & 1U)));
  }

  ByteView bytes_;
  bool ok_ = true;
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
    const auto id = registry_.add(format("{}-{}", topic, side_), name.second);
    if (!id) return data_error("Error registering Avro schema: " + id.error().message);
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
  AvroWriter writer{Bytes(1)};
  for (std::size_t left = id_bytes; left > 0; --left)
    writer.bytes.push_back(static_cast<std::byte>(*id >> (8 * (left - 1))));
  if (auto written = writer.write(*data.schema, data.value); !written)
    return failure(written.error().message);
  return std::optional(std::move(writer.bytes));
}

Result<SchemaRef> AvroConverter::schema_of(std::int32_t id) {
  if (const auto known = schemas_.find(id); known != schemas_.end()) return known->second;
  const auto text = registry_.find(id);
  if (!text) return text.error();
  auto schema = schema_of_avro(json_or_null(*text));
  if (schema) schemas_[id] = *schema;
  return schema;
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
  AvroReader reader(ByteView(*bytes).subspan(1 + id_bytes));
  Value value = reader.read(*schema);
  if (!reader.ok()) return failure(format("Error deserializing Avro message for id {}", id));
  return SchemaAndValue{*schema, std::move(value)};
}

}  // namespace logquake::connect
