#include "scenarios/connect/views/obstacles.h"

#include <gtest/gtest.h>

#include "models/broker/group_facts.h"
#include "models/broker/topic_facts.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

/// A row of src.items that never arrives, and what is said meanwhile.
class Waiting {
 public:
  Waiting() {
    state(connect::ConnectorConfigured{.connector = "source", .type = "source"});
    state(connect::ConnectorConfigured{.connector = "sink", .type = "sink"});
    state(kafka::GroupStateChanged{.group = "connect-sink", .to = "Stable"});
    state(database::RowInserted{.table = "src.items", .key = "1", .row = {{"id", "1"}}});
  }
  template <sim::FactLike Fact>
  Waiting& state(const Fact& fact) {
    ++last_;
    const sim::TraceEvent event{.id = sim::EventId(last_),
                                .cause = {},
                                .at = Instant(std::chrono::seconds(last_)),
                                .node = sim::NodeId(0),
                                .node_name = "connect-1",
                                .type = &sim::fact_type<Fact>,
                                .fact = &fact};
    rows_.on_fact(event);
    obstacles_.on_fact(event);
    return *this;
  }
  Waiting& read() {
    return state(connect::RecordRead{.connector = "source",
                                     .topic = "items",
                                     .source_partition = R"({"protocol":"1","table":"src.items"})",
                                     .source_offset = R"({"incrementing":1})",
                                     .value = "Struct{id=1}"});
  }
  Waiting& stored() {
    return read().state(
        connect::RecordProduced{.connector = "source",
                                .partition = {"items", 0},
                                .offset = 7,
                                .source_partition = R"({"protocol":"1","table":"src.items"})",
                                .source_offset = R"({"incrementing":1})"});
  }
  std::string why() const { return obstacles_.of_row(rows_, "1").why; }
  std::string why_of_group() const {
    const auto known = obstacles_.of_group("g");
    return known ? known->why : "";
  }

 private:
  RowTracker rows_{{.from = "src.items", .to = "copy.items"}};
  Obstacles obstacles_;
  std::int64_t last_ = 0;
};

TEST(Obstacles, SayHowFarARowCameWhereNobodyNamesAReason) {
  EXPECT_EQ(Waiting().why(), "no query of the source connector has returned it");
  EXPECT_EQ(Waiting().read().why(),
            "the source connector has read it, but Kafka has not acknowledged it");
  EXPECT_EQ(Waiting().stored().why(), "it is at offset 7 of items-0, and no sink has written it");
  EXPECT_EQ(
      Waiting()
          .stored()
          .state(connect::SinkPutCompleted{
              .connector = "sink", .partition = {"items", 0}, .first = 7, .last = 7})
          .why(),
      "the sink reports that it has written offset 7 of items-0, but the row is not in the table");
}

TEST(Obstacles, NameTheFailureOfTheConnectorThatTheRowWaitsFor) {
  const connect::TaskFailed of_source{.connector = "source", .reason = "Unknown column 'x'"};
  const connect::SinkPutRetried of_sink{.connector = "sink", .reason = "without a key length"};

  EXPECT_EQ(Waiting().state(of_sink).state(of_source).why(),
            "task source-0 is FAILED: Unknown column 'x'");
  EXPECT_EQ(Waiting().state(of_source).stored().state(of_sink).why(),
            "task sink-0 keeps retrying a failed write: without a key length");
}

TEST(Obstacles, BlameAMissingSocketTimeoutOnlyIfItIsMissing) {
  const auto is_blamed = [](const std::string& url) {
    Waiting waiting;
    waiting.stored()
        .state(database::ConnectionOpened{})
        .state(connect::ConnectorConfigured{
            .connector = "sink", .type = "sink", .config = {{"connection.url", url}}})
        .state(sim::NodeLostPower{.node = "connect-1"});
    return waiting.why().find("no socketTimeout") != std::string::npos;
  };

  EXPECT_TRUE(is_blamed("jdbc:mysql://db/copy"));
  EXPECT_TRUE(is_blamed("jdbc:mysql://db/copy?socketTimeout=0"));
  EXPECT_FALSE(is_blamed("jdbc:mysql://db/copy?socketTimeout=30000"));
}

TEST(Obstacles, ForgetWhatWasOvercome) {
  const connect::TaskFailed failed{.connector = "sink", .reason = "the database is away"};
  const connect::SinkPutCompleted put{.connector = "sink", .partition = {"other", 0}};

  EXPECT_EQ(Waiting()
                .stored()
                .state(failed)
                .state(connect::TaskStarted{.connector = "sink"})
                .state(put)
                .why(),
            "it is at offset 7 of items-0, and no sink has written it");
}

TEST(Obstacles, SayThatTheGroupOfTheSinkIsNotReady) {
  const kafka::GroupStateChanged emptied{.group = "connect-sink", .to = "Empty"};

  const auto why = Waiting().stored().state(emptied).why();

  EXPECT_TRUE(
      why.starts_with("the sink's group connect-sink has not consumed it: the group has been in "
                      "state Empty since "))
      << why;
}

TEST(Obstacles, SayWhyAGroupReadsNothing) {
  const kafka::GroupStateChanged rebalances{
      .group = "g", .to = "PreparingRebalance", .why = "a member joins"};
  const kafka::GroupStateChanged settles{.group = "g", .to = "Stable"};
  const kafka::TopicRefused refused{
      .topic = "__consumer_offsets",
      .message = "Replication factor: 3 larger than available brokers: 1."};

  EXPECT_EQ(Waiting().why_of_group(), "the group has never reached a coordinator");
  EXPECT_EQ(Waiting().state(refused).why_of_group(),
            "the group has no coordinator: topic __consumer_offsets cannot be created: Replication "
            "factor: 3 larger than available brokers: 1.");
  EXPECT_NE(Waiting().state(rebalances).why_of_group().find("PreparingRebalance"),
            std::string::npos);
  EXPECT_EQ(Waiting().state(rebalances).state(settles).why_of_group(), "");
}

// C-CFG-6
TEST(Obstacles, SayThatAConnectorHasNoTasks) {
  const connect::TasksCommitted twice{.connector = "sink", .tasks = 1, .inconsistent = true};
  const connect::TasksCommitted anew{.connector = "sink", .tasks = 1};

  EXPECT_TRUE(
      Waiting().stored().state(twice).why().starts_with("connector sink runs without tasks"));
  EXPECT_EQ(Waiting().stored().state(twice).state(anew).why(),
            "it is at offset 7 of items-0, and no sink has written it");
}

}  // namespace
}  // namespace logquake::scenario
