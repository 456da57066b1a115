#include "models/connect/plugins/connector_text.h"

#include <gtest/gtest.h>

namespace logquake::connect::connector_text_test {
namespace {

using Form = ConnectorText::Form;

constexpr std::string_view as_post = R"({"name": "s", "config": {
  "connector.class": "JdbcSink", "topics": "t", "auto.create": true, "tasks.max": 2,
  "connection.url": "jdbc:mysql://localhost:3306/copy?user=root&password=p"}})";
constexpr std::string_view as_put = R"({
  "connector.class": "JdbcSink", "topics": "t", "auto.create": "true", "tasks.max": "2",
  "connection.url": "jdbc:mysql://localhost:3306/copy?user=root&password=p"})";
constexpr std::string_view as_properties =
    "\xEF\xBB\xBF# a standalone worker's file\r\n"
    "name=s\r\n"
    "connector.class: JdbcSink\r\n"
    "topics = \\\r\n   t\r\n"
    "auto.create true\r\n"
    "tasks.max=\\u0032\r\n"
    "connection.url=jdbc:mysql://localhost:3306/copy?user=root&password=p\r\n";

TEST(ConnectorText, IsTheSameConnectorInEachForm) {
  const auto post = read_connector_text(as_post);
  const auto put = read_connector_text(as_put, "s");
  const auto properties = read_connector_text(as_properties);

  EXPECT_EQ(post.form, Form::post);
  EXPECT_EQ(put.form, Form::put);
  EXPECT_EQ(properties.form, Form::properties);
  EXPECT_EQ(post.body, as_post);
  for (const auto& each : {post, put, properties}) {
    EXPECT_EQ(each.request.name, "s");
    EXPECT_EQ(each.request.config, (Properties{{"name", "s"},
                                               {"connector.class", "JdbcSink"},
                                               {"topics", "t"},
                                               {"auto.create", "true"},
                                               {"tasks.max", "2"},
                                               {"connection.url",
                                                "jdbc:mysql://localhost:3306/copy?user=root&"
                                                "password=p"}}));
    std::vector<ConnectorProblem> problems;
    EXPECT_EQ(read_create_request(parse_json(each.body).value(), problems).config,
              each.request.config);
    EXPECT_TRUE(problems.empty());
  }
}

std::string remarks_of(const ConnectorText& connector) {
  std::string all;
  for (const auto& problem : connector.problems)
    all += (problem.is_warning ? "warning " : "") + to_string(problem) + "\n";
  return all;
}

// As tutorials have them: to be pasted into a terminal.
TEST(ConnectorText, IsFoundInCommands) {
  const std::string json(as_post);
  const std::string put(as_put);
  std::string escaped;
  for (const char c : json) escaped += c == '"' ? "\\\"" : std::string(1, c);
  const std::vector<std::string> commands = {
      "curl -X POST -H \"Content-Type: application/json\" --data '" + json +
          "' http://localhost:8083/connectors",
      "$ curl -s -X PUT http://${HOST}:8083/connectors/s/config -d '" + put + "' | jq .",
      "echo '\n" + json + "\n' | curl -X POST -d @- http://localhost:8083/connectors",
      "# create the sink\ncurl -X POST localhost:8083/connectors -d @- <<EOF\n" + json + "\nEOF\n",
      "curl -X POST localhost:8083/connectors -d \"" + escaped + "\"",
      "POST /connectors HTTP/1.1\nHost: connect\nContent-Type: application/json\n\n" + json};

  for (const std::string& command : commands) {
    const auto connector = read_connector_text(command);

    EXPECT_EQ(remarks_of(connector), "") << command;
    EXPECT_EQ(connector.request.name, "s") << command;
    EXPECT_EQ(connector.request.config, read_connector_text(as_post).request.config) << command;
  }
  EXPECT_EQ(remarks_of(read_connector_text("curl -d @sink.json localhost:8083/connectors")),
            "$: found a command without the connector's JSON; expected the JSON itself\n");
}

TEST(ConnectorText, KnowsTheLinesWithinACommand) {
  const auto connector =
      read_connector_text("curl -d '{\"name\": \"s\",\n \"config\": {\n  \"mode\": 1}}'");

  EXPECT_EQ(connector.places.at("mode").line, 3);
  EXPECT_EQ(connector.places.at("mode").column, 3);
}

TEST(ConnectorText, MayHaveTheCommentsOfTutorials) {
  const auto connector = read_connector_text(R"(// the sink
{
  "name": "s",  // any name
  "config": {
    "topics": "a#b//c",  # both stay
    /* "pk.mode": "none",
       "pk.fields": "id", */
    "connector.class": "JdbcSink"
  }
})");

  EXPECT_EQ(remarks_of(connector),
            "warning $ (line 1, column 1): JSON has no comments: they are ignored here, but a real "
            "worker rejects them\n");
  EXPECT_EQ(connector.request.config,
            (Properties{{"name", "s"}, {"topics", "a#b//c"}, {"connector.class", "JdbcSink"}}));
  EXPECT_EQ(connector.places.at("connector.class").line, 8);
  EXPECT_TRUE(parse_json(connector.body).ok());
}

TEST(ConnectorText, SaysWhichOfTwoEqualKeysCounts) {
  const auto json = read_connector_text(
      "{\"name\": \"s\", \"config\": {\n\"topics\": \"a\",\n\"topics\": \"b\"}}");
  const auto properties = read_connector_text("name=s\ntopics=a\ntopics=b");

  EXPECT_EQ(json.request.config.at("topics"), "b");
  EXPECT_EQ(
      remarks_of(json),
      "warning $.config['topics'] (line 3, column 1): is also set in line 2; this value wins\n");
  EXPECT_EQ(properties.request.config.at("topics"), "b");
  EXPECT_EQ(remarks_of(properties),
            "warning topics (line 3, column 1): is also set in line 2; this value wins\n");
}

}  // namespace
}  // namespace logquake::connect::connector_text_test
