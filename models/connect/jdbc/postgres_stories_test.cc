// The JDBC connectors on PostgreSQL, by the stories in testdata/postgres-jdbc.txt. A line is:
//
//     sql TEXT, other TEXT   a statement in one of two sessions
//     source NAME=VALUE ...  starts Confluent's source and polls it; `poll` polls again
//     record JSON, clear     adds a record with its schema to those that were polled, or drops all
//     sink ..., debezium ... gives the records to a new task of that sink
//     describe ...           prints the tables and topics that these settings mean
//     + TEXT, ! TEXT         the last output has this, or has not
#include <gtest/gtest.h>

#include <fstream>
#include <sstream>

#include "models/connect/cdc_sink/cdc_sink_task.h"
#include "models/connect/jdbc/jdbc_descriptions.h"
#include "models/connect/jdbc/jdbc_testing.h"
#include "models/connect/jdbc/jdbc_validation.h"
#include "models/postgres/server/server.h"
#include "sim/base/text.h"
#include "sim/testing/run_program.h"

namespace logquake::connect::postgres_stories_test {
namespace {

Properties settings_of(const std::string& words) {
  Properties config{{"connection.url", "jdbc:postgresql://localhost:3306/shop"},
                    {"connection.user", "postgres"},
                    {"connection.username", "postgres"},
                    {"connection.password", ""},
                    {"connection.attempts", "1"},
                    {"max.retries", "0"},
                    {"mode", "bulk"},
                    {"poll.interval.ms", "100"},
                    {"insert.mode", "upsert"},
                    {"auto.create", "true"},
                    {"schema.evolution", "basic"},
                    {"pk.mode", "record_value"},
                    {"pk.fields", "id"},
                    {"primary.key.mode", "record_value"},
                    {"primary.key.fields", "id"}};
  std::istringstream in(words);
  for (std::string word; in >> word;) {
    if (word.starts_with('?')) {
      config["connection.url"] += word;
    } else {
      config[word.substr(0, word.find('='))] = word.substr(word.find('=') + 1);
    }
  }
  return config;
}

std::string described(const Properties& config) {
  if (const auto problem = unreachable_database(config, nullptr)) return problem->message;
  if (const auto problems = jdbc_sink_problems(config); !problems.empty())
    return problems.front().message;
  const auto source = describe_jdbc_source();
  std::string text = source.login(config)->host_and_port + " reads";
  for (const auto& table : source.selected_tables(config, "shop", {"a", "sales.b"}))
    text += " " + table + ">" + source.topic_of(config, "shop", table).value_or("");
  return text + ", writes " + describe_jdbc_sink().target_of(config, "Topic") + " or " +
         cdc_sink_class().description.target_of(config, "Topic");
}

class Story {
 public:
  explicit Story(sim::Node& node) : node_(node), own_(session()), other_(session()) {}

  std::string run(const std::string& command, const std::string& rest) {
    node_.sleep_for(10ms);
    if (command == "sql" || command == "other")
      return joined(testing::rows(command == "sql" ? own_ : other_, rest), "; ") + ".";
    if (command == "describe") return described(settings_of(rest));
    if (command == "sink" || command == "debezium") {
      testing::Sink sink(node_);
      CdcSinkTask debezium(sink.context);
      SinkTask& task = command == "sink" ? static_cast<SinkTask&>(sink.task) : debezium;
      auto status = task.start(settings_of(rest));
      if (status) status = task.put(testing::at_sink(records_));
      return status ? "written" : status.error().message;
    }
    if (command == "record") {
      const auto read = JsonConverter().to_connect(rest).value();
      records_.emplace_back().topic = "cdc.public.T";
      records_.back().value_schema = read.schema;
      records_.back().value = read.value;
      return {};
    }
    if (command != "poll") records_.clear();
    if (command == "clear") return {};
    if (command == "source") {
      source_ = std::make_unique<testing::Source>(node_);
      if (auto started = source_->task.start(settings_of(rest)); !started)
        return started.error().message;
    }
    return poll();
  }

 private:
  database::DatabaseClient session() {
    node_.sleep_for(2s);
    return database::DatabaseClient::connect(
               node_, {.address = {"database-1", 3306}, .user = "postgres", .database = "shop"})
        .value();
  }

  std::string poll() {
    const auto polled = source_->task.poll();
    if (!polled) return polled.error().message;
    std::string text = std::to_string(polled->size()) + " records";
    for (const auto& record : *polled) {
      text += " " + record.topic + " " + to_json_text(record.source_partition) +
              to_json_text(record.source_offset) +
              JsonConverter().from_connect(record.value_schema, record.value).value().value_or("");
      records_.push_back(record);
    }
    return text;
  }

  sim::Node& node_;
  database::DatabaseClient own_;
  database::DatabaseClient other_;
  std::unique_ptr<testing::Source> source_;
  std::vector<SourceRecord> records_;
};

// PG-JDBC-1, PG-JDBC-2, PG-JDBC-3, PG-JDBC-4
TEST(JdbcOnPostgres, FollowsTheStories) {
  sim::Simulation simulation;
  // At the address that testing::World resolves.
  simulation.add_node("database-1", [](sim::Node& node) {
    postgres::run_postgres(node, {.port = 3306, .databases = {{"shop", ""}}});
  });
  int checks = 0;
  sim::testing::run_program(simulation, [&](sim::Node& node) {
    Story story(node);
    std::ifstream file(LOGQUAKE_SOURCE_DIR + "/models/connect/testdata/postgres-jdbc.txt");
    std::string output;
    int number = 0;
    for (std::string line; std::getline(file, line);) {
      ++number;
      if (line.empty() || line.starts_with('#')) continue;
      const auto command = line.substr(0, line.find(' '));
      const auto rest = line.substr(std::min(command.size() + 1, line.size()));
      if (command == "+" || command == "!") {
        EXPECT_EQ(output.find(rest) != std::string::npos, command == "+")
            << "line " << number << ": " << output;
        ++checks;
      } else {
        output = story.run(command, rest);
      }
    }
  });
  EXPECT_GT(checks, 50);
}

}  // namespace
}  // namespace logquake::connect::postgres_stories_test
