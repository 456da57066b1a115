#include "models/connect/data/avro_converter.h"

#include <gtest/gtest.h>

#include "models/connect/data/avro_schema.h"
#include "models/connect/data/converter.h"
#include "models/connect/data/decimal.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

AvroConverter converter_with(std::vector<std::string>& schemas) {
  return {"value",
          {.add = [&](const std::string&, const std::string& schema) -> Result<std::int32_t> {
             schemas.push_back(schema);
             return static_cast<std::int32_t>(schemas.size());
           },
           .find = [&](std::int32_t id) -> Result<std::string> {
             return schemas.at(static_cast<std::size_t>(id) - 1);
           }}};
}

SchemaAndValue avro_sample() {
  const auto shared = [](Schema schema) {
    return std::make_shared<const Schema>(std::move(schema));
  };
  const SchemaRef place = shared({.type = SchemaType::structure,
                                  .optional = true,
                                  .name = "shop.Place",
                                  .fields = {{"city", make_schema(SchemaType::string)}}});
  const SchemaRef user = shared(
      {.type = SchemaType::structure,
       .name = "users",
       .fields = {
           {"id", make_schema(SchemaType::int16)},
           {"score", make_schema(SchemaType::float32, true)},
           {"price", decimal_schema(2, false, 9)},
           {"joined", timestamp_schema(true)},
           {"level",
            shared({.type = SchemaType::int64, .optional = true, .default_value = Value(7)})},
           {"tags",
            shared({.type = SchemaType::array, .value_schema = make_schema(SchemaType::boolean)})},
           {"home", place},
           {"work", place}}});
  return {user, Struct{user,
                       {-65,
                        1.5,
                        decimal_bytes("-1.50", 2).value(),
                        std::int64_t{1'720'064'038'000},
                        7,
                        List{true, false},
                        Struct{place, {"서울"}},
                        {}}}};
}

// The bytes are what Apache Avro 1.12's Python library writes of this value by this schema.
TEST(AvroConverter, WritesAvroBehindTheSchemasId) {  // C-CNV-13
  std::vector<std::string> schemas;
  auto converter = converter_with(schemas);

  const auto bytes = converter.from_connect("t", avro_sample()).value().value();

  std::string hex;
  for (const std::byte byte : bytes) hex += format("{:02x}", static_cast<unsigned>(byte));
  EXPECT_EQ(hex, "00000000018101020000c03f04ff6a02e0d1f2bc8f64000e04010000020cec849cec9ab800")
      << schemas.at(0);
  EXPECT_EQ(converter.from_connect("t", avro_sample()).value(), bytes);
  EXPECT_EQ(schemas.size(), 1U);
}

TEST(AvroConverter, ReadsBackSchemaAndValueAndRefusesEveryShorterRecord) {
  std::vector<std::string> schemas;
  const SchemaAndValue sample = avro_sample();
  Bytes bytes = converter_with(schemas).from_connect("t", sample).value().value();

  const auto read = converter_with(schemas).to_connect("t", bytes).value();

  EXPECT_TRUE(same_schema(read.schema, sample.schema));
  EXPECT_EQ(to_text(read.schema, read.value), to_text(sample.schema, sample.value));
  while (bytes.pop_back(), !bytes.empty())
    EXPECT_FALSE(converter_with(schemas).to_connect("t", bytes).ok()) << bytes.size();
}

TEST(AvroConverter, RefusesJsonAndNamesWithADash) {
  std::vector<std::string> schemas;

  EXPECT_EQ(converter_with(schemas).to_connect("t", to_bytes(R"({"id":1})")).error().message,
            "Failed to deserialize data for topic t to Avro: Unknown magic byte!");
  EXPECT_EQ(avro_schema_of({.type = SchemaType::structure, .name = "my-users"}).error().message,
            "Illegal character in: my-users");
}

TEST(AvroConverter, NamesSubjectsAndRegistersAsItsSettingsSay) {
  std::string asked;
  const auto note = [&asked](std::string verb) {
    return [&asked, verb = std::move(verb)](const std::string& subject,
                                            const std::string&) -> Result<std::int32_t> {
      asked += verb + subject;
      return 1;
    };
  };
  const auto sample = avro_sample();
  for (const auto& [name, value] :
       Properties{{"auto.register.schemas", "false"},
                  {"value.subject.name.strategy",
                   "io.confluent.kafka.serializers.subject.TopicRecordNameStrategy"}}) {
    auto converter = Converter::from_properties(
        {{"value.converter", "AvroConverter"},
         {"value.converter.schema.registry.url", "http://any:1"},
         {"value.converter." + name, value}},
        "value.converter", {.add = note(" add "), .look_up = note("look up ")});
    EXPECT_TRUE(converter->from_connect(sample.schema, sample.value, "t").ok());
  }

  EXPECT_EQ(asked, "look up t-value add t-users");
}

}  // namespace
}  // namespace logquake::connect
