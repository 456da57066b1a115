#include "scenarios/database/views/vanished_clients.h"

#include <gtest/gtest.h>

#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::vanished_clients_test {
namespace {

/// db-1 and its clients, as they tell of themselves.
class Server {
 public:
  template <sim::FactLike Fact>
  Server& state(const Fact& fact) {
    ++last_;
    clients_.on_fact({.id = sim::EventId(last_),
                      .cause = {},
                      .at = Instant(std::chrono::seconds(last_)),
                      .node = sim::NodeId(0),
                      .node_name = "db-1",
                      .type = &sim::fact_type<Fact>,
                      .fact = &fact});
    return *this;
  }
  Server& waits_for(std::uint32_t holder) {
    return state(database::LockWaited{.connection = 9,
                                      .table = "d.t",
                                      .what = "row",
                                      .holders = {{.connection = holder, .host = "connect-1"}}});
  }
  std::vector<std::uint32_t> present() const {
    std::vector<std::uint32_t> connections;
    for (const auto& client : clients_.present()) connections.push_back(client.connection);
    return connections;
  }
  std::size_t ended() const { return clients_.ended().size(); }

 private:
  VanishedClients clients_;
  std::int64_t last_ = 0;
};

using Connections = std::vector<std::uint32_t>;

TEST(VanishedClients,
     AreThoseThatLostTheirPowerAndHoldWhatOthersWantUntilTheyAreEnded) {  // C-DB-91
  Server server;
  server.state(database::ConnectionOpened{.connection = 5});
  EXPECT_EQ(server.waits_for(5).present(), Connections{});  // its client is alive

  server.state(sim::NodeLostPower{.node = "connect-1"});
  EXPECT_EQ(server.present(), Connections{5});

  server.state(database::ConnectionOpened{.connection = 6});
  EXPECT_EQ(server.waits_for(6).present(), Connections{5});  // of the machine's next life

  server.state(database::ConnectionClosed{.connection = 5});
  EXPECT_EQ(server.present(), Connections{});
  EXPECT_EQ(server.ended(), 1U);
}

TEST(VanishedClients, GoWithTheirServer) {
  Server server;
  server.state(database::ConnectionOpened{.connection = 5}).waits_for(5);
  server.state(sim::NodeLostPower{.node = "connect-1"}).state(database::ServerStarted{});
  EXPECT_EQ(server.present(), Connections{});
  EXPECT_EQ(server.ended(), 0U);
}

}  // namespace
}  // namespace logquake::scenario::vanished_clients_test
