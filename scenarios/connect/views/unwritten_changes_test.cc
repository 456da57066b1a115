#include "scenarios/connect/views/unwritten_changes.h"

#include <gtest/gtest.h>

#include "harness/scenario/checker_testing.h"
#include "models/client/facts.h"
#include "models/connect/facts.h"

namespace logquake::scenario {
namespace {

class FeedsUnwritten : public Checker {
 public:
  explicit FeedsUnwritten(UnwrittenChanges& changes) : changes_(changes) {}
  void on_fact(const sim::TraceEvent& event, Findings&) override { changes_.on_fact(event); }
  void at_end(const Ending&, Findings&) override {}

 private:
  UnwrittenChanges& changes_;
};

TEST(UnwrittenChanges, AreThoseWhoseOffsetWentToAnotherRecordBeforeTheSinkCame) {
  UnwrittenChanges changes({.capture = {.connector = "cdc"}, .topic = "t", .sink = "sink"});
  testing::Witness witness({"feeds", [&] { return std::make_unique<FeedsUnwritten>(changes); }});
  const kafka::TopicPartition partition{"t", 0};
  for (const std::int64_t position : {100, 200}) {
    witness.state(kafka::client::RecordAcknowledged{
        .partition = partition, .offset = kafka::Offset(0), .value_digest = position});
    witness.state(connect::RecordProduced{
        .connector = "cdc",
        .partition = {"t", 0},
        .source_offset = format(R"({{"file":"f","pos":{},"row":1}})", position)});
  }

  witness.state(kafka::client::RecordDelivered{.partition = partition, .value_digest = 200});
  EXPECT_TRUE(changes.has_any({"f", 200}));
  witness.state(connect::SinkPutCompleted{.connector = "sink", .partition = {"t", 0}});

  EXPECT_TRUE(changes.has_any({"f", 100}));
  EXPECT_FALSE(changes.has_any({"f", 200}));
  EXPECT_FALSE(changes.has_any({}));
}

}  // namespace
}  // namespace logquake::scenario
