// Exactly-once source support, as users of the REST API and of the topics see it.
#include <string>
#include <vector>

#include "models/client/transaction_facts.h"
#include "models/connect_worker_testing.h"

namespace logquake::connect::testing {

namespace {

PlatformOptions with_transactions(const std::string& support) {
  PlatformOptions options;
  options.broker_properties +=
      "transaction.state.log.replication.factor=1\ntransaction.state.log.min.isr=1\ntransaction."
      "state.log.num.partitions=2\n";
  options.connect_properties += "exactly.once.source.support=" + support;
  return options;
}

std::string source_with(const std::string& settings) {
  return changed(source_json, R"("tasks.max")", settings + R"(, "tasks.max")");
}

// C-EOS-2, C-EOS-5, C-EOS-10, C-EOS-11.
TEST(ConnectExactlyOnce, CommitsOnPauseAndIgnoresTheUsersTransactionalId) {
  Platform(with_transactions("enabled")).run([](Person& person) {
    person.call(
        "POST", "/connectors",
        source_with(
            R"("transaction.boundary": "interval", "transaction.boundary.interval.ms": "50000", "producer.override.transactional.id": "mine")"));
    person.insert(2);
    person.await_ids({1, 2});
    const std::string path = "/connectors/my-source-connect/";
    EXPECT_EQ(person.get(path + "offsets"), R"({"offsets":[]})");

    person.call("PUT", path + "pause");
    person.node().sleep_for(5s);
    EXPECT_EQ(person.stored_offset(), R"({"incrementing":2})");
    EXPECT_EQ(person.latest("connect-configs")["tasks-fencing-my-source-connect"],
              R"({"task-count":1})");

    person.call("PUT", path + "stop");
    EXPECT_EQ(person.call("DELETE", path + "offsets").status, 200);
    EXPECT_EQ(person.get(path + "offsets"), R"({"offsets":[]})");
  });
}

// C-EOS-3, C-EOS-4.
TEST(ConnectExactlyOnce, FencesEveryTaskOfTheOldGeneration) {
  auto options = with_transactions("enabled");
  options.workers = 2;
  Platform platform(options);
  std::vector<std::string> fenced;
  platform.simulation.trace().subscribe([&fenced](const sim::TraceEvent& event) {
    const auto* claim = event.as<kafka::client::TransactionsInitializing>();
    if (claim != nullptr && claim->client.starts_with("connector-worker-"))
      fenced.push_back(claim->transactional_id);
  });
  platform.run([](Person& person) {
    person.sql("mydb", "create table pets(id int auto_increment primary key)");
    person.call("POST", "/connectors",
                changed(changed(source_json, R"("users")", R"("users,pets")"), R"("1")", R"("2")"));
    person.insert(1);
    person.await_offset(R"({"incrementing":1})");

    person.call("PUT", "/connectors/my-source-connect/config",
                to_json_text(*parse_json(source_json)->find("config")));
    person.node().sleep_for(20s);
    person.insert(1);
    person.await_ids({1, 2});
  });
  EXPECT_EQ(fenced, (std::vector<std::string>{"connect-cluster-my-source-connect-0",
                                              "connect-cluster-my-source-connect-1"}));
}

// C-EOS-7.
TEST(ConnectExactlyOnce, FailsATaskThatWritesToTheOffsetsTopic) {
  auto options = with_transactions("enabled");
  options.connect_properties += "\noffset.storage.topic=my_topic_users";
  Platform(options).run([](Person& person) {
    person.insert(1);
    person.call("POST", "/connectors", source_json);
    person.await_state("my-source-connect", "RUNNING", "FAILED");
  });
}

// C-EOS-1, C-EOS-8.
TEST(ConnectExactlyOnce, GivesTasksNoTransactionsWhilePreparing) {
  Platform(with_transactions("preparing")).run([](Person& person) {
    const auto refused = person.call(
        "POST", "/connectors",
        source_with(R"("exactly.once.support": "required", "transaction.boundary": "connector")"));
    EXPECT_NE(refused.body.find("3 error(s)"), std::string::npos) << refused.body;

    person.insert(1);
    person.call(
        "POST", "/connectors",
        source_with(
            R"("errors.tolerance": "all", "producer.override.transactional.id": "mine", "producer.override.enable.idempotence": "true")"));
    person.await_state("my-source-connect", "RUNNING", "FAILED");
  });
}

}  // namespace

}  // namespace logquake::connect::testing
