#include <gtest/gtest.h>

#include "models/connect/jdbc/jdbc_login.h"
#include "models/connect/plugins/connector_request.h"

namespace logquake::connect::connector_check_test {
namespace {

constexpr std::string_view as_put = R"({
  "connector.class": "JdbcSink", "topics": "t", "auto.create": "true", "tasks.max": "2",
  "connection.url": "jdbc:mysql://localhost:3306/copy?user=root&password=p"})";

std::string problems_in(std::string_view text, std::string_view name = {}) {
  std::string out;
  for (const auto& problem : check_connector(text, nullptr, "g", name))
    out += (problem.is_warning ? "warning " : "") + to_string(problem) + "\n";
  return out;
}

TEST(ConnectorCheck, TellsAllMistakesWithTheirLines) {
  EXPECT_EQ(
      problems_in(R"({"name": "s", "config": {
  "connector.class": "JdbcSink",
  "topics": "t", "auto.crate": "true",
  "batch.size": "many",
  "connection.url": "jdbc:mysql://db/d?useSSL=false&sessionVariables=a=1",
  "insert.mode": "Upsert"}})"),
      "$.config['insert.mode'] (line 6, column 3): Invalid value Upsert for configuration "
      "insert.mode: Invalid enumerator; expected one of insert, upsert, update\n"
      "$.config['batch.size'] (line 4, column 3): Invalid value many for configuration "
      "batch.size: Not a number of type INT; expected at least 0\n"
      "warning $.config['pk.mode']: Write in UPSERT mode requires key field names to be known, "
      "check the primary key configuration; expected kafka, record_key or record_value\n"
      "$.config['connection.url'] (line 5, column 3): Invalid value sessionVariables=a=1 for "
      "configuration connection.url: Not modelled by this simulation: a session has the "
      "server's own variables here; expected a connection without sessionVariables\n"
      "warning $.config['connection.url'] (line 5, column 3): useSSL=false has no effect here: "
      "connections are not encrypted here\n"
      "warning $.config['auto.crate'] (line 3, column 18): The configuration 'auto.crate' was "
      "supplied but isn't a known config; did you mean \"auto.create\"?\n");
}

// What converters, clients and the driver read has names of its own.
TEST(ConnectorCheck, NamesMisspeltKeysOfOthersToo) {
  const std::string good = R"({"name": "s", "config": {"connector.class": "JdbcSink",
    "topics": "t", "connection.url": "jdbc:mysql://db/d", )";
  const auto misspelt = [&good](const std::string& settings) {
    return problems_in(good + settings + "}}");
  };

  EXPECT_NE(
      misspelt(R"("value.converter": "JsonConverter", "value.converter.schema.enable": false)")
          .find(R"(did you mean "value.converter.schemas.enable"?)"),
      std::string::npos);
  EXPECT_NE(misspelt(R"("consumer.override.max.pol.records": 5)").find("max.poll.records"),
            std::string::npos);
  EXPECT_NE(misspelt(R"("connection.attemps": 5)").find(R"(did you mean "attempts"?)"),
            std::string::npos);
  EXPECT_NE(misspelt(R"("value.converter.schemas.enable": false)")
                .find("the worker's converter counts where there is no value.converter"),
            std::string::npos);
  EXPECT_EQ(
      misspelt(R"("value.converter": "JsonConverter", "value.converter.schemas.enable": true)"),
      "");
}

TEST(ConnectorCheck, NamesTheLinesOfAPropertiesFile) {
  EXPECT_EQ(problems_in("name=s\nconnector.class=JdbcSink\n\ntopics=t\ntasks.max=0\n"
                        "connection.url=jdbc:mysql://db/d\n"),
            "tasks.max (line 5, column 1): Invalid value 0 for configuration tasks.max: Value must "
            "be at least 1; expected at least 1\n");
  EXPECT_EQ(problems_in("connector.class=JdbcSink\ntopics=t\nconnection.url=jdbc:mysql://db/d\n"),
            "name: found nothing; expected the connector's name\n");
}

TEST(ConnectorCheck, TakesAPutsNameFromOutside) {
  EXPECT_EQ(problems_in(as_put, "s"), "");
  EXPECT_EQ(problems_in(as_put), "$.name: found nothing; expected the connector's name\n");
}

TEST(ConnectorLogins, AreThoseOfTheUrlFirst) {
  const auto login = connector_login({{"connection.url", "jdbc:mysql://db:1/d?user=a"},
                                      {"connection.user", "b"},
                                      {"connection.password", "p"}});

  ASSERT_TRUE(login.has_value());
  EXPECT_EQ(login->host_and_port, "db:1");
  EXPECT_EQ(login->database, "d");
  EXPECT_EQ(login->user, "a");
  EXPECT_EQ(login->password, "p");
  EXPECT_FALSE(connector_login({}).has_value());
}

TEST(ConnectorLogins, AreTrimmedAsTheConnectorTrimsThem) {
  const auto login = connector_login({{"connection.url", " jdbc:mysql://db/d "},
                                      {"connection.user", "b "},
                                      {"connection.password", " p"}})
                         .value();

  EXPECT_EQ(login.database + login.user + login.password, "dbp");
}

TEST(ConnectorCheck, RepeatsNoPassword) {
  for (const std::string rest :
       {"database.password=hunter2",
        "connector.class=JdbcSink\nconnection.url=mysql://u:hunter2@db/d",
        "connector.class=JdbcSink\nconnection.url=jdbc:mysql://u:hunter2@db/d",
        "connector.class=JdbcSink\nconnection.url=jdbc:x://db/d?password=hunter2"}) {
    const auto said = problems_in("name=s\ntopics=t\n" + rest);
    EXPECT_TRUE(!said.empty() && said.find("hunter2") == std::string::npos) << said;
  }
}

TEST(ConnectorCheck, ReadsJsonInAMarkdownFence) {
  EXPECT_EQ(problems_in("```json\n" + std::string(as_put) + "\n```\n", "s"), "");
}

}  // namespace
}  // namespace logquake::connect::connector_check_test
