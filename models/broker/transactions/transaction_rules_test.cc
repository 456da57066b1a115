// Source: K-TXN-53 to 57.
#include "models/broker/transactions/transaction_rules.h"

#include <gtest/gtest.h>

#include <string>

#include "sim/base/format.h"

namespace logquake::kafka::transaction_rules_test {

namespace {

using Phase = TransactionPhase;
constexpr ProducerId old_id{7};
constexpr ProducerId new_id{8};
constexpr ProducerEpoch last_usable{32766};

TransactionState state_in(Phase phase, ProducerEpoch epoch = ProducerEpoch(5)) {
  return {old_id, epoch, 1000, phase};
}
TransactionRules rules_of(const TransactionState& state) {
  return {.state = state, .cluster_has_v2 = true, .fresh_id = new_id};
}

/// The next state with its epoch, or else the error code.
std::string told(const TransactionStep& step) {
  return step.next ? format("{}@{}", name_of(step.next->phase), step.next->epoch)
                   : format("{}", static_cast<int>(step.error));
}

/// Commit and abort with the epochs e, e - 1 and e + 1.
std::string row_of(Phase phase, bool is_v2) {
  const auto state = state_in(phase);
  const auto rules = rules_of(state);
  std::string row;
  for (const auto epoch : {ProducerEpoch(5), ProducerEpoch(4), ProducerEpoch(6)}) {
    for (const bool commits : {true, false})
      row += " " + told(is_v2 ? rules.end_v2({old_id, epoch}, commits)
                              : rules.end_v1({old_id, epoch}, commits));
  }
  return row.substr(1);
}

TEST(TransactionRules, EndFollowsTheTableOfV2) {  // K-TXN-54
  EXPECT_EQ(row_of(Phase::empty, true), "48 PrepareAbort@6 90 90 90 90");
  EXPECT_EQ(row_of(Phase::ongoing, true), "PrepareCommit@6 PrepareAbort@6 90 90 90 90");
  EXPECT_EQ(row_of(Phase::complete_commit, true), "48 PrepareAbort@6 0 48 90 90");
  EXPECT_EQ(row_of(Phase::complete_abort, true), "48 PrepareAbort@6 48 0 90 90");
  // While the markers are written, the transition to CompleteX is pending.
  EXPECT_EQ(row_of(Phase::prepare_commit, true), "51 51 51 51 51 51");
  EXPECT_EQ(row_of(Phase::prepare_abort, true), "51 51 51 51 51 51");
}

TEST(TransactionRules, EndKeepsTheEpochUnderV1) {
  EXPECT_EQ(row_of(Phase::empty, false), "48 48 90 90 90 90");
  EXPECT_EQ(row_of(Phase::ongoing, false), "PrepareCommit@5 PrepareAbort@5 90 90 90 90");
  EXPECT_EQ(row_of(Phase::prepare_commit, false), "51 51 90 90 90 90");
  EXPECT_EQ(row_of(Phase::complete_commit, false), "0 48 90 90 90 90");
  EXPECT_EQ(row_of(Phase::complete_abort, false), "48 0 90 90 90 90");
}

TEST(TransactionRules, APendingTransitionComesBeforeTheProducerId) {  // K-TXN-52, K-TXN-54
  const auto state = state_in(Phase::ongoing);
  auto rules = rules_of(state);
  EXPECT_EQ(told(rules.end_v2({new_id, state.epoch}, true)), "49");

  rules.is_pending = true;

  EXPECT_EQ(told(rules.end_v2({new_id, state.epoch}, true)), "51");
  EXPECT_EQ(told(rules.add({new_id, state.epoch}, {})), "51");
}

TEST(TransactionRules, ANewInstanceAbortsWithOneEpochAndGetsTheNext) {  // K-TXN-55
  const auto first = rules_of(state_in(Phase::ongoing)).init({}, 1000);
  ASSERT_EQ(told(first), "PrepareAbort@6");
  const auto aborted = rules_of(*first.next).completed();

  EXPECT_EQ(first.error, ErrorCode::concurrent_transactions);
  EXPECT_EQ(told(rules_of(aborted).init({}, 1000)), "Empty@7");
  EXPECT_EQ(told(rules_of(aborted).init({old_id, ProducerEpoch(5)}, 1000)), "Empty@6");
}

TEST(TransactionRules, AnEndAtTheLastEpochMovesToANewIdAlsoAfterAFailover) {  // K-TXN-56, K-TXN-57
  const auto reloaded = [](const TransactionState& state) {
    return read_transaction_record(transaction_record("x", state, 1, 0)).value().state.value();
  };
  const auto step =
      rules_of(state_in(Phase::ongoing, last_usable)).end_v2({old_id, last_usable}, true);
  ASSERT_EQ(told(step), "PrepareCommit@32767");
  const auto done = reloaded(rules_of(reloaded(*step.next)).completed());

  EXPECT_EQ(step.next->producer_id, old_id) << "the markers carry it";
  EXPECT_EQ(done.producer_id, new_id);
  EXPECT_EQ(done.epoch, ProducerEpoch(0));
  EXPECT_EQ(told(rules_of(done).end_v2({old_id, last_usable}, true)), "0");
  EXPECT_EQ(told(rules_of(done).end_v2({old_id, last_usable}, false)), "48");
  EXPECT_EQ(told(rules_of(done).end_v2({old_id, last_usable - 1}, true)), "49");
}

TEST(TransactionRules, InitAtTheLastEpochMovesToANewIdAndMayBeRetried) {
  const auto step = rules_of(state_in(Phase::empty, last_usable)).init({old_id, last_usable}, 1000);

  ASSERT_EQ(told(step), "Empty@0");
  EXPECT_EQ(step.next->producer_id, new_id);
  EXPECT_EQ(rules_of(*step.next).init({old_id, last_usable}, 1000).next, step.next);
}

}  // namespace

}  // namespace logquake::kafka::transaction_rules_test
