#include <gtest/gtest.h>

#include <memory>
#include <string>

#include "harness/scenario/checker_testing.h"
#include "models/client/facts.h"
#include "models/connect/cdc/cdc_facts.h"
#include "models/connect/cdc_postgres/wal_facts.h"
#include "models/connect/facts.h"
#include "models/connect/jdbc/jdbc_facts.h"
#include "scenarios/connect/checkers/steps/step_checkers.h"

namespace logquake::scenario::task_steps_test {
namespace {

using testing::Clauses;
using testing::Witness;

connect::WorkerConfig worker() {
  connect::WorkerConfig config;
  config.offset_topic.name = "offsets";
  return config;
}

/// What breaks if a started task records these events, which have the ids 3, 4 and so on.
template <class... Facts>
Clauses broken_by(const CheckerFactory& checker, const Facts&... facts) {
  Witness witness(checker);
  witness.state(connect::ConnectorConfigured{
      .connector = "c",
      .config = {{"connector.class", "io.confluent.connect.jdbc.JdbcSinkConnector"},
                 {"max.retries", "1"},
                 {"timestamp.column.name", "at"}}});
  witness.state(connect::TaskStarted{"c"});
  (witness.state(facts), ...);
  return witness.broken();
}

connect::RecordRead row(std::string offset, const std::string& stamp = "") {
  return {.connector = "c",
          .source_partition = "{}",
          .source_offset = std::move(offset),
          .table = "t",
          .row = std::make_shared<connect::PolledRow>(
              connect::PolledRow{"t", [stamp](const std::string&) { return stamp; }})};
}
connect::RecordProduced produced(std::int64_t read) {
  return {.connector = "c", .source_partition = "{}", .read = sim::EventId(read)};
}
connect::SourceOffsetsCommitted stored(std::string offset) {
  return {"c", 0, "{}", std::move(offset)};
}

TEST(SourcesCommitInOrder, NeedsAcknowledgedRecordsInOrderAndALastCommit) {
  const auto checker = sources_commit_in_order(worker(), true);
  const auto after_two = [&](const auto&... facts) {
    return broken_by(checker, row("1"), row("2"), produced(4), facts...);
  };
  const connect::TaskStopped stop{"c"};

  EXPECT_EQ(after_two(produced(3), stored("1"), stored("2"), stop), Clauses{});
  EXPECT_EQ(after_two(stored("2")), Clauses{"C-INV-20"});
  EXPECT_EQ(after_two(produced(3), stored("2"), stored("1")), Clauses{"C-INV-22"});
  EXPECT_EQ(after_two(produced(3), stored("1"), stop), Clauses{"C-SRC-5"});
  EXPECT_EQ(after_two(produced(3), connect::OffsetCommitFailed{"c"}, stop), Clauses{});
  EXPECT_EQ(after_two(produced(3), connect::TaskCancelled{"c"}, stored("2")), Clauses{"C-TSK-3"});
}

TEST(SourcesCommitInOrder, NeedsTheAcknowledgementOfTheOffsetsTopic) {
  const auto checker = sources_commit_in_order(worker(), false);
  const kafka::client::RecordAcknowledged acked{
      .partition = {"offsets", 0},
      .key_digest = kafka::client::digest_of(to_bytes(R"(["c",{}])")),
      .value_digest = kafka::client::digest_of(to_bytes("1"))};

  EXPECT_EQ(broken_by(checker, row("1"), produced(3), acked, stored("1")), Clauses{});
  EXPECT_EQ(broken_by(checker, row("1"), produced(3), stored("1")), Clauses{"C-SRC-4"});
}

TEST(SourceOffsetsAreExact, AQueryContinuesAfterTheLastRow) {
  const auto checker = source_offsets_are_exact();
  const auto query = [](std::int64_t after) {
    return connect::QueryStarted{"c", 0, "t", "incrementing", after, 5, 1};
  };
  const auto fifth = row(R"({"incrementing":5})");

  EXPECT_EQ(broken_by(checker, query(4), fifth, query(5)), Clauses{});
  EXPECT_EQ(broken_by(checker, query(4), fifth, query(4)), Clauses{"C-INV-11"});
  EXPECT_EQ(broken_by(checker, query(4), fifth, connect::QueryRetried{"c"}, query(4)), Clauses{});
  EXPECT_EQ(broken_by(checker, query(4), query(5)), Clauses{"C-JSO-22"});
}

TEST(SourceOffsetsAreExact, OnlyTheLastRowOfATimestampCarriesIt) {
  const auto checker = source_offsets_are_exact();
  const connect::QueryStarted query{"c", 0, "t", "timestamp"};

  EXPECT_EQ(broken_by(checker, query, row("1", "1"), row("1", "2"), row("2", "2")), Clauses{});
  EXPECT_EQ(broken_by(checker, query, row("1", "1"), row("2", "2"), row("2", "2")),
            Clauses{"C-JSO-55"});
}

TEST(SourceOffsetsAreExact, OnlyTheLastRowCompletesASnapshot) {
  const auto offsets = [](const char* first, const char* second) {
    return broken_by(source_offsets_are_exact(),
                     connect::SnapshotTaken{.connector = "c", .rows = 2}, row(first), row(second),
                     connect::StreamingBegan{"c"});
  };
  const auto* within = R"({"snapshot":true})";

  EXPECT_EQ(offsets(within, "{}"), Clauses{});
  EXPECT_EQ(offsets("{}", "{}"), Clauses{"C-DBZ-37"});
  EXPECT_EQ(offsets(within, within), Clauses{"C-DBZ-37"});
}

TEST(SourceOffsetsAreExact, TheMembersOfAStreamedOffsetAdvanceTogether) {
  const auto stream = [](const std::string& first, const std::string& second) {
    return broken_by(source_offsets_are_exact(), connect::StreamingBegan{"c"}, row(first),
                     row(second));
  };
  const auto binlog = [](int position, int gtid, int rows) {
    return format(R"({{"ts_sec":1,"file":"f","pos":{},"gtids":"0-1-{}","row":{},"event":2}})",
                  position, gtid, rows);
  };
  const auto wal = [](int lsn, int commit) {
    return format(
        R"({{"lsn_proc":{0},"messageType":"INSERT","lsn_commit":{1},"lsn":{0},"txId":{0}}})", lsn,
        commit);
  };

  EXPECT_EQ(stream(binlog(4, 1, 2), binlog(9, 2, 1)), Clauses{});
  EXPECT_EQ(stream(binlog(4, 1, 2), binlog(9, 1, 1)), Clauses{"C-DBZ-91"});
  EXPECT_EQ(stream(binlog(4, 1, 2), binlog(4, 1, 1)), Clauses{"C-INV-24"});
  EXPECT_EQ(stream(binlog(4, 1, 2), binlog(9, 2, 0)), Clauses{"C-DBZ-46"});
  EXPECT_EQ(stream(wal(5, 4), wal(7, 6)), Clauses{});
  EXPECT_EQ(stream(wal(5, 4), wal(7, 4)), Clauses{"PG-DBZ-8"});
}

TEST(SourceOffsetsAreExact, AStreamResumesAfterTheStoredRow) {
  const auto offset = [](int rows) {
    return format(R"({{"ts_sec":1,"file":"f","pos":4,"row":{},"event":2}})", rows);
  };
  const auto resumes_with = [&](int rows, int source_row) {
    auto first = row(offset(rows));
    first.value =
        format("Struct{{source=Struct{{snapshot=false,db=d,pos=9,row={}}},op=c,}}", source_row);
    return broken_by(
        source_offsets_are_exact(), stored(offset(2)),
        kafka::client::RecordDelivered{
            .client = "g-offset", .value_digest = kafka::client::digest_of(to_bytes(offset(2)))},
        connect::StreamingBegan{"c"}, first);
  };

  EXPECT_EQ(resumes_with(3, 2), Clauses{});
  EXPECT_EQ(resumes_with(2, 1), Clauses{"C-INV-52"});
  EXPECT_EQ(resumes_with(3, 0), Clauses{"C-INV-51"});
}

TEST(SourceOffsetsAreExact, OnlyAnIncompleteSnapshotIsRepeated) {
  const auto start = [](bool is_last, const auto& step) {
    return broken_by(
        source_offsets_are_exact(),
        connect::SlotChosen{
            .connector = "c",
            .offset = format(R"({{"last_snapshot_record":{},"snapshot":true}})", is_last)},
        step);
  };

  EXPECT_EQ(start(false, connect::SnapshotTaken{"c"}), Clauses{});
  EXPECT_EQ(start(true, connect::StreamingBegan{"c"}), Clauses{});
  EXPECT_EQ(start(true, connect::SnapshotTaken{"c"}), Clauses{"C-INV-26"});
  EXPECT_EQ(start(false, connect::StreamingBegan{"c"}), Clauses{"C-INV-26"});
}

TEST(SinksPutWhatTheyPoll, FollowsABatchFromThePollToTheCommit) {
  const std::string client = "connector-consumer-c-0";
  const auto after_poll = [&](const auto&... facts) {
    return broken_by(sinks_put_what_they_poll(worker()),
                     kafka::client::PartitionsAssigned{.client = client, .partitions = {{"t", 0}}},
                     kafka::client::RecordDelivered{
                         .client = client, .partition = {"t", 0}, .offset = kafka::Offset(7)},
                     facts...);
  };
  const connect::SinkPut put{"c", 0, {"t", 0}, 7, 7, 1};
  const connect::SinkPutRetried retry{"c"};
  const connect::SinkRowsWritten written{"c", 0, "t", 1};
  const connect::SinkPutCompleted done{"c", 0, {"t", 0}, 7, 7, 1};
  const connect::SinkOffsetsCommitted commit{"c", 0, "", {"t", 0}, 8};
  const connect::TaskFailed failure{"c", 0, "Exception chain:"};
  const kafka::client::PartitionsRevoked revoked{.client = client, .partitions = {{"t", 0}}};

  EXPECT_EQ(after_poll(put, retry, put, written, done, commit, revoked), Clauses{});
  EXPECT_EQ(after_poll(put, retry, revoked, put), Clauses{"C-SNK-2"});
  EXPECT_EQ(after_poll(put, retry, commit), Clauses{"C-SNK-3"});
  EXPECT_EQ(after_poll(put, retry, done), Clauses{"C-INV-65"});
  EXPECT_EQ(after_poll(put, written, done, revoked), Clauses{"C-SNK-5"});
  EXPECT_EQ(after_poll(put, retry, put, failure), Clauses{});
  EXPECT_EQ(after_poll(put, failure), Clauses{"C-JSI-52"});
  EXPECT_EQ(after_poll(put, retry, put, retry), Clauses{"C-JSI-52"});
  EXPECT_EQ(after_poll(put, done, connect::TaskCancelled{"c"}, commit), Clauses{});
  EXPECT_EQ(after_poll(put, connect::TaskCancelled{"c"}, done, commit), Clauses{"C-TSK-3"});
}

}  // namespace
}  // namespace logquake::scenario::task_steps_test
