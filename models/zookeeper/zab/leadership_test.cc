#include "models/zookeeper/zab/leadership.h"

#include <gtest/gtest.h>

#include "models/zookeeper/zab/leadership_harness.h"

namespace logquake::zookeeper::leadership_test {
namespace {

using testing::ack;
using testing::ack_epoch;
using testing::follower_info;
using testing::LeadershipTest;
using testing::me;
using testing::observer_info;
using testing::three;
using testing::two;
using testing::watcher;
using testing::z;

// ---- discovery ----

// Z-DI-4.
TEST_F(LeadershipTest, ProposesAnEpochAboveAllThatAQuorumAccepted) {
  start();

  EXPECT_EQ(connected(follower_info(two, 4)),
            "propose epoch 5\n"
            "store acceptedEpoch 5\n"
            "send LEADERINFO 0x500000000 to 2\n");
}

// Z-DI-4, Z-OB-1: an observer raises the epoch, but does not make a quorum.
TEST_F(LeadershipTest, HearsAnObserversEpochWithoutCountingIt) {
  start();

  EXPECT_EQ(connected(observer_info(watcher, 7)), "");
  EXPECT_EQ(connected(follower_info(two)),
            "propose epoch 8\n"
            "store acceptedEpoch 8\n"
            "send LEADERINFO 0x800000000 to 2\n"
            "send LEADERINFO 0x800000000 to 9\n");
}

// Z-DI-4: who has gone is no part of the quorum.
TEST_F(LeadershipTest, ForgetsAFollowerThatWentBeforeTheEpoch) {
  start({me, two, three, ServerId(4), ServerId(5)});
  connected(follower_info(two));
  leader->disconnected(two, now);

  EXPECT_EQ(connected(follower_info(three)), "");
}

// Z-DI-3.
TEST_F(LeadershipTest, DropsWhoDoesNotIntroduceItselfAsAVoter) {
  start();

  EXPECT_EQ(connected(follower_info(watcher)),
            "drop learner 9: FOLLOWERINFO of a server that is no voter\n");
  auto nonsense = ack(z(1, 1));
  nonsense.sid = two;
  EXPECT_EQ(connected(nonsense), "drop learner 2: ACK as the first packet\n");
}

// Z-DI-7, Z-SY-1, Z-SY-5.
TEST_F(LeadershipTest, AdoptsTheEpochWithAQuorumOfPromises) {
  start();
  connected(follower_info(two));

  EXPECT_EQ(receive(two, ack_epoch(1, z(1, 1))),
            "store currentEpoch 2\n"
            "synchronize 2 by DIFF from 0x100000001 to 0x100000002\n"
            "send DIFF 0x100000002 to 2\n"
            "send PROPOSAL 0x100000002 to 2\n"
            "send COMMIT 0x100000002 to 2\n"
            "send NEWLEADER 0x200000000 to 2\n");
}

// Z-DI-6.
TEST_F(LeadershipTest, DropsAFollowerThatIsAhead) {
  start();
  connected(follower_info(two));
  connected(follower_info(three));

  EXPECT_EQ(receive(two, ack_epoch(1, z(1, 3))),
            "drop learner 2: follower is ahead of the leader: epoch 1 0x100000003, here epoch 1 "
            "0x100000002\n");
  EXPECT_EQ(leader->phase(), Leadership::Phase::discovery);
  receive(three, ack_epoch(1, z(1, 2)));
  EXPECT_EQ(leader->phase(), Leadership::Phase::synchronization);
}

// Z-DI-6: a higher epoch is ahead, even with a lower zxid.
TEST_F(LeadershipTest, ComparesCurrentEpochsFirst) {
  start();
  connected(follower_info(two));

  EXPECT_EQ(receive(two, ack_epoch(2, z(1, 1))),
            "drop learner 2: follower is ahead of the leader: epoch 2 0x100000001, here epoch 1 "
            "0x100000002\n");
}

// Z-DI-6: after the quorum is complete nobody is compared, but truncated (Z-SY-2).
TEST_F(LeadershipTest, TruncatesALateFollowerThatIsAhead) {
  establish();
  connected(follower_info(three));

  EXPECT_EQ(receive(three, ack_epoch(1, z(1, 3))),
            "synchronize 3 by TRUNC from 0x100000003 to 0x200000000\n"
            "send TRUNC 0x100000002 to 3\n"
            "send NEWLEADER 0x200000000 to 3\n");
}

// Z-DI-5, Z-DI-7: "already promised" does not count, but is synchronized with the others.
TEST_F(LeadershipTest, DoesNotCountAPromiseMadeBefore) {
  start();
  connected(follower_info(two));
  connected(follower_info(three));

  EXPECT_EQ(receive(two, ack_epoch(-1, z(1, 2))), "");
  EXPECT_EQ(receive(three, ack_epoch(1, z(1, 2))),
            "store currentEpoch 2\n"
            "synchronize 2 by DIFF from 0x100000002 to 0x100000002\n"
            "send DIFF 0x100000002 to 2\n"
            "send NEWLEADER 0x200000000 to 2\n"
            "synchronize 3 by DIFF from 0x100000002 to 0x100000002\n"
            "send DIFF 0x100000002 to 3\n"
            "send NEWLEADER 0x200000000 to 3\n");
}

// Z-OB-1, Z-DI-7: an observer's promise does not count.
TEST_F(LeadershipTest, DoesNotCountAnObserversPromise) {
  start();
  connected(observer_info(watcher));
  connected(follower_info(two));

  receive(watcher, ack_epoch(1, z(1, 2)));

  EXPECT_EQ(leader->phase(), Leadership::Phase::discovery);
}

// Z-DI-8, Z-SY-7: the epoch stays, and UPTODATE comes at once.
TEST_F(LeadershipTest, TakesALateFollowerIntoTheRunningEpoch) {
  establish();

  EXPECT_EQ(connected(follower_info(three)), "send LEADERINFO 0x200000000 to 3\n");
  receive(three, ack_epoch(1, z(1, 2)));
  EXPECT_EQ(receive(three, ack(z(2, 0))), "send UPTODATE 0x200000000 to 3\n");
  EXPECT_EQ(leader->synced_followers(), 2);
}

// ---- synchronization ----

// Z-SY-7, Z-SY-12, Z-ZX-1, Z-ZX-2.
TEST_F(LeadershipTest, IsEstablishedByAQuorumOfAcksOfNewleader) {
  start();
  connected(follower_info(two));
  receive(two, ack_epoch(1, z(1, 2)));
  EXPECT_EQ(leader->last_committed(), z(1, 2));

  EXPECT_EQ(receive(two, ack(z(2, 0))),
            "save snapshot\n"
            "establish epoch 2\n"
            "send UPTODATE 0x200000000 to 2\n");
  EXPECT_EQ(leader->last_committed(), z(2, 0));
  EXPECT_EQ(leader->next_zxid(), z(2, 1));
  EXPECT_EQ(receive(two, ack(z(2, 0))), "") << "Z-SY-8: the ack of UPTODATE is ignored";
}

// Z-SY-7, Z-OB-1: an observer's ack does not count.
TEST_F(LeadershipTest, IsNotEstablishedByAnObserver) {
  start();
  connected(observer_info(watcher));
  connected(follower_info(two));
  receive(two, ack_epoch(1, z(1, 2)));
  receive(watcher, ack_epoch(1, z(1, 2)));

  EXPECT_EQ(receive(watcher, ack(z(2, 0))), "");
  EXPECT_EQ(receive(two, ack(z(2, 0))),
            "save snapshot\n"
            "establish epoch 2\n"
            "send UPTODATE 0x200000000 to 2\n"
            "send UPTODATE 0x200000000 to 9\n");
  EXPECT_EQ(leader->synced_observers(), 1);
}

// Z-SY-7: an ensemble of one.
TEST_F(LeadershipTest, IsEstablishedAtOnceWhereItIsAQuorumByItself) {
  start({me});

  EXPECT_EQ(leader->deadline(), now);
  EXPECT_EQ(expire_at(0s),
            "propose epoch 2\n"
            "store acceptedEpoch 2\n"
            "store currentEpoch 2\n"
            "save snapshot\n"
            "establish epoch 2\n");
  EXPECT_EQ(propose(), "append 0x200000001\n");
  EXPECT_EQ(logged(z(2, 1)), "commit 0x200000001\ndeliver 0x200000001\n");
  EXPECT_EQ(expire_at(2s), "") << "Z-TM-2: it is its own quorum of synced voters";
}

// Z-SY-4: what is outstanding comes behind the history, and all that is new behind NEWLEADER.
TEST_F(LeadershipTest, LeavesNoGapBetweenTheHistoryAndTheNews) {
  establish();
  propose();
  connected(follower_info(three));

  EXPECT_EQ(receive(three, ack_epoch(1, z(1, 2))),
            "synchronize 3 by DIFF from 0x100000002 to 0x200000000\n"
            "send DIFF 0x100000002 to 3\n"
            "send PROPOSAL 0x200000001 to 3\n"
            "send NEWLEADER 0x200000000 to 3\n");
  EXPECT_EQ(propose(),
            "send PROPOSAL 0x200000002 to 2\n"
            "send PROPOSAL 0x200000002 to 3\n"
            "append 0x200000002\n");
}

// Z-SY-4, Z-OB-1: to an observer nothing that is uncommitted.
TEST_F(LeadershipTest, KeepsOutstandingProposalsFromAnObserver) {
  establish();
  propose();
  connected(observer_info(watcher));

  EXPECT_EQ(receive(watcher, ack_epoch(1, z(1, 2))),
            "synchronize 9 by DIFF from 0x100000002 to 0x200000000\n"
            "send DIFF 0x100000002 to 9\n"
            "send NEWLEADER 0x200000000 to 9\n");
}

// Z-SY-2, Z-SY-5.
TEST_F(LeadershipTest, SendsItsWholeStateToABrandNewServer) {
  establish();
  connected(follower_info(three, 0));

  EXPECT_EQ(receive(three, ack_epoch(0, Zxid{})),
            "synchronize 3 by SNAP from 0x0 to 0x200000000\n"
            "send SNAP 0x200000000 to 3\n"
            "send NEWLEADER 0x200000000 to 3\n");
}

// Z-SY-6, Z-DI-6: what may never be said is another thing than a learner that is better off without
// this leader.
TEST_F(LeadershipTest, TellsViolationsFromOtherReasonsToDropALearner) {
  start();
  const auto is_violation = [](const ZabActions& actions) {
    return std::get<DropLearner>(actions.back()).is_violation;
  };
  EXPECT_FALSE(is_violation(leader->connected(follower_info(watcher), now)));
  connected(follower_info(two));
  EXPECT_TRUE(is_violation(leader->receive(two, ack(z(2, 0)), now)));
}

// Z-SY-6, D-ZA6: the first ack is that of NEWLEADER.
TEST_F(LeadershipTest, DropsAFollowerThatAcksAProposalBeforeNewleader) {
  establish();
  propose();
  connected(follower_info(three));
  receive(three, ack_epoch(1, z(1, 2)));

  EXPECT_EQ(receive(three, ack(z(2, 1))),
            "drop learner 3: ACK 0x200000001 where that of NEWLEADER was due\n");
}

// Z-SY-13: a rejoining follower is cut below what is uncommitted; it has to ack that again.
TEST_F(LeadershipTest, ForgetsTheAcksOfAFollowerThatItTruncates) {
  establish();
  propose();
  receive(two, ack(z(2, 1)));
  leader->disconnected(two, now);
  connected(follower_info(two, 2));

  EXPECT_EQ(receive(two, ack_epoch(-1, z(2, 1))),
            "synchronize 2 by TRUNC from 0x200000001 to 0x200000000\n"
            "send TRUNC 0x100000002 to 2\n"
            "send PROPOSAL 0x200000001 to 2\n"
            "send NEWLEADER 0x200000000 to 2\n");
  EXPECT_EQ(logged(z(2, 1)), "") << "the leader's own copy is the only one";
  receive(two, ack(z(2, 0)));
  EXPECT_EQ(receive(two, ack(z(2, 1))),
            "commit 0x200000001\n"
            "send COMMIT 0x200000001 to 2\n"
            "deliver 0x200000001\n");
}

// D-ZA7, Z-SY-5: without the mistake, see AdoptsTheEpochWithAQuorumOfPromises.
TEST_F(LeadershipTest, SendsNewleaderBeforeTheHistoryOnlyByMistake) {
  settings.newleader_too_early = true;
  start();
  connected(follower_info(two));

  EXPECT_EQ(receive(two, ack_epoch(1, z(1, 1))),
            "store currentEpoch 2\n"
            "synchronize 2 by DIFF from 0x100000001 to 0x100000002\n"
            "send DIFF 0x100000002 to 2\n"
            "send NEWLEADER 0x200000000 to 2\n"
            "send PROPOSAL 0x100000002 to 2\n"
            "send COMMIT 0x100000002 to 2\n");
}

}  // namespace
}  // namespace logquake::zookeeper::leadership_test
