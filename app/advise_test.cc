// `logquake advise`, as a user calls it.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <vector>

#include "app/init/init.h"
#include "app/init/source_writes.h"
#include "commands/advise/advice_outline.h"
#include "commands/advise/evidence.h"
#include "commands/advise/new_writes.h"
#include "commands/cli/command_line_testing.h"
#include "harness/hunt/campaign.h"
#include "scenarios/database/excuses.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/platform/kafka_kit.h"

namespace logquake::scenario::advise_test {
namespace {

using Json = nlohmann::json;
using Words = std::vector<std::string>;
using Changes = std::set<std::string>;

Catalog advised_catalog() {
  Catalog catalog;
  catalog.add(kafka_kit()).add_library(LOGQUAKE_SOURCE_DIR + "/scenarios/library");
  catalog.set_environment_drafter(init::draft_scenario);
  catalog.set_write_drafter(init::writes_to_sources);
  return catalog;
}

std::string mistake(const std::string& name) {
  return LOGQUAKE_SOURCE_DIR + "/examples/mistakes/" + name + ".toml";
}

Changes changes_in(const Json& fix) {
  Changes all;
  for (const auto& change : fix.at("changes")) all.insert(change.at("set").get<std::string>());
  return all;
}

class Advise : public testing::CommandLineTest {
 protected:
  Advise() : CommandLineTest(advised_catalog()) {}

  Json advise(const std::string& scenario, const std::string& seeds, Words more = {},
              int code = 0) {
    more.insert(more.begin(),
                {"advise", scenario, "--seeds", seeds, "--format", "json", "--out", "a"});
    const auto answer = ask(more);
    EXPECT_EQ(answer.code, code) << answer.err;
    return Json::parse(answer.out);
  }

  void expect_advice(const std::string& name, const std::string& seeds, const Changes& expected) {
    const auto fixes = advise(mistake(name), seeds).at("fixes");
    const auto is_it = [&](const Json& fix) { return changes_in(fix) == expected; };
    EXPECT_TRUE(std::any_of(fixes.begin(), fixes.end(), is_it))
        << testing::content_of("a/advice.md");
  }

  /// The first change that would be tried, without any run.
  SettingChange proposal(const CauseEntry& cause, const Words& sets = {}) {
    Problems problems("");
    const auto read = load_scenario("logquake.toml", catalog_, {.sets = sets}, problems);
    EXPECT_TRUE(read) << problems.to_text();
    return read.value()
        .kit
        ->remedies(read->document, {.kind = report::HarmKind::loss,
                                    .stage = report::PipelineStage::produce,
                                    .cause = std::string(cause.text),
                                    .entry = std::string(cause.name)})
        .at(0)
        .changes.at(0);
  }
};

TEST_F(Advise, MinIsr) {
  expect_advice("min-isr", "1..12", {"cluster.properties/min.insync.replicas=2"});
}
TEST_F(Advise, SyncBinlog) {
  expect_advice("sync-binlog", "1..12", {"database.0.my_cnf/sync_binlog=1"});
}

TEST_F(Advise, FixesEachMistakeOfOneSettingWithoutTheCatalogue) {
  const std::map<std::string, std::string> fixes{
      {"acks", "workload.0.properties/acks=all"},
      {"idempotence", "workload.0.properties/enable.idempotence=true"},
      {"latest", "workload.1.properties/auto.offset.reset=earliest"},
      {"min-isr", "cluster.properties/min.insync.replicas=2"},
      {"sync-binlog", "database.0.my_cnf/sync_binlog=1"},
      {"unclean-election", "topic.0.properties/unclean.leader.election.enable=false"}};
  for (const auto& [name, set] : fixes) {
    const auto result = advise(mistake(name), "1..12", {"--no-catalogue", "--no-matrix"});
    EXPECT_EQ(changes_in(result.at("fixes").at(0)), Changes{set});
    EXPECT_EQ(result.dump().find("linger.ms="), std::string::npos) << "it only delays the data";
  }
}

TEST_F(Advise, RejectsAChangeAfterWhichNewWritesDoNotArrive) {
  Problems problems("");
  const auto read =
      load_scenario(LOGQUAKE_SOURCE_DIR + "/benchmarks/sound/mariadb.toml", catalog_, {}, problems);
  ASSERT_TRUE(read) << problems.to_text();
  advice::Experiments experiments(*read, 1, [](auto, const auto&) { return true; });
  experiments.limit_runs(10);
  const auto keeps_working = [&](const std::string& set) {
    return advice::keeps_new_writes_arriving(experiments, *read, {{set}});
  };

  EXPECT_TRUE(keeps_working("connector.0.json/heartbeat.interval.ms=5000"));
  EXPECT_FALSE(keeps_working("connector.0.json/snapshot.mode=initial_only"));
  EXPECT_FALSE(keeps_working("connector.0.json/skipped.operations=u"));
  EXPECT_FALSE(keeps_working("connector.1.json/transforms.unwrap.drop.tombstones=true"));
}

TEST_F(Advise, SweepsTheSameWithAnyJobs) {
  EXPECT_EQ(advise(mistake("min-isr"), "1..6", {"--no-catalogue", "--jobs", "1"}),
            advise(mistake("min-isr"), "1..6", {"--no-catalogue", "--jobs", "3"}));
}

TEST_F(Advise, EachCellOfTheMatrixHasARunThatShowsIt) {
  const auto matrix = advise(mistake("sync-binlog"), "1..4").at("matrix");
  Words lossy;
  for (const auto& cell : matrix) {
    const bool loses = cell.at("outcome") == "loss";
    EXPECT_EQ(ask({"run", "a/" + cell.at("file").get<std::string>(), "--forbid", "loss"}).code,
              loses ? 1 : 0);
    if (loses) lossy = {cell.at("component"), cell.at("fault"), cell.at("after")};
  }
  EXPECT_EQ(lossy, (Words{"database-1", "power loss", "ok"}));
}

TEST_F(Advise, WaitingIsNoFindingButSlowRecoveryIs) {
  write("s.toml", R"(length = "120s"
cluster.properties = "offsets.topic.num.partitions=1"
topic = [{ name = "orders" }]
workload = [{ type = "produce", topic = "orders", every = "2s" },
            { type = "consume", topics = ["orders"], commits_after_each_poll = true }]
fault = [{ at = "15s", process_crash.node = "consumer-1" }, { at = "90s", restart.node = "crashed" }])");
  EXPECT_EQ(ask({"run", "s.toml", "--forbid", "outage"}).code, 1);
  const auto waits = advise("s.toml", "1..2", {"--no-matrix"});
  EXPECT_TRUE(waits.at("fixes").empty() && waits.at("remaining").empty()) << waits;

  const auto slow = advise("s.toml", "1..2",
                           {"--no-matrix", "--set", "fault.1.at=16s", "--set",
                            "workload.1.properties/session.timeout.ms=90000"});
  EXPECT_EQ(changes_in(slow.at("fixes").at(0)),
            Changes{"workload.1.properties/session.timeout.ms=45000"});
}

TEST(AdviceText, KeepsANoteAboutCodeAndDropsWhatWasTriedWhateverTheirWords) {
  advice::Advice advice;
  advice.fixes.push_back(
      {.symptom = {report::HarmKind::loss, report::PipelineStage::copy, "a cause", "a -> b", "why"},
       .notes = {"first", "second"},
       .code_changes = {"second"}});
  advice.remaining.push_back(
      {.symptom = advice.fixes[0].symptom, .notes = {"third", "fourth"}, .rejections = {"third"}});

  std::vector<advice::Shown> shown;
  for (const auto& entry : advice::entries_of(advice)) {
    for (const auto& row : entry.rows) {
      if (row.label == advice::Label::note) shown.push_back(row.shown);
    }
  }

  using enum advice::Shown;
  EXPECT_EQ(shown, (std::vector{mostly, always, never, mostly}));
}

TEST(AdviceText, FitsOneScreenWithAnyNumberOfFindings) {
  advice::Advice many;
  many.remaining.assign(30, {{report::HarmKind::loss, report::PipelineStage::copy, "a cause",
                              "a -> b", std::string(900, 'x')},
                             1});
  const auto text = advice::brief_text_of(many, 80, 35);
  EXPECT_LE(std::ranges::count(text, '\n'), 35);
  EXPECT_NE(text.find("Not fixed: data loss (a cause)"), std::string::npos);
  EXPECT_NE(text.find("more in advice.html"), std::string::npos);
}

// Run under the label `release`.
TEST_F(Advise, DISABLED_TheOtherEightMistakes) {
  const std::string seeds = "1..40";
  expect_advice("acks", seeds, {"workload.0.properties/acks=all"});
  expect_advice("unclean-election", seeds,
                {"topic.0.properties/unclean.leader.election.enable=false"});
  expect_advice("internal-topics", seeds,
                {"cluster.properties/offsets.topic.replication.factor=3",
                 "cluster.properties/min.insync.replicas=2"});
  expect_advice("idempotence", seeds, {"workload.0.properties/enable.idempotence=true"});
  expect_advice("auto-commit", seeds,
                {"workload.1.properties/enable.auto.commit=false",
                 "workload.1.commits_after_each_poll=true", "workload.1.in_background=false"});
  expect_advice("latest", seeds, {"workload.1.properties/auto.offset.reset=earliest"});
  expect_advice("sink-without-key", seeds,
                {"connector.1.json/insert.mode=upsert", "connector.1.json/pk.mode=record_value",
                 "connector.1.json/pk.fields=id"});
  expect_advice("incrementing", seeds,
                {"connector.0.json/mode=timestamp+incrementing",
                 "connector.0.json/timestamp.column.name=updated_at"});
}

TEST_F(Advise, ResumesWithTheStoredRunsOfTheSameBuild) {
  const auto whole = advise("kafka-acks-1", "1..2");
  Problems problems("kafka-acks-1");
  const auto catalog = advised_catalog();
  const auto scenario = load_scenario(LOGQUAKE_SOURCE_DIR + "/scenarios/library/kafka-acks-1.toml",
                                      catalog, {}, problems);
  const auto interrupt_after_a_run = [&](const std::string& build) {
    std::filesystem::remove_all("a");
    std::filesystem::create_directory("a");
    advice::RunLog log("a/advice-runs.txt", build);
    std::ofstream("a/advice-runs.txt") << log.text();
    advice::Experiments experiments(*scenario, 1, {});
    experiments.use_log(&log);
    experiments.limit_runs(1);
    experiments.hunt({}, 1, 1);
    std::ofstream("a/advice-runs.txt", std::ios::app) << "17 2 a torn\nline";
  };
  const Words resume{"advise",   "kafka-acks-1", "--seeds",  "1..2",
                     "--format", "json",         "--resume", "a"};

  interrupt_after_a_run(hash_of_this_binary());
  const auto resumed = ask(resume);
  EXPECT_NE(resumed.err.find("Resuming with 1 stored run"), std::string::npos) << resumed.err;
  EXPECT_EQ(Json::parse(resumed.out), whole);
  EXPECT_FALSE(std::filesystem::exists("a/advice-runs.txt"));

  interrupt_after_a_run("another build");
  EXPECT_NE(ask(resume).err.find("Resuming with 0 stored runs"), std::string::npos);
}

TEST_F(Advise, CombinesChangesThatOnlyWorkTogether) {
  const auto result =
      advise(mistake("min-isr"), "1..12",
             {"--set", "topic.0.replicas=1", "--set", "workload.0.properties/acks=1"});

  EXPECT_EQ(changes_in(result.at("fixes").at(0)),
            (Changes{"topic.0.replicas=3", "workload.0.properties/acks=all",
                     "cluster.properties/min.insync.replicas=2"}));
}

TEST_F(Advise, FixesAForbiddenHarmTheSameWithAnyJobsAndItsExampleShowsIt) {
  const auto result = advise("kafka-acks-1", "1..2", {"--jobs", "1"});

  EXPECT_EQ(advise("kafka-acks-1", "1..2", {"--jobs", "3"}), result);
  EXPECT_EQ(changes_in(result.at("fixes").at(0)), Changes{"workload.0.properties/acks=all"});
  const auto seed = result.at("fixes").at(0).at("example").at("seed").dump();
  EXPECT_EQ(ask({"run", "a/example-1.toml", "--seed", seed, "--forbid", "loss"}).code, 1);
  const auto schema = Json::parse(ask({"schema", "advice"}).out);
  for (const auto& field : result.items())
    EXPECT_TRUE(schema.at("properties").contains(field.key())) << field.key();
}

TEST_F(Advise, AdvisesNothingThatTheBudgetLeftUnverified) {
  const auto result =
      advise(mistake("acks"), "1..8",
             {"--runs", "24", "--set", "cluster.properties/min.insync.replicas=1"}, 2);

  EXPECT_LE(result.at("runs"), 24);
  EXPECT_TRUE(result.at("fixes").empty());
  EXPECT_EQ(result.at("remaining").at(0).at("symptom").at("kind"), "loss");
}

TEST_F(Advise, NamesTheSettingWhereAndAsTheUserWroteIt) {
  std::filesystem::copy(LOGQUAKE_SOURCE_DIR + "/examples/cdc-project", folder_);
  ASSERT_EQ(ask({"init"}).code, 0);

  const auto isr = proposal(causes::one_in_sync, {"cluster.properties/num.partitions=2"});
  EXPECT_EQ(isr.written, "KAFKA_MIN_INSYNC_REPLICAS: 2");
  EXPECT_EQ(isr.file, "docker-compose.yml");
  EXPECT_EQ(isr.line, 6);
  EXPECT_EQ(proposal(causes::unsynced_binary_log).written, "--sync-binlog=1");
  EXPECT_EQ(proposal(excuses::unsynced_power_loss).written, "KAFKA_LOG_FLUSH_INTERVAL_MESSAGES: 1");
  EXPECT_EQ(proposal(excuses::retry_without_idempotence).file, "debezium-source.json");
  const std::string worker = "connect.properties/producer.acks=";
  const std::string connector = "connector.0.json/producer.override.acks=";
  EXPECT_EQ(proposal(excuses::acks_1, {worker + "1"}).set, worker + "all");
  EXPECT_EQ(proposal(excuses::acks_1, {worker + "1", connector + "1"}).set, connector + "all");
}

TEST_F(Advise, SearchesOnFewSeedsWhileTheAnswerIsClear) {
  const auto advice = Json::parse(ask({"advise", mistake("acks"), "--format", "json"}).out);

  EXPECT_EQ(changes_in(advice.at("fixes").at(0)), Changes{"workload.0.properties/acks=all"});
  EXPECT_EQ(advice.at("fixes").at(0).at("seeds"), 12);
  EXPECT_GT(advice.at("runs"), 100);
  EXPECT_LT(advice.at("runs"), 250);
}

TEST(AdviceEvidence, ObjectsToAFixThatStopsTheDataOrDoesWorseHarm) {
  const Symptom twice{report::HarmKind::duplicates, report::PipelineStage::copy, "retries"};
  const auto objection = [&twice](std::vector<Symptom> symptoms, std::int64_t arrived) {
    const advice::Observation before{.symptoms = {twice}, .arrived = {{"a -> b", 10}}};
    const advice::Observation after{.symptoms = std::move(symptoms),
                                    .arrived = {{"a -> b", arrived}}};
    return advice::objection_to(twice, advice::Sample(5, &before), advice::Sample(5, &after));
  };

  EXPECT_EQ(objection({}, 10), "");
  EXPECT_EQ(objection({{report::HarmKind::outage}}, 10), "");
  EXPECT_EQ(objection({}, 1), "it stops the data: a -> b delivers 10 % of what it did");
  EXPECT_EQ(objection({twice}, 10), "it still happens in 5 of 5 runs, was 5");
  EXPECT_EQ(objection({{report::HarmKind::loss}}, 10), "it causes data loss: 5 of 5 runs, was 0");
  EXPECT_EQ(objection({{report::HarmKind::unjudged}}, 10),
            "it causes runs without a verdict: 5 of 5 runs, was 0");
}

TEST_F(Advise, ChoosesRemediesByTheCatalogueEntryAndNotByItsWording) {
  write("shop.toml", R"(cluster.brokers = 3
topic = [{ name = "orders", replicas = 3 }]
workload = [{ type = "produce", topic = "orders" }])");
  Problems problems("shop.toml");
  const auto scenario = load_scenario("shop.toml", catalog_, {}, problems);
  const auto remedies = [&scenario](const char* cause, const char* entry) {
    const Symptom symptom{.kind = report::HarmKind::loss,
                          .stage = report::PipelineStage::produce,
                          .cause = cause,
                          .scopes = {"topic=orders"},
                          .entry = entry};
    return scenario ? scenario->kit->remedies(scenario->document, symptom).size() : 0U;
  };

  EXPECT_GT(remedies("any other words", "kafka.one-in-sync"), 0U);
  EXPECT_EQ(remedies("min.insync.replicas=1", "run.no-match"), 0U);
}

TEST_F(Advise, OffersFixesOnlyToTheHarmedShareGroup) {
  write("jobs.toml", R"(cluster.brokers = 3
topic = [{ name = "jobs" }]
workload = [{ type = "share", topics = ["jobs"] },
            { type = "share", topics = ["jobs"], properties = "group.id=mail" }])");
  Problems problems("jobs.toml");
  const auto scenario = load_scenario("jobs.toml", catalog_, {}, problems);
  ASSERT_TRUE(scenario) << problems.to_text();
  const auto changed_tables = [&scenario](const char* group) {
    std::set<std::string> tables;
    const Symptom symptom{.kind = report::HarmKind::loss,
                          .stage = report::PipelineStage::consume,
                          .scopes = {"topic=jobs", report::group_scope(group)},
                          .entry = "share.delivery-limit"};
    for (const auto& remedy : scenario.value().kit->remedies(scenario.value().document, symptom)) {
      for (const auto& change : remedy.changes)
        tables.insert(change.set.substr(0, std::string_view("workload.0").size()));
    }
    return tables;
  };

  EXPECT_EQ(changed_tables("share-group-1"), std::set<std::string>{"workload.0"});
  EXPECT_EQ(changed_tables("mail"), std::set<std::string>{"workload.1"});
}

}  // namespace
}  // namespace logquake::scenario::advise_test
