#include "scenarios/connect/views/row_copies.h"

#include <gtest/gtest.h>

#include <memory>

#include "models/broker/facts.h"
#include "models/connect/facts.h"
#include "models/database/facts.h"
#include "scenarios/connect/checkers/checkers.h"
#include "scenarios/connect/views/row_tracker.h"
#include "sim/base/format.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::row_copies_test {
namespace {

/// A row that stands in the target twice, as the checker hears of it.
class StandsTwice {
 public:
  StandsTwice() {
    state(sim::FaultStruck{});  // without one, no duplicate is excused
    state(database::RowInserted{.table = "src.items", .key = "1", .row = row_});
  }

  template <sim::FactLike Fact>
  sim::EventId state(const Fact& fact) {
    const sim::EventId id(++last_);
    const sim::TraceEvent event{.id = id,
                                .cause = {},
                                .at = Instant(std::chrono::seconds(last_)),
                                .node = sim::NodeId(0),
                                .node_name = "node-1",
                                .type = &sim::fact_type<Fact>,
                                .fact = &fact};
    checker_->on_fact(event, findings_);
    return id;
  }
  sim::EventId append(std::int64_t offset, std::uint32_t digest) {
    return state(kafka::BatchAppended{.partition = {"items", 0},
                                      .broker = kafka::BrokerId(1),
                                      .as_leader = true,
                                      .base_offset = kafka::Offset(offset),
                                      .last_offset = kafka::Offset(offset),
                                      .digest = digest});
  }
  void read_and_acknowledge(std::int64_t offset) {
    const std::string table = R"({"protocol":"1","table":"src.items"})";
    const std::string position = R"({"incrementing":1})";
    state(connect::RecordRead{
        .source_partition = table, .source_offset = position, .value = "Struct{id=1}"});
    state(connect::RecordProduced{.partition = {"items", 0},
                                  .offset = offset,
                                  .source_partition = table,
                                  .source_offset = position});
  }
  sim::EventId insert(std::int64_t commit) {
    const database::CommitNumber number(commit);
    state(database::RowInserted{
        .commit = number, .table = "copy.items", .key = format("row {}", commit), .row = row_});
    return state(database::TransactionCommitted{.commit = number, .rows = 1, .connection = 7});
  }
  /// What the checker says at the end.
  report::Anomaly told() {
    checker_->at_end({.now = {}, .healed = true, .pending = {}}, findings_);
    EXPECT_TRUE(findings_.violations().empty());
    EXPECT_EQ(findings_.anomalies().size(), 1U);
    return findings_.anomalies().at(0);
  }

 private:
  database::RowImage row_{{"id", "1"}};
  std::unique_ptr<Checker> checker_ =
      rows_converge({.from = "src.items", .to = "copy.items"}).make();
  Findings findings_{"rows-converge"};
  std::int64_t last_ = 0;
};

using Facts = std::vector<sim::EventId>;

TEST(RowCopies, AreKafkasWhereARestartedConnectorReadTheRowAgain) {
  StandsTwice row;
  const auto first = row.append(0, 11);
  row.read_and_acknowledge(0);
  const auto second = row.append(1, 12);
  row.read_and_acknowledge(1);
  row.insert(1);
  row.insert(2);

  const auto told = row.told();
  EXPECT_EQ(told.clause, "C-INV-61");
  EXPECT_NE(told.message.text().find("Kafka stored one record twice"), std::string::npos);
  EXPECT_EQ(told.facts, (Facts{first, second}));
}

TEST(RowCopies, AreKafkasWhereABatchWithoutAnAnswerWasSentAgain) {
  StandsTwice row;
  const auto first = row.append(0, 11);
  const auto second = row.append(1, 11);
  row.read_and_acknowledge(1);
  row.insert(1);
  row.insert(2);

  const auto told = row.told();
  EXPECT_NE(told.message.text().find("Kafka stored one record twice"), std::string::npos);
  EXPECT_EQ(told.facts, (Facts{first, second}));
}

TEST(RowCopies, AreTheSinksWhereKafkaHasOneRecord) {
  StandsTwice row;
  row.append(0, 11);
  row.read_and_acknowledge(0);
  const auto first = row.insert(1);
  const auto second = row.insert(2);

  const auto told = row.told();
  EXPECT_EQ(told.clause, "C-INV-61");
  EXPECT_NE(told.message.text().find("the sink inserted one record twice"), std::string::npos);
  EXPECT_EQ(told.facts, (Facts{first, second}));
}

}  // namespace
}  // namespace logquake::scenario::row_copies_test
