// The playground's protocol with the real kits: what a page does replays natively, and a link is harmless.
#include "commands/play/playground.h"

#include <gtest/gtest.h>

#include <fstream>
#include <nlohmann/json.hpp>
#include <sstream>

#include "harness/run/runner.h"
#include "reports/html/deflate.h"
#include "scenarios/kits/services_kit.h"
#include "scenarios/platform/kafka_kit.h"
#include "scenarios/zookeeper/zookeeper_kit.h"
#include "sim/base/base64.h"
#include "sim/base/format.h"
#include "sim/testing/scratch_folder.h"

namespace logquake::scenario::playground_test {
namespace {

using Json = nlohmann::json;
using Texts = std::vector<std::string>;
using ::testing::IsSubstring;

std::string preset(const std::string& name) {
  std::ostringstream text;
  text << std::ifstream(
              format("{}/reports/page/src/play/presets/{}.toml", LOGQUAKE_SOURCE_DIR, name))
              .rdbuf();
  return text.str();
}

/// Returns what the page shows at that instant, without the verdict and its measures.
Json picture_at(const Json& reply, std::int64_t at_ns) {
  auto picture = Json::object();
  for (const auto& frame : reply["facts"]) {
    if (!frame.contains("changes") || frame["at_ns"] > at_ns) continue;
    for (const auto* section : {"nodes", "wires", "partitions", "groups", "cards"}) {
      const auto entries = frame["changes"].value(section, Json::object());
      for (const auto& [name, entry] : entries.items()) picture[section][name] = entry;
    }
  }
  return picture;
}

class Play : public ::testing::Test {
 protected:
  Play() {
    catalog_.add(kafka_kit()).add(zookeeper_kit()).add(services_kit());
    catalog_.add_lessons(LOGQUAKE_SOURCE_DIR + "/scenarios/lessons");
  }

  Json call(const std::string& name, Json request = Json::object()) {
    request["call"] = name;
    return Json::parse(playground_.reply_to(request.dump()));
  }
  Json start(const std::string& toml, const Texts& steps = {}, const Texts& sets = {}) {
    return call("start", {{"toml", toml}, {"seed", "1"}, {"steps", steps}, {"set", sets}});
  }
  Json work(Duration length) { return call("work", {{"ns", length.count()}}); }

  static std::string english(const Json& text) { return text.is_array() ? text.at(0) : text; }

  /// What the console prints for it.
  std::string typed(const std::string& step, Duration wait = 8s) {
    std::string printed;
    for (const auto& frame : {call("step", {{"words", step}}), work(wait)}) {
      for (const auto& refusal : frame["refusals"]) printed += english(refusal);
      for (const auto& fact : frame["facts"]) {
        if (fact.value("kind", "") == "workload.command-ran")
          printed += fact["fields"]["printed"].get<std::string>();
      }
    }
    return printed;
  }
  std::string shell(const std::string& text) {
    return typed("shell operator-1 within=0s: " + text);
  }
  std::string sql(const std::string& text) { return typed("query database-1 within=0s: " + text); }

  std::string refusal_of(const SharedRun& run) {
    const auto scenario = scenario_of(run, catalog_);
    return scenario ? "" : scenario.error().message.text();
  }

  Catalog catalog_;
  Playground playground_{catalog_};
};

TEST_F(Play, FramesOfAnyLengthGiveTheRunOfTheLink) {
  start(preset("replication"));
  for (const auto length : {40ms, 1ms, 959ms, 3000ms}) work(length);
  call("step", {{"words", "isolate leader-of:orders-0"}});
  call("verdict");
  shell("kafka-topics.sh --bootstrap-server localhost:9092 --list");
  EXPECT_EQ(work(7s)["steps"].size(), 4U);
  call("finish");

  const auto shared =
      parse_run_link("https://example.org/" + call("link")["link"].get<std::string>());
  ASSERT_TRUE(shared);
  const auto replayed = run(scenario_of(*shared, catalog_).value(), {.seed = shared->seed}).report;
  EXPECT_EQ(call("verdict")["fingerprint"], report::hex(replayed.fingerprint));
}

TEST_F(Play, TimeIsDraggedBackIntoAStep) {
  const auto whole = start(preset("replication"), {"work 3s", "kill broker-1", "work 3s", "heal"});
  const auto until = whole["began_ns"].get<std::int64_t>() + Duration(4s).count();

  const auto earlier = call("start", {{"toml", preset("replication")},
                                      {"seed", "1"},
                                      {"steps", whole["steps"]},
                                      {"until_ns", until}});

  EXPECT_EQ(earlier["steps"], Json({"work 3s", "kill broker-1", "work 1s"}));
  EXPECT_EQ(earlier["now_ns"], until);
  EXPECT_EQ(picture_at(earlier, until), picture_at(whole, until));
}

TEST_F(Play, RefusesCommandsAndSettingsInKorean) {
  const auto korean = [](const Json& text) { return text.at(1).get<std::string>(); };
  const auto refusal = [&](const std::string& command) {
    return korean(call("step", {{"words", "shell operator-1: " + command}})["refusals"].at(0));
  };
  const auto kraft = preset("kraft");

  EXPECT_PRED_FORMAT2(IsSubstring, "알 수 없는 키입니다. \"brokers\"",
                      korean(start(kraft, {}, {"cluster.brokerz=3"})["error"]));
  EXPECT_PRED_FORMAT2(IsSubstring, "정수",
                      korean(start(kraft, {}, {"cluster.brokers=many"})["error"]));
  EXPECT_PRED_FORMAT2(IsSubstring, "TOML이 아닙니다", korean(start("[cluster")["error"]));
  start(kraft);
  EXPECT_PRED_FORMAT2(IsSubstring, "kafka-topicz 도구가 없습니다",
                      refusal("kafka-topicz.sh --list"));
  EXPECT_PRED_FORMAT2(IsSubstring, "따옴표", refusal("kafka-topics.sh --topic 'a"));
}

TEST_F(Play, AStepThatAChangedSettingRulesOutIsReported) {
  const auto frame =
      start(preset("kraft"), {"kill controller-3", "work 1s"}, {"cluster.controllers=2"});

  EXPECT_EQ(frame["steps"], Json({"work 1s"}));
  EXPECT_PRED_FORMAT2(IsSubstring, "controller-3", english(frame["refusals"].at(0)));
}

TEST_F(Play, ReportsTheEndOfANetworkFault) {
  const auto frame = start(preset("replication"), {"cut broker-1 broker-2 for=2s", "work 5s"});

  const auto is_cut_after = [&frame](Duration time) {
    return picture_at(frame, frame["began_ns"].get<std::int64_t>() +
                                 time.count())["wires"]["broker-1 broker-2"]["is_cut"];
  };
  EXPECT_EQ(is_cut_after(1900ms), true);
  EXPECT_EQ(is_cut_after(2100ms), false);
}

TEST_F(Play, HealsOneLinkOfAnIsolatedNode) {
  const auto frame =
      start(preset("replication"), {"isolate broker-1", "heal-link broker-2 broker-1"});

  const auto wires = picture_at(frame, frame["now_ns"])["wires"];
  EXPECT_EQ(wires["broker-1 broker-2"]["is_cut"], false);
  EXPECT_EQ(wires["broker-1 broker-3"]["is_cut"], true);
}

TEST_F(Play, RepeatsFaultsByRoleInAnEnsembleOfAnotherSize) {
  const auto leader = [this] {
    const auto quorum = call("state")["quorum"];
    for (const auto& [node, member] : quorum.items()) {
      if (member["role"] == "leader") return node;
    }
    return std::string();
  };
  const auto ensemble = preset("replication") + "\n";
  start(ensemble, {"work 1s"},
        {"cluster.controllers=5", "cluster.version=3.7", "cluster.quorum=kraft"});
  const auto first = leader();
  const auto played = call("step", {{"words", "kill " + first}});
  start(ensemble, {"work 1s"}, {"cluster.controllers=2"});
  const auto second = leader();
  ASSERT_NE(first, second);

  const auto repeated = call("start", {{"toml", ensemble},
                                       {"seed", "1"},
                                       {"set", {"cluster.controllers=2"}},
                                       {"steps", played["steps"]},
                                       {"roles", played["roles"]}});

  EXPECT_EQ(repeated["steps"], Json({"work 1s", "kill " + second}));
}

TEST_F(Play, AFilmChangesNoLessonAndMarksWhatItsLedgerCounts) {
  const auto lessons = call("lessons")["lessons"];
  std::int64_t all_lost = 0;
  for (const auto& lesson : lessons) {
    auto filmed = call("lesson_run", {{"name", lesson["name"]}, {"facts", true}});
    EXPECT_EQ(filmed["verdict"], call("lesson_run", {{"name", lesson["name"]}})["verdict"])
        << lesson["name"];

    std::int64_t lost = 0;
    for (const auto& partition :
         picture_at(filmed, filmed["now_ns"]).value("partitions", Json::object()))
      lost += partition.is_null() ? 0 : partition["lost"].get<std::int64_t>();
    all_lost += lost;
    for (const auto& flow : filmed["verdict"]["flows"])
      lost -= flow["from"] == "producers" ? flow["lost"].get<std::int64_t>() : 0;
    EXPECT_EQ(lost, 0) << lesson["name"];
  }
  EXPECT_GT(all_lost, 0);
}

TEST_F(Play, OnlyACorrectedConnectorsFailureIsExplained) {
  for (const bool is_corrected : {true, false}) {
    const auto configure = [this](std::string_view password) {
      shell(format(
          R"(curl -X PUT localhost:8083/connectors/sink/config -H "Content-Type: application/json" -d '{{)"
          R"("connector.class":"io.confluent.connect.jdbc.JdbcSinkConnector","auto.create":"true","topics":"my_users",)"
          R"("connection.url":"jdbc:mysql://localhost:3306/test","connection.user":"root","connection.password":"{}"}}')",
          password));
    };
    start(preset("empty"));
    sql("create table users(id int auto_increment primary key); insert into users values (1)");
    shell(
        R"(curl -X PUT localhost:8083/connectors/source/config -H "Content-Type: application/json" -d '{)"
        R"("connector.class":"io.confluent.connect.jdbc.JdbcSourceConnector","mode":"incrementing","topic.prefix":"my_",)"
        R"("incrementing.column.name":"id","table.whitelist":"users","connection.url":"jdbc:mysql://localhost:3306/test",)"
        R"("connection.user":"root","connection.password":"test1357"}')");
    configure("wrong");
    work(40s);
    configure(is_corrected ? "test1357" : "wrong");
    work(10s);
    call("finish");

    EXPECT_EQ(call("verdict")["name"], is_corrected ? "passed" : "violated");
  }
}

TEST_F(Play, ASolutionMayRemoveANotice) {
  const auto solved = call(
      "lesson_run", {{"name", "37"}, {"set", {"connector.0.json/heartbeat.interval.ms=5000"}}});

  EXPECT_FALSE(solved.contains("error")) << solved["error"];
}

TEST_F(Play, AJdbcTutorialWorksOnTheEmptyPlatform) {
  const auto post = [this](const std::string& name, const std::string& password,
                           const std::string& rest) {
    return shell(format(
        R"(curl -X POST localhost:8083/connectors -H "Content-Type: application/json" -d '{{"name":"{}","config":{{)"
        R"("connection.url":"jdbc:mysql://localhost:3306/mydb","connection.user":"root","connection.password":"{}",{}}}}}')",
        name, password, rest));
  };
  const std::string source =
      R"("connector.class":"io.confluent.connect.jdbc.JdbcSourceConnector","mode":"incrementing",)"
      R"("incrementing.column.name":"id","table.whitelist":"users","topic.prefix":"my_topic_")";
  start(preset("empty"));

  EXPECT_EQ(sql("create database mydb; use mydb"),
            "Query OK, 1 row affected\nQuery OK, 0 rows affected\n");
  EXPECT_EQ(sql("select * from users"), "ERROR 1146 (42S02): Table 'mydb.users' doesn't exist\n");
  sql("create table users(id int auto_increment primary key, name varchar(20), age int)");
  post("source", "test1357", source);
  post(
      "sink", "test1357",
      R"("connector.class":"io.confluent.connect.jdbc.JdbcSinkConnector","auto.create":"true","topics":"my_topic_users")");
  EXPECT_EQ(sql("insert into users(name) values ('Ann')"), "Query OK, 1 row affected\n");

  EXPECT_EQ(sql("select name, id, age from my_topic_users"),
            "+------+----+------+\n| name | id | age  |\n+------+----+------+\n"
            "| Ann  | 1  | NULL |\n+------+----+------+\n1 row in set\n");
  EXPECT_PRED_FORMAT2(
      IsSubstring, "my_topic_users\n",
      shell(R"(.\bin\windows\kafka-topics.bat --bootstrap-server localhost:9092 --list)"));
  EXPECT_PRED_FORMAT2(IsSubstring, "already running",
                      shell("bin/kafka-server-start.sh config/server.properties"));
  EXPECT_PRED_FORMAT2(IsSubstring, "kafka-topicz", shell("kafka-topicz.sh --list"));
  call("finish");
  EXPECT_EQ(call("verdict")["name"], "passed");

  start(preset("empty"));
  post("wrong", "guessed", source);
  work(30s);  // it tries three times
  EXPECT_PRED_FORMAT2(IsSubstring, "Access denied",
                      shell("curl localhost:8083/connectors/wrong/status"));
}

TEST_F(Play, ALinkStartsNoProgramAndReadsNoFile) {
  const sim::testing::ScratchFolder folder("link");
  const auto file = folder / "schema.sql";
  std::ofstream(file) << "create table read_from_the_file(id int);";
  const std::string database = "[[database]]\nname = \"shop\"\n";
  const std::string program = R"(program=[{ name = "p", command = ["/bin/true"] }])";

  for (const auto& run : std::vector<SharedRun>{{.toml = program},
                                                {.toml = database, .sets = {program}},
                                                {.toml = database + "runtime = \"real\""},
                                                {.toml = "cluster.runtime = \"real\""},
                                                {.toml = "effects = \"e.toml\""}})
    EXPECT_PRED_FORMAT2(IsSubstring, "starts no program and reads no file", refusal_of(run));
  for (const auto* key : {"sql", "sql_file"}) {
    const auto frame = start(database, {"work 1s"}, {format("database.0.{}={}", key, file)});
    EXPECT_EQ(frame.dump().find("read_from_the_file"), std::string::npos) << key;
  }
  const auto lesson =
      call("lesson_run", {{"name", "17"}, {"set", {"database.1.sql=" + file}}, {"facts", true}});
  EXPECT_EQ(lesson.dump().find("read_from_the_file"), std::string::npos);
  EXPECT_TRUE(call("fingerprint", {{"name", file}}).contains("error"));
}

TEST_F(Play, ALinkBeyondItsLimitsIsRefused) {
  const auto refusal = [](const std::string& link) {
    return parse_run_link(link).error().message.text();
  };
  const auto link_of = [](const std::string& json) {
    return "#run=" + to_base64(to_bytes(report::deflated(json)));
  };
  const SharedRun run{"0.5.0", "name = \"한글\"", {"a=b"}, UINT64_MAX, {"work 1s"}};
  const auto link = run_link(run).value();

  EXPECT_EQ(parse_run_link(link).value(), run);
  EXPECT_PRED_FORMAT2(IsSubstring, "cut off", refusal(link.substr(0, link.size() - 9)));
  EXPECT_PRED_FORMAT2(IsSubstring, "cut off", refusal("#run=<script>"));
  EXPECT_PRED_FORMAT2(IsSubstring, "longer than",
                      refusal("#run=" + std::string(longest_link + 1, 'A')));
  EXPECT_PRED_FORMAT2(IsSubstring, "holds more than", refusal(link_of(std::string(10 << 20, ' '))));
  EXPECT_PRED_FORMAT2(IsSubstring, "128 levels", refusal(link_of(std::string(100'000, '['))));
  EXPECT_FALSE(run_link({.steps = Texts(most_link_steps + 1, "heal")}));
  EXPECT_PRED_FORMAT2(IsSubstring, "longer than 60 minutes",
                      refusal_of({.toml = preset("replication"), .steps = {"work 24h"}}));
}

TEST_F(Play, ALessonTakesOnlyItsOwnSettingsAndShowsWhatAFixCosts) {
  const auto fields = call("lesson", {{"name", "7"}})["fields"];
  ASSERT_EQ(fields.size(), 1U);
  EXPECT_EQ(fields[0]["path"], "workload.0.properties/acks");
  EXPECT_EQ(fields[0]["name"], "acks");
  EXPECT_EQ(fields[0]["owner"][0], "producer of orders");
  EXPECT_EQ(fields[0]["value"], "1");
  EXPECT_PRED_FORMAT2(
      IsSubstring, "does not let you change",
      english(call("lesson_run", {{"name", "7"}, {"set", {"workload.0.every=1h"}}})["error"]));

  const auto fixed =
      call("lesson_run", {{"name", "7"}, {"set", {"workload.0.properties/acks=all"}}});

  EXPECT_EQ(fixed["verdict"]["name"], "passed");
  const auto& prices = fixed["prices"];
  EXPECT_TRUE(std::ranges::any_of(prices, [](const Json& price) {
    return price["measure"] == "median write latency" && price["after_ns"] > price["before_ns"];
  })) << prices;
}

}  // namespace
}  // namespace logquake::scenario::playground_test
