// What people's tables and settings may look like: none of it is a broken promise, whatever of a
// row the types on the way cannot carry.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <string>

#include "harness/document/document.h"
#include "harness/run/runner.h"
#include "harness/scenario/scenario.h"
#include "scenarios/platform/kafka_kit.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

struct PipelineSettings {
  std::string name;
  std::string columns = "name varchar(20)";  // of the source, beside its id
  std::string values = "'a'";                // of each row
  std::string id = "int auto_increment primary key";
  std::string target;  // CREATE TABLE of the copy; empty: the sink makes it
  std::string source;  // more settings of the source connector
  std::string sink;    // and of the sink connector
  std::string mode = "incrementing";
  std::string update{};        // of the row of each round, half a second after it came
  std::set<std::string> told;  // clauses of what surprises but is allowed
};

std::string text_of(const PipelineSettings& pipeline) {
  return format(R"toml(length = "15s"
settle = "60s"
[cluster]
[[database]]
name = "src"
sql = '''
create table t(id {}, {});
'''
[[database]]
name = "copy"
sql = '''
{}
'''
[connect]
[[connector]]
json = '''
{{"name": "source", "config": {{"connector.class": "io.confluent.connect.jdbc.JdbcSourceConnector",
 "connection.url": "jdbc:mysql://localhost:3306/src", "connection.user": "root",
 "connection.password": "test1357", "mode": "{}", "table.whitelist": "t", "topic.prefix": "x_"{}}}}}
'''
[[connector]]
json = '''
{{"name": "sink", "config": {{"connector.class": "io.confluent.connect.jdbc.JdbcSinkConnector",
 "connection.url": "jdbc:mysql://localhost:3306/copy", "connection.user": "root",
 "connection.password": "test1357", "topics": "x_t"{}{}}}}}
'''
[[workload]]
type = "sql"
database = "src"
every = "500ms"
count = 5
think = "400ms"
statements = ["insert into t values (default, {})", "{}"]
[[expect]]
checker = "rows-converge"
from = "src.t"
to = "copy.x_t"
)toml",
                pipeline.id, pipeline.columns, pipeline.target, pipeline.mode, pipeline.source,
                pipeline.target.empty() ? ", \"auto.create\": \"true\"" : "", pipeline.sink,
                pipeline.values,
                pipeline.update.empty() ? "select count(*) from t" : pipeline.update);
}

class Settings : public ::testing::TestWithParam<PipelineSettings> {};

TEST_P(Settings, AreNoBrokenPromise) {
  Catalog catalog;
  catalog.add(kafka_kit());
  Problems problems("settings.toml");
  auto document = parse_document(text_of(GetParam()), problems);
  ASSERT_TRUE(document.has_value()) << problems.to_text();
  const auto scenario = read_scenario(std::move(*document), "./settings.toml", catalog,
                                      {.sets = {"expect.+.allow=jdbc.unseen-update"}}, problems);
  ASSERT_TRUE(scenario.has_value()) << problems.to_text();

  const auto report = run(*scenario, {.seed = 1}).report;

  EXPECT_EQ(report.verdict, report::Verdict::passed) << report.stop;
  for (const auto& broken : report.violations)
    ADD_FAILURE() << broken.clause << ": " << broken.message;
  std::set<std::string> told;
  for (const auto& anomaly : report.anomalies) told.insert(anomaly.clause);
  EXPECT_EQ(told, GetParam().told);
}

const std::string upsert =
    R"(, "insert.mode": "upsert", "pk.mode": "record_value", "pk.fields": "id")";

INSTANTIATE_TEST_SUITE_P(
    Kafka, Settings,
    ::testing::Values(
        PipelineSettings{.name = "Plain"},
        PipelineSettings{.name = "Moments",
                         .columns = "a datetime(6), b time(6), c timestamp(3) null, d date",
                         .values = "'2020-03-06 02:18:04.496218', '10:11:12.345678', "
                                   "'2020-03-06 02:18:04.5', '2020-02-29'",
                         .told = {"C-JSI-63"}},
        PipelineSettings{
            .name = "Numbers",
            .columns = "a decimal(20,5), b double, c bigint, d tinyint(1), e smallint unsigned",
            .values = "'12345.60000', 0.1, -9000000000, true, 65535"},
        PipelineSettings{.name = "Floats", .columns = "f float, g float", .values = "{n}.14, 1e-5"},
        PipelineSettings{
            .name = "FloatKeys",
            .columns = "f float not null",
            .values = "{n}.14",
            .sink = R"(, "insert.mode": "upsert", "pk.mode": "record_value", "pk.fields": "f")"},
        PipelineSettings{.name = "Updates",
                         .source = R"(, "poll.interval.ms": "100")",
                         .update = "update t set name = 'b' where id = {n}",
                         .told = {"C-JSO-70"}},
        PipelineSettings{
            .name = "UpdatesByTheirStamps",
            .columns =
                "name varchar(20), changed timestamp(3) not null default current_timestamp(3) on "
                "update current_timestamp(3)",
            .values = "'a', default",
            .source = R"(, "timestamp.column.name": "changed")",
            .sink = upsert,
            .mode = "timestamp+incrementing",
            .update = "update t set name = 'b' where id = {n}"},
        PipelineSettings{.name = "Texts",
                         .columns = "a char(5), b text, c varbinary(5), d varchar(9)",
                         .values = "'ab', 'x;y=z,}', 'ab', null"},
        PipelineSettings{.name = "UnsignedIds", .id = "bigint unsigned auto_increment primary key"},
        PipelineSettings{.name = "SomeFields", .sink = R"(, "fields.whitelist": "id")"},
        PipelineSettings{
            .name = "AColumnOfTheCopy",
            .target = "create table x_t(ID int, name varchar(20), since int default 7);"},
        PipelineSettings{.name = "Upsert", .sink = upsert},
        PipelineSettings{.name = "Bulk",
                         .source = R"(, "poll.interval.ms": "3000")",
                         .sink = upsert,
                         .mode = "bulk"},
        PipelineSettings{.name = "BulkOfCopies",
                         .source = R"(, "poll.interval.ms": "3000")",
                         .mode = "bulk",
                         .told = {"C-JSO-81"}}),
    [](const auto& tested) { return tested.param.name; });

}  // namespace
}  // namespace logquake::scenario
