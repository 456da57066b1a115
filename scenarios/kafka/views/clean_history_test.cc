#include "scenarios/kafka/views/clean_history.h"

#include <gtest/gtest.h>

#include "models/broker/storage_facts.h"
#include "sim/base/format.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::clean_history_test {
namespace {

using kafka::BrokerId;
using kafka::LeaderEpoch;
using kafka::Offset;

/// A partition of three replicas, each with ten batches of one record and epoch 1.
class History {
 public:
  History() {
    for (int broker = 1; broker <= 3; ++broker) append(broker, 0, 10, 1);
  }

  template <sim::FactLike Fact>
  History& state(const Fact& fact) {
    ++last_;
    history_.on_fact({.id = sim::EventId(last_),
                      .cause = {},
                      .at = {},
                      .node = sim::NodeId(0),
                      .node_name = "node-1",
                      .type = &sim::fact_type<Fact>,
                      .fact = &fact});
    return *this;
  }
  History& append_as_leader(int broker, std::int64_t from, std::int64_t to, std::int32_t epoch) {
    return append(broker, from, to, epoch, true);
  }
  History& append(int broker, std::int64_t from, std::int64_t to, std::int32_t epoch,
                  bool as_leader = false) {
    for (auto offset = from; offset < to; ++offset) {
      state(kafka::BatchAppended{.partition = {"t", 0},
                                 .broker = BrokerId(broker),
                                 .as_leader = as_leader,
                                 .epoch = LeaderEpoch(epoch),
                                 .base_offset = Offset(offset),
                                 .last_offset = Offset(offset),
                                 .digest = static_cast<std::uint32_t>(offset + 100 * epoch)});
    }
    return *this;
  }
  History& lose_power(int broker) {
    return state(sim::NodeLostPower{.node = logquake::format("broker-{}", broker)});
  }
  History& load(int broker, std::int64_t log_end) {
    return state(kafka::LogLoaded{
        .broker = BrokerId(broker), .partition = {"t", 0}, .log_end = Offset(log_end)});
  }
  History& lead(int broker, std::int32_t epoch) {
    return state(kafka::BecameLeader{
        .partition = {"t", 0}, .leader = BrokerId(broker), .epoch = LeaderEpoch(epoch)});
  }
  /// The offsets of epoch `epoch` that may be gone.
  std::vector<std::int64_t> excused(std::int32_t epoch = 1) const {
    std::vector<std::int64_t> offsets;
    for (std::int64_t offset = 0; offset < 20; ++offset) {
      if (history_.excuse({"t", 0}, Offset(offset), LeaderEpoch(epoch)) != nullptr)
        offsets.push_back(offset);
    }
    return offsets;
  }
  bool excuses_hole(std::int64_t from, std::int64_t to) const {
    return history_.excuse_of_hole({"t", 0}, Offset(from), Offset(to)) != nullptr;
  }

 private:
  CleanHistory history_;
  std::int64_t last_ = 0;
};

using Offsets = std::vector<std::int64_t>;

TEST(CleanHistory, ExcusesTheVeryRecordsThatAPowerLossTook) {
  History history;

  history.lose_power(2).load(2, 7).lead(2, 2).append(2, 7, 12, 2);

  EXPECT_EQ(history.excused(1), (Offsets{7, 8, 9}));
  EXPECT_EQ(history.excused(2), Offsets{}) << "what came in their place must stay";
}

TEST(CleanHistory, ExcusesNothingWhereTheVictimHadItsRecordsAgain) {
  EXPECT_EQ(History().lose_power(2).load(2, 7).append(2, 7, 10, 1).lead(2, 2).excused(), Offsets{});
  EXPECT_EQ(History().lose_power(2).load(2, 7).append(2, 7, 9, 1).lead(2, 2).excused(), Offsets{9});
  EXPECT_EQ(History().lose_power(2).load(2, 7).lead(3, 2).excused(), Offsets{});
}

// The others cannot tell what it writes now from what it gave them before (K-REP-37), but they copy
// what comes after that: 10 and 11 are as safe as ever.
TEST(CleanHistory, ExcusesWhatALeaderWritesThatCameBackInItsEpochWithoutItsRecords) {
  const auto excused_where_it_leads_again_in = [](std::int32_t epoch) {
    History history;
    history.lead(1, 1).lose_power(1).load(1, 7).lead(1, epoch);
    history.append_as_leader(1, 7, 12, epoch).lead(2, 3).append_as_leader(2, 10, 11, 3);
    return std::pair(history.excused(epoch), history.excused(3));
  };

  EXPECT_EQ(excused_where_it_leads_again_in(1), std::pair(Offsets{7, 8, 9}, Offsets{}));
  EXPECT_EQ(excused_where_it_leads_again_in(2), std::pair(Offsets{}, Offsets{}));
}

TEST(CleanHistory, ExcusesNothingThatAPowerLossCannotTake) {
  const kafka::LogFlushed synced{
      .broker = BrokerId(2), .partition = {"t", 0}, .recovery_point = Offset(9)};

  EXPECT_EQ(History().load(2, 7).lead(2, 2).excused(), Offsets{}) << "a crash keeps the page cache";
  EXPECT_EQ(History().state(synced).lose_power(2).load(2, 7).lead(2, 2).excused(), Offsets{9});
}

// A cut is durable before anything is written behind it: no power loss brings older records back
// there.
TEST(CleanHistory, ExcusesNothingForACutThatIsOver) {
  const kafka::LogFlushed synced{
      .broker = BrokerId(2), .partition = {"t", 0}, .recovery_point = Offset(10)};
  History rewritten;
  rewritten.state(synced).state(
      kafka::LogTruncated{.partition = {"t", 0}, .broker = BrokerId(2), .to = Offset(7)});
  rewritten.append(2, 7, 10, 2).lose_power(2);

  EXPECT_EQ(History(rewritten).load(2, 10).lead(2, 3).excused(2), Offsets{});
  EXPECT_EQ(History(rewritten).load(2, 9).lead(2, 3).excused(2), Offsets{9});
}

TEST(CleanHistory, ExcusesRecordsThatAWipedReplicaHadAlreadyDeleted) {
  History history;
  history.state(kafka::LogFlushed{
      .broker = BrokerId(2), .partition = {"t", 0}, .recovery_point = Offset(10)});
  history.state(
      kafka::LogStartMoved{.partition = {"t", 0}, .broker = BrokerId(2), .log_start = Offset(9)});

  EXPECT_EQ(History(history).lose_power(2).load(2, 7).lead(2, 2).excused(), Offsets{});
  EXPECT_EQ(history.state(sim::NodeLostDisk{.node = "broker-2"}).load(2, 7).lead(2, 2).excused(),
            (Offsets{7, 8, 9}));
}

TEST(CleanHistory, ExcusesSyncedRecordsOfADamagedDisk) {
  const kafka::LogFlushed synced{
      .broker = BrokerId(2), .partition = {"t", 0}, .recovery_point = Offset(10)};
  const auto damaged_by = [&](std::string fault, std::string node) {
    return History()
        .state(synced)
        .state(sim::FaultStruck{.fault = std::move(fault), .nodes = {std::move(node)}})
        .load(2, 8)
        .lead(2, 2)
        .excused();
  };

  EXPECT_EQ(damaged_by("bit_rot", "broker-2"), (Offsets{8, 9}));
  EXPECT_EQ(damaged_by("bit_rot", "broker-3"), Offsets{});
  EXPECT_EQ(damaged_by("stall_disk", "broker-2"), Offsets{});
}

// What the disk lacks is seen when it is read, and excuses nothing later.
TEST(CleanHistory, ExcusesByALostDiskOnlyWhatWasLostWithIt) {
  const kafka::LogFlushed synced{
      .broker = BrokerId(2), .partition = {"t", 0}, .recovery_point = Offset(10)};
  History lost;
  lost.state(synced).state(sim::NodeLostDisk{.node = "broker-2"}).load(2, 0);

  EXPECT_EQ(History(lost).lead(2, 2).excused().size(), 10U);

  lost.state(kafka::BrokerStarted{.broker = BrokerId(2)}).append(2, 0, 10, 1).state(synced);
  EXPECT_EQ(lost.load(2, 8).lead(2, 2).excused(), Offsets{});
}

TEST(CleanHistory, ExcusesWhatAnUncleanLeaderNeverHad) {
  History history;
  history.append(1, 10, 15, 1).append(2, 10, 13, 1);

  history.state(
      kafka::LeaderElected{.partition = {"t", 0}, .leader = BrokerId(3), .unclean = true});
  EXPECT_EQ(history.excused(), Offsets{}) << "it has not taken over yet";
  history.lead(3, 2).append(3, 10, 12, 2);

  EXPECT_EQ(history.excused(1), (Offsets{10, 11, 12, 13, 14}));
  EXPECT_EQ(history.excused(2), Offsets{});
  EXPECT_EQ(history.lead(1, 3).excused(2), Offsets{}) << "the next election was clean";
}

TEST(CleanHistory, ExcusesADeposedLeadersWritesOnlyAfterAnUncleanElection) {
  for (const bool unclean : {false, true}) {
    History history;
    history.lead(1, 1).state(
        kafka::LeaderElected{.partition = {"t", 0}, .leader = BrokerId(3), .unclean = unclean});

    history.lead(3, 2).append_as_leader(1, 10, 12, 1).append_as_leader(3, 10, 12, 2);

    EXPECT_EQ(history.excused(1), (unclean ? Offsets{10, 11} : Offsets{}));
    EXPECT_EQ(history.excused(2), Offsets{});
  }
}

TEST(CleanHistory, ExcusesOffsetsThatWereCompactedAwayAmongWhatIsLost) {
  History history;
  history.append(2, 13, 15, 1);

  history.lose_power(2).load(2, 9).lead(2, 2).append(2, 9, 15, 2);

  EXPECT_EQ(history.excused(1), (Offsets{9, 10, 11, 12, 13, 14}));
  EXPECT_EQ(history.excused(2), Offsets{});
}

TEST(CleanHistory, ExcusesCompactedOffsetsOnlyBeyondTheLogOfAnUncleanLeader) {
  for (const bool unclean : {false, true}) {
    History history;
    history.append(1, 10, 15, 1).append(2, 10, 15, 1);
    for (const int broker : {1, 2})
      history.state(kafka::LogCleaned{.broker = BrokerId(broker),
                                      .partition = {"t", 0},
                                      .end = Offset(15),
                                      .removed = {{Offset(0), Offset(14)}}});
    history.state(
        kafka::LeaderElected{.partition = {"t", 0}, .leader = BrokerId(3), .unclean = unclean});

    history.state(kafka::BecameLeader{.partition = {"t", 0},
                                      .leader = BrokerId(3),
                                      .epoch = kafka::LeaderEpoch(2),
                                      .epoch_start = Offset(10)});

    const auto excused = history.excused(1);
    EXPECT_EQ(std::ranges::count(excused, 10), unclean ? 1 : 0);
    EXPECT_EQ(std::ranges::count(excused, 9), 0);
    EXPECT_EQ(history.excused(2), Offsets{});
  }
}

TEST(CleanHistory, ExcusesAHoleOnlyAmongWhatWasNotSynced) {
  History history;
  history.append(2, 14, 16, 1)
      .state(kafka::LogFlushed{
          .broker = BrokerId(2), .partition = {"t", 0}, .recovery_point = Offset(12)});
  EXPECT_FALSE(history.excuses_hole(14, 15)) << "nobody has lost power";

  history.lose_power(2).load(2, 16).append(2, 16, 20, 1);

  EXPECT_TRUE(history.excuses_hole(14, 16));
  EXPECT_TRUE(history.excuses_hole(10, 15)) << "10 to 13 were compacted away";
  EXPECT_FALSE(history.excuses_hole(9, 15)) << "9 was synced";
  EXPECT_FALSE(history.excuses_hole(14, 17)) << "16 came after the loss";
  EXPECT_FALSE(history.excuses_hole(10, 12)) << "none of it was at stake";
}

TEST(CleanHistory, ExcusesAWholeBatchInWhosePlaceAShorterOneHasCome) {
  History history;
  for (const int broker : {1, 2}) {
    history.state(kafka::BatchAppended{.partition = {"t", 0},
                                       .broker = BrokerId(broker),
                                       .epoch = LeaderEpoch(1),
                                       .base_offset = Offset(10),
                                       .last_offset = Offset(13)});
  }

  history.lead(1, 1).lose_power(1).load(1, 10).lead(1, 1).append_as_leader(1, 10, 12, 1);

  EXPECT_EQ(history.excused(), (Offsets{10, 11, 12, 13}));
}

}  // namespace
}  // namespace logquake::scenario::clean_history_test
