// The answers to configurations, against those of the real worker.
#include "models/connect/plugins/connector_validation.h"

#include <gtest/gtest.h>

#include <fstream>
#include <sstream>

#include "models/connect/jdbc/jdbc_parameters.h"
#include "models/connect/plugins/plugin_registry.h"

namespace logquake::connect::connector_validation_test {
namespace {

constexpr std::string_view list_begin = "error(s):\n";
constexpr std::string_view list_end = "\nYou can also find";

Properties good(const std::string& type) {
  Properties config{{"name", "probe"},
                    {"connection.url", "jdbc:mysql://localhost:3306/shop"},
                    {"connection.user", "root"},
                    {"connection.password", "p"}};
  if (type == "sink") {
    config["connector.class"] = "io.confluent.connect.jdbc.JdbcSinkConnector";
    config["topics"] = "x-users";
  } else {
    config["connector.class"] = "io.confluent.connect.jdbc.JdbcSourceConnector";
    config["mode"] = "incrementing";
    config["topic.prefix"] = "x-";
  }
  return config;
}

/// "source mode=xyz -topic.prefix" as a configuration.
Properties changed(const std::string& directive) {
  std::istringstream words(directive);
  std::string type;
  words >> type;
  Properties config = good(type);
  for (std::string word; words >> word;) {
    const auto equals = word.find('=');
    if (word.starts_with('-')) {
      config.erase(word.substr(1));
    } else {
      config[word.substr(0, equals)] = word.substr(equals + 1);
    }
  }
  return config;
}

TEST(ConnectorValidation, AnswersAsTheRealWorkerDid) {
  std::ifstream file(LOGQUAKE_SOURCE_DIR + "/models/connect/testdata/creations.txt");
  std::string directive;
  int cases = 0;
  while (std::getline(file, directive)) {
    if (directive.empty() || directive.starts_with('#')) continue;
    std::string real;
    for (std::string line; std::getline(file, line) && !line.empty();)
      real += (real.empty() ? "" : "\n") + line;
    ++cases;
    const Properties config = changed(directive);
    const auto plugin = find_connector_plugin(config.at("connector.class")).value();
    auto problems = validate_connector(plugin, config, "connect-cluster");
    // What is right there and not modelled here is another matter.
    std::erase_if(problems, [](const ConfigProblem& problem) { return problem.is_limit; });

    const auto refusal = refusal_of(plugin, problems);

    std::string answer = "201";
    if (refusal && refusal->code == ErrorCode::internal) answer = "500 " + refusal->message;
    if (refusal && refusal->code == ErrorCode::bad_request) {
      const std::string& text = refusal->message;
      const auto begin = text.find(list_begin) + list_begin.size();
      answer = "400 " + text.substr(begin, text.find(list_end) - begin);
    }
    EXPECT_EQ(answer, real) << directive;
  }
  EXPECT_GT(cases, 40);
}

TEST(ConnectorValidation, RefusesByNameWhatIsNotModelled) {
  for (const auto* directive :
       {"source db.timezone=Asia/Thimphu", "source quote.sql.identifiers=never",
        "source transaction.isolation.mode=READ_COMMITTED",
        "source connection.url=jdbc:mysql://localhost/shop?sessionVariables=a=1",
        "source connection.nullCatalogMeansCurrent=false", "source offsets.storage.topic=own",
        "source timestamp.granularity=nanos_long"}) {
    const Properties config = changed(directive);
    const auto plugin = find_connector_plugin(config.at("connector.class")).value();

    const auto problems = validate_connector(plugin, config, "connect-cluster");

    ASSERT_EQ(problems.size(), 1U) << directive;
    EXPECT_TRUE(problems.front().is_limit) << directive;
    const auto refusal = refusal_of(plugin, problems);
    ASSERT_TRUE(refusal.has_value()) << directive;
    EXPECT_NE(refusal->message.find("ot modelled"), std::string::npos) << refusal->message;
  }
}

TEST(ConnectorValidation, SaysWhatTheTasksWouldFailOf) {
  for (const auto* directive :
       {"source mode=timestamp", "source topic.creation.default.partitions=3",
        "sink insert.mode=upsert", "sink pk.mode=kafka pk.fields=a",
        "source table.whitelist=a table.blacklist=b",
        "source value.converter=JsonConverter value.converter.schemas.enable=yes",
        "sink consumer.override.auto.offset.reset=newest"}) {
    const Properties config = changed(directive);
    const auto plugin = find_connector_plugin(config.at("connector.class")).value();

    const auto problems = validate_connector(plugin, config, "connect-cluster");

    ASSERT_EQ(problems.size(), 1U) << directive;
    EXPECT_TRUE(problems.front().is_late) << directive;
    EXPECT_FALSE(refusal_of(plugin, problems).has_value()) << directive;
  }
}

TEST(ConnectorValidation, HasNoLimitThatTheDocumentationLeavesOut) {
  std::ifstream file(LOGQUAKE_SOURCE_DIR + "/docs/supported.md");
  std::ostringstream page;
  page << file.rdbuf();
  std::vector<std::string> limited = refused_parameters();
  for (const ConnectorPlugin& plugin : connector_plugins()) {
    const ConfigDefinition definition = definition_of(plugin);
    for (const ConfigKey& key : definition.keys()) {
      if (!key.limits.empty()) limited.push_back(key.name);
    }
  }

  EXPECT_GT(limited.size(), 20U);
  for (const std::string& name : limited)
    EXPECT_NE(page.str().find("`" + name), std::string::npos) << name;
}

TEST(ConnectorValidation, NamesWhatHasNoEffect) {
  const Properties config = changed(
      "source connection.url=jdbc:mysql://h/d?useSSL=false&user=root connection.autoReconnect=true "
      "header.converter=x");
  const auto plugin = find_connector_plugin(config.at("connector.class")).value();

  std::vector<std::string> named;
  for (const auto& idle : idle_settings(plugin, config))
    named.push_back(idle.key + ": " + idle.setting);

  EXPECT_EQ(named, (std::vector<std::string>{"connection.url: useSSL=false",
                                             "connection.autoReconnect: autoReconnect=true",
                                             "header.converter: header.converter"}));
}

}  // namespace
}  // namespace logquake::connect::connector_validation_test
