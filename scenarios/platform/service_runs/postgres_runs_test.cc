// PostgreSQL's checkers and remedies, and the built-in services on it.
#include <gtest/gtest.h>

#include "harness/scenario/checker_testing.h"
#include "models/database/facts.h"
#include "models/postgres/defects.h"
#include "models/postgres/facts.h"
#include "scenarios/excuse_tests/excuse_case.h"
#include "scenarios/platform/kafka_kit.h"
#include "scenarios/platform/service_runs/runs_testing.h"

namespace logquake::scenario::postgres_runs_test {
namespace {

using runs::has;

class PostgresRuns : public ::testing::Test {
 protected:
  PostgresRuns() { catalog_.add(kafka_kit()).add(services_kit()); }

  std::optional<Scenario> load(const std::string& name, const Overrides& overrides = {}) {
    return load_scenario(LOGQUAKE_SOURCE_DIR + "/scenarios/library/" + name + ".toml", catalog_,
                         overrides, problems_);
  }

  Catalog catalog_;
  Problems problems_{""};
};

TEST_F(PostgresRuns, TheSwarmFindsEachInjectedBugByItsInvariant) {
  for (const auto& defect : postgres::postgres_defects) {
    const auto scenario = load("postgres-swarm", {.defects = {std::string(defect.name)}}).value();
    std::vector<report::Violation> found;
    for (std::uint64_t seed = 1; seed <= 100 && found.empty(); ++seed)
      found = run(scenario, {.seed = seed}).report.violations;
    ASSERT_FALSE(found.empty()) << defect.name;
    EXPECT_TRUE(found[0].clause.starts_with("PG-INV") && has(defect.breaks, found[0].clause))
        << defect.name << ": " << found[0].message;
  }
}

// The rules of PG-INV-2, 3, 6 and 7 that no injected bug breaks.
TEST_F(PostgresRuns, CheckersObjectToFalsifiedEvents) {
  using excuse_tests::with;
  using excuse_tests::without;
  const std::vector<std::pair<std::string, excuse_tests::NearMiss>> cases{
      {"differs from a replay", without<database::RowDeleted, database::RowUpdated>()},
      {"last committed version",
       with<database::RowUpdated>([](auto& fact) { fact.before[1].value = "x"; })},
      {"with a wrong", with<database::RowUpdated>([](auto& fact) { fact.row[1].value = "x"; })},
      {"has skipped commit", with<postgres::StreamStarted>([](auto& fact) { fact.from = 1; })},
      {"moves back", with<postgres::SlotCreated>([](auto& fact) { fact.confirmed *= 2; })},
      {"never stored", with<postgres::SlotRestored>([](auto& fact) { ++fact.confirmed; })}};
  const auto scenario = load("postgres-swarm").value();
  std::vector<testing::Judges> judges;
  while (judges.size() < cases.size()) judges.emplace_back(scenario.checkers);
  RunRequest request{.seed = 2};
  request.watch = [&](sim::Simulation& simulation) {
    simulation.after(15s,
                     [&simulation] { simulation.restart(simulation.node("database-1").id()); });
    simulation.trace().subscribe([&](sim::TraceEvent event) {
      event.trace = nullptr;  // or they would share the run's own views
      for (std::size_t at = 0; at < cases.size(); ++at)
        cases[at].second.relay(event,
                               [&](const sim::TraceEvent& heard) { judges[at].hear(heard); });
    });
  };

  EXPECT_TRUE(run(scenario, request).report.violations.empty());

  for (std::size_t at = 0; at < cases.size(); ++at)
    EXPECT_TRUE(has(judges[at].told(), cases[at].first)) << cases[at].first;
}

TEST_F(PostgresRuns, RemediesRemoveTheirAnomalies) {
  for (const auto& [name, excuse] : {std::pair{"pg-job-queue", "postgres.asynchronous-commit"},
                                     {"pg-failover", "postgres.lagging-standby"},
                                     {"pg-quiet-table", "postgres.slot-fills-disk"}}) {
    const auto scenario = load(name).value();
    const auto remedies = scenario.kit->remedies(scenario.document, {.entry = excuse});
    Overrides cured;
    for (const auto& remedy : remedies) {
      for (const auto& change : remedy.changes) {
        if (change.set.starts_with("database.")) cured.sets.push_back(change.set);
      }
    }
    const auto before = run(scenario, {.seed = 1}).report;
    const auto after = run(load(name, cured).value(), {.seed = 1}).report;
    EXPECT_GT(std::ranges::count(before.anomalies, excuse, &report::Anomaly::excuse), 0) << name;
    EXPECT_EQ(std::ranges::count(after.anomalies, excuse, &report::Anomaly::excuse), 0) << name;
    EXPECT_EQ(after.verdict, report::Verdict::passed) << name;
  }
}

TEST_F(PostgresRuns, ServicesKeepTheirInvariantsWithAnOutbox) {
  const auto scenario = load(
      "service-stock", {.sets = {"database.0.engine=postgres", R"(service.1.listener.0.do='''begin
insert into decisions values ({order}, {quantity}, true) on conflict do nothing
if no rows: stop
update stock set amount = amount - {quantity} where product = {product}
commit''')"}});
  ASSERT_TRUE(scenario) << problems_.to_text();
  EXPECT_EQ(run(*scenario, {.seed = 1}).report.verdict, report::Verdict::passed);
}

TEST_F(PostgresRuns, SchedulerLocksAreRefusedByName) {
  EXPECT_FALSE(load("scheduler-quartz", {.sets = {"database.0.engine=postgres"}}));
  EXPECT_TRUE(has(problems_.to_text(), "Quartz on PostgreSQL are not modelled"));
}

}  // namespace
}  // namespace logquake::scenario::postgres_runs_test
