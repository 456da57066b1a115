// Compaction, as a pure function and in a log on a disk. Source: K-RET-3 to 9, K-INV-21.
#include "models/broker/log/cleaner.h"

#include <gtest/gtest.h>
#include <rapidcheck.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <map>
#include <ostream>

#include "models/broker/defects.h"
#include "models/broker/log/log_testing.h"

namespace logquake::kafka::cleaner_test {
namespace {

using namespace testing;  // NOLINT(google-build-using-namespace): the fixture's own words
using sim::testing::run_program;

constexpr std::int64_t day = 24 * 60 * 60 * 1000;

/// "a=1" is a record with key a, "a=" a tombstone, "=1" a record without a key.
Record keyed(std::string_view text, Timestamp timestamp = 1000) {
  const auto equals = text.find('=');
  Record made;
  made.timestamp = timestamp;
  if (equals > 0) made.key = to_bytes(text.substr(0, equals));
  if (equals + 1 < text.size()) made.value = to_bytes(text.substr(equals + 1));
  return made;
}

Bytes batch(std::int64_t base, const std::vector<std::string>& records,
            ProducerId producer = no_producer_id) {
  std::vector<Record> made;
  for (const auto& each : records) made.push_back(keyed(each));
  auto value = wire::make_batch(std::move(made));
  value.header.base_offset = Offset{base};
  value.header.producer_id = producer;
  if (producer != no_producer_id) value.header.base_sequence = static_cast<std::int32_t>(base);
  return *wire::encode(value);
}

Bytes joined(const std::vector<Bytes>& parts) {
  Bytes all;
  for (const auto& part : parts) all.insert(all.end(), part.begin(), part.end());
  return all;
}

/// "0:a=1 3:b=" and so on; an empty batch is its range in brackets.
std::string told(ByteView batches) {
  std::string text;
  const auto views = wire::split(batches);
  for (const auto& view : views->batches) {
    const auto decoded = *wire::decode(view.bytes);
    if (decoded.records.empty())
      text += logquake::format("[{}-{}] ", view.header.base_offset, view.header.last_offset());
    for (const auto& [delta, record] : decoded.records) {
      text += logquake::format("{}:{}={} ", view.header.base_offset + delta,
                               record.key ? text_of(*record.key) : "",
                               record.value ? text_of(*record.value) : "");
    }
  }
  return text;
}

NewestOffsets newest_of(ByteView batches, std::int64_t from = 0) {
  NewestOffsets newest;
  EXPECT_TRUE(*newest.read(batches, Offset{from}));
  return newest;
}

TEST(Cleaner, KeepsTheNewestOfEachKeyAtItsOffset) {  // K-RET-4
  const auto log = joined({batch(0, {"a=1", "b=1"}), batch(2, {"a=2"}), batch(3, {"=x", "c=1"})});

  const auto cleaned = clean_batches(log, newest_of(log), {});

  EXPECT_EQ(told(cleaned->batches), "1:b=1 2:a=2 4:c=1 ");
  EXPECT_EQ(cleaned->removed,
            (std::vector<OffsetRange>{{Offset{0}, Offset{0}}, {Offset{3}, Offset{3}}}));
  EXPECT_EQ(cleaned->rewritten.size(), 2U);
  const auto first = wire::split(cleaned->batches)->batches.front().header;
  EXPECT_EQ(first.base_offset, Offset{0}) << "a batch keeps its place (K-LOG-6)";
  EXPECT_EQ(first.last_offset(), Offset{1});
  EXPECT_TRUE(wire::has_valid_crc(cleaned->batches));
}

TEST(Cleaner, TakesTheCleanPartForReadAndLeavesWhatLiesBeyond) {
  const auto log = joined({batch(0, {"a=1"}), batch(1, {"a=2"}), batch(2, {"a=3"})});

  NewestOffsets newest;
  EXPECT_TRUE(*newest.read(ByteView(log).first(log.size() / 3 * 2), Offset{1}));

  EXPECT_EQ(told(clean_batches(log, newest, {})->batches), "1:a=2 2:a=3 ");
}

TEST(Cleaner, StopsWhereItsMapIsFull) {
  const auto log = joined({batch(0, {"a=1"}), batch(1, {"b=1"}), batch(2, {"a=2"})});

  NewestOffsets newest(1);

  EXPECT_FALSE(*newest.read(log, Offset{0}));
  EXPECT_EQ(newest.end(), Offset{1});
}

TEST(Cleaner, LetsATombstoneGoOnlyAfterItsHorizon) {  // K-RET-5
  const auto log = joined({batch(0, {"a=1"}), batch(1, {"a="}), batch(2, {"b=1"})});
  const auto clean = [](ByteView batches, Timestamp now) {
    return clean_batches(batches, newest_of(batches), {.now = now, .delete_retention_ms = day})
        ->batches;
  };

  const auto once = clean(log, 5000);
  EXPECT_EQ(told(once), "1:a= 2:b=1 ");
  const auto header = wire::split(once)->batches.front().header;
  EXPECT_TRUE(header.has_delete_horizon);
  EXPECT_EQ(header.base_timestamp, 5000 + day);
  EXPECT_EQ(wire::decode(once)->records[0].record.timestamp, 1000) << "its own time stays";

  const auto twice = clean(once, 6000);
  EXPECT_EQ(twice, once) << "the first horizon stays";
  EXPECT_EQ(told(clean(twice, 5000 + day)), "2:b=1 ");
}

TEST(Cleaner, LeavesTheLastBatchOfAProducerWithoutRecords) {  // K-RET-6
  const auto log = joined({batch(0, {"a=1"}, ProducerId{7}),
                           batch(1, {"b=1", "a=1"}, ProducerId{7}), batch(3, {"a=2", "b=2"})});

  const auto cleaned =
      clean_batches(log, newest_of(log), {.last_of_producers = {{ProducerId{7}, Offset{2}}}});

  EXPECT_EQ(told(cleaned->batches), "[1-2] 3:a=2 4:b=2 ");
  const auto left = wire::split(cleaned->batches)->batches.front().header;
  EXPECT_EQ(left.last_sequence(), 2);
}

TopicConfig compacted() {
  TopicConfig config;
  config.cleanup_policy = "compact";
  config.segment_bytes = 300;  // two or three records
  return config;
}

void append(Log& log, std::string_view text) {
  const auto appended = log.append_as_leader(
      RecordData(*wire::encode(wire::make_batch({keyed(text)}))), LeaderEpoch{1});
  EXPECT_TRUE(appended.ok()) << to_string(appended.error());
}

std::string told(const Log& log) {
  std::string text;
  for (Offset from = log.log_start(); from < log.log_end();) {
    const auto read = log.read(from, {.max_bytes = 1, .upper = log.log_end()});
    if (!read || read->records.empty()) break;
    text += told(read->records.view());
    from = wire::split(read->records.view())->batches.back().header.last_offset() + 1;
  }
  return text;
}

TEST(LogCleaning, RewritesWhatIsCommittedAndNotAppendedTo) {  // K-RET-3
  run_program([](sim::Node& node) {
    Bench bench(node, compacted());
    Log& log = bench.lead();
    for (int i = 0; i < 20; ++i) append(log, logquake::format("a={}", i));
    EXPECT_EQ(log.cleanable().dirty_bytes, 0) << "nothing is committed";

    log.raise_high_watermark(Offset{10});
    const auto range = log.cleanable();
    EXPECT_GT(range.dirty_bytes, 0);
    EXPECT_LE(range.end, Offset{10});
    ASSERT_TRUE(log.clean().ok());

    const auto newest = range.end - 1;
    EXPECT_TRUE(told(log).starts_with(logquake::format("{0}:a={0} ", newest))) << told(log);
    EXPECT_EQ(log.first_dirty(), range.end);
    EXPECT_EQ(log.log_end(), Offset{20});
    EXPECT_EQ(log.cleanable().dirty_bytes, 0);
  });
}

TEST(LogCleaning, WaitsForTheLeastLag) {
  run_program([](sim::Node& node) {
    auto config = compacted();
    config.min_compaction_lag = 30min;
    Bench bench(node, config);
    Log& log = bench.lead();
    const auto now = unix_milliseconds(node.wall_clock());
    for (int i = 0; i < 20; ++i) {
      static_cast<void>(log.append_as_leader(
          RecordData(*wire::encode(wire::make_batch({keyed("a=1", now)}))), LeaderEpoch{1}));
    }
    log.raise_high_watermark(log.log_end());

    EXPECT_EQ(log.cleanable().dirty_bytes, 0);
    node.sleep_for(30min + 1s);
    EXPECT_GT(log.cleanable().dirty_bytes, 0);
  });
}

// The gaps are legal: an unclean stop must not take them for a torn tail (K-REC-4).
TEST(LogCleaning, SurvivesRecovery) {
  run_program([](sim::Node& node) {
    Bench bench(node, compacted());
    Log& log = bench.lead();
    for (int i = 0; i < 30; ++i) append(log, logquake::format("k{}={}", i % 3, i));
    log.raise_high_watermark(log.log_end());
    ASSERT_TRUE(log.clean().ok());
    const auto before = told(log);

    Log& again = bench.open({.recovery_point = Offset{0}, .first_dirty = log.first_dirty()});

    EXPECT_EQ(again.log_end(), Offset{30});
    EXPECT_EQ(told(again), before);
  });
}

TEST(LogCleaning, FinishesASwapThatACrashInterrupted) {  // K-RET-7
  run_program([](sim::Node& node) {
    Bench bench(node, compacted());
    Log& log = bench.lead();
    for (int i = 0; i < 12; ++i) append(log, logquake::format("a={}", i));
    const auto first =
        node.disk().open("logs/orders-0/" + Segment::file_name(Offset{0}), sim::Open::existing);
    const Bytes bytes = *first->read_all();
    const auto write = [&](const std::string& suffix, ByteView content) {
      auto file = node.disk().open("logs/orders-0/" + Segment::file_name(Offset{0}) + suffix,
                                   sim::Open::create);
      ASSERT_TRUE(file->write(0, content).ok());
    };
    const auto last = wire::split(bytes)->batches.back();

    write(".cleaned", last.bytes);
    EXPECT_TRUE(told(bench.open()).starts_with("0:a=0 1:a=1 ")) << "it may be incomplete";
    write(".swap", last.bytes);
    EXPECT_TRUE(
        told(bench.open()).starts_with(logquake::format("{0}:a={0} ", last.header.last_offset())));
    for (const auto& path : node.disk().list("logs")) EXPECT_FALSE(path.ends_with(".swap"));
  });
}

TEST(LogCleaning, CountsWhatIsNotCommittedOnlyIfDefective) {  // K-INV-21
  for (const bool is_defective : {false, true}) {
    sim::Options options;
    if (is_defective) options.defects.insert(std::string(cleaning_ignores_high_watermark.name));
    sim::Simulation simulation(options);
    sim::testing::run_program(simulation, [&](sim::Node& node) {
      Bench bench(node, compacted());
      Log& log = bench.lead();
      for (int i = 0; i < 12; ++i) append(log, logquake::format("a={}", i));
      ASSERT_TRUE(log.clean().ok());
      EXPECT_EQ(told(log).starts_with("0:a=0 "), !is_defective);
    });
  }
}

// ---- for all logs ----

struct Step {
  enum class Kind { append, commit, clean, reopen };
  Kind kind{};
  int key = 0;
};
std::ostream& operator<<(std::ostream& out, const Step& step) {
  constexpr const char* names[] = {"append", "commit", "clean", "reopen"};
  return out << names[static_cast<int>(step.kind)] << " " << step.key;
}

rc::Gen<std::vector<Step>> all_steps() {
  using Kind = Step::Kind;
  const auto kind = rc::gen::weightedElement<Kind>(
      {{20, Kind::append}, {3, Kind::commit}, {2, Kind::clean}, {1, Kind::reopen}});
  return rc::gen::container<std::vector<Step>>(rc::gen::build<Step>(
      rc::gen::set(&Step::kind, kind), rc::gen::set(&Step::key, rc::gen::inRange(0, 5))));
}

/// The newest value of each key, and where it is.
std::map<std::string, std::string> fold(const Log& log) {
  std::map<std::string, std::string> newest;
  std::string text = told(log);
  for (std::size_t at = 0; at < text.size();) {
    const auto end = text.find(' ', at);
    const auto record = text.substr(at, end - at);
    const auto colon = record.find(':');
    const auto equals = record.find('=');
    if (colon != std::string::npos)
      newest[record.substr(colon + 1, equals - colon - 1)] =
          record.substr(0, colon) + record.substr(equals);
    at = end + 1;
  }
  return newest;
}

RC_GTEST_PROP(LogCleaning, NeverLosesTheNewestOfAKey, ()) {  // K-INV-21
  const auto steps = *all_steps();
  std::map<std::string, std::string> expected;
  std::map<std::string, std::string> found;
  bool is_whole = true;  // no program lets the exceptions of a property through
  sim::testing::run_program([&](sim::Node& node) {
    Bench bench(node, compacted());
    Log* log = &bench.lead();
    for (const auto& step : steps) {
      const auto offset = log->log_end();
      if (step.kind == Step::Kind::append) {
        const auto key = logquake::format("k{}", step.key);
        append(*log, logquake::format("{}={}", key, offset));
        expected[key] = logquake::format("{0}={0}", offset);
      } else if (step.kind == Step::Kind::commit) {
        log->raise_high_watermark(offset);
      } else if (step.kind == Step::Kind::clean) {
        is_whole = is_whole && log->clean().ok();
      } else {
        log = &bench.open({.recovery_point = Offset{0}, .first_dirty = log->first_dirty()});
        static_cast<void>(log->begin_epoch(LeaderEpoch{1}));
      }
      is_whole = is_whole && log->log_end() >= offset;
    }
    found = fold(*log);
  });
  RC_ASSERT(is_whole);
  RC_ASSERT(found == expected);
}

}  // namespace
}  // namespace logquake::kafka::cleaner_test
