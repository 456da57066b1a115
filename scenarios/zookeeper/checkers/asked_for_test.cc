#include "scenarios/zookeeper/checkers/asked_for.h"

#include <gtest/gtest.h>

#include "harness/scenario/checker_testing.h"
#include "models/zookeeper/client/client_facts.h"
#include "scenarios/zookeeper/checkers/checkers.h"

namespace logquake::scenario {
namespace {

using testing::Witness;
using zookeeper::OpCode;

TEST(AskedFor, IsUnknownWhereNothingWasToBeJudged) {
  zookeeper::RequestSent sent;
  sent.op = OpCode::sync;
  zookeeper::ReplyReceived reply;
  reply.op = OpCode::sync;
  const auto factory = asked_for(zookeeper_syncs());

  EXPECT_EQ(Witness(factory).end().unknowns(),
            std::vector<std::string>{"there was nothing to check: 0 syncs"});
  EXPECT_TRUE(Witness(factory).state(sent).state(reply).end().unknowns().empty());
  EXPECT_TRUE(Witness(zookeeper_syncs()).end().unknowns().empty()) << "nobody asked for it";
}

}  // namespace
}  // namespace logquake::scenario
