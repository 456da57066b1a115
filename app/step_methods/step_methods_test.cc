// The generated methods of the three libraries are up to date, and write the words of their steps.
#include <gtest/gtest.h>

#include <fstream>
#include <iterator>

#include "app/step_methods/methods.h"
#include "harness/steps/stepped_run.h"
#include "scenarios/kits/services_kit.h"
#include "scenarios/platform/kafka_kit.h"
#include "sim/testing/golden_file.h"

namespace logquake::scenario::step_methods {
namespace {

TEST(StepMethods, AreGeneratedFromTheFaultsAndActions) {
  const auto root = LOGQUAKE_SOURCE_DIR;
  std::ifstream manual(root + "/docs/faults.md");
  const MethodClass faults{"fault_steps", "client_steps",
                           fault_methods({std::istreambuf_iterator<char>(manual), {}})};
  const MethodClass admin{"admin_steps", "fault_steps", admin_methods(services_kit()->actions())};

  for (const auto& type : {faults, admin}) {
    for (const auto& method : type.methods) EXPECT_GT(method.about.size(), 10U) << method.name;
    sim::testing::expect_golden(format("{}/harness/steps/{}.h", root, type.name), cpp_source(type));
    sim::testing::expect_golden(format("{}/fixtures/python/logquake/{}.py", root, type.name),
                                python_source(type));
    sim::testing::expect_golden(
        format("{}/fixtures/java/src/main/java/logquake/{}.java", root, pascal_case(type.name)),
        java_source(type));
  }
}

TEST(StepMethods, AreTheSameStepsAsTheirWords) {
  Problems problems("");
  const auto scenario = load_scenario(LOGQUAKE_SOURCE_DIR + "/benchmarks/sound/kafka.toml",
                                      catalog_with_kafka(), {}, problems)
                            .value();
  SteppedRun typed(scenario);
  SteppedRun written(scenario);

  typed.produce("orders", {.key = "a b", .value = "x: \"y\"", .count = 2});
  typed.kill("leader-of:orders-0");
  typed.restart("crashed");
  typed.trying().restart("crashed");
  typed.cut("broker-1", "broker-2", 3s);
  typed.split({"broker-1", "broker-2"}, 1s);
  typed.one_way("broker-3", sim::Flow::outbound, 1s);
  typed.fail_requests("Produce",
                      {.error = "NOT_ENOUGH_REPLICAS", .share = Ratio{1, 2}, .duration = 5s});
  typed.move_partition("orders-0", {{3, 2, 1}});
  typed.set_topic("orders", {{"retention.ms", "600000"}});
  typed.attack(7);
  typed.work(20s);
  for (const auto* words :
       {"produce orders key=\"a b\" count=2: x: \"y\"", "kill leader-of:orders-0",
        "restart crashed", "try restart crashed", "cut broker-1 broker-2 3s",
        "split broker-1 broker-2 for=1s", "one-way broker-3 outbound 1s",
        "fail-requests Produce error=NOT_ENOUGH_REPLICAS share=1/2 for=5s",
        "move-partition orders-0 to=3,2,1", "set-topic orders retention.ms=600000", "attack 7",
        "work 20s"})
    written.step(words);

  EXPECT_EQ(typed.finish().fingerprint, written.finish().fingerprint);
  EXPECT_THROW(SteppedRun(scenario).kill("broker-9"), std::invalid_argument);
}

TEST(StepMethods, ManageConnectors) {
  Problems problems("");
  SteppedRun run(load_scenario(LOGQUAKE_SOURCE_DIR + "/benchmarks/sound/mariadb.toml",
                               catalog_with_kafka(), {}, problems)
                     .value());
  const auto state_after = [&run](const StepResult& result) {
    EXPECT_TRUE(result.is_done()) << result.message;
    run.advance(10s);
    const auto& connectors = run.state().connectors;
    return connectors.contains("out") ? connectors.at("out").state : "gone";
  };

  EXPECT_EQ(state_after(run.pause_connector("out")), "PAUSED");
  EXPECT_EQ(state_after(run.resume_connector("out")), "RUNNING");
  EXPECT_EQ(state_after(run.set_connector("out", "batch.size", "10")), "RUNNING");
  EXPECT_EQ(state_after(run.delete_connector("out")), "gone");
  EXPECT_EQ(run.create_connector("out", R"({"connector.class": "Unknown"})").status,
            StepStatus::failed);
}

}  // namespace
}  // namespace logquake::scenario::step_methods
