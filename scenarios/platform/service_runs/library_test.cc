// The library's scenarios of the kit show what they say, and their naive forms fail.
#include <gtest/gtest.h>

#include <map>
#include <set>
#include <string>
#include <vector>

#include "harness/scenario/fact_kinds_testing.h"
#include "scenarios/kits/application_systems.h"
#include "scenarios/platform/platform_kit.h"
#include "scenarios/platform/service_runs/runs_testing.h"

namespace logquake::scenario::runs {
namespace {

TEST(ServicesLibrary, PassesAndShowsWhatEachIsAbout) {
  const std::map<std::string, Texts> shown{{"queue-against-log", {}},
                                           {"queue-crash-costs", {"S-QUE-7", "S-QUE-28"}},
                                           {"scheduler-clock-skew", {"S-LCK-22"}},
                                           {"scheduler-long-work", {"S-LCK-20"}},
                                           {"scheduler-quartz", {"S-SCH-7"}},
                                           {"scheduler-without-lock", {"S-SCH-1"}},
                                           {"service-stock", {"S-LSN-1"}},
                                           {"streams-counted-again", {"S-AGG-4", "S-APP-8"}},
                                           {"streams-late-after-restart", {"S-WIN-3", "S-WIN-13"}},
                                           {"streams-not-copartitioned", {"S-JOI-1"}},
                                           {"streams-poison-timestamp", {"S-WIN-3"}},
                                           {"streams-quiet-period", {"S-WIN-10"}},
                                           {"streams-renamed-store", {"S-INV-15"}},
                                           {"streams-zombie", {"S-EOS-9", "S-INV-16"}}};

  for (const auto& [name, clauses] : shown) {
    const Played run(name);

    EXPECT_EQ(run.trouble(), "") << name;
    for (const auto& clause : clauses) EXPECT_TRUE(run.excuses(clause)) << name << ": " << clause;
  }
}

// S-PAT-1, S-PAT-2, S-PAT-30, S-INV-51, S-INV-53.
TEST(ServicesLibrary, FailsWhereItIsDoneNaivelyAndHoldsWhereItIsDoneRight) {
  const std::map<std::string, std::set<std::string>> broken{
      {"scheduler-reverification", {"S-INV-42"}},
      {"service-chain", {"S-PAT-50"}},
      {"service-chat", {"S-INV-54"}},
      {"service-discovery", {""}},
      {"service-member-leaves", {"S-INV-51"}},
      {"service-notifications", {"S-PAT-40"}},
      {"service-read-model", {"S-INV-53"}},
      {"service-stock", {"S-INV-50", "S-INV-54"}}};

  for (const auto& [name, clauses] : broken) {
    EXPECT_EQ(Played("naive/" + name).broken(), clauses) << name;
    EXPECT_EQ(Played(name).trouble(), "") << name;
  }
}

TEST(ServicesLibrary, TakesARebuildForNoRedelivery) {
  const Played run("service-read-model");

  EXPECT_EQ(run.count("service.rewound"), 1U);
  EXPECT_FALSE(run.excuses("S-LSN-1"));
}

TEST(ServicesLibrary, ComparesAQueueWithALog) {
  const Played run("queue-against-log");
  const auto promise = std::ranges::find(run.report.promises, "S-INV-36", &report::Promise::clause);

  ASSERT_NE(promise, run.report.promises.end());
  EXPECT_TRUE(has(promise->summary,
                  "delivered 20 in total (receiver-1 10, receiver-2 10) and still holds 0"))
      << promise->summary;
  EXPECT_TRUE(has(promise->summary, "billing 20, newcomer 20, shipping 20")) << promise->summary;
  EXPECT_EQ(Played("queue-against-log", {.sets = {"workload.2.rejects=1/3"}}).broken(),
            std::set<std::string>{"S-INV-36"});
}

TEST(ServicesLibrary, NoticesAJobThatIsLate) {
  const Played run("scheduler-reverification",
                   {.sets = {"service.0.job.0.cron=0 */20 * * * *", "length=50m",
                             "expect.0.gives=[\"1\", \"2\", \"3\"]"}});

  EXPECT_TRUE(run.broken().contains("S-INV-44")) << run.trouble();
}

TEST(ServicesKit, ListsEveryFactOfItsModels) {
  EXPECT_EQ(sim::kinds_of(facts_of(application_systems())),
            declared_fact_kinds({"models/streams", "models/queue", "models/scheduling",
                                 "models/services", "scenarios/streams", "scenarios/queue",
                                 "scenarios/services", "scenarios/user_programs",
                                 "scenarios/program_traffic", "scenarios/real_database",
                                 "scenarios/operations", "sim/trace/source_line.h"}));
  EXPECT_EQ(sim::without_sentence(facts_of(application_systems())), Texts());
}

TEST(ServicesKit, TellsAllMistakesOfAFileWithTheirPlaces) {
  const Played run(one_broker + R"toml([[database]]
name = "shop"
sql = "create table orders(id int primary key)"
[[streams]]
name = "broker"
topology = """
from "in" | group by key | cuont
"""
properties = 'processing.guarantee=exactly_once_beta'
[[queue]]
name = "q"
type = "quorum"
max_priority = 3
bindings = [{ exchange = "amq.fanot" }]
[[service]]
name = "shop"
database = "shop"
[[service.endpoint]]
path = "/order"
do = """
insert into order_lines values ({id})
sned orders
call shop/orders
select 'no. {id}'
"""
[[service.job]]
name = "tidy"
cron = "* * * * *"
shedlock = {}
do = "begin"
)toml");

  for (
      const auto* told :
      {R"(test.toml:14:28: streams.0.topology: expected a step of groups, found "cuont"; did you mean "count"?)",
       "processing.guarantee=exactly_once_beta is not modelled",
       "other nodes are already named \"broker-1\"", "invalid arg 'x-max-priority'",
       "did you mean \"amq.fanout\"?", "test.toml:28:1: service.0.endpoint.0.do: ERROR 1146",
       R"(found "sned"; did you mean "send"?)",
       "no service has the endpoint shop/orders; did you mean \"shop/order\"?",
       "{id} is inside a quoted string", "must consist of 6 fields", "create table shedlock",
       "this transaction never ends"})
    EXPECT_TRUE(has(run.refusal, told)) << told << "\n" << run.refusal;
}

}  // namespace
}  // namespace logquake::scenario::runs
