#include "harness/endpoint/journal.h"

#include <gtest/gtest.h>

namespace logquake::scenario::journal_test {
namespace {

using Kind = JournalEntry::Kind;

Journal read(const std::string& text, Problems& problems) {
  return read_journal({.text = text, .place = {1, 1}}, problems, [](const JournalEntry& entry) {
    return entry.door == "nowhere" ? "nowhere has no listener" : "";
  });
}

TEST(Journal, ComesBackFromItsText) {
  std::string every_byte;
  for (int byte = 0; byte < 256; ++byte) every_byte += static_cast<char>(byte);
  const Journal journal{7,
                        WallTime(1'700'000'000'123ms),
                        {{1ns, Kind::opens, 1, "broker-1", "::1"},
                         {1ns, Kind::sends, 1, {}, " " + every_byte + " "},
                         {2s, Kind::reads, 1},
                         {2s, Kind::closes, 1},
                         {3h, Kind::fault, 0, {}, "kill \"any broker\""},
                         {3h, Kind::ends}},
                        0xabc};
  Problems problems("journal.txt");

  EXPECT_EQ(read(text_of_journal(journal), problems), journal);
  EXPECT_EQ(problems.to_text(), "");
}

TEST(Journal, TellsEachLineThatIsWrong) {
  Problems problems("journal.txt");

  read("logquake journal 1\n2 opens 1 nowhere h\n1 reads 1\n3 sends 1 %4\n3 shouts 1\n", problems);

  const auto found = problems.sorted();
  ASSERT_EQ(found.size(), 4U);
  EXPECT_EQ(to_string(found[0]), "journal.txt:2:1: journal: nowhere has no listener");
  EXPECT_NE(found[1].message.text().find("no earlier than the previous line"), std::string::npos);
  EXPECT_NE(found[2].message.text().find("two hexadecimal digits"), std::string::npos);
  EXPECT_NE(found[3].message.text().find("found \"shouts\""), std::string::npos);
}

TEST(Journal, LeavesOutALastLineThatIsNotWhole) {
  Problems problems("journal.txt");

  EXPECT_EQ(read("logquake journal 1\n1 reads 1\n2 sends 1 hal", problems).entries.size(), 1U);
  EXPECT_TRUE(problems.empty());
  EXPECT_EQ(problems.notices().size(), 1U);
}

}  // namespace
}  // namespace logquake::scenario::journal_test
