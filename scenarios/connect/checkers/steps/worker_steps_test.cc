#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "harness/scenario/checker_testing.h"
#include "models/broker/coordinator/group_records.h"
#include "models/broker/facts.h"
#include "models/client/facts.h"
#include "models/client/transaction_facts.h"
#include "models/connect/facts.h"
#include "models/connect/group/group_messages.h"
#include "models/connect/group_facts.h"
#include "models/protocol/wire/record_batch.h"
#include "scenarios/connect/checkers/steps/step_checkers.h"

namespace logquake::scenario::worker_steps_test {
namespace {

using testing::Clauses;

/// A config record that the worker writes and reads back.
struct Write {
  std::string key;
  std::string value = "{}";
};
/// A round that the coordinator stores. The first member leads.
struct Round {
  int generation = 0;
  std::vector<std::pair<connect::WorkerState, connect::WorkerAssignment>> members;
};

struct Player {
  testing::Witness witness;
  kafka::Offset next{};

  void append(const kafka::TopicPartition& partition, const kafka::Record& record) {
    const Bytes bytes = kafka::wire::encode_records({}, {record});
    witness.state(kafka::BatchAppended{
        .partition = partition, .as_leader = true, .base_offset = next, .bytes = bytes});
  }
  void play(const auto& fact) { witness.state(fact); }
  void play(const Write& write) {
    const kafka::Record record{0, to_bytes(write.key), to_bytes(write.value)};
    const auto state = [&](auto fact) {
      fact.client = "g-config";
      fact.partition = {"configs", 0};
      fact.key_digest = kafka::client::digest_of(record.key);
      fact.value_digest = kafka::client::digest_of(record.value);
      witness.state(fact);
    };
    state(kafka::client::RecordSent{});
    append({"configs", 0}, record);
    state(kafka::client::RecordAcknowledged{});
    state(kafka::client::RecordDelivered{.offset = next});
    ++next;
  }
  void play(const Round& round) {
    kafka::GroupSnapshot group{"connect", kafka::Generation(round.generation), "p",
                               round.members.front().first.worker};
    for (const auto& [state, answer] : round.members)
      group.members.push_back({.id = state.worker,
                               .protocols = {{"p", connect::bytes_of(state)}},
                               .assignment = connect::bytes_of(answer)});
    append({"__consumer_offsets", 0}, kafka::group_record("g", kafka::StoredGroup{group}, 0));
  }
};

Clauses broken_by(CheckerFactory (*make)(const connect::WorkerConfig&), const auto&... steps) {
  connect::WorkerConfig worker;
  worker.group_id = "g";
  worker.config_topic.name = "configs";
  worker.is_exactly_once = true;
  Player player{testing::Witness(make(worker))};
  (player.play(steps), ...);
  return player.witness.broken();
}

Write commit() { return {"commit-c", R"({"tasks":1})"}; }

TEST(WorkersFollowConfigs, RunsOnlyWhatIsCommitted) {
  const auto configured = [](const auto&... steps) {
    return broken_by(workers_follow_configs, connect::WorkerStarted{}, Write{"connector-c"},
                     connect::ConnectorConfigured{"c"}, steps...);
  };
  const connect::Assigned runs{1, {"c"}, {"c-0"}};
  const connect::TaskStarted start{"c"};
  const connect::StatusWritten status{.status = "RUNNING", .connector = "c", .task = 0};

  EXPECT_EQ(
      configured(Write{"task-c-0"}, commit(), connect::TasksCommitted{"c", 1}, runs, start, status),
      Clauses{});
  EXPECT_EQ(configured(commit(), connect::TasksCommitted{"c", 1}), Clauses{"C-INV-30"});
  EXPECT_EQ(configured(commit(), connect::TasksCommitted{"c", 1, true}, runs), Clauses{"C-INV-32"});
  const Write pause{"target-state-c", R"({"state.v2":"PAUSED"})"};
  EXPECT_EQ(configured(pause, start, status), Clauses{});
  EXPECT_EQ(configured(pause, connect::Assigned{1, {"c"}}, start, status), Clauses{"C-TSK-1"});
  EXPECT_EQ(configured(start, status, start), Clauses{"C-TSK-4"});
  EXPECT_EQ(configured(start, connect::TaskStopped{"c"}), Clauses{"C-TSK-2"});
}

TEST(ConfigWritesAreAllowed, TheLeaderWritesInOrderAndThenAnswers) {
  const auto checker = config_writes_are_allowed;
  const connect::RequestAnswered created{"POST", "/connectors", 201};

  EXPECT_EQ(broken_by(checker, Write{"connector-c"}, created, Write{"task-c-0"}, commit()),
            Clauses{});
  EXPECT_EQ(broken_by(checker, created), Clauses{"C-INV-35"});
  EXPECT_EQ(broken_by(checker, Write{"task-c-0"}, commit(), commit()), Clauses{"C-CFG-9"});
  EXPECT_EQ(broken_by(checker, connect::GroupJoined{"a", 1, "b"}, Write{"connector-c"}),
            Clauses{"C-HRD-8"});
}

TEST(ConfigWritesAreAllowed, AnExactlyOnceTaskStartsAfterFencing) {
  const auto launched = [](const auto&... steps) {
    return broken_by(config_writes_are_allowed, Write{"tasks-fencing-c", R"({"task-count":1})"},
                     Write{"task-c-0"}, commit(),
                     kafka::client::ProducerStarted{"connector-producer-c-0"}, steps...);
  };
  const kafka::client::TransactionsInitializing fence{"connector-worker-adminclient-c", 0, "g-c-0"};
  const Write fenced{"tasks-fencing-c", R"({"task-count":2})"};
  const kafka::client::TransactionsInitializing init{"connector-producer-c-0"};
  const kafka::client::PositionSet read{.client = "g-config", .why = "seek"};
  const connect::TaskStarted start{"c", 0, "source"};

  EXPECT_EQ(launched(fence, fenced, init, read, start), Clauses{});
  EXPECT_EQ(launched(fenced), Clauses{"C-EOS-3"});
  EXPECT_EQ(launched(fence, init, read, start), Clauses{"C-EOS-3"});
  EXPECT_EQ(launched(fence, fenced, read, init, start), Clauses{"C-EOS-4"});
}

TEST(RebalancesFollowProtocol, JudgesTheStoredRound) {
  const connect::Work job{connect::connector_job("c")};
  const connect::WorkerAssignment nothing{false, "a", 1};
  const connect::WorkerAssignment given{false, "a", 1, job};
  const connect::WorkerState idle{"a", 1};
  const connect::WorkerState busy{"b", 1, job};
  const connect::GroupJoined without{"a", 2, "a"};
  const connect::GroupJoined with{"a", 2, "a", {"c"}};
  const auto next = [&](const Round& round, const auto&... steps) {
    return broken_by(rebalances_follow_protocol, Write{"connector-c"}, round, steps...);
  };
  const Round handed_over{2, {{idle, given}, {{"b", 1}, nothing}}};

  EXPECT_EQ(next(handed_over, with, connect::Assigned{2, {"c"}}), Clauses{});
  EXPECT_EQ(next(handed_over, without), Clauses{"C-GRP-3"});
  EXPECT_EQ(next(handed_over, Write{"connector-d"}, with, connect::Assigned{2, {"c"}}),
            Clauses{"C-GRP-5"});
  EXPECT_EQ(next({2, {{idle, given}, {{"b", 2}, nothing}}}, with), Clauses{"C-GRP-4"});
  EXPECT_EQ(next({2, {{idle, given}, {busy, nothing}}}, with), Clauses{"C-GRP-11"});
  EXPECT_EQ(next({2, {{idle, {false, "a", 1, {}, {}, 5s}}}}, without), Clauses{});
  EXPECT_EQ(next({2, {{idle, nothing}}}, without), Clauses{"C-GRP-12"});
}

}  // namespace
}  // namespace logquake::scenario::worker_steps_test
