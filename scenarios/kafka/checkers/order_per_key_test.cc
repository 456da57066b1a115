#include <gtest/gtest.h>

#include <functional>

#include "harness/scenario/checker_testing.h"
#include "models/broker/facts.h"
#include "models/client/facts.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::order_per_key_test {
namespace {

namespace client = kafka::client;
using testing::Clauses;
using testing::Witness;

constexpr std::int64_t a_key = 5;

/// A producer that has sent the records 1 and 2 of one key, and had them acknowledged after
/// `meanwhile`.
class TwoSent : public Witness {
 public:
  explicit TwoSent(
      bool is_idempotent = true,
      DurabilityProfile profile = {.replicas = 3, .min_insync_replicas = 2},
      const std::function<void(TwoSent&)>& meanwhile = [](TwoSent&) {})
      : Witness(order_per_key(profile)) {
    for (const std::int64_t number : {1, 2}) {
      state(client::RecordSent{.client = "p",
                               .session = 1,
                               .send = number,
                               .partition = {"t", 0},
                               .key_digest = a_key,
                               .value_digest = 100 + number});
    }
    meanwhile(*this);
    for (const std::int64_t number : {1, 2}) {
      state(client::RecordAcknowledged{.client = "p",
                                       .partition = {"t", 0},
                                       .is_idempotent = is_idempotent,
                                       .value_digest = 100 + number});
    }
  }
  /// A consumer reads the record `number` at `offset`.
  TwoSent& read(std::int64_t number, std::int64_t offset,
                kafka::LeaderEpoch epoch = kafka::no_leader_epoch) {
    state(client::RecordDelivered{.client = "c",
                                  .partition = {"t", 0},
                                  .offset = kafka::Offset(offset),
                                  .leader_epoch = epoch,
                                  .key_digest = a_key,
                                  .value_digest = 100 + number});
    return *this;
  }
};

kafka::BatchAppended appended(std::int32_t sequence, std::int64_t offset) {
  return {.partition = {"t", 0},
          .broker = kafka::BrokerId(1),
          .as_leader = true,
          .base_offset = kafka::Offset(offset),
          .last_offset = kafka::Offset(offset),
          .producer_id = kafka::ProducerId(5),
          .base_sequence = sequence};
}

TEST(OrderPerKey, JudgesWhatRetentionTookLongAgoBeforeItForgets) {  // K-INV-41
  const kafka::LogStartMoved moved{
      .partition = {"t", 0}, .broker = kafka::BrokerId(1), .log_start = kafka::Offset(5000)};

  EXPECT_EQ(TwoSent().read(2, 0).read(1, 1).state(moved).broken(), Clauses{"K-INV-41"});
  TwoSent read_again;
  read_again.read(1, 0).read(2, 1).state(moved);
  EXPECT_EQ(read_again.read(1, 0).end().broken(), Clauses{});
  TwoSent copied;
  copied.read(1, 0).read(2, 1).state(moved);
  EXPECT_EQ(copied.read(2, 5000).end().broken(), Clauses{"K-INV-40"});
}

TEST(OrderPerKey, PassesWhatIsReadOnceAndInOrder) {
  EXPECT_EQ(TwoSent().read(1, 0).read(2, 1).end().broken(), Clauses{});
  EXPECT_EQ(TwoSent().read(1, 0).read(2, 1).read(1, 0).end().broken(), Clauses{})
      << "one offset read twice is no duplicate in the log";
}

TEST(OrderPerKey, BreaksWhereOneRecordIsAtTwoOffsets) {
  EXPECT_EQ(TwoSent().read(1, 0).read(1, 1).end().broken(), Clauses{"K-INV-40"});
}

TEST(OrderPerKey, BreaksWhereARecordOvertakesAnotherOfItsKey) {
  EXPECT_EQ(TwoSent().read(2, 0).read(1, 1).end().broken(), Clauses{"K-INV-41"});
}

TEST(OrderPerKey, ExcusesBothWithoutIdempotence) {
  TwoSent doubled(false);
  TwoSent overtaken(false);

  doubled.read(1, 0).read(1, 1).end();
  overtaken.read(2, 0).read(1, 1).end();

  EXPECT_EQ(doubled.broken(), Clauses{});
  EXPECT_EQ(overtaken.broken(), Clauses{});
  EXPECT_EQ(doubled.excused(), Clauses{"K-ANO-2"});
  EXPECT_EQ(overtaken.excused(), Clauses{"K-ANO-11"});
}

TEST(OrderPerKey, BreaksWhereARecordChangesUnderItsOffsetWhateverTheProducer) {
  EXPECT_EQ(TwoSent(false).read(1, 0).read(2, 0).broken(), Clauses{"K-INV-18"});
}

TEST(OrderPerKey, ExcusesAChangeOnlyWhereThePowerTookTheRecord) {
  TwoSent careless(true, {.replicas = 1, .min_insync_replicas = 1});
  EXPECT_EQ(careless.read(1, 0).read(2, 0).end().broken(), Clauses{"K-INV-18"});

  // Broker 2 had the record, lost it with its power and leads.
  TwoSent powerless;
  powerless.state(kafka::BatchAppended{
      .partition = {"t", 0}, .broker = kafka::BrokerId(2), .epoch = kafka::no_leader_epoch});
  powerless.state(sim::NodeLostPower{.node = "broker-2"});
  powerless.state(kafka::LogLoaded{.broker = kafka::BrokerId(2), .partition = {"t", 0}});
  powerless.state(kafka::BecameLeader{.partition = {"t", 0}, .leader = kafka::BrokerId(2)});
  powerless.read(1, 0).read(2, 0).end();
  EXPECT_EQ(powerless.broken(), Clauses{});
  EXPECT_EQ(powerless.excused(), Clauses{"K-INV-1 (precondition: clean history under F3)"});
}

// The leader had no state of the producer: the first batch that came was its eighth.
TEST(OrderPerKey, ExcusesAReaderThatStillHeldWhatThePowerTook) {
  const auto read_new_log_first = [](TwoSent& reader) {
    return reader.read(2, 0, kafka::LeaderEpoch(1)).read(1, 0).end().broken();
  };
  TwoSent unharmed;
  EXPECT_EQ(read_new_log_first(unharmed), Clauses{"K-INV-18"});

  TwoSent powerless;
  powerless.state(kafka::BatchAppended{
      .partition = {"t", 0}, .broker = kafka::BrokerId(2), .epoch = kafka::no_leader_epoch});
  powerless.state(sim::NodeLostPower{.node = "broker-2"});
  powerless.state(kafka::LogLoaded{.broker = kafka::BrokerId(2), .partition = {"t", 0}});
  powerless.state(kafka::BecameLeader{.partition = {"t", 0}, .leader = kafka::BrokerId(2)});
  EXPECT_EQ(read_new_log_first(powerless), Clauses{});
  EXPECT_EQ(powerless.excused(), Clauses{"K-INV-1 (precondition: clean history under F3)"});
}

TEST(OrderPerKey, ExcusesOvertakingAtALeaderThatKnewNothingOfTheProducer) {
  TwoSent unknown(true, {}, [&](TwoSent& sent) { sent.state(appended(7, 0)); });
  unknown.read(2, 0).read(1, 1).end();
  EXPECT_EQ(unknown.broken(), Clauses{});
  EXPECT_EQ(unknown.excused(), Clauses{"K-LOG-43"});

  TwoSent settled;
  settled.state(appended(7, 0));
  settled.read(2, 0).read(1, 1).end();
  EXPECT_EQ(settled.broken(), Clauses{"K-INV-41"}) << "both had been acknowledged by then";

  TwoSent known;
  known.state(appended(0, 0)).state(appended(7, 1));
  known.read(2, 1).read(1, 2).end();
  EXPECT_EQ(known.broken(), Clauses{"K-INV-41"});
}

TEST(OrderPerKey, ExcusesADuplicateThatARestartedLeaderCouldNotKnow) {
  const auto refuse = [](TwoSent& sent) {
    sent.state(kafka::ProduceRefused{.partition = {"t", 0},
                                     .broker = kafka::BrokerId(1),
                                     .error = "OUT_OF_ORDER_SEQUENCE_NUMBER"});
  };
  const auto restart_and_refuse = [&](TwoSent& sent) {
    sent.state(kafka::LogLoaded{.broker = kafka::BrokerId(1), .partition = {"t", 0}});
    refuse(sent);
  };
  TwoSent restarted(true, {}, restart_and_refuse);
  TwoSent running(true, {}, refuse);
  TwoSent settled;
  restart_and_refuse(settled);

  EXPECT_EQ(restarted.read(1, 0).read(1, 1).end().broken(), Clauses{});
  EXPECT_EQ(restarted.excused(), Clauses{"K-LOG-49"});
  EXPECT_EQ(running.read(1, 0).read(1, 1).end().broken(), Clauses{"K-INV-40"});
  EXPECT_EQ(settled.read(1, 0).read(1, 1).end().broken(), Clauses{"K-INV-40"})
      << "nobody sent it again after that";
}

TEST(OrderPerKey, ExcusesADuplicateOfWhatALeaderTookBeforeEarlierRecords) {
  const auto refuse = [](TwoSent& sent) {
    sent.state(kafka::ProduceRefused{.partition = {"t", 0},
                                     .broker = kafka::BrokerId(1),
                                     .error = "OUT_OF_ORDER_SEQUENCE_NUMBER"});
  };
  const auto take_and_refuse = [&](std::int32_t sequence) {
    return [&refuse, sequence](TwoSent& sent) {
      sent.state(appended(sequence, 0));
      refuse(sent);
    };
  };
  TwoSent early(true, {}, take_and_refuse(7));
  TwoSent in_order(true, {}, take_and_refuse(0));

  EXPECT_EQ(early.read(2, 0).read(2, 1).end().broken(), Clauses{});
  EXPECT_EQ(early.excused(), Clauses{"K-LOG-43"});
  EXPECT_EQ(in_order.read(2, 0).read(2, 1).end().broken(), Clauses{"K-INV-40"});
}

TEST(OrderPerKey, ExcusesADuplicateOfWhatWasRenumberedWhenAnotherRecordWasRefused) {
  for (const bool is_indeterminate : {false, true}) {
    TwoSent witness(true, {}, [&](TwoSent& sent) {
      sent.state(client::RecordFailed{
          .client = "p", .partition = {"t", 0}, .is_indeterminate = is_indeterminate});
    });
    witness.read(1, 0).read(1, 1).end();
    EXPECT_EQ(witness.broken(), is_indeterminate ? Clauses{"K-INV-40"} : Clauses{});
    EXPECT_EQ(witness.excused(), is_indeterminate ? Clauses{} : Clauses{"K-PRD-25"});
  }
}

TEST(OrderPerKey, AValueThatWasSentTwiceMayStandThereTwice) {
  TwoSent witness(true, {}, [](TwoSent& sent) {
    sent.state(client::RecordSent{.client = "p",
                                  .session = 1,
                                  .send = 3,
                                  .partition = {"t", 0},
                                  .key_digest = a_key,
                                  .value_digest = 101});
  });

  EXPECT_EQ(witness.read(1, 0).read(2, 1).read(1, 2).end().broken(), Clauses{});
}

TEST(OrderPerKey, CannotJudgeWithoutARecord) {
  EXPECT_EQ(TwoSent().end().unknowns().size(), 1U);
  EXPECT_TRUE(TwoSent().read(1, 0).end().unknowns().empty());
}

TEST(OrderPerKey, JudgesTheOrderOfTheLogThatGoesOn) {
  TwoSent witness;

  witness.read(1, 0).read(2, 1).read(2, 0).end();

  EXPECT_EQ(witness.broken(), Clauses{"K-INV-18"}) << "and no record stands there twice";
}

}  // namespace
}  // namespace logquake::scenario::order_per_key_test
