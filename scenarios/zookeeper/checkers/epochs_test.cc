#include <gtest/gtest.h>

#include "models/zookeeper/history_facts.h"
#include "scenarios/zookeeper/checkers/checkers.h"
#include "scenarios/zookeeper/checkers/ensemble_testing.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

using testing::Clauses;
using testing::EnsembleWitness;
using testing::z;

using zookeeper::EpochAdopted;
using zookeeper::EpochPromised;
using zookeeper::EpochsRead;
using zookeeper::NewLeaderAcked;
using zookeeper::ProposalAcked;

EnsembleWitness epochs_witness() {
  return EnsembleWitness(zookeeper_epochs()).on("a", EpochPromised{2}).on("a", EpochAdopted{2});
}

TEST(ZookeeperEpochs, GrowAndTheCurrentOneIsPromised) {  // Z-INV-10
  EXPECT_EQ(epochs_witness().on("a", EpochPromised{3}).on("a", EpochsRead{3, 2, z(2, 5)}).broken(),
            Clauses{});
  EXPECT_EQ(epochs_witness().on("a", EpochPromised{1}).broken(), Clauses{"Z-INV-10"});
  EXPECT_EQ(epochs_witness().on("a", EpochAdopted{1}).broken(), Clauses{"Z-INV-10"});
  EXPECT_EQ(epochs_witness().on("a", EpochAdopted{3}).broken(), Clauses{"Z-INV-10"});
}

TEST(ZookeeperEpochs, SurviveARestart) {  // Z-INV-10, Z-DI-9
  EXPECT_EQ(epochs_witness().on("a", EpochsRead{2, 2, z(1, 5)}).broken(), Clauses{});
  EXPECT_EQ(epochs_witness().on("a", EpochsRead{1, 1, z(1, 5)}).broken(), Clauses{"Z-INV-10"});
  EXPECT_EQ(epochs_witness().on("a", EpochsRead{2, 1, z(1, 5)}).broken(), Clauses{"Z-INV-10"});
  EXPECT_EQ(epochs_witness().on("a", EpochsRead{2, 2, z(3, 5)}).broken(), Clauses{"Z-INV-10"});
}

TEST(ZookeeperEpochs, AreAcknowledgedOnceTheyAreDurable) {  // Z-INV-10, Z-SY-6
  EXPECT_EQ(epochs_witness().log("a", 1, 1, 2).on("a", NewLeaderAcked{2}).broken(), Clauses{});
  EXPECT_EQ(epochs_witness().on("a", EpochPromised{3}).on("a", NewLeaderAcked{3}).broken(),
            Clauses{"Z-INV-10"});
  EXPECT_EQ(epochs_witness().log("a", 1, 1, 2, false).on("a", NewLeaderAcked{2}).broken(),
            Clauses{"Z-INV-10"});
  EXPECT_EQ(epochs_witness()
                .on("a", zookeeper::HistoryReplaced{z(0, 0), z(1, 3), 0})
                .on("a", NewLeaderAcked{2})
                .broken(),
            Clauses{"Z-INV-10"});
}

TEST(ZookeeperEpochs, ArePromisedToOneLeaderAndFirstToTheDisk) {  // Z-DI-5
  const zookeeper::EpochAcknowledged promise{2, true};
  const zookeeper::EpochAcknowledged again{2, false};

  EXPECT_EQ(epochs_witness().on("a", promise).on("a", again).broken(), Clauses{});
  EXPECT_EQ(epochs_witness().on("a", promise).on("a", promise).broken(), Clauses{"Z-DI-5"});
  EXPECT_EQ(epochs_witness().on("a", zookeeper::EpochAcknowledged{3, true}).broken(),
            Clauses{"Z-INV-10"});
}

TEST(ZookeeperEpochs, HaveALeaderWhomAQuorumOfVotersHasJoined) {  // Z-SY-7, Z-OB-1
  auto ensemble = testing::three_servers();
  ensemble.members.push_back({.node = "d", .id = 4, .is_observer = true});
  const auto joined_by = [&](const std::string& node) {
    return EnsembleWitness(zookeeper_epochs(true, ensemble))
        .on("a", EpochPromised{2})
        .on("a", EpochAdopted{2})
        .on(node, EpochPromised{2})
        .on(node, EpochAdopted{2})
        .on(node, NewLeaderAcked{2})
        .establish("a", 2, z(1, 1))
        .broken();
  };

  EXPECT_EQ(joined_by("b"), Clauses{});
  EXPECT_EQ(joined_by("d"), Clauses{"Z-SY-7"});
}

TEST(ZookeeperEpochs, AreAcknowledgedOnceMoreAfterUptodate) {  // Z-SY-8
  const auto synchronized = epochs_witness().on("a", NewLeaderAcked{2}).log("a", 2, 1, 1, false);
  const auto looking_again =
      EnsembleWitness(synchronized).on("a", zookeeper::ElectionStarted{2, z(2, 1), 2});

  EXPECT_EQ(EnsembleWitness(synchronized).on("a", NewLeaderAcked{2}).broken(), Clauses{});
  EXPECT_EQ(EnsembleWitness(looking_again).on("a", NewLeaderAcked{2}).broken(),
            Clauses{"Z-INV-10"});
}

TEST(ZookeeperEpochs, AreLivedInByDurableAcks) {  // Z-INV-10, Z-BC-2
  EXPECT_EQ(epochs_witness().log("a", 2, 1, 1).on("a", ProposalAcked{z(2, 1)}).broken(), Clauses{});
  EXPECT_EQ(epochs_witness().log("a", 2, 1, 1, false).on("a", ProposalAcked{z(2, 1)}).broken(),
            Clauses{"Z-INV-10"});
}

TEST(ZookeeperEpochs, MayGoBackOnlyIfTheirWriteWasInterrupted) {  // Z-INV-10
  auto facts =
      epochs_witness().on("a", zookeeper::EpochPromised{3}).on("a", EpochsRead{3, 3, z(0, 0)});

  EXPECT_EQ(EnsembleWitness(facts).on("a", EpochsRead{3, 2, z(0, 0)}).broken(), Clauses{});
  EXPECT_EQ(facts.on("a", zookeeper::EpochAdopted{3}).on("a", EpochsRead{3, 2, z(0, 0)}).broken(),
            Clauses{"Z-INV-10"});
}

TEST(ZookeeperEpochs, AreGoneWithTheDisk) {  // Z-ST-7
  EXPECT_EQ(epochs_witness()
                .on("a", sim::NodeLostDisk{.node = "a", .now = "empty"})
                .on("a", EpochsRead{0, 0, z(0, 0)})
                .broken(),
            Clauses{});
}

}  // namespace
}  // namespace logquake::scenario
