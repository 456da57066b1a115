#include <gtest/gtest.h>

#include "harness/scenario/checker_testing.h"
#include "models/connect/facts.h"
#include "scenarios/connect/checkers/checkers.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::no_silent_drop_test {
namespace {

using testing::Clauses;
using testing::Witness;

connect::SinkRecordSkipped failed_in(const std::string& stage) {
  return {.connector = "c",
          .partition = {"t", 0},
          .offset = 5,
          .stage = stage,
          .error = "bad",
          .has_dead_letter = true};
}
const connect::DeadLetterAnswered letter{.connector = "c", .partition = {"t", 0}, .offset = 5};
connect::SinkOffsetsCommitted committed(std::int64_t offset) {
  return {.connector = "c", .partition = {"t", 0}, .offset = offset};
}

TEST(NoSilentDrop, LetsOnlyTheTolerantGoOnWithoutARecordThatFails) {  // C-ERR-2, C-ERR-3, C-SRC-7
  const connect::SourceRecordSkipped refused{
      .connector = "c", .stage = "KAFKA_PRODUCE", .error = "too large"};

  EXPECT_EQ(Witness(no_silent_drop({"c"})).state(refused).end().excused(), Clauses{"C-SRC-7"});
  EXPECT_EQ(Witness(no_silent_drop({"other"})).state(refused).broken(), Clauses{"C-INV-65"});
  EXPECT_EQ(Witness(no_silent_drop({})).state(failed_in("TRANSFORMATION")).broken(),
            Clauses{"C-INV-65"});
}

TEST(NoSilentDrop, NamesWhatTransformationsDrop) {  // C-SRC-6, C-SNK-8
  Witness witness(no_silent_drop({}));

  witness.state(connect::SourceRecordSkipped{}).state(connect::SinkRecordSkipped{}).end();

  EXPECT_EQ(witness.broken(), Clauses{});
  EXPECT_EQ(witness.excused(), (Clauses{"C-SNK-8", "C-SRC-6"}));
}

TEST(NoSilentDrop, WantsTheDeadLetterOfAReportedRecordBeforeItsOffsetIsCommitted) {  // C-ERR-5
  const auto after = [](const std::string& stage) {
    Witness witness(no_silent_drop({"c"}));
    witness.state(failed_in(stage));
    return witness;
  };
  const connect::SinkPut again{.connector = "c", .partition = {"t", 0}, .first = 0, .last = 5};

  EXPECT_EQ(after("TASK_PUT").state(committed(6)).broken(), Clauses{"C-INV-21"});
  EXPECT_EQ(after("TASK_PUT").state(committed(5)).state(letter).state(committed(6)).end().broken(),
            Clauses{});
  EXPECT_EQ(after("TASK_PUT").state(again).state(committed(6)).end().broken(), Clauses{});
  EXPECT_EQ(after("VALUE_CONVERTER").state(committed(6)).state(letter).end().broken(), Clauses{});
}

TEST(NoSilentDrop, ExcusesAMissingDeadLetterOnlyByAFault) {
  Witness in_peace(no_silent_drop({"c"}));
  Witness in_trouble(no_silent_drop({"c"}));

  in_peace.state(failed_in("VALUE_CONVERTER")).end();
  in_trouble.state(failed_in("VALUE_CONVERTER")).state(sim::FaultStruck{}).end();

  EXPECT_EQ(in_peace.broken(), Clauses{"C-INV-65"});
  EXPECT_EQ(in_trouble.broken(), Clauses{});
  EXPECT_EQ(in_trouble.excused(), (Clauses{"C-ERR-2", "C-ERR-5"}));
}

}  // namespace
}  // namespace logquake::scenario::no_silent_drop_test
