#include "models/connect/data/number_converter.h"

#include <algorithm>
#include <array>
#include <bit>

#include "models/connect/data/single_precision.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

struct NumberForm {
  SchemaType type;
  std::string_view name;  // of Java's class
  std::size_t bytes;
};

const NumberForm& form_of(SchemaType type) {
  static constexpr auto forms = std::to_array<NumberForm>({{SchemaType::int16, "Short", 2},
                                                           {SchemaType::int32, "Integer", 4},
                                                           {SchemaType::int64, "Long", 8},
                                                           {SchemaType::float32, "Float", 4},
                                                           {SchemaType::float64, "Double", 8},
                                                           {SchemaType::boolean, "Boolean", 1}});
  const auto* const form = std::ranges::find(forms, type, &NumberForm::type);
  LOGQUAKE_CHECK(form != forms.end(), "a converter is of one of the types that have one");
  return *form;
}

}  // namespace

Result<std::optional<Bytes>> number_bytes(SchemaType type, const SchemaAndValue& data) {
  const NumberForm& form = form_of(type);
  if (data.value.is_null()) return std::optional<Bytes>();
  if (const auto found = java_class_of(data); found != format("java.lang.{}", form.name)) {
    return data_error(
        format("Failed to serialize to {} (was class {}): ", lower_case(form.name), found));
  }
  std::uint64_t bits = 0;
  if (const std::int64_t* whole = data.value.integer()) bits = static_cast<std::uint64_t>(*whole);
  if (const bool* truth = data.value.boolean()) bits = *truth ? 1 : 0;
  if (const double* real = data.value.number())
    bits =
        type == SchemaType::float32 ? bits_of_single(*real) : std::bit_cast<std::uint64_t>(*real);
  Bytes bytes;
  append_big_endian(bytes, bits, form.bytes);
  return std::optional(std::move(bytes));
}

Result<SchemaAndValue> number_in(SchemaType type, const std::optional<Bytes>& bytes) {
  const NumberForm& form = form_of(type);
  SchemaAndValue data{make_schema(type, true), {}};
  if (!bytes) return data;
  if (bytes->size() != form.bytes) {
    return data_error(
        format("Failed to deserialize {}: \nCaused by: "
               "org.apache.kafka.common.errors.SerializationException: "
               "Size of data received by {}Deserializer is not {}",
               lower_case(form.name), form.name, form.bytes));
  }
  std::uint64_t bits = 0;
  for (const std::byte each : *bytes) bits = bits << 8U | std::to_integer<std::uint64_t>(each);
  if (type == SchemaType::int16) data.value = int{static_cast<std::int16_t>(bits)};
  if (type == SchemaType::int32) data.value = static_cast<std::int32_t>(bits);
  if (type == SchemaType::int64) data.value = static_cast<std::int64_t>(bits);
  if (type == SchemaType::float32) data.value = single_of_bits(static_cast<std::uint32_t>(bits));
  if (type == SchemaType::float64) data.value = std::bit_cast<double>(bits);
  if (type == SchemaType::boolean) data.value = bits != 0;
  return data;
}

}  // namespace logquake::connect
