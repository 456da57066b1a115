#include "scenarios/zookeeper/views/lost_history.h"

#include <gtest/gtest.h>

#include "scenarios/zookeeper/checkers/checkers.h"
#include "scenarios/zookeeper/checkers/ensemble_testing.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

using testing::Clauses;
using testing::EnsembleWitness;
using testing::z;

const sim::NodeLostDisk wiped_disk{.node = "b", .now = "empty"};

/// a has led two epochs, with b's promise and c away.
EnsembleWitness led_by_a(CheckerFactory factory) {
  return EnsembleWitness(std::move(factory))
      .establish("a", 1, z(0, 0))
      .on("b", zookeeper::EpochPromised{2})
      .establish("a", 2, z(1, 3))
      .on("a", zookeeper::TransactionCommitted{z(2, 1)});
}

TEST(LostHistory, EndsWhatIsJudged) {  // Z-ST-7
  const auto goes_back_after = [](const EnsembleWitness& story) {
    return EnsembleWitness(story).log("a", 2, 5, 5).log("a", 2, 4, 4).broken();
  };
  const auto judged = led_by_a(until_history_is_lost(zookeeper_zxid_order()));

  EXPECT_EQ(goes_back_after(judged), Clauses{"Z-INV-8"});
  EXPECT_EQ(goes_back_after(EnsembleWitness(judged).on("b", wiped_disk)), Clauses{"Z-INV-8"})
      << "the others have it all";
  EXPECT_EQ(goes_back_after(EnsembleWitness(judged).on("b", wiped_disk).establish("c", 3, z(1, 1))),
            Clauses{});
  EXPECT_EQ(goes_back_after(EnsembleWitness(judged).establish("c", 3, z(1, 1))), Clauses{"Z-INV-8"})
      << "no disk was lost";
}

TEST(LostHistory, IncludesProposalsThatANewLeaderCommitted) {  // Z-ST-7
  const auto inherited =
      led_by_a(until_history_is_lost(zookeeper_zxid_order())).establish("b", 3, z(2, 2));
  const auto broken_after = [](EnsembleWitness story, zookeeper::Zxid kept) {
    return story.establish("c", 4, kept).log("a", 2, 5, 5).log("a", 2, 4, 4).broken();
  };

  EXPECT_EQ(broken_after(EnsembleWitness(inherited).on("b", wiped_disk), z(2, 1)), Clauses{});
  EXPECT_EQ(broken_after(EnsembleWitness(inherited).on("b", wiped_disk), z(2, 2)),
            Clauses{"Z-INV-8"});
  EXPECT_EQ(broken_after(inherited, z(2, 1)), Clauses{"Z-INV-8"});
}

TEST(LostHistory, ExcusesASecondLeaderByAForgottenPromise) {  // Z-ST-7, Z-INV-1
  const auto judged = led_by_a(until_history_is_lost(zookeeper_leadership(), true));
  const auto forgotten = EnsembleWitness(judged).on("b", wiped_disk).establish("c", 2, z(1, 1));
  const sim::NodeLostDisk another{.node = "c", .now = "empty"};

  EXPECT_EQ(forgotten.broken(), Clauses{});
  EXPECT_EQ(forgotten.excused(), Clauses{"Z-ST-7"});
  EXPECT_EQ(EnsembleWitness(judged).establish("c", 2, z(1, 1)).broken(), Clauses{"Z-INV-1"});
  EXPECT_EQ(EnsembleWitness(judged).on("c", another).establish("c", 2, z(1, 1)).broken(),
            Clauses{"Z-INV-1"})
      << "c had promised nothing";
}

}  // namespace
}  // namespace logquake::scenario
