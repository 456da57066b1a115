// The index, and compaction by it. Source: K-LOG-31, K-LOG-45, K-RET-6.
#include "models/broker/log/transaction_index.h"

#include <gtest/gtest.h>

#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "models/broker/log/cleaner.h"
#include "models/broker/log/log_testing.h"

namespace logquake::kafka::transaction_index_test {

namespace {

/// One batch per word. "1a" is a record of producer 1 with key a, "1+" its commit, "1-" its abort.
struct IndexedLog {
  IndexedLog(std::initializer_list<std::string_view> words) {
    Offset next(0);
    for (const auto word : words) {
      const ProducerId producer(word[0] - '0');
      auto batch = testing::batch_of({"v"});
      batch.records[0].record.key = to_bytes(word.substr(1));
      batch.header.is_transactional = true;
      batch.header.producer_id = producer;
      if (word[1] == '+' || word[1] == '-')
        batch = wire::decode(wire::encode_marker(producer, ProducerEpoch(0), {word[1] == '+'}, 0))
                    .value();
      batch.header.base_offset = std::exchange(next, next + 1);
      const auto encoded = wire::encode(batch).value();
      index.apply(batch.header, encoded);
      bytes.insert(bytes.end(), encoded.begin(), encoded.end());
    }
  }

  /// The offsets that still have a record, with delete.retention.ms=100.
  std::string compact(Timestamp now) {
    NewestOffsets newest;
    EXPECT_TRUE(newest.read(bytes, Offset(0), &index).value());
    std::set<ProducerId> with_data;
    const auto cleaned = clean_batches(bytes, newest, {now, 100, {}, &index, &with_data}).value();
    for (const auto& [first, last] : cleaned.removed) index.forget_markers(first, last);
    bytes = cleaned.batches;
    std::string left;
    const auto views = wire::split(bytes).value();
    for (const auto& view : views.batches) left += std::to_string(view.header.base_offset.value());
    return left;
  }

  std::string aborted(int from, int to) const {
    std::string firsts;
    for (const auto& each : index.aborted_between(Offset(from), Offset(to)))
      firsts += std::to_string(each.first_offset.value());
    return firsts;
  }

  TransactionIndex index;
  Bytes bytes;
};

TEST(TransactionIndex, ATransactionIsUnstableUntilItsMarkerIsBelowTheHighWatermark) {
  const IndexedLog log{"1a", "2a", "1+", "2b"};

  EXPECT_EQ(log.index.last_stable(Offset(2)), Offset(0));
  EXPECT_EQ(log.index.last_stable(Offset(3)), Offset(1));
  EXPECT_EQ(log.index.last_stable(Offset(4)), Offset(1));
}

TEST(TransactionIndex, ListsTheAbortedTransactionsThatOverlapARange) {
  const IndexedLog log{"1a", "2a", "1-", "2+", "2-", "1a", "1-"};

  EXPECT_EQ(log.aborted(0, 5), "0");
  EXPECT_EQ(log.aborted(2, 6), "05");
  EXPECT_EQ(log.aborted(3, 5), "");
}

TEST(TransactionIndex, TruncatingAMarkerOpensItsTransactionAgain) {
  IndexedLog log{"1a", "1+", "1a", "1-", "1a", "2a", "1+"};

  log.index.truncate(Offset(3));

  EXPECT_EQ(log.index.open_since(ProducerId(1)), Offset(2));
  EXPECT_EQ(log.index.last_marker(ProducerId(1)), Offset(1));
  EXPECT_FALSE(log.index.is_open(ProducerId(2)));
  EXPECT_EQ(log.aborted(0, 3), "");
}

TEST(TransactionCompaction, AnAbortedRecordIsRemovedAndReplacesNoCommittedOne) {
  EXPECT_EQ(IndexedLog({"1a", "2a", "1+", "2b", "2-"}).compact(0), "024");
}

TEST(TransactionCompaction, AMarkerOutlivesItsRecordsByTheDeleteRetention) {
  IndexedLog log{"1a", "1-", "1b", "1+", "1c", "1-"};

  EXPECT_EQ(log.compact(0), "1235");
  EXPECT_EQ(log.compact(1000), "1235");
  EXPECT_EQ(log.compact(1099), "1235");
  EXPECT_EQ(log.compact(1100), "235") << "a producer's last marker stays";
  EXPECT_EQ(log.aborted(0, 4), "") << "without its marker it would hide the committed record";
}

}  // namespace

}  // namespace logquake::kafka::transaction_index_test
