#include <gtest/gtest.h>

#include "harness/scenario/checker_testing.h"
#include "models/broker/facts.h"
#include "models/broker/storage_facts.h"
#include "models/client/facts.h"
#include "models/zookeeper/facts.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::acked_records_survive_test {
namespace {

using kafka::BrokerId;
using kafka::LeaderEpoch;
using kafka::Offset;
using testing::Clauses;
using testing::Witness;

constexpr DurabilityProfile safe{.replicas = 3, .min_insync_replicas = 2};

kafka::BatchAppended appended(int broker, std::uint32_t digest) {
  return {.partition = {"t", 0},
          .broker = BrokerId(broker),
          .as_leader = broker == 1,
          .base_offset = Offset(0),
          .last_offset = Offset(0),
          .digest = digest};
}
kafka::BecameLeader becomes_leader(int broker) {
  return {.partition = {"t", 0}, .leader = BrokerId(broker), .epoch = LeaderEpoch(1)};
}

/// Broker 1 leads, appends a record and answers for it; the producer hears of it.
class Acknowledged : public Witness {
 public:
  explicit Acknowledged(std::int16_t acks = -1, DurabilityProfile profile = safe)
      : Witness(acked_records_survive(profile)) {
    state(becomes_leader(1)).state(appended(1, 11));
    state(kafka::ProduceAcknowledged{.partition = {"t", 0}, .leader = BrokerId(1), .acks = acks});
    state(kafka::client::RecordAcknowledged{
        .partition = {"t", 0}, .offset = Offset(0), .acks = acks});
  }
};

TEST(AckedRecordsSurvive, PassesALeaderThatHasTheRecord) {
  Acknowledged witness;

  witness.state(appended(2, 11)).state(becomes_leader(2)).end();

  EXPECT_EQ(witness.broken(), Clauses{});
  EXPECT_EQ(witness.excused(), Clauses{});
}

TEST(AckedRecordsSurvive, HoldsTheHeirToAnAnswerThatLeftAfterTheReplicaHadMoved) {  // K-INV-1
  const auto broken = [](bool is_copied) {
    Witness witness(acked_records_survive(safe));
    witness.state(becomes_leader(1)).state(appended(1, 11));
    if (is_copied) witness.state(appended(2, 11));
    witness.state(kafka::HighWatermarkAdvanced{
        .partition = {"t", 0}, .leader = BrokerId(1), .offset = Offset(1)});
    witness.state(becomes_leader(2));
    witness.state(kafka::ReplicaDeleted{.broker = BrokerId(1), .partition = {"t", 0}});
    witness.state(
        kafka::ProduceAcknowledged{.partition = {"t", 0}, .leader = BrokerId(1), .acks = -1});
    witness.state(
        kafka::client::RecordAcknowledged{.partition = {"t", 0}, .offset = Offset(0), .acks = -1});
    return witness.state(becomes_leader(2)).broken();
  };

  EXPECT_EQ(broken(true), Clauses{});
  EXPECT_EQ(broken(false), Clauses{"K-INV-1"});
}

TEST(AckedRecordsSurvive, KnowsTheRecordsOfALogWhoseBrokerDiedOverACut) {  // K-REP-35
  const auto comes_back_with = [](int end) {
    Acknowledged witness;
    witness.state(appended(2, 11));
    witness.state(
        kafka::LogTruncated{.partition = {"t", 0}, .broker = BrokerId(2), .from = Offset(1)});
    witness.state(
        kafka::LogLoaded{.broker = BrokerId(2), .partition = {"t", 0}, .log_end = Offset(end)});
    return witness.state(becomes_leader(2)).broken();
  };

  EXPECT_EQ(comes_back_with(1), Clauses{});
  EXPECT_EQ(comes_back_with(0), Clauses{"K-INV-1"});
}

TEST(AckedRecordsSurvive, BreaksWhereALaterLeaderLacksTheRecord) {
  Acknowledged witness;

  witness.state(becomes_leader(2));

  EXPECT_EQ(witness.broken(), Clauses{"K-INV-1"});
}

TEST(AckedRecordsSurvive, AsksNothingOfWhoTakesUpAnEpochThatIsOver) {
  Acknowledged witness;
  auto late = becomes_leader(2);
  late.epoch = LeaderEpoch(0);

  witness.state(late).end();

  EXPECT_EQ(witness.broken(), Clauses{});
}

TEST(AckedRecordsSurvive, BreaksWhereALaterLeaderHasAnotherRecordInItsPlace) {
  Acknowledged witness;

  witness.state(appended(2, 12)).state(becomes_leader(2));

  EXPECT_EQ(witness.broken(), Clauses{"K-INV-1"});
}

TEST(AckedRecordsSurvive, BreaksWhereTheLeaderItselfHasLostTheRecordInTheEnd) {
  const kafka::LogTruncated cut{.partition = {"t", 0}, .broker = BrokerId(1), .to = Offset(0)};

  EXPECT_EQ(Acknowledged().state(cut).end().broken(), Clauses{"K-INV-1"});
  EXPECT_EQ(Acknowledged().state(cut).end(false).broken(), Clauses{}) << "it may still come back";
}

// It has just come back with a shorter log, and nobody has been elected since.
TEST(AckedRecordsSurvive, WaitsForTheElectionAfterALeadersDeath) {
  auto leads_again = becomes_leader(1);
  leads_again.epoch = LeaderEpoch(2);
  Acknowledged witness;

  witness.state(sim::NodeCrashed{.node = "broker-1"});
  witness.state(kafka::LogLoaded{.broker = BrokerId(1), .partition = {"t", 0}}).end();

  EXPECT_EQ(witness.broken(), Clauses{});
  EXPECT_EQ(witness.state(leads_again).broken(), Clauses{"K-INV-1"});
}

TEST(AckedRecordsSurvive, BreaksWhereALeaderAnswersForWhatItsLogNeverHeld) {
  Witness witness(acked_records_survive(safe));
  witness.state(becomes_leader(1));
  witness.state(
      kafka::ProduceAcknowledged{.partition = {"t", 0}, .leader = BrokerId(1), .acks = -1});
  witness.state(
      kafka::client::RecordAcknowledged{.partition = {"t", 0}, .offset = Offset(0), .acks = -1});

  EXPECT_EQ(witness.end().broken(), Clauses{"K-INV-1"});
}

TEST(AckedRecordsSurvive, BreaksWhereAProducerSaysStoredAndNoBrokerDoes) {
  Witness witness(acked_records_survive(safe));
  witness.state(becomes_leader(1));

  witness.state(
      kafka::client::RecordAcknowledged{.partition = {"t", 0}, .offset = Offset(0), .acks = -1});

  EXPECT_EQ(witness.broken(), Clauses{"K-INV-1"});
}

TEST(AckedRecordsSurvive, PromisesNothingForWhatNobodyHeardOf) {
  Witness witness(acked_records_survive(safe));
  witness.state(becomes_leader(1)).state(appended(1, 11));
  witness.state(
      kafka::ProduceAcknowledged{.partition = {"t", 0}, .leader = BrokerId(1), .acks = -1});

  witness.state(becomes_leader(2)).end();

  EXPECT_EQ(witness.broken(), Clauses{});
}

TEST(AckedRecordsSurvive, LetsGoOfWhatRetentionAndDeletionRemove) {
  EXPECT_EQ(Acknowledged()
                .state(kafka::LogStartMoved{
                    .partition = {"t", 0}, .broker = BrokerId(2), .log_start = Offset(1)})
                .state(becomes_leader(2))
                .end()
                .broken(),
            Clauses{});
  EXPECT_EQ(Acknowledged()
                .state(kafka::TopicDeleted{.topic = "t"})
                .state(becomes_leader(2))
                .end()
                .broken(),
            Clauses{});
}

// With acks=1 the answer may leave the old leader when its log follows the new one already.
TEST(AckedRecordsSurvive, LetsALeaderAnswerForWhatItHasCutOff) {  // K-REP-26
  Witness witness(acked_records_survive(safe));
  witness.state(becomes_leader(1)).state(appended(1, 11));
  witness.state(kafka::LogTruncated{
      .partition = {"t", 0}, .broker = BrokerId(1), .to = Offset(0), .from = Offset(1)});
  witness.state(
      kafka::ProduceAcknowledged{.partition = {"t", 0}, .leader = BrokerId(1), .acks = 1});
  witness.state(
      kafka::client::RecordAcknowledged{.partition = {"t", 0}, .offset = Offset(0), .acks = 1});

  witness.state(becomes_leader(2)).end();

  EXPECT_EQ(witness.broken(), Clauses{});
  EXPECT_EQ(witness.excused(), Clauses{"K-REP-26"});
}

TEST(AckedRecordsSurvive, LetsGoOfATopicThatIsBeingDeleted) {
  const auto broken_after_asking = [](const std::string& topic) {
    return Acknowledged()
        .state(kafka::DeletionOrdered{topic})
        .state(kafka::ReplicaDeleted{.broker = BrokerId(1), .partition = {"t", 0}})
        .end()
        .broken();
  };

  EXPECT_EQ(broken_after_asking("t"), Clauses{});
  EXPECT_EQ(broken_after_asking("another"), Clauses{"K-INV-1"});
}

TEST(AckedRecordsSurvive, LetsGoOfWhatCompactionRemoves) {  // K-INV-1, K-RET-4
  const auto broken_after_removing = [](std::int64_t offset) {
    return Acknowledged()
        .state(kafka::LogCleaned{.broker = BrokerId(1),
                                 .partition = {"t", 0},
                                 .end = Offset(9),
                                 .high_watermark = Offset(9),
                                 .removed = {{Offset(offset), Offset(offset)}}})
        .state(becomes_leader(2))
        .end()
        .broken();
  };

  EXPECT_EQ(broken_after_removing(0), Clauses{});
  EXPECT_EQ(broken_after_removing(1), Clauses{"K-INV-1"});
}

TEST(AckedRecordsSurvive, FollowsTheCommittedCopyOfARetriedBatch) {  // K-INV-1, K-RET-4
  const auto broken_after_removing = [](std::int64_t offset) {
    auto retry = appended(1, 11);
    retry.epoch = LeaderEpoch(1);
    Witness witness(acked_records_survive(safe));
    witness.state(appended(2, 11)).state(becomes_leader(1)).state(retry);
    witness.state(
        kafka::ProduceAcknowledged{.partition = {"t", 0}, .leader = BrokerId(1), .acks = 1});
    witness.state(
        kafka::client::RecordAcknowledged{.partition = {"t", 0}, .offset = Offset(0), .acks = 1});
    witness.state(becomes_leader(2));
    witness.state(kafka::HighWatermarkAdvanced{
        .partition = {"t", 0}, .leader = BrokerId(2), .offset = Offset(1)});
    witness.state(kafka::LogCleaned{.broker = BrokerId(2),
                                    .partition = {"t", 0},
                                    .end = Offset(9),
                                    .high_watermark = Offset(9),
                                    .removed = {{Offset(offset), Offset(offset)}}});
    return witness.state(becomes_leader(3)).broken();
  };

  EXPECT_EQ(broken_after_removing(0), Clauses{});
  EXPECT_EQ(broken_after_removing(1), Clauses{"K-INV-1"});
}

// Whoever leads no more writes at offsets that others have compacted long since.
TEST(AckedRecordsSurvive, LetsGoOfWhatWasCompactedWhateverAnOldLeaderWrites) {  // K-RET-4
  auto current = appended(2, 11);
  current.as_leader = true;
  current.epoch = LeaderEpoch(1);
  const auto survives = [&](int epoch_of_the_other, int next) {
    auto other = appended(1, 12);
    other.epoch = LeaderEpoch(epoch_of_the_other);
    auto leads_next = becomes_leader(next);
    leads_next.epoch = LeaderEpoch(3);
    Witness witness(acked_records_survive(safe));
    witness.state(becomes_leader(2)).state(current);
    witness.state(
        kafka::ProduceAcknowledged{.partition = {"t", 0}, .leader = BrokerId(2), .acks = -1});
    witness.state(
        kafka::client::RecordAcknowledged{.partition = {"t", 0}, .offset = Offset(0), .acks = -1});
    witness.state(kafka::LogCleaned{.broker = BrokerId(2),
                                    .partition = {"t", 0},
                                    .end = Offset(9),
                                    .high_watermark = Offset(9),
                                    .removed = {{Offset(0), Offset(0)}}});
    return witness.state(other).state(leads_next).broken().empty();
  };

  EXPECT_TRUE(survives(0, 3));
  EXPECT_TRUE(survives(2, 3)) << "who wrote there was deposed before anybody copied it";
  EXPECT_FALSE(survives(2, 1)) << "what a later leader has there is another record";
}

TEST(AckedRecordsSurvive, NamesTheClauseThatExcusesALoss) {
  const kafka::LeaderElected unclean{
      .partition = {"t", 0}, .leader = BrokerId(2), .isr = {BrokerId(2)}, .unclean = true};
  Acknowledged with_unclean_election;
  Acknowledged with_one_ack(1);

  with_unclean_election.state(unclean).state(becomes_leader(2));
  with_one_ack.state(becomes_leader(2));

  EXPECT_EQ(with_unclean_election.excused(), Clauses{"K-REP-41"});
  EXPECT_EQ(with_one_ack.excused(), Clauses{"K-REP-26"});
  for (const auto* witness : {&with_unclean_election, &with_one_ack})
    EXPECT_EQ(witness->broken(), Clauses{});
}

// Neither weak settings nor acks=1 take records away by themselves.
TEST(AckedRecordsSurvive, ExcusesNothingForTheSettingsAlone) {
  const kafka::HighWatermarkAdvanced committed{
      .partition = {"t", 0}, .leader = BrokerId(1), .offset = Offset(1), .log_end = Offset(1)};

  EXPECT_EQ(
      Acknowledged(-1, {.replicas = 3, .min_insync_replicas = 1}).state(becomes_leader(2)).broken(),
      Clauses{"K-INV-1"});
  EXPECT_EQ(Acknowledged(1).state(committed).state(becomes_leader(2)).broken(), Clauses{"K-INV-1"})
      << "all replicas in sync had it";
}

/// Broker 2 leads in a later epoch than broker 1, which does not know it yet. Both give offset 0 to
/// a record, that of broker 2 is committed, and both answer their producers, broker 1 last.
class TwoLeaders : public Witness {
 public:
  explicit TwoLeaders(bool both_answer) : Witness(acked_records_survive(safe)) {
    auto later = becomes_leader(2);
    later.epoch = LeaderEpoch(2);
    auto its_own = appended(2, 12);
    its_own.as_leader = true;
    its_own.epoch = LeaderEpoch(2);
    state(becomes_leader(1)).state(later).state(its_own);
    state(kafka::HighWatermarkAdvanced{
        .partition = {"t", 0}, .leader = BrokerId(2), .offset = Offset(1), .log_end = Offset(1)});
    if (both_answer) answer(2, -1);
    state(appended(1, 11));
    answer(1, 1);
  }

 private:
  void answer(int broker, std::int16_t acks) {
    state(kafka::ProduceAcknowledged{
        .partition = {"t", 0}, .leader = BrokerId(broker), .acks = acks});
    state(kafka::client::RecordAcknowledged{
        .partition = {"t", 0}, .offset = Offset(0), .acks = acks});
  }
};

TEST(AckedRecordsSurvive, TakesNoOtherLeadersCommitForItsOwn) {  // K-REP-26
  TwoLeaders witness(false);

  EXPECT_EQ(witness.end().broken(), Clauses{});
  EXPECT_EQ(witness.excused(), Clauses{"K-REP-26"});
}

TEST(AckedRecordsSurvive, KeepsWhatALaterLeaderHasPromised) {
  auto without_it = becomes_leader(3);
  without_it.epoch = LeaderEpoch(3);

  EXPECT_EQ(TwoLeaders(true).end().broken(), Clauses{});
  EXPECT_EQ(TwoLeaders(true).state(without_it).broken(), Clauses{"K-INV-1"});
}

TEST(AckedRecordsSurvive, JudgesWhatCameInThePlaceOfLostRecords) {
  const kafka::LeaderElected unclean{
      .partition = {"t", 0}, .leader = BrokerId(2), .isr = {BrokerId(2)}, .unclean = true};
  Acknowledged witness;
  witness.state(unclean).state(becomes_leader(2));
  auto later = appended(2, 12);
  later.epoch = LeaderEpoch(1);
  witness.state(later);
  witness.state(
      kafka::ProduceAcknowledged{.partition = {"t", 0}, .leader = BrokerId(2), .acks = -1});
  witness.state(
      kafka::client::RecordAcknowledged{.partition = {"t", 0}, .offset = Offset(0), .acks = -1});

  witness.state(becomes_leader(3));

  EXPECT_EQ(witness.broken(), Clauses{"K-INV-1"});
}

// The rule for F3: a machine that lost committed records with its power and led before it had them.
TEST(AckedRecordsSurvive, ExcusesALossByPowerOnlyWhereTheLoserLeads) {
  const kafka::HighWatermarkAdvanced committed{
      .partition = {"t", 0}, .leader = BrokerId(1), .offset = Offset(1), .log_end = Offset(1)};
  const sim::NodeLostPower powerless{.node = "broker-2"};
  const kafka::LogLoaded lost{.broker = BrokerId(2), .partition = {"t", 0}, .recovered = true};
  Acknowledged loser_leads;
  Acknowledged another_leads;

  loser_leads.state(appended(2, 11)).state(committed).state(powerless).state(lost);
  loser_leads.state(becomes_leader(2));
  another_leads.state(appended(2, 11)).state(committed).state(powerless).state(lost);
  another_leads.state(becomes_leader(3));

  EXPECT_EQ(loser_leads.broken(), Clauses{});
  EXPECT_EQ(loser_leads.excused(), Clauses{"K-INV-1 (precondition: clean history under F3)"});
  EXPECT_EQ(another_leads.broken(), Clauses{"K-INV-1"});
}

}  // namespace
}  // namespace logquake::scenario::acked_records_survive_test
