// N-K01: a lost response alone excuses nothing, and a late request only the transaction that it hit.
#include "scenarios/kafka/views/late_requests.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <string>

#include "models/client/transaction_facts.h"
#include "models/protocol/wire/transaction_marker.h"

namespace logquake::scenario::late_requests_test {
namespace {

class LateTransactionRequests : public ::testing::Test {
 protected:
  template <class Fact>
  sim::EventId record(const Fact& fact) {
    sim::TraceEvent event{};
    event.id = sim::EventId(++last_);
    event.type = &sim::fact_type<Fact>;
    event.fact = &fact;
    late_.on_fact(event);
    return event.id;
  }
  void enter(const std::string& state) { record(kafka::TransactionStateChanged{.to = state}); }
  sim::EventId begin(bool is_v2 = false) {
    const auto id = record(kafka::client::TransactionBegan{.is_v2 = is_v2});
    enter("Ongoing");
    return id;
  }
  void commit() {
    record(kafka::client::TransactionEnding{.commits = true});
    enter("PrepareCommit");
    append_marker(true);
    enter("CompleteCommit");
  }
  void lose(const std::string& api) {
    record(kafka::client::TransactionRequestLost{.request = api});
  }
  void append(ByteView marker = {}) {
    kafka::BatchAppended batch{};
    batch.partition = {"__consumer_offsets", 0};
    batch.as_leader = true;
    batch.base_sequence = marker.empty() ? 0 : -1;
    batch.bytes = marker;
    record(batch);
  }
  void append_marker(bool commits) { append(kafka::wire::encode_marker({}, {}, {commits}, {})); }
  bool is_hit(sim::EventId transaction) const { return late_.applied_to(transaction).has_value(); }

 private:
  LateRequests late_;
  std::int64_t last_ = 0;
};

TEST_F(LateTransactionRequests, HitOnlyTheTransactionThatEndsUnasked) {
  begin();
  lose("EndTxn");
  commit();
  const auto before = begin();
  commit();
  const auto hit = begin();
  enter("PrepareCommit");
  const auto after = begin();
  commit();

  EXPECT_FALSE(is_hit(before));
  EXPECT_TRUE(is_hit(hit));
  EXPECT_FALSE(is_hit(after));
}

TEST_F(LateTransactionRequests, NeedALostRequestOfTheSameApi) {
  begin();
  lose("AddPartitionsToTxn");
  commit();
  const auto next = begin();
  enter("PrepareCommit");

  EXPECT_FALSE(is_hit(next));
}

TEST_F(LateTransactionRequests, DoNotExistUnderProtocolV2) {
  begin(true);
  lose("EndTxn");
  commit();
  const auto next = begin(true);
  enter("PrepareCommit");

  EXPECT_FALSE(is_hit(next));
}

TEST_F(LateTransactionRequests, IncludeOffsetsThatTheTransactionDidNotSend) {
  begin();
  lose("TxnOffsetCommit");
  commit();
  const auto next = begin();
  record(kafka::client::TransactionOffsetSent{});

  append();
  EXPECT_FALSE(is_hit(next));
  append();
  EXPECT_TRUE(is_hit(next));
}

TEST_F(LateTransactionRequests, IncludeAMarkerAgainstTheDecision) {
  begin();
  record(kafka::TransactionMarkerRepeated{});
  const auto decided = begin();
  enter("PrepareCommit");
  const auto next = record(kafka::client::TransactionBegan{});

  append_marker(true);
  EXPECT_FALSE(is_hit(decided));
  append_marker(false);
  EXPECT_TRUE(is_hit(decided));
  EXPECT_FALSE(is_hit(next));
}

}  // namespace
}  // namespace logquake::scenario::late_requests_test
