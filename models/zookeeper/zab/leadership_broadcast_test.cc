// A leader that is established: commits, syncs, and the clock that it lives by.
#include <gtest/gtest.h>

#include "models/zookeeper/zab/leadership_harness.h"

namespace logquake::zookeeper::leadership_broadcast_test {
namespace {

using testing::ack;
using testing::ack_epoch;
using testing::follower_info;
using testing::LeadershipTest;
using testing::lines_of;
using testing::me;
using testing::packet;
using testing::three;
using testing::two;
using testing::watcher;
using testing::z;

// ---- broadcast ----

// Z-BC-1, Z-BC-2: a quorum of acks may do without the leader's own.
TEST_F(LeadershipTest, CommitsWithAQuorumThatMayLeaveItOut) {
  establish();
  follow(three);
  propose();

  EXPECT_EQ(receive(two, ack(z(2, 1))), "");
  EXPECT_EQ(receive(three, ack(z(2, 1))),
            "commit 0x200000001\n"
            "send COMMIT 0x200000001 to 2\n"
            "send COMMIT 0x200000001 to 3\n"
            "deliver 0x200000001\n");
  EXPECT_EQ(leader->outstanding(), 0);
  EXPECT_EQ(leader->last_committed(), z(2, 1));
}

// Z-BC-3: what has its quorum first waits for what is before it.
TEST_F(LeadershipTest, CommitsInOrder) {
  establish();
  follow(three);
  propose();
  propose();
  receive(two, ack(z(2, 2)));

  EXPECT_EQ(receive(three, ack(z(2, 2))), "");
  EXPECT_EQ(leader->outstanding(), 2);
  receive(two, ack(z(2, 1)));
  EXPECT_EQ(receive(three, ack(z(2, 1))),
            "commit 0x200000001\n"
            "send COMMIT 0x200000001 to 2\n"
            "send COMMIT 0x200000001 to 3\n"
            "deliver 0x200000001\n"
            "commit 0x200000002\n"
            "send COMMIT 0x200000002 to 2\n"
            "send COMMIT 0x200000002 to 3\n"
            "deliver 0x200000002\n");
}

// Z-OB-1: an observer's ack does not count; it is informed of what has committed.
TEST_F(LeadershipTest, InformsObserversAfterTheCommit) {
  establish();
  EXPECT_EQ(observe(watcher), "send UPTODATE 0x200000000 to 9\n");
  EXPECT_EQ(propose(), "send PROPOSAL 0x200000001 to 2\nappend 0x200000001\n");
  logged(z(2, 1));

  EXPECT_EQ(receive(watcher, ack(z(2, 1))), "");
  EXPECT_EQ(receive(two, ack(z(2, 1))),
            "commit 0x200000001\n"
            "send COMMIT 0x200000001 to 2\n"
            "send INFORM 0x200000001 to 9\n"
            "deliver 0x200000001\n");
}

// Z-ZX-3, D-ZB5.
TEST_F(LeadershipTest, StepsDownBeforeTheCounterIsUsedUp) {
  settings.counter_limit = 2;
  establish();
  propose();

  EXPECT_EQ(propose(), "give up: the counter of epoch 2 is used up\n");
  EXPECT_EQ(propose(), "");
  EXPECT_EQ(leader->deadline(), Instant::max());
}

// Z-ZX-3, D-ZB5: the next epoch's numbers are given out by who does not lead it.
TEST_F(LeadershipTest, RunsIntoTheNextEpochOnlyByMistake) {
  settings.counter_limit = 2;
  settings.no_rollover_guard = true;
  establish();
  propose();
  propose();

  EXPECT_EQ(propose(), "send PROPOSAL 0x300000000 to 2\nappend 0x300000000\n");
  EXPECT_EQ(propose(), "send PROPOSAL 0x300000001 to 2\nappend 0x300000001\n");
}

// Z-ZX-3: by default the counter has all of its 32 bits.
TEST_F(LeadershipTest, HasAllNumbersByDefault) { EXPECT_EQ(settings.counter_limit, 0xFFFFFFFF); }

// ---- sync ----

// Z-SN-1.
TEST_F(LeadershipTest, AnswersASyncAtOnceWhereNothingIsOutstanding) {
  establish();

  EXPECT_EQ(lines_of(leader->sync(two, SessionId(7), 3)), "send SYNC 0x200000000 to 2\n");
}

// Z-SN-1: behind the last one outstanding at that time, but not behind later ones.
TEST_F(LeadershipTest, AnswersASyncBehindWhatIsOutstanding) {
  establish();
  propose();
  EXPECT_EQ(lines_of(leader->sync(two, SessionId(7), 3)), "");
  propose();
  logged(z(2, 2));

  EXPECT_EQ(receive(two, ack(z(2, 1))),
            "commit 0x200000001\n"
            "send COMMIT 0x200000001 to 2\n"
            "deliver 0x200000001\n"
            "send SYNC 0x200000001 to 2\n");
}

// Z-SN-1, Z-OBS-90: at the leader all that has committed is applied.
TEST_F(LeadershipTest, CompletesASyncOfItsOwnClientAtOnce) {
  establish();
  propose();

  EXPECT_EQ(lines_of(leader->sync(me, SessionId(7), 3)),
            "complete sync 3 of session " + hex_of(SessionId(7)) + "\n");
}

// ---- the clock ----

// Z-DI-4, Z-DI-7, Z-SY-7: each wait has initLimit ticks of its own.
TEST_F(LeadershipTest, GivesUpWhereAWaitBeforeEstablishmentTakesTooLong) {
  start();
  EXPECT_EQ(expire_at(19s), "");
  EXPECT_EQ(expire_at(20s), "give up: no quorum within 20s: of followers\n");

  now = {};
  start();
  now += 15s;
  connected(follower_info(two));
  EXPECT_EQ(leader->deadline(), Instant{} + 35s);
  EXPECT_EQ(expire_at(35s), "give up: no quorum within 20s: of promises\n");

  now = {};
  start();
  connected(follower_info(two));
  now += 15s;
  receive(two, ack_epoch(1, z(1, 2)));
  EXPECT_EQ(expire_at(34s), "");
  EXPECT_EQ(expire_at(35s), "give up: no quorum within 20s: of acks of NEWLEADER\n");
}

// Z-TM-2: a PING each half tick, to who has been sent history, from establishment on.
TEST_F(LeadershipTest, PingsEachHalfTick) {
  establish();
  propose();
  connected(follower_info(three));

  EXPECT_EQ(leader->deadline(), Instant{} + 1s);
  EXPECT_EQ(expire_at(1s), "send PING 0x200000001 to 2\n");
  receive(three, ack_epoch(1, z(1, 2)));
  EXPECT_EQ(expire_at(1500ms), "");
  EXPECT_EQ(expire_at(2s), "send PING 0x200000001 to 2\nsend PING 0x200000001 to 3\n");
}

// Z-TM-2, Z-TM-6: the loss of the quorum shows at the next full tick.
TEST_F(LeadershipTest, StepsDownAtTheTickAfterItLostItsQuorum) {
  establish();
  expire_at(1s);
  leader->disconnected(two, now);

  EXPECT_EQ(expire_at(2s), "give up: no quorum of synced followers\n");
}

// Z-TM-2: the quorum is looked at with every second half tick only.
TEST_F(LeadershipTest, DoesNotLookAtTheQuorumInTheMiddleOfATick) {
  establish();
  leader->disconnected(two, now);

  EXPECT_EQ(expire_at(1s), "");
  EXPECT_EQ(expire_at(2s), "give up: no quorum of synced followers\n");
}

// Z-TM-2, Z-OB-1: observers are no quorum.
TEST_F(LeadershipTest, StepsDownAlthoughAnObserverFollows) {
  establish();
  observe(watcher);
  leader->disconnected(two, now);
  expire_at(1s);

  EXPECT_EQ(expire_at(2s), "give up: no quorum of synced followers\n");
}

// Z-TM-3: a follower that is still being synchronized counts for initLimit + syncLimit ticks,
// however alive it is.
TEST_F(LeadershipTest, CountsAFollowerThatIsBeingSynchronizedForALimitedTime) {
  establish();
  connected(follower_info(three));
  leader->disconnected(two, now);
  for (int half = 1; half <= 31; ++half) {
    EXPECT_EQ(expire_at(half * 1s), "");
    receive(three, packet(PacketType::ping, {}));
  }

  EXPECT_EQ(expire_at(32s), "give up: no quorum of synced followers\n");
}

// Z-TM-3: from UPTODATE on each packet gives it syncLimit ticks more.
TEST_F(LeadershipTest, CountsAFollowerAsSyncedAsLongAsItSpeaks) {
  establish();
  for (int half = 1; half <= 100; ++half) {
    EXPECT_EQ(expire_at(half * 1s), "send PING 0x200000000 to 2\n");
    receive(two, packet(PacketType::ping, {}));
  }
}

// Z-TM-4.
TEST_F(LeadershipTest, DropsASilentFollower) {
  establish();
  follow(three);
  for (int half = 1; half < 10; ++half) {
    expire_at(half * 1s);
    receive(two, packet(PacketType::ping, {}));
  }

  EXPECT_EQ(expire_at(10s), "drop learner 3: silent for 10s\nsend PING 0x200000000 to 2\n");
}

// Z-TM-4: a follower that answers pings, but does not ack.
TEST_F(LeadershipTest, DropsAFollowerThatDoesNotAck) {
  establish();
  follow(three);
  expire_at(1s);
  propose();
  for (int half = 2; half < 11; ++half) {
    expire_at(half * 1s);
    receive(two, half == 2 ? ack(z(2, 1)) : packet(PacketType::ping, {}));
    receive(three, packet(PacketType::ping, {}));
  }

  EXPECT_EQ(expire_at(11s),
            "drop learner 3: no ack of 0x200000001 for 10s\nsend PING 0x200000001 to 2\n");
}

// Z-TM-2: a leader that was frozen does not make up for the ticks it missed.
TEST_F(LeadershipTest, TakesOneStepAfterAFreeze) {
  settings.sync_limit = 100;
  establish();

  EXPECT_EQ(expire_at(50s), "send PING 0x200000000 to 2\n");
  EXPECT_EQ(leader->deadline(), Instant{} + 51s);
}

}  // namespace
}  // namespace logquake::zookeeper::leadership_broadcast_test
