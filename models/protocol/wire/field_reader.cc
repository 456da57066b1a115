#include "models/protocol/wire/field_reader.h"

#include <utility>

#include "sim/base/format.h"

namespace logquake::kafka::wire {

class FieldReader::FieldsInLine final : public FieldVisitor {
 public:
  explicit FieldsInLine(FieldReader& from) : from_(from) {}

 private:
  void visit(const FieldVersions& versions, std::string_view name, Value field) override {
    if (versions.tag < 0 && versions.has(from_.form_.version)) from_.get(versions, name, field);
  }
  void visit_nullable(const FieldVersions& versions, std::string_view name, std::string& text,
                      bool& is_null) override {
    std::optional<std::string> read;
    from_.get(versions, name, value_of(read));
    is_null = !read;
    text = std::move(read).value_or(std::string());
  }

  FieldReader& from_;
};

// The one field that has a tag.
class FieldReader::TaggedField final : public FieldVisitor {
 public:
  TaggedField(FieldReader& from, std::uint32_t tag) : from_(from), tag_(tag) {}
  bool is_known() const { return is_known_; }

 private:
  void visit(const FieldVersions& versions, std::string_view name, Value field) override {
    if (versions.tag < 0 || static_cast<std::uint32_t>(versions.tag) != tag_) return;
    is_known_ = true;
    if (!versions.has(from_.form_.version)) return from_.refuse(name);
    from_.get(versions, name, field);
  }
  void visit_nullable(const FieldVersions&, std::string_view, std::string&, bool&) override {}

  FieldReader& from_;
  std::uint32_t tag_;
  bool is_known_ = false;
};

void FieldReader::structure(Value value) {
  FieldsInLine fields(*this);
  value.type->visit(value.at, fields);
  if (!form_.is_flexible) return;
  for (auto left = in_->unsigned_varint(); left > 0 && in_->ok(); --left) tagged(value);
}

void FieldReader::tagged(Value value) {
  const auto tag = in_->unsigned_varint();
  Reader apart(in_->raw(in_->unsigned_varint()));
  if (!in_->ok()) return;
  auto* const line = std::exchange(in_, &apart);
  TaggedField field(*this, tag);
  value.type->visit(value.at, field);
  in_ = line;
  if (field.is_known()) end_of_tag(tag, apart);
}

void FieldReader::get(const FieldVersions& versions, std::string_view name, Value value) {
  if (!in_->ok()) return;
  field_ = name;
  switch (value.type->kind) {
    case ValueType::Kind::boolean:
      value.as<bool>() = in_->int8() != 0;
      return;
    case ValueType::Kind::integer:
      return value.type->set(value.at, get_integer(value.type->bytes));
    case ValueType::Kind::uuid:
      value.as<Uuid>().high = static_cast<std::uint64_t>(in_->int64());
      value.as<Uuid>().low = static_cast<std::uint64_t>(in_->int64());
      return;
    case ValueType::Kind::records: {
      const auto length = get_length(false);
      value.as<RecordData>() = length ? RecordData(get_bytes(*length)) : RecordData::null();
      return;
    }
    case ValueType::Kind::optional:
      return get_optional(versions, name, value);
    case ValueType::Kind::text:
    case ValueType::Kind::bytes:
    case ValueType::Kind::list: {
      const auto length = get_length(value.type->kind == ValueType::Kind::text);
      if (!length) in_->fail(at("null where a value must be"));
      return fill(versions, name, value, length.value_or(0));
    }
    case ValueType::Kind::structure:
      return structure(value);
  }
}

void FieldReader::get_optional(const FieldVersions& versions, std::string_view name, Value value) {
  if (value.type->inner->kind == ValueType::Kind::structure) {
    if (in_->int8() < 0) return value.type->clear(value.at);
    return structure(Value{value.type->add(value.at), value.type->inner});
  }
  const auto* inner = value.type->inner;
  value.type->clear(value.at);
  const auto length = get_length(inner->kind == ValueType::Kind::text);
  if (length) {
    fill(versions, name, {value.type->add(value.at), inner}, *length);
  } else {
    check_null(versions);
  }
}

void FieldReader::fill(const FieldVersions& versions, std::string_view name, Value value,
                       std::size_t length) {
  if (value.type->kind == ValueType::Kind::text) {
    value.as<std::string>() = text_of(in_->raw(length));
  } else if (value.type->kind == ValueType::Kind::bytes) {
    value.as<Bytes>() = get_bytes(length);
  } else {
    const auto* inner = value.type->inner;
    value.type->clear(value.at);
    for (; length > 0 && take(inner->bytes); --length) {
      get(versions, name, {value.type->add(value.at), inner});
    }
  }
}

std::int64_t FieldReader::get_integer(std::size_t bytes) {
  switch (bytes) {
    case 1:
      return in_->int8();
    case 2:
      return in_->int16();
    case 4:
      return in_->int32();
    default:
      return in_->int64();
  }
}

std::optional<std::size_t> FieldReader::get_length(bool is_text) {
  const auto start = in_->position();
  // Flexible versions add one, and have no negative lengths.
  const std::int64_t length = form_.is_flexible ? std::int64_t{in_->unsigned_varint()} - 1
                              : is_text         ? in_->int16()
                                                : in_->int32();
  if (!in_->ok()) return 0;
  if (length == -1) return std::nullopt;
  const auto size = static_cast<std::size_t>(length);
  if (length < 0 || size > in_->left() || (is_text && size > longest_text)) {
    in_->fail(format("byte {}: length {}, {} bytes are left", start, length, in_->left()));
    return 0;
  }
  return size;
}

Bytes FieldReader::get_bytes(std::size_t length) {
  const auto bytes = in_->raw(length);
  return {bytes.begin(), bytes.end()};
}

bool FieldReader::take(std::size_t element_bytes) {
  if (element_bytes > element_bytes_left_) in_->fail(at("too many elements to keep in memory"));
  if (!in_->ok()) return false;
  element_bytes_left_ -= element_bytes;
  return true;
}

void FieldReader::check_null(const FieldVersions& versions) {
  if (form_.version < versions.nullable_since) in_->fail(at("null, which this version lacks"));
}

void FieldReader::end_of_tag(std::uint32_t tag, const Reader& apart) {
  if (!apart.ok()) {
    in_->fail(format("in tag {}, {}", tag, apart.failure()));
  } else if (apart.left() > 0) {
    in_->fail(at(format("{} bytes too many in tag {}", apart.left(), tag)));
  }
}

void FieldReader::refuse(std::string_view name) {
  in_->fail(format("{} does not exist in version {}", name, form_.version));
}

std::string FieldReader::at(std::string_view what) const {
  return format("byte {}: {}", in_->position(), what);
}

}  // namespace logquake::kafka::wire
