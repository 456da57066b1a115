#include <gtest/gtest.h>

#include "harness/scenario/run_facts.h"
#include "scenarios/zookeeper/checkers/checkers.h"
#include "scenarios/zookeeper/checkers/client_story_testing.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::answers_test {
namespace {

using testing::Clauses;
using testing::EnsembleWitness;
using testing::first_session;
using testing::z;

EnsembleWitness answers_witness() {
  return EnsembleWitness(zookeeper_answers({}))
      .on("", PhaseBegan{"load"})
      .on("client", zookeeper::ClientConnected{first_session, "a:2181", 6s});
}
zookeeper::RequestSent request() {
  zookeeper::RequestSent sent;
  sent.session = first_session;
  sent.xid = 1;
  return sent;
}
zookeeper::ReplyReceived reply() {
  zookeeper::ReplyReceived received;
  received.session = first_session;
  received.xid = 1;
  return received;
}
const zookeeper::ElectionStarted election{2, z(1, 1), 1};
const zookeeper::SessionClosed closing{first_session};

TEST(ZookeeperAnswers, ComeWithinASecond) {  // Z-INV-28
  const auto answered_after = [](Duration time) {
    return answers_witness().on("client", request()).later(time).on("client", reply()).broken();
  };

  EXPECT_EQ(answered_after(900ms), Clauses{});
  EXPECT_EQ(answered_after(1100ms), Clauses{"Z-INV-28"});
}

TEST(ZookeeperAnswers, MayTakeLongOnceAFaultHasStruck) {  // Z-INV-28
  EXPECT_EQ(answers_witness()
                .on("client", request())
                .on("", sim::FaultStruck{})
                .later(5s)
                .on("client", reply())
                .on("a", election)
                .broken(),
            Clauses{});
}

TEST(ZookeeperAnswers, ComeWithinASecondAgainOnceAWriteHasSucceededAfterHealing) {  // Z-INV-28
  const auto after = [](zookeeper::OpCode op, Duration time) {
    auto first = reply();
    first.op = op;
    return answers_witness()
        .on("", sim::FaultStruck{})
        .on("", PhaseBegan{"healing"})
        .on("client", request())
        .later(5s)
        .on("client", first)
        .on("client", request())
        .later(time)
        .on("client", reply())
        .broken();
  };

  EXPECT_EQ(after(zookeeper::OpCode::create, 900ms), Clauses{});
  EXPECT_EQ(after(zookeeper::OpCode::create, 1100ms), Clauses{"Z-INV-28"});
  EXPECT_EQ(after(zookeeper::OpCode::exists, 1100ms), Clauses{});
}

TEST(ZookeeperAnswers, NeedNoNewConnectionAndNoNewLeader) {  // Z-INV-28
  EXPECT_EQ(
      answers_witness().on("client", zookeeper::ClientDisconnected{first_session, "", 0}).broken(),
      Clauses{"Z-INV-28"});
  EXPECT_EQ(answers_witness().on("a", election).broken(), Clauses{"Z-INV-28"});
  EXPECT_EQ(answers_witness()
                .on("a", closing)
                .on("client", zookeeper::ClientDisconnected{first_session, "", 0})
                .broken(),
            Clauses{})
      << "its session was over";
}

TEST(ZookeeperAnswers, AreNotAwaitedByTheImpatient) {  // Z-INV-28
  const zookeeper::SessionId hasty = first_session + 1;
  zookeeper::ServerSettings settings;
  settings.tick_time = 20ms;
  settings.servers.resize(3);

  EXPECT_EQ(answers_witness()
                .on("other", zookeeper::ClientConnected{hasty, "a:2181", 400ms})
                .on("other", zookeeper::ClientDisconnected{hasty, "", 0})
                .broken(),
            Clauses{});
  EXPECT_EQ(EnsembleWitness(zookeeper_answers(settings))
                .on("", PhaseBegan{"load"})
                .on("a", election)
                .broken(),
            Clauses{});
}

TEST(ZookeeperAnswers, AreGivenToSessionsThatLiveWhileTheyAreConnected) {  // Z-SE-6
  const zookeeper::SessionExpired expiry{first_session, 6s, 7s};

  EXPECT_EQ(answers_witness().on("a", expiry).broken(), Clauses{"Z-SE-6"});
  EXPECT_EQ(answers_witness().on("", sim::NodeExited{"client", ""}).on("a", expiry).broken(),
            Clauses{});
}

}  // namespace
}  // namespace logquake::scenario::answers_test
