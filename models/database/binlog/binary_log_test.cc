#include "models/database/binlog/binary_log.h"

#include <gtest/gtest.h>

#include "sim/base/checksum.h"

namespace logquake::database {
namespace {

constexpr std::uint32_t noon = 1'720'094'400;

EventGroup group_number(std::uint64_t sequence, std::uint32_t time = noon) {
  return {{GtidEvent{{0, 1, sequence}}, time, 1},
          {AnnotateEvent{"insert"}, time, 1},
          {XidEvent{sequence}, time, 1}};
}

/// Three files with one group each.
BinaryLog three_files() {
  BinaryLog log({}, 1);
  log.open(noon);
  for (std::uint64_t sequence = 1; sequence <= 3; ++sequence) {
    if (sequence > 1) log.rotate(noon);
    log.append(group_number(sequence), noon);
  }
  return log;
}

std::string start_after(const BinaryLog& log, std::string_view gtids) {
  const auto start = log.start_after(parse_gtids(gtids).value());
  return start ? start->file : start.error().message;
}

TEST(BinaryLog, BeginsAsAFreshServersDoes) {  // C-GLD-1, 2
  BinaryLog log({.name = "mysql-bin"}, 1);

  log.open(noon);

  EXPECT_EQ(log.end(), (BinlogPosition{"mysql-bin.000001", 328}));
  EXPECT_EQ(crc32_ieee(view_of("123456789")), 0xcbf43926U);
}

TEST(BinaryLog, LosesAGroupThatACrashHasCutWhereverThatIs) {
  const BinaryLog whole = three_files();
  const std::size_t size = whole.files().back().bytes.size();
  for (std::size_t kept = 0; kept <= size; ++kept) {
    std::vector found(whole.files().begin(), whole.files().end());
    found.back().bytes.resize(kept);
    BinaryLog log({}, 1);

    log.take_up(std::move(found));

    EXPECT_EQ(to_string(log.position()), kept == size ? "0-1-3" : "0-1-2") << kept;
  }
}

TEST(BinaryLog, FindsTheFileForAReaderOrSaysWhyNot) {  // C-DB-63, 64
  BinaryLog log = three_files();
  EXPECT_EQ(start_after(log, ""), "mysqld-bin.000001");
  EXPECT_EQ(start_after(log, "0-1-1"), "mysqld-bin.000002");
  EXPECT_TRUE(start_after(log, "0-1-4").ends_with("0-1-4, which is not in the master's binlog"));

  ASSERT_TRUE(log.purge_before("mysqld-bin.000003").ok());

  EXPECT_EQ(start_after(log, "0-1-2"), "mysqld-bin.000003");
  EXPECT_TRUE(start_after(log, "0-1-1").starts_with("Could not find GTID state"));
  EXPECT_EQ(log.start_at({"mysqld-bin.000002"}).error().number(), 1236);
  EXPECT_EQ(log.purge_before("mysqld-bin.000001").error().number(), 1373);
}

TEST(BinaryLog, RotatesWhenAFileIsFullAndLetsOldOnesExpireThen) {  // C-DB-47, 64
  BinaryLog log({.file_bytes = 400, .expire_seconds = 60}, 1);
  log.open(noon);

  log.append(group_number(1), noon);
  EXPECT_EQ(log.files().size(), 2U);
  log.append(group_number(2, noon + 61), noon + 61);

  EXPECT_EQ(log.files().front().name, "mysqld-bin.000002");
  EXPECT_EQ(log.end().file, "mysqld-bin.000003");
}

}  // namespace
}  // namespace logquake::database
