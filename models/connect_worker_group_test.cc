// Several workers on a whole platform. Source: C-GRP, C-RST-2, C-GLD-15.
#include <gtest/gtest.h>

#include "models/connect/facts.h"
#include "models/connect/group_facts.h"
#include "models/connect_worker_testing.h"
#include "sim/injector.h"

namespace logquake::connect {
namespace {

using testing::Person;
using testing::Platform;

/// Two workers and a sink of two tasks, one on each.
class TwoWorkers {
 public:
  explicit TwoWorkers(std::string properties = {})
      : platform({.connect_properties = std::move(properties), .workers = 2}) {
    platform.simulation.trace().subscribe([this](const sim::TraceEvent& event) {
      if (const auto* joined = event.as<GroupJoined>()) {
        (joined->worker == joined->leader ? leader : follower) = event.node_name;
      } else if (event.as<TaskStarted>() != nullptr) {
        ++running[std::string(event.node_name)];
        ++starts;
      } else if (event.as<TaskStopped>() != nullptr || event.as<TaskCancelled>() != nullptr) {
        --running[std::string(event.node_name)];
      }
    });
  }

  void run(const std::function<void(Person&)>& story) {
    platform.run([&](Person& person) {
      person.await("two workers", [this] { return !leader.empty() && !follower.empty(); });
      person.worker = follower;
      const auto sink =
          testing::changed(testing::sink_json, R"("tasks.max": "1")", R"("tasks.max": "2")");
      EXPECT_EQ(person.call("POST", "/connectors", sink).status, 201);
      await_tasks(person, follower, 1);
      await_tasks(person, leader, 1);
      story(person);
    });
  }

  /// In how many whole seconds the worker runs that many.
  std::int64_t await_tasks(Person& person, const std::string& worker, int tasks) {
    const Instant begin = person.node().now();
    person.await(
        "tasks on " + worker, [&, worker] { return running[worker] == tasks; }, 10min);
    return (person.node().now() - begin) / 1s;
  }

  Platform platform;
  std::string leader;
  std::string follower;
  std::map<std::string, int> running;
  int starts = 0;
};

TEST(ConnectWorkerGroup, ForwardsToTheLeaderAndToTheOwner) {  // C-RST-2
  TwoWorkers group;
  group.run([&](Person& person) {
    for (const std::string& worker : {group.leader, group.follower}) {
      person.worker = worker;
      for (const int task : {0, 1}) {
        const int before = group.starts;
        EXPECT_EQ(person.call("POST", format("/connectors/my-sink-connect/tasks/{}/restart", task))
                      .status,
                  204);
        person.await("a restart", [&] { return group.starts == before + 1; });
      }
    }
    const std::string status = person.get("/connectors/my-sink-connect/status");
    for (const char* id : {"connect-1:8083", "connect-2:8083"})
      EXPECT_NE(status.find(id), std::string::npos) << status;

    EXPECT_EQ(person.call("DELETE", "/connectors/my-sink-connect?forward=false").status, 409);
    EXPECT_EQ(person.call("DELETE", "/connectors/my-sink-connect").status, 204);
    group.await_tasks(person, group.leader, 0);
    group.await_tasks(person, group.follower, 0);
  });
}

TEST(ConnectWorkerGroup, KeepsTheTasksOfADeadFollowerForFiveMinutes) {  // C-GRP-12, C-GLD-15
  TwoWorkers group;
  group.run([&](Person& person) {
    group.platform.simulation.after(
        0s, [&] { group.platform.simulation.lose_power(group.platform.id(group.follower)); });

    const auto seconds = group.await_tasks(person, group.leader, 2);

    EXPECT_GE(seconds, 307);
    EXPECT_LE(seconds, 314);
  });
}

TEST(ConnectWorkerGroup, GivesTheTasksOfADeadLeaderOutAtOnce) {  // C-GRP-22
  TwoWorkers group;
  group.run([&](Person& person) {
    group.platform.simulation.after(
        0s, [&] { group.platform.simulation.lose_power(group.platform.id(group.leader)); });

    EXPECT_LE(group.await_tasks(person, group.follower, 2), 14);
  });
}

TEST(ConnectWorkerGroup, KnowsNoDelayUnderTheEagerProtocol) {  // C-GRP-6
  TwoWorkers group("connect.protocol=eager");
  group.run([&](Person& person) {
    person.node().sleep_for(10s);  // A task that is still joining its group would stop slowly.
    const int before = group.starts;
    group.platform.simulation.after(
        0s, [&] { group.platform.simulation.lose_power(group.platform.id(group.follower)); });

    EXPECT_LE(group.await_tasks(person, group.leader, 2), 14);

    EXPECT_EQ(group.starts, before + 2);  // its own task too
  });
}

TEST(ConnectWorkerGroup, MakesAWorkerThatWasRestartedInOrderWaitOutTheDelay) {  // C-GRP-13, 21
  TwoWorkers group("scheduled.rebalance.max.delay.ms=60000");
  group.run([&](Person& person) {
    const std::string restarted = group.follower;
    auto& simulation = group.platform.simulation;
    simulation.after(0s, [&] {
      EXPECT_TRUE(simulation.injector().actions().at("stop-worker")(restarted).ok());
    });
    group.await_tasks(person, restarted, 0);

    const auto seconds = group.await_tasks(person, restarted, 1);

    EXPECT_GE(seconds, 59);
    EXPECT_LE(seconds, 64);
  });
}

}  // namespace
}  // namespace logquake::connect
