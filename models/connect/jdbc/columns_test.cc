// What becomes of each column type on its way from table to table: what the real JDBC connectors
// and Kafka's converters made of it, and what the models make. Re-record:
// conformance/connect/record
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <sstream>

#include "models/connect/data/converter.h"
#include "models/connect/jdbc/jdbc_testing.h"
#include "sim/testing/run_program.h"

namespace logquake::connect::columns_test {
namespace {

using namespace testing;  // NOLINT(google-build-using-namespace): of this folder

std::string text_in(const std::string& name) {
  std::ifstream in(std::filesystem::path(LOGQUAKE_SOURCE_DIR) / "models/connect/testdata" / name);
  EXPECT_TRUE(in) << name;
  std::ostringstream text;
  text << in.rdbuf();
  return text.str();
}

Converter json(JsonConverter::Settings settings = {}) { return Converter(settings); }

/// Sends values from table to table and tells the way, as conformance/connect/Copies.java does.
class Journey {
 public:
  explicit Journey(sim::Node& node)
      : node_(node), source_(client_of(node, "mydb")), target_(client_of(node, "copy")) {}

  std::string of_value(const std::string& type, const std::string& value, bool is_new) {
    const auto record = read("v " + type, "(default, " + value + ")");
    if (!record.ok()) return fails(record.error());
    if (const auto bytes = json().from_connect(record->value_schema, record->value); !bytes.ok())
      return fails(bytes.error());
    const Json envelope = parse_json(written(json(), *record)).value();
    const auto line = [this](const std::string& name, const std::string& text) {
      output_ += name + std::string(8 - name.size(), ' ') + text + "\n";
    };
    if (is_new) {
      line("schema", to_json_text(envelope.find("schema")->find("fields")->array()->back()));
    }
    line("json", written(json({.schemas_enable = false}), *record));
    std::string struct_text = written(Converter(Converter::Kind::string), *record);
    if (const auto at = struct_text.find("[B@"); at != std::string::npos)
      struct_text = struct_text.substr(0, at) + "[B@...}";
    // Connect's data has milliseconds here; java.sql.Timestamp keeps more to itself.
    line("string", type.find("(6)") == std::string::npos ? struct_text : "...");
    if (auto put = write(*record, json()); !put.ok()) return fails(put.error());
    if (is_new) line("column", last_column());
    line("copy", copy());
    if (!type.starts_with("decimal")) return std::exchange(output_, {});
    sql(target_, "delete from t");
    const std::string text = written(json({.decimal_numeric = true}), *record);
    const auto payload = text.find("\"payload\":") + 10;
    line("numeric", text.substr(payload, text.size() - 1 - payload));
    if (auto put = write(*record, json({.decimal_numeric = true})); !put.ok())
      return fails(put.error());
    line("copy", copy());
    return std::exchange(output_, {});
  }

  std::string through(Converter converter) {
    const auto record = read("v int", "(1, 1)");
    const auto put = write(record.value(), std::move(converter));
    return put.ok() ? "arrives" : fails(put.error());
  }

 private:
  std::string fails(const Error& error) {
    return std::exchange(output_, {}) + "fails   " + to_string(error) + "\n";
  }

  Result<SourceRecord> read(const std::string& column, const std::string& row) {
    sql(source_, "drop table if exists t");
    sql(target_, "drop table if exists t");
    sql(source_, "create table t(id int auto_increment primary key, " + column + ")");
    sql(source_, "insert into t values " + row);
    Source source(node_);
    const auto started =
        source.task.start(source_properties({{"tables", "`mydb`.`t`"}, {"topic.prefix", ""}}));
    if (!started.ok()) return started.error();
    auto records = source.task.poll();
    source.task.stop();
    if (!records.ok()) return records.error();
    return records->front();
  }

  static std::string written(Converter converter, const SourceRecord& record) {
    return std::string(text_of(*converter.from_connect(record.value_schema, record.value).value()));
  }

  Status write(const SourceRecord& record, Converter converter) {
    const auto bytes = converter.from_connect(record.value_schema, record.value);
    if (!bytes.ok()) return bytes.error();
    auto read = converter.to_connect(*bytes);
    if (!read.ok()) return read.error();
    SinkRecord sent;
    sent.topic = "t";
    sent.value_schema = read->schema;
    sent.value = read->value;
    Sink sink(node_);
    if (auto started = sink.task.start(sink_properties({{"name", "c"}, {"max.retries", "0"}}));
        !started.ok())
      return started;
    auto put = sink.task.put({sent});
    sink.task.stop();
    return put;
  }

  std::string last_column() {
    const std::string table = rows(target_, "show create table t").front();
    const auto end = table.find("\n)");
    return table.substr(table.rfind('\n', end - 1) + 3, end - table.rfind('\n', end - 1) - 3);
  }

  std::string copy() {
    const auto value = target_.execute("select v from t")->rows.front().front();
    const auto* bytes = value.as<database::Binary>();
    if (bytes == nullptr) return to_string(value);
    std::string digits = to_hex(to_bytes(bytes->bytes));
    for (char& digit : digits) digit = digit >= 'a' ? static_cast<char>(digit - 32) : digit;
    return digits;
  }

  sim::Node& node_;
  database::DatabaseClient source_;
  database::DatabaseClient target_;
  std::string output_;
};

bool is_type(const std::string& line) {
  return line[0] >= 'a' && line[0] <= 'z' && line != "null" && line != "true" && line != "false" &&
         !line.starts_with("x'");
}

TEST(Columns, ArriveAsThroughTheRealConnectors) {
  std::string output;
  World world("");
  sim::testing::run_program(world.simulation, [&output](sim::Node& node) {
    Journey journey(node);
    std::istringstream lines(text_in("columns.txt"));
    std::string type;
    bool is_new = true;
    for (std::string line; std::getline(lines, line);) {
      if (is_type(line)) {
        type = line;
        is_new = true;
        continue;
      }
      output += "> " + type + ": " + line + "\n" + journey.of_value(type, line, is_new);
      is_new = false;
    }
    output +=
        "> JsonConverter without schemas\n" + journey.through(json({.schemas_enable = false}));
    output += "> StringConverter\n" + journey.through(Converter(Converter::Kind::string));
    output += "> ByteArrayConverter\n" + journey.through(Converter(Converter::Kind::byte_array));
  });

  const std::string recorded = text_in("columns.answers");
  const auto next = [](const std::string& text, std::size_t& at) {
    const auto end = std::min(text.find("\n> ", at), text.size() - 1) + 1;
    const std::string block = text.substr(at, end - at);
    at = end;
    return block;
  };
  std::size_t output_at = 0;
  std::size_t recorded_at = 0;
  while (output_at < output.size() && recorded_at < recorded.size())
    EXPECT_EQ(next(output, output_at), next(recorded, recorded_at));
  EXPECT_EQ(output_at - output.size(), recorded_at - recorded.size());
}

}  // namespace
}  // namespace logquake::connect::columns_test
