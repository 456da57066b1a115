#include "scenarios/connect/views/copy_work.h"

#include <gtest/gtest.h>

#include "models/connect/facts.h"
#include "models/connect/jdbc/jdbc_facts.h"
#include "models/database/facts.h"

namespace logquake::scenario {
namespace {

/// A source of shop.items, and what is said of its work.
class Copying {
 public:
  Copying() { state(connect::ConnectorConfigured{.connector = "source", .type = "source"}); }
  template <sim::FactLike Fact>
  Copying& state(const Fact& fact) {
    work_.on_fact({.id = sim::EventId(1),
                   .cause = {},
                   .at = {},
                   .node = sim::NodeId(0),
                   .node_name = "connect-1",
                   .type = &sim::fact_type<Fact>,
                   .fact = &fact});
    return *this;
  }
  Copying& commit(std::int64_t number) {
    return state(
        database::RowInserted{.commit = database::CommitNumber(number), .table = "shop.items"});
  }
  Copying& query(std::int64_t seen_commit, std::int64_t rows) {
    return state(connect::QueryStarted{
        .connector = "source", .table = "shop.items", .rows = rows, .seen_commit = seen_commit});
  }
  const CopyWork& work() const { return work_; }

 private:
  CopyWork work_;
};

TEST(CopyWork, GoesOnUntilTheLastCommitWasAskedForAndBroughtToKafka) {
  Copying copying;

  EXPECT_TRUE(copying.work().is_reading()) << "nothing was asked for";
  EXPECT_FALSE(copying.query(0, 0).work().is_reading());
  EXPECT_TRUE(copying.commit(1).work().is_reading());
  EXPECT_TRUE(copying.query(1, 1).work().is_reading()) << "the row has yet to be returned";
  EXPECT_TRUE(copying.state(connect::RecordRead{.connector = "source"}).work().is_reading());
  EXPECT_FALSE(copying.state(connect::RecordProduced{.connector = "source"}).work().is_reading());
}

TEST(CopyWork, ForgetsWhatATaskHadUnderWayWhenItBeginsAnew) {
  Copying copying;

  copying.commit(1).query(1, 3).state(connect::TaskStarted{.connector = "source"});

  EXPECT_FALSE(copying.work().is_reading());
}

TEST(CopyWork, KnowsSourcesThatHaveReadNothing) {
  Copying copying;

  const auto idle = copying.query(0, 0).query(0, 0).work().idle_sources();
  ASSERT_EQ(idle.size(), 1U);
  EXPECT_EQ(idle.front().connector, "source");
  EXPECT_EQ(idle.front().queries, 2);
  copying.state(connect::RecordRead{.connector = "source"});
  EXPECT_TRUE(copying.work().idle_sources().empty());
}

TEST(CopyWork, CountsNoUpdateThatFoundNoRow) {
  Copying copying;

  copying.state(connect::SinkRowsWritten{.connector = "sink", .records = 5, .without_row = 2});

  EXPECT_EQ(copying.work().rows_of("sink"), 3);
  EXPECT_EQ(copying.work().rows_of("other"), 0);
}

}  // namespace
}  // namespace logquake::scenario
