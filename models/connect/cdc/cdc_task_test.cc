#include "models/connect/cdc/cdc_task.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <set>

#include "models/connect/cdc_sink/cdc_sink_task.h"
#include "models/connect/data/converter.h"
#include "models/connect/jdbc/jdbc_testing.h"
#include "models/connect/transforms/transform_chain.h"
#include "sim/base/text.h"
#include "sim/disk/disk.h"

namespace logquake::connect {
namespace {

/// Does what the lines of a recording say, and prints as conformance/cdc/Changes.java does.
class ChangePlayer {
 public:
  explicit ChangePlayer(sim::Node& node)
      : stop_(node),
        context_{{node, {"cdc", 0}, testing::World::resolve, {}, stop_}, {}},
        client_(testing::client_of(node, "")) {
    context_.stored_offsets = [this](const std::vector<Json>&) -> Result<std::vector<Json>> {
      return std::vector{offset_};
    };
  }

  std::vector<std::string> play(const std::string& line) {
    const std::string deed = line.substr(0, line.find(' '));
    const std::string rest = line.substr(std::min(deed.size() + 1, line.size()));
    if (deed == "==") begin();
    if (deed == "set") config_[rest.substr(0, rest.find('='))] = rest.substr(rest.find('=') + 1);
    if (deed == "sql" && !rest.starts_with("select sleep")) testing::sql(client_, rest);
    if (deed == "stop") end();
    if (deed == "forget") (void)context_.node.disk().remove_folder("schema-history");
    if (deed == "start") {
      if (const Status started = task_.emplace(context_).start(config_); !started)
        printed_.push_back("  failed " + started.error().message);
    }
    if (deed == "sink") sink_[rest.substr(0, rest.find('='))] = rest.substr(rest.find('=') + 1);
    if (deed == "show") show(rest);
    for (int left = deed == "take" ? std::stoi(rest) : deed == "fails" ? 1 : 0; left > 0; --left)
      take();
    if (deed == "take" && !sink_.empty()) put();
    return std::exchange(printed_, {});
  }

 private:
  void begin() {
    end();
    for (const char* sql :
         {"drop database if exists shop", "drop database if exists copy", "create database copy",
          "reset master", "set timestamp = 1720064038", "create database shop", "use shop"})
      testing::sql(client_, sql);
    config_ = {{"connector.class", "MariaDbConnector"},
               {"database.hostname", "localhost"},
               {"database.user", "root"},
               {"database.server.id", "7"},
               {"topic.prefix", "cdc"},
               {"database.include.list", "shop"},
               {"schema.history.internal", "io.debezium.storage.file.history.FileSchemaHistory"},
               {"schema.history.internal.file.filename", "file"}};
    offset_ = {};
    sink_.clear();
    schemas_.clear();
    (void)context_.node.disk().remove_folder("schema-history");
  }

  void end() {
    task_.reset();
    polled_.clear();
  }

  void take() {
    for (int polls = 0; polled_.empty() && polls < 16; ++polls) {
      const auto batch = task_.value().poll();
      if (!batch) return printed_.push_back("  failed " + batch.error().message);
      polled_.assign(batch->begin(), batch->end());
    }
    if (polled_.empty()) return printed_.push_back("  nothing");
    const SourceRecord read = polled_.front();
    polled_.pop_front();
    offset_ = read.source_offset;
    std::ranges::sort(*offset_.object(), {}, &JsonMember::name);
    ConnectRecord record{.topic = read.topic,
                         .key = {read.key_schema, read.key},
                         .value = {read.value_schema, read.value},
                         .headers = read.headers};
    const bool is_dropped = TransformChain::of(config_).value().apply(record).has_value();
    if (!sink_.empty()) return is_dropped ? void() : batch_.push_back(carried(record));
    if (is_dropped) return printed_.push_back("  dropped");
    std::vector<std::string> headers;
    for (const auto& [name, value] : record.headers)
      headers.push_back(name + "=" + value.value_or("null"));
    const std::string key = payload_of(record.key);
    const std::string value = payload_of(record.value);
    printed_.push_back(without_clock(format("  {} {} {} {} {}", record.topic, to_json_text(offset_),
                                            list_text(headers), key, value)));
  }

  static SinkRecord carried(const ConnectRecord& record) {
    const auto as_read = [](const SchemaAndValue& data) {
      return Converter()
          .to_connect(Converter().from_connect(data.schema, data.value).value())
          .value();
    };
    const SchemaAndValue key = as_read(record.key);
    const SchemaAndValue value = as_read(record.value);
    return {.topic = record.topic,
            .key_schema = key.schema,
            .key = key.value,
            .value_schema = value.schema,
            .value = value.value};
  }

  void put() {
    SinkTaskContext context{{context_.node, {"sink", 0}, testing::World::resolve, {}, stop_}};
    CdcSinkTask sink(context);
    sink_.insert({{"connection.url", "jdbc:mariadb://localhost:3306/copy"},
                  {"connection.username", "root"},
                  {"connection.password", ""}});
    Status status = sink.start(sink_);
    if (status) status = sink.put(batch_);
    batch_.clear();
    if (status) return;
    const std::string& why = status.error().message;  // of a chain the recording has the last cause
    printed_.push_back("  failed " + why.substr(why.find("Exception: ") == why.npos
                                                    ? 0
                                                    : why.find("Exception: ") + 11));
  }

  void show(const std::string& query) {
    const auto answer = client_.execute(query);
    if (!answer) return printed_.push_back("  failed " + answer.error().message);
    for (const database::Row& row : answer->rows) {
      std::string line;
      for (const database::Value& value : row) line += "|" + to_string(value);
      for (auto at = line.find('\n'); at != line.npos; at = line.find('\n'))
        line.replace(at, line.find_first_not_of(' ', at + 1) - at, " ");
      printed_.push_back("  " + line.substr(1));
    }
  }

  std::string payload_of(const SchemaAndValue& data) {
    const auto bytes = Converter().from_connect(data.schema, data.value);
    if (!bytes || !*bytes) return bytes ? "null" : bytes.error().message;
    const std::string text(text_of(**bytes));
    const auto payload = text.find(",\"payload\":");
    if (const auto [schema, is_new] = schemas_.insert(text.substr(10, payload - 10)); is_new)
      printed_.push_back("  schema " + *schema);
    return text.substr(payload + 11, text.size() - payload - 12);
  }

  static std::string without_clock(std::string text) {
    const Regex stamp = Regex::parse(R"re("ts_[a-z]+":(?!1720064038)([1-9]\d*))re").value();
    while (const auto match = stamp.find_in(text))
      text.replace(match->end - match->groups[1].size(), match->groups[1].size(), "0");
    for (const char* chance : {"([0-9a-f-]{36})-(?:open|close)", "([0-9T:.-]{29}Z)",
                               R"re(_(?:maximum|primary)_key":"([^"]+))re"}) {
      while (const auto match = Regex::parse(chance).value().find_in(text))
        text.erase(text.find(match->groups[1], match->begin), match->groups[1].size());
    }
    return text;
  }

  StopFlag stop_;
  SourceTaskContext context_;
  database::DatabaseClient client_;
  Properties config_;
  Properties sink_;
  std::vector<SinkRecord> batch_;
  Json offset_;
  std::optional<CdcTask> task_;
  std::deque<SourceRecord> polled_;
  std::set<std::string> schemas_;
  std::vector<std::string> printed_;
};

TEST(
    CdcTask,
    MakesTheRecordsOfTheRealConnector) {  // C-DBZ-10 to 20, 30, 46, 47, 50, 52, 54, 56, 57, C-SMT-4
  std::ifstream in(LOGQUAKE_SOURCE_DIR + "/models/connect/testdata/changes.answers");
  sim::Simulation simulation;
  simulation.add_node("database-1", [](sim::Node& node) {
    database::run_database(
        node, {.time_zone = "+00:00", .binlog = database::BinlogSettings{.format = "ROW"}});
  });
  int compared = 0;
  bool is_over = false;
  simulation.add_node("connect-1", [&](sim::Node& node) {
    const auto player = std::make_unique<ChangePlayer>(node);
    std::vector<std::string> printed;
    for (std::string line; std::getline(in, line);) {
      if (!line.starts_with(' ')) {
        EXPECT_EQ(printed, std::vector<std::string>{}) << "before " << line;
        printed = player->play(line);
        continue;
      }
      EXPECT_EQ(printed.empty() ? "" : printed.front(), line);
      if (!printed.empty()) printed.erase(printed.begin());
      ++compared;
    }
    is_over = true;
    node.sleep_for(1h);
  });

  const auto stop = simulation.run_until([&] { return is_over; }, 1h);

  EXPECT_EQ(stop.reason, sim::Stop::Reason::condition) << stop.message;
  EXPECT_GT(compared, 90);
}

}  // namespace
}  // namespace logquake::connect
