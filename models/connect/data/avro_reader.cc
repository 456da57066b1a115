#include "models/connect/data/avro_reader.h"

#include <bit>
#include <utility>

#include "models/connect/data/avro_schema.h"
#include "models/connect/data/limits.h"
#include "models/connect/data/single_precision.h"

namespace logquake::connect {
namespace {

class AvroReader {
 public:
  explicit AvroReader(ByteView bytes) : bytes_(bytes) {}
  bool ok() const { return ok_; }

  Value read(const AvroType& avro, const SchemaRef& schema) {
    // Empty records take no bytes, so the input's size does not bound the work.
    if (!require(++values_ <= most_avro_steps)) return {};
    switch (avro.kind) {
      case Kind::null:
        return {};
      case Kind::boolean:
        return fixed(1) == 1;
      case Kind::int32:
      case Kind::int64: {
        const std::int64_t whole = number();
        require(avro.kind == Kind::int64 || std::in_range<std::int32_t>(whole));
        return whole;
      }
      case Kind::float32:
        return single_of_bits(static_cast<std::uint32_t>(fixed(4)));
      case Kind::float64:
        return std::bit_cast<double>(fixed(8));
      case Kind::string:
        return std::string(text_of(take(number())));
      case Kind::bytes:
      case Kind::fixed: {
        const ByteView raw = take(avro.kind == Kind::fixed ? avro.size : number());
        require(schema->name != logical::decimal || std::ssize(raw) <= most_decimal_digits);
        return Bytes(raw.begin(), raw.end());
      }
      case Kind::enumeration: {
        const auto index = static_cast<std::size_t>(number());
        return require(index < avro.symbols.size()) ? Value(avro.symbols[index]) : Value();
      }
      case Kind::array:
      case Kind::map:
        return read_blocks(avro, *schema);
      case Kind::choice:
        return read_branch(avro, schema);
      case Kind::record:
        break;
    }
    Struct structure{schema, {}};
    for (std::size_t at = 0; at < avro.fields.size(); ++at)
      structure.values.push_back(read(*avro.fields[at].type, schema->fields[at].schema));
    return structure;
  }

 private:
  using Kind = AvroType::Kind;

  bool require(bool holds) {
    ok_ = ok_ && holds;
    return ok_;
  }

  Value read_branch(const AvroType& avro, const SchemaRef& schema) {
    const auto index = static_cast<std::size_t>(number());
    if (!require(index < avro.members.size())) return {};
    const AvroType& branch = *avro.members[index];
    if (branch.kind == Kind::null || is_nullable_type(avro)) return read(branch, schema);
    Struct structure{schema, {}};
    values_ += std::ssize(avro.members);
    for (const AvroType* each : avro.members) {
      if (each->kind == Kind::null) continue;
      const SchemaRef& own = schema->fields[structure.values.size()].schema;
      structure.values.push_back(each == &branch ? read(branch, own) : Value());
    }
    return structure;
  }

  Value read_blocks(const AvroType& avro, const Schema& schema) {
    List items;
    Entries entries;
    for (std::int64_t count = number(); count != 0 && require(count >= -most_avro_steps);
         count = number()) {
      if (count < 0) number();  // a negative count is followed by the block's size in bytes
      for (std::int64_t left = count < 0 ? -count : count; left > 0 && ok_; --left) {
        if (avro.kind == Kind::array) {
          items.push_back(read(*avro.members.front(), schema.value_schema));
        } else {
          std::string name(text_of(take(number())));
          entries.emplace_back(std::move(name), read(*avro.members.front(), schema.value_schema));
        }
      }
    }
    return avro.kind == Kind::array ? Value(std::move(items)) : Value(std::move(entries));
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
  std::int64_t values_ = 0;
  bool ok_ = true;
};

}  // namespace

std::optional<Value> read_avro(ByteView bytes, const AvroType& avro, const SchemaRef& schema) {
  AvroReader reader(bytes);
  Value value = reader.read(avro, schema);
  if (!reader.ok()) return std::nullopt;
  return value;
}

}  // namespace logquake::connect
