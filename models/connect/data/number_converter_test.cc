#include "models/connect/data/number_converter.h"

#include <gtest/gtest.h>

#include "models/connect/data/converter.h"

namespace logquake::connect::number_converter_test {
namespace {

Converter named(const std::string& name) {
  return Converter::from_properties({{"key.converter", name}}, "key.converter").value();
}

TEST(NumberConverter, WritesWhatKafkasSerializersWriteAndReadsItBack) {  // C-CNV-10
  const std::tuple<const char*, SchemaType, Value, const char*> cases[] = {
      {"ShortConverter", SchemaType::int16, -2, "fffe"},
      {"IntegerConverter", SchemaType::int32, -300, "fffffed4"},
      {"LongConverter", SchemaType::int64, 1, "0000000000000001"},
      {"FloatConverter", SchemaType::float32, 0.1, "3dcccccd"},
      {"DoubleConverter", SchemaType::float64, -2.0, "c000000000000000"},
      {"BooleanConverter", SchemaType::boolean, true, "01"}};
  for (const auto& [name, type, value, hex] : cases) {
    const auto bytes = named(name).from_connect(make_schema(type), value).value();

    EXPECT_EQ(to_hex(bytes.value()), hex);
    EXPECT_EQ(named(name).to_connect(bytes)->value, value) << name;
    EXPECT_EQ(named(name).from_connect(nullptr, {}).value(), std::nullopt);
    EXPECT_TRUE(named(name).to_connect(std::nullopt)->value.is_null());
  }
}

TEST(NumberConverter, RefusesAnotherTypeAndAnotherSize) {
  EXPECT_EQ(named("LongConverter").from_connect(make_schema(SchemaType::int32), 1).error().message,
            "Failed to serialize to long (was class java.lang.Integer): ");
  EXPECT_TRUE(named("IntegerConverter")
                  .to_connect(to_bytes("17"))
                  .error()
                  .message.ends_with("Size of data received by IntegerDeserializer is not 4"));
}

}  // namespace
}  // namespace logquake::connect::number_converter_test
