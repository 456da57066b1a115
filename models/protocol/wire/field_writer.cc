#include "models/protocol/wire/field_writer.h"

#include <limits>
#include <optional>
#include <utility>
#include <vector>

#include "sim/base/format.h"

namespace logquake::kafka::wire {

// The fields of a structure as it begins, found by their place in its description.
class FieldWriter::DefaultFields final : public FieldVisitor {
 public:
  explicit DefaultFields(const ValueType& structure) : fresh_(structure.fresh()) {
    structure.visit(fresh_.get(), *this);
  }
  bool has(std::size_t place, Value field) const {
    return field.type->equal(fields_[place], field.at);
  }

 private:
  void visit(const FieldVersions&, std::string_view, Value field) override {
    fields_.push_back(field.at);
  }
  void visit_nullable(const FieldVersions&, std::string_view, std::string& text, bool&) override {
    fields_.push_back(&text);
  }

  ValueType::Fresh fresh_;
  std::vector<const void*> fields_;
};

class FieldWriter::Structure final : public FieldVisitor {
 public:
  Structure(FieldWriter& to, const ValueType& type) : to_(to), type_(type) {}
  const Tagged& tagged() const { return tagged_; }

 private:
  void visit(const FieldVersions& versions, std::string_view name, Value field) override {
    const auto place = next_++;
    if (!versions.has(to_.form_.version)) {
      if (!versions.ignorable && !to_.form_.is_lenient && !is_default(place, field))
        to_.refuse(name);
    } else if (versions.tag < 0) {
      to_.put(versions, name, field);
    } else if (!is_default(place, field)) {
      Writer apart;
      auto* const line = std::exchange(to_.out_, &apart);
      to_.put(versions, name, field);
      to_.out_ = line;
      tagged_.emplace(versions.tag, std::move(apart).take());
    }
  }
  void visit_nullable(const FieldVersions& versions, std::string_view name, std::string& text,
                      bool& is_null) override {
    ++next_;
    if (is_null) return to_.put_null(versions, name, true);
    to_.put(versions, name, value_of(text));
  }
  bool is_default(std::size_t place, Value field) {
    if (!defaults_) defaults_.emplace(type_);
    return defaults_->has(place, field);
  }

  FieldWriter& to_;
  const ValueType& type_;
  std::size_t next_ = 0;
  std::optional<DefaultFields> defaults_;
  Tagged tagged_;
};

void FieldWriter::structure(Value value) {
  Structure fields(*this, *value.type);
  value.type->visit(value.at, fields);
  if (form_.is_flexible) put_tagged(fields.tagged());
}

void FieldWriter::put(const FieldVersions& versions, std::string_view name, Value value) {
  switch (value.type->kind) {
    case ValueType::Kind::boolean:
      return out_->int8(value.as<bool>() ? 1 : 0);
    case ValueType::Kind::integer:
      return put_integer(value.type->get(value.at), value.type->bytes);
    case ValueType::Kind::uuid:
      out_->int64(static_cast<std::int64_t>(value.as<Uuid>().high));
      out_->int64(static_cast<std::int64_t>(value.as<Uuid>().low));
      return;
    case ValueType::Kind::text:
      return put_text(name, value.as<std::string>());
    case ValueType::Kind::bytes:
      return put_bytes(name, value.as<Bytes>());
    case ValueType::Kind::records: {
      const auto& records = value.as<RecordData>();
      if (records.is_null()) return put_null(versions, name, false);
      return put_bytes(name, records.view());
    }
    case ValueType::Kind::optional: {
      const auto* inner = value.type->inner;
      const auto held = value.type->held(value.at);
      if (inner->kind == ValueType::Kind::structure) {
        put_integer(held.count > 0 ? 1 : -1, 1);
        if (held.count == 0) return;
      }
      if (held.count > 0) return put(versions, name, {held.first, inner});
      return put_null(versions, name, inner->kind == ValueType::Kind::text);
    }
    case ValueType::Kind::list: {
      const auto* inner = value.type->inner;
      const auto held = value.type->held(value.at);
      put_length(name, held.count, false);
      for (std::size_t i = 0; i < held.count; ++i) {
        put(versions, name, {held.first + i * inner->bytes, inner});
      }
      return;
    }
    case ValueType::Kind::structure:
      return structure(value);
  }
}

void FieldWriter::put_integer(std::int64_t value, std::size_t bytes) {
  switch (bytes) {
    case 1:
      return out_->int8(static_cast<std::int8_t>(value));
    case 2:
      return out_->int16(static_cast<std::int16_t>(value));
    case 4:
      return out_->int32(static_cast<std::int32_t>(value));
    default:
      return out_->int64(value);
  }
}

void FieldWriter::put_text(std::string_view name, std::string_view text) {
  put_length(name, text.size(), true);
  out_->raw(view_of(text));
}

void FieldWriter::put_bytes(std::string_view name, ByteView bytes) {
  put_length(name, bytes.size(), false);
  out_->raw(bytes);
}

void FieldWriter::put_null(const FieldVersions& versions, std::string_view name, bool is_text) {
  if (form_.version < versions.nullable_since) {
    if (form_.is_lenient) return put_length(name, 0, is_text);
    fail(format("{} is null, which version {} does not have", name, form_.version));
  }
  if (form_.is_flexible) {
    out_->unsigned_varint(0);
  } else if (is_text) {
    out_->int16(-1);
  } else {
    out_->int32(-1);
  }
}

void FieldWriter::put_length(std::string_view name, std::size_t length, bool is_text) {
  const std::size_t most =
      is_text ? longest_text : static_cast<std::size_t>(std::numeric_limits<std::int32_t>::max());
  if (length > most) return fail(format("{} has length {}, at most {} fit", name, length, most));
  if (form_.is_flexible) {
    out_->unsigned_varint(length + 1);
  } else if (is_text) {
    out_->int16(static_cast<std::int16_t>(length));
  } else {
    out_->int32(static_cast<std::int32_t>(length));
  }
}

void FieldWriter::put_tagged(const Tagged& fields) {
  out_->unsigned_varint(fields.size());
  for (const auto& [tag, bytes] : fields) {
    out_->unsigned_varint(static_cast<std::uint64_t>(tag));
    out_->unsigned_varint(bytes.size());
    out_->raw(bytes);
  }
}

void FieldWriter::refuse(std::string_view name) {
  fail(format("{} does not exist in version {} and holds a value", name, form_.version));
}

void FieldWriter::fail(std::string reason) {
  if (failure_.empty()) failure_ = std::move(reason);
}

}  // namespace logquake::kafka::wire
