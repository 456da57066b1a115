#include "models/connect/data/avro_types.h"

#include <gtest/gtest.h>

#include <fstream>

#include "models/connect/data/avro_compatibility.h"
#include "models/connect/data/avro_reader.h"
#include "models/connect/data/avro_schema.h"
#include "sim/base/base64.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

std::vector<Json> avro_answers() {
  std::ifstream in(LOGQUAKE_SOURCE_DIR + "/models/connect/testdata/avro.answers");
  std::vector<Json> lines;
  for (std::string line; std::getline(in, line);) lines.push_back(parse_json(line).value());
  return lines;
}

TEST(AvroTypes, AreValidAndCompatibleAsInApacheAvro) {  // C-CNV-14
  std::vector<std::pair<AvroSchema, std::string>> valid;
  for (const Json& line : avro_answers()) {
    const auto schema = parse_avro_schema(*line.find("schema"));
    ASSERT_EQ(schema.ok(), line.find("reads") != nullptr) << to_json_text(line);
    if (schema) valid.emplace_back(*schema, text_member(line, "reads"));
  }

  EXPECT_GT(valid.size(), 40U);
  for (const auto& [reader, real] : valid) {
    std::string reads;
    for (const auto& writer : valid)
      reads += find_incompatibility(*reader, *writer.first).value().value_or("+").front();
    EXPECT_EQ(reads, real) << to_json_text(*reader->json);
  }
}

TEST(AvroTypes, DecodeWhatApacheAvroEncodes) {  // C-CNV-13
  int decoded = 0;
  for (const Json& line : avro_answers()) {
    if (line.find("encodings") == nullptr) continue;
    const auto avro = parse_avro_schema(*line.find("schema")).value();
    const auto schema = schema_of_avro(*line.find("schema")).value();
    for (const Json& encoding : *line.find("encodings")->array()) {
      const Value value = read_avro(from_base64(*encoding.text()).value(), *avro, schema).value();
      EXPECT_EQ(to_text(schema, value), text_member(line, "connect"));
      ++decoded;
    }
  }
  EXPECT_GT(decoded, 15);
}

TEST(AvroTypes, KeepLogicalTypesAndTheNullOfAUnionWithADefault) {
  const auto schema = schema_of_avro(json_or_null(R"({"type":"record","name":"r","fields":[
      {"name":"a","type":{"type":"long","logicalType":"timestamp-millis"}},
      {"name":"b","type":{"type":"int","logicalType":"date"}},
      {"name":"c","type":["string","null"],"default":"x"}]})"))
                          .value();

  EXPECT_TRUE(same_schema(schema->fields[0].schema, timestamp_schema(false)));
  EXPECT_TRUE(same_schema(schema->fields[1].schema, date_schema(false)));
  EXPECT_TRUE(same_schema(schema->fields[2].schema, make_schema(SchemaType::string, true)));
  EXPECT_FALSE(avro_incompatibility(*schema, *schema));
}

TEST(AvroTypes, CompareASchemaThatIsTooLargeToExpand) {
  std::string text = R"({"type":"record","name":"r0","fields":[]})";
  for (int level = 1; level < 18; ++level) {
    std::string fields = format(R"({{"name":"a","type":{}}})", text);
    for (const char* name : {"b", "c", "d"})
      fields += format(R"(,{{"name":"{}","type":"r{}"}})", name, level - 1);
    text = format(R"({{"type":"record","name":"r{}","fields":[{}]}})", level, fields);
  }
  const auto avro = parse_avro_schema(json_or_null(text)).value();

  EXPECT_FALSE(find_incompatibility(*avro, *avro).value());
  EXPECT_FALSE(connect_schema_of(*avro, false).ok());
}

TEST(AvroTypes, RefuseABranchOrSymbolThatDoesNotExist) {
  for (const char* text : {R"(["null","int"])", R"({"type":"enum","name":"e","symbols":["A"]})"}) {
    const auto avro = parse_avro_schema(json_or_null(text)).value();
    for (const char* bytes : {"\x04\x02", "\x01\x02"})
      EXPECT_FALSE(read_avro(view_of(bytes), *avro, connect_schema_of(*avro, false).value()));
  }
}

}  // namespace
}  // namespace logquake::connect
