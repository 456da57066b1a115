// Connections as programs see them: order, closing, crashes and network faults.
#include <gtest/gtest.h>

#include "sim/network/echo_testing.h"
#include "sim/simulation.h"
#include "sim/testing/run_program.h"

namespace logquake::sim::connection_test {
namespace {

using testing::echo;
using testing::Ping;
using testing::run_program;

TEST(Connection, ClosedByAnotherTaskNeverReceivesWhatANewConnectionCarries) {
  Simulation simulation;
  simulation.add_node("echo-1", echo);
  run_program(simulation, [](Node& node) {
    auto first = node.connect({"echo-1", 7}, 1s);
    ASSERT_TRUE(first.ok());
    bool closed = false;
    node.spawn("receiver", [&] { closed = first->receive(1h).is(ErrorCode::closed); });
    node.sleep_for(1s);

    first->close();
    auto second = node.connect({"echo-1", 7}, 1s);
    ASSERT_TRUE(second.ok());
    ASSERT_TRUE(second->send(Ping{2}).ok());
    auto answer = second->receive(1s);

    EXPECT_TRUE(closed);
    EXPECT_TRUE(answer.ok());
  });
}

TEST(Connection, MessagesOfOneConnectionArriveInOrder) {
  Simulation simulation;
  simulation.add_node("server-1", echo);
  run_program(simulation, [](Node& node) {
    auto connection = node.connect({"server-1", 7}, 1s);
    ASSERT_TRUE(connection.ok());
    for (std::int64_t number = 0; number < 100; ++number)
      ASSERT_TRUE(connection->send(Ping{number}).ok());
    for (std::int64_t number = 0; number < 100; ++number) {
      auto answer = connection->receive(1s);
      ASSERT_TRUE(answer.ok());
      EXPECT_EQ(answer->as<Ping>()->number, number);
    }
    EXPECT_TRUE(connection->receive(10ms).is(ErrorCode::timed_out));
  });
}

TEST(Connection, ConnectIsRefusedWhereNobodyListensAndUnreachableWhereNobodyIs) {
  Simulation simulation;
  simulation.add_node("server-1", echo);
  run_program(simulation, [](Node& node) {
    EXPECT_TRUE(node.connect({"server-1", 8}, 1s).is(ErrorCode::connection_refused));
    EXPECT_TRUE(node.connect({"nobody", 8}, 1s).is(ErrorCode::unreachable));
  });
}

TEST(Connection, ACrashOfTheProcessResetsItsConnections) {
  Simulation simulation;
  auto& server = simulation.add_node("server-1", echo);
  run_program(simulation, [&](Node& node) {
    auto connection = node.connect({"server-1", 7}, 1s);
    ASSERT_TRUE(connection.ok());
    simulation.crash_process(server.id());
    EXPECT_TRUE(connection->receive(1s).is(ErrorCode::connection_reset));
    EXPECT_TRUE(node.connect({"server-1", 7}, 1s).is(ErrorCode::connection_refused));
  });
}

TEST(Connection, APowerLossLeavesThePeerInTheDarkUntilTheMachineIsBack) {
  Simulation simulation;
  auto& server = simulation.add_node("server-1", echo);
  run_program(simulation, [&](Node& node) {
    auto connection = node.connect({"server-1", 7}, 1s);
    ASSERT_TRUE(connection.ok());
    simulation.lose_power(server.id());
    node.sleep_for(1ms);
    ASSERT_TRUE(connection->send(Ping{1}).ok());
    EXPECT_TRUE(connection->receive(5s).is(ErrorCode::timed_out));
    EXPECT_TRUE(node.connect({"server-1", 7}, 1s).is(ErrorCode::timed_out));
    simulation.restart(server.id());
    EXPECT_TRUE(connection->receive(5s).is(ErrorCode::connection_reset));
    EXPECT_TRUE(node.connect({"server-1", 7}, 1s).ok());
  });
}

TEST(Connection, AStalledLinkDeliversAllAtItsEnd) {
  Simulation simulation;
  auto& server = simulation.add_node("server-1", echo);
  run_program(simulation, [&](Node& node) {
    auto connection = node.connect({"server-1", 7}, 1s);
    ASSERT_TRUE(connection.ok());
    simulation.network().stall(node.id(), server.id());
    for (std::int64_t number = 0; number < 3; ++number)
      ASSERT_TRUE(connection->send(Ping{number}).ok());
    EXPECT_TRUE(connection->receive(30s).is(ErrorCode::timed_out));
    simulation.network().heal(node.id(), server.id());
    for (std::int64_t number = 0; number < 3; ++number) {
      auto answer = connection->receive(10ms);
      ASSERT_TRUE(answer.ok());
      EXPECT_EQ(answer->as<Ping>()->number, number);
    }
  });
}

TEST(Connection, ASilentDropEndsWithTheNextRetransmission) {
  Simulation simulation;
  auto& server = simulation.add_node("server-1", echo);
  run_program(simulation, [&](Node& node) {
    auto connection = node.connect({"server-1", 7}, 1s);
    ASSERT_TRUE(connection.ok());
    simulation.network().drop(node.id(), server.id());
    ASSERT_TRUE(connection->send(Ping{1}).ok());
    EXPECT_TRUE(node.connect({"server-1", 7}, 500ms).is(ErrorCode::timed_out));
    simulation.network().heal(node.id(), server.id());
    EXPECT_TRUE(connection->receive(50ms).is(
        ErrorCode::timed_out));  // healed at 0.5 s; sent again at 0.6 s
    EXPECT_TRUE(connection->receive(60ms).ok());
  });
}

TEST(Connection, BrokenConnectionsAreNoticedAtBothEnds) {
  Simulation simulation;
  auto& server = simulation.add_node("server-1", echo);
  run_program(simulation, [&](Node& node) {
    auto connection = node.connect({"server-1", 7}, 1s);
    ASSERT_TRUE(connection.ok());
    ASSERT_TRUE(connection->send(Ping{1}).ok());
    simulation.network().break_connections(node.id(), server.id());
    EXPECT_TRUE(connection->receive(1s).is(ErrorCode::connection_reset));
    EXPECT_TRUE(connection->send(Ping{2}).is(ErrorCode::connection_reset));
  });
}

TEST(Connection, AForgottenOneIsSilentWhileANewOneWorks) {
  Simulation simulation;
  auto& server = simulation.add_node("server-1", echo);
  run_program(simulation, [&](Node& node) {
    auto forgotten = node.connect({"server-1", 7}, 1s);
    const auto episode = simulation.network().forget_connections(server.id(), node.id());
    auto fresh = node.connect({"server-1", 7}, 1s);

    ASSERT_TRUE(forgotten->send(Ping{1}).ok());
    ASSERT_TRUE(fresh->send(Ping{2}).ok());
    EXPECT_TRUE(forgotten->receive(10min).is(ErrorCode::timed_out));
    EXPECT_TRUE(fresh->receive(1s).ok());

    simulation.network().reset_forgotten(episode);
    EXPECT_TRUE(forgotten->receive(1s).is(ErrorCode::connection_reset));
    EXPECT_TRUE(fresh->send(Ping{3}).ok());
  });
}

TEST(Connection, ClosingLetsWhatWasSentArriveFirst) {
  Simulation simulation;
  simulation.add_node("server-1", [](Node& node) {
    auto listener = node.listen(7);
    auto connection = listener->accept();
    (void)connection->send(Ping{1});
    connection->close();
    node.sleep_for(1h);
  });
  run_program(simulation, [&](Node& node) {
    auto connection = node.connect({"server-1", 7}, 1s);
    ASSERT_TRUE(connection.ok());
    EXPECT_TRUE(connection->receive(1s).ok());
    EXPECT_TRUE(connection->receive(1s).is(ErrorCode::closed));
  });
}

TEST(Connection, ConnectionsAreGivenBack) {
  Simulation simulation;
  simulation.add_node("server-1", echo);
  run_program(simulation, [&](Node& node) {
    for (int round = 0; round < 50; ++round) {
      auto connection = node.connect({"server-1", 7}, 1s);
      ASSERT_TRUE(connection.ok());
    }
    node.sleep_for(1s);
    EXPECT_EQ(simulation.network().open_connections(), 0);
  });
}

}  // namespace
}  // namespace logquake::sim::connection_test
