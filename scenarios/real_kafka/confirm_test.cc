// From a run of the models to the scenario of the real code, and the comparison of their outcomes.
#include "commands/confirm/confirm.h"

#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "commands/confirm/evidence.h"
#include "harness/run/concrete.h"
#include "harness/scenario/real_servers.h"
#include "scenarios/platform/service_runs/runs_testing.h"
#include "scenarios/real_kafka/plan/installed_code.h"
#include "scenarios/real_kafka/system.h"
#include "scenarios/real_kafka/translation.h"
#include "sim/base/text.h"

namespace logquake::scenario::confirm {
namespace {

using runs::has;

const std::string producer = R"(length = "20s"
[[topic]]
name = "orders"
[[workload]]
type = "produce"
topic = "orders"
every = "100ms"
)";

class RealScenario : public ::testing::Test {
 protected:
  RealScenario() { catalog_.add(kafka_kit()).add(services_kit()); }

  Scenario read(const std::string& text, const Overrides& overrides = {}) {
    Problems problems("test.toml");
    auto scenario = read_scenario(parse_document(text, problems).value(), "./test.toml", catalog_,
                                  overrides, problems);
    EXPECT_TRUE(scenario) << problems.to_text();
    return std::move(scenario).value();
  }

  RealTranslation translated(const std::string& text, const Overrides& overrides = {}) {
    const auto scenario = read(text, overrides);
    auto result = real::translate(*concrete(scenario, catalog_, 1, strategy_for(scenario, 1)), 1,
                                  {"/nowhere", "4.3.1", "Debezium"});
    Problems problems("real.toml");
    if (result.obstacle.empty()) {
      EXPECT_TRUE(read_scenario(result.document, "./real.toml", catalog_, {}, problems))
          << problems.to_text();
    }
    return result;
  }

  Catalog catalog_;
};

TEST_F(RealScenario, RefusesRealBrokersWithZooKeeperAndAnUnknownBroker) {
  EXPECT_PRED2(has,
               runs::Played(producer + "[cluster]\nruntime = \"real\"\nzookeeper = 1\n").refusal,
               "test.toml:9");
  EXPECT_PRED2(has,
               runs::Played(producer + "[cluster]\nruntime = \"real\"\nversion = \"4.3\"\n"
                                       "placement = [{ topic = \"a\", replicas = [[4]] }]\n")
                   .refusal,
               "broker ids from 1 to 3");
}

TEST_F(RealScenario, StartsNothingWithoutThePermission) {
  const runs::Played played(producer + "[cluster]\nruntime = \"real\"\nversion = \"4.3\"\n");
  EXPECT_EQ(played.report.verdict, report::Verdict::unknown);
  EXPECT_PRED2(has, played.trouble(), "allow");
}

TEST_F(RealScenario, ReplacesZooKeeperAndKeepsTheReplicasOfEachPartition) {
  const auto result = translated(producer + R"([cluster]
properties = "zookeeper.session.timeout.ms=7000"
[[fault]]
at = "5s"
process_crash = { node = "zookeeper-1" }
)");
  const auto& cluster = *result.document.find("cluster");
  EXPECT_TRUE(runs_real_code(result.document, "cluster"));
  EXPECT_EQ(cluster.find("properties")->text(), "broker.session.timeout.ms=7000\n");
  EXPECT_PRED2(has, canonical_text(*cluster.find("placement")), "orders");
  EXPECT_PRED2(has, canonical_text(*result.document.find("fault")), "controller-1");
  EXPECT_PRED2(has, joined(result.changes), "in place of ZooKeeper");
}

TEST_F(RealScenario, LeavesNewTopicsAndPartitionsToTheStepsThatAddThem) {
  const auto result = translated(producer + R"([cluster]
[[fault]]
at = "1s"
invoke = { action = "grow-topic", argument = "orders partitions=9" }
[[fault]]
at = "2s"
invoke = { action = "create-topic", argument = "audit partitions=1" }
[[workload]]
type = "commands"
run = "kafka-topics --bootstrap-server localhost:9092 --create --topic=refunds"
)");
  std::map<std::string, std::size_t> partitions;
  for (const auto& topic : result.document.find("cluster")->find("placement")->elements())
    partitions[topic.find("topic")->text()] = topic.find("replicas")->elements().size();

  EXPECT_EQ(partitions, (decltype(partitions){{"orders", 1}}));
}

TEST_F(RealScenario, NamesAFaultThatOnlyAModelCanGet) {
  const auto result = translated(producer + R"([cluster]
[[fault]]
at = "5s"
invoke = { action = "expire-session", argument = "broker-1" }
)");
  EXPECT_PRED2(has, joined(result.dropped_faults), "expire-session");
}

TEST_F(RealScenario, GivesDebeziumTheConnectorAndSettingsThatItsInstalledReleaseAccepts) {
  const auto result = translated(R"toml(length = "2s"
[cluster]
[connect]
[[database]]
name = "shop"
server = "mysql"
password = "example"
my_cnf = "log_bin\nbinlog_format=ROW"
sql = "CREATE TABLE orders (id INT PRIMARY KEY)"
[[connector]]
json = '''{"name": "source", "config": {
  "connector.class": "io.debezium.connector.mysql.MySqlConnector", "snapshot.mode": "schema_only",
  "database.hostname": "mysql", "database.user": "root", "database.password": "example",
  "database.server.id": "54", "topic.prefix": "cdc", "schema.history.internal.kafka.topic": "history",
  "schema.history.internal.kafka.bootstrap.servers": "broker-1:9092"}}'''
)toml");
  const auto& json = result.document.find("connector")->elements().front().find("json")->text();
  EXPECT_PRED2(has, json, "MariaDbConnector");
  EXPECT_PRED2(has, json, "no_data");
  EXPECT_PRED2(has, joined(result.changes), "in place of MySqlConnector");
}

TEST_F(RealScenario, HasNoCounterpartOfAnInjectedBug) {
  EXPECT_PRED2(
      has, translated(producer + "[cluster]\n", {.defects = {"broker.stores-nothing"}}).obstacle,
      "injected into a model");
}

/// Runs the models with other settings in place of the real code.
class OtherSettings : public RealCode {
 public:
  explicit OtherSettings(Value document) : document_(std::move(document)) {}
  Result<std::string> install(const Installation&, const Catalog&) const override { return {""}; }
  std::string problem(const Value&) const override { return {}; }
  RealTranslation translate(const Scenario& scenario, std::uint64_t seed) const override {
    return {run(scenario, {.seed = seed}), document_, "<Kafka>", {"brokers"}};
  }
  std::string component_of(const Symptom&) const override { return "brokers"; }
  std::string why_unobservable(const Value&, const Symptom&) const override { return {}; }
  bool are_same_cause(const std::string& one, const std::string& other) const override {
    return one == other;
  }

 private:
  Value document_;
};

TEST_F(RealScenario, StopsAtTheFirstRunThatConfirmsAndOtherwiseUsesAll) {
  const auto text = producer + R"([cluster]
version = "4.3"
brokers = 1
properties = "offsets.topic.replication.factor=1"
[[fault]]
at = "5s"
power_loss = { node = "broker-1" }
[[fault]]
at = "6s"
restart = { node = "broker-1" }
)";
  const auto lossy = read(text);
  const auto same = confirm(lossy, OtherSettings(lossy.document), {.jobs = 2});
  EXPECT_EQ(headline_of(*same), "confirmed on <Kafka>");
  EXPECT_EQ(same->runs.size(), 1U);
  EXPECT_PRED2(has, text_of(*same, 100), "real, seed 1");
  EXPECT_FALSE(has(html_of(*same), "<Kafka>"));

  const auto synced = read(text, {.sets = {"topic.0.properties/flush.messages=1"}});
  const auto other = confirm(lossy, OtherSettings(synced.document), {.jobs = 2});
  EXPECT_EQ(other->result, confirm::RealVerdict::not_reproduced);
  EXPECT_EQ(other->runs.size(), 3U);
}

/// Confirms on modelled brokers that are seen as real ones are.
class ObservedKafka : public OtherSettings {
 public:
  ObservedKafka() : OtherSettings({}) {}
  RealTranslation translate(const Scenario& scenario, std::uint64_t seed) const override {
    auto result = real::translate(scenario, seed, {"/nowhere", "4.3.1", ""});
    result.document.find("cluster")->set("runtime", Value::of_text("observed"));
    return result;
  }
  std::string why_unobservable(const Value& document, const Symptom& harm) const override {
    return real_kafka().why_unobservable(document, harm);
  }
};

TEST_F(RealScenario, LetsTheForbiddenHarmDecide) {
  const auto forbidding = [this](const std::string& harm) {
    return *confirm(read(producer + R"([[topic]]
name = "safe"
replicas = 3
[[workload]]
type = "produce"
topic = "safe"
every = "100ms"
properties = "enable.idempotence=false"
[cluster]
version = "4.3"
[[fault]]
at = "10s"
power_loss = { node = "leader-of:orders-0", fate = "lost" }
[[fault]]
at = "11s"
restart = { node = "crashed" }
[[fault]]
at = "1s"
invoke = { action = "fail-requests", argument = "Produce drop=connection topic=safe" }
[[expect]]
allow = "loss"
forbid = ")" + harm + "\"\n"),
                    ObservedKafka(), {.runs = 1});
  };

  const auto of_brokers = forbidding("loss");
  EXPECT_EQ(headline_of(of_brokers), "confirmed on Kafka 4.3.1");
  EXPECT_EQ(of_brokers.runs.at(0).verdict, "passed");
  EXPECT_EQ(headline_of(forbidding("duplicates")),
            "cannot be confirmed: its cause is in a part that stays a model: clients");
}

const std::string flow = "producers -> topic orders";
const Symptom acks_1{.kind = report::HarmKind::loss,
                     .stage = report::PipelineStage::produce,
                     .where = flow,
                     .entry = "kafka.acks-1"};

Value document_of(const std::string& text) {
  Problems problems("real.toml");
  return parse_document(text, problems).value();
}

Confirmation judged(std::vector<Symptom> of_model, std::vector<Symptom> of_real,
                    const std::string& doubt = "", std::vector<std::string> dropped_faults = {}) {
  Confirmation all{.dropped_faults = std::move(dropped_faults),
                   .model = {.harms = std::move(of_model)},
                   .runs = {{.doubt = doubt,
                             .flows = {{report::PipelineStage::produce, flow, 9}},
                             .harms = std::move(of_real)}}};
  judge(all, real_kafka(), document_of(R"(workload = [{ type = "consume" }])"), {});
  return all;
}

TEST(Confirmation, TakesNoOtherHarmCauseOrFlowForAMatch) {
  EXPECT_EQ(judged({acks_1}, {acks_1}).result, confirm::RealVerdict::confirmed);
  EXPECT_EQ(judged({acks_1}, {}).result, confirm::RealVerdict::not_reproduced);
  std::array others{acks_1, acks_1, acks_1};
  others[0].kind = report::HarmKind::duplicates;
  others[1].entry = "other";
  others[2].where = "other";
  for (const auto& other : others) {
    const auto all = judged({acks_1}, {other});
    EXPECT_EQ(all.findings.front().result, confirm::RealVerdict::not_reproduced);
    EXPECT_EQ(all.result, other.entry != acks_1.entry ? confirm::RealVerdict::not_reproduced
                                                      : confirm::RealVerdict::real_only);
    EXPECT_EQ(all.findings.back().reason, "only the real code shows it");
  }
}

TEST(Confirmation, NeitherConfirmsNorDeniesACauseThatOnlyAModelShows) {
  const Symptom expired{.kind = report::HarmKind::duplicates,
                        .stage = report::PipelineStage::consume,
                        .where = flow,
                        .entry = "kafka.expired-offset"};
  auto seen = expired;
  seen.entry = "kafka.begins-at-earliest";

  const auto all = judged({expired}, {seen});
  EXPECT_EQ(all.result, confirm::RealVerdict::unconfirmable);
  EXPECT_EQ(all.findings.size(), 1U);
  EXPECT_EQ(judged({seen}, {expired}).result, confirm::RealVerdict::real_only);
}

TEST(Confirmation, OfAClientsHarmNeedsThatClientToBeReal) {
  auto acks_0 = acks_1;
  acks_0.entry = "kafka.acks-0";
  const auto why = [&acks_0](const std::string& text) {
    return real_kafka().why_unobservable(document_of(text), acks_0);
  };
  const std::string real = R"({ type = "produce", runtime = "real" })";

  EXPECT_EQ(why("workload = [" + real + R"(, { type = "consume" }])"), "");
  EXPECT_PRED2(has, why("workload = [" + real + R"(, { type = "produce" }])"), "stays a model");
  EXPECT_PRED2(has, why("connect = {}\nworkload = [" + real + "]"), "stays a model");
}

TEST(Confirmation, OfAShareGroupsRedeliveryNeedsItsConsumerToBeReal) {
  const auto why = [](const std::string& cause, const std::string& runtime) {
    return real_kafka().why_unobservable(
        document_of(R"(workload = [{ type = "share", runtime = ")" + runtime + "\" }]"),
        {.stage = report::PipelineStage::consume, .entry = cause});
  };

  EXPECT_EQ(why("share.redelivery", "real"), "");
  EXPECT_PRED2(has, why("share.redelivery", "model"), "stays a model");
  EXPECT_EQ(why("share.delivery-limit", "model"), "");
}

TEST(Confirmation, DoesNotLookForTheFailedSendsOfARealWorker) {
  const auto document = document_of(R"(connect.runtime = "real"
workload = [{ type = "produce", topic = "orders", runtime = "real" }])");
  const auto why = [&document](const char* topic) {
    return real_kafka().why_unobservable(document, {.kind = report::HarmKind::outage,
                                                    .stage = report::PipelineStage::availability,
                                                    .where = report::topic_scope(topic),
                                                    .scopes = {report::topic_scope(topic)},
                                                    .entry = "kafka.client-error"});
  };

  EXPECT_EQ(why("orders"), "");
  EXPECT_PRED2(has, why("cdc.shop.orders"), "do not show from outside");
}

TEST(Confirmation, OfAHarmlessRunNeedsAHarmlessRealRun) {
  EXPECT_EQ(judged({}, {}).result, confirm::RealVerdict::confirmed);
  EXPECT_EQ(judged({}, {acks_1}).result, confirm::RealVerdict::real_only);
  EXPECT_EQ(judged({}, {}, "it never became ready").result, confirm::RealVerdict::unconfirmable);
}

TEST(Confirmation, IsNeverConfirmedBesideAHarmOfTheRealCodeOnly) {
  auto unexplained = acks_1;
  unexplained.entry.clear();

  const auto all = judged({acks_1}, {acks_1, unexplained});
  EXPECT_EQ(all.result, confirm::RealVerdict::real_only);
  EXPECT_EQ(all.findings.front().result, confirm::RealVerdict::confirmed);
  EXPECT_EQ(all.findings.front().component, "brokers");
}

TEST(Confirmation, NeedsARealRunWithAVerdict) {
  const auto all = judged({acks_1}, {acks_1}, "a transaction is open");
  EXPECT_EQ(all.result, confirm::RealVerdict::unconfirmable);
  EXPECT_EQ(all.findings.front().evidence, confirm::RealEvidence::seen);
}

TEST(Confirmation, TakesPendingRecordsForNoEvidence) {
  for (auto all : {judged({acks_1}, {}), judged({}, {})}) {
    all.runs.front().flows.front().pending = 1;
    judge(all, real_kafka(), Value(), {});
    EXPECT_EQ(all.result, confirm::RealVerdict::unconfirmable);
    for (const auto& finding : all.findings)
      EXPECT_EQ(finding.evidence, confirm::RealEvidence::not_looked_for);
  }
  EXPECT_EQ(judged({acks_1}, {}).findings.front().evidence, confirm::RealEvidence::absent);
}

TEST(Confirmation, SaysWhyAnAbsentHarmProvesNothing) {
  EXPECT_PRED2(has, judged({acks_1}, {}, "it never became ready").reason, "has a verdict");
  EXPECT_PRED2(has, judged({acks_1}, {}, "", {"a znode is removed"}).reason, "a znode is removed");
  auto of_connect = acks_1;
  of_connect.entry = "jdbc.skipped-row";
  const auto modelled = judged({of_connect}, {of_connect});
  EXPECT_EQ(modelled.result, confirm::RealVerdict::unconfirmable);
  EXPECT_PRED2(has, modelled.reason, "stays a model");
}

}  // namespace
}  // namespace logquake::scenario::confirm
