#include "harness/inspect/rule_book.h"

#include <gtest/gtest.h>

#include <filesystem>

#include "sim/testing/scratch_folder.h"

namespace logquake::scenario {
namespace {

using Names = std::vector<std::string>;

const std::string library = LOGQUAKE_SOURCE_DIR + "/scenarios/library";

TEST(RuleBook, IsFoundFromTheLibrary) {
  EXPECT_FALSE(rule_book_folder({"/nowhere"}).has_value());
  ASSERT_TRUE(rule_book_folder({"/nowhere", library}).has_value());
}

TEST(RuleBook, IsFoundFromALinkToTheLibrary) {
  const auto link = std::filesystem::path(testing::TempDir()) / "linked-library";
  std::filesystem::remove(link);
  std::filesystem::create_directory_symlink(library, link);

  const auto folder = rule_book_folder({link.string()});

  ASSERT_TRUE(folder.has_value());
  EXPECT_EQ(look_up(*folder, {"K-INV-2"}).size(), 1U);
  std::filesystem::remove(link);
}

TEST(RuleBook, NeedsOnlyTheSpecFolderWhenInstalled) {
  const sim::testing::ScratchFolder share("installed-spec");
  std::filesystem::create_directory(share.path() / "library");
  std::filesystem::copy(LOGQUAKE_SOURCE_DIR + "/docs/spec", share.path() / "spec");

  const auto folder = rule_book_folder({(share.path() / "library").string()});

  ASSERT_TRUE(folder.has_value());
  EXPECT_EQ(sentence_of(*folder, "K-INV-10"), "A leader never truncates its own log.");
  EXPECT_NE(meaning_of(*folder, "rebalance"), "");
}

TEST(RuleBook, KnowsWhatAWordMeans) {
  const auto folder = *rule_book_folder({library});

  EXPECT_NE(meaning_of(folder, "rebalance").find("partitions"), std::string::npos);
  EXPECT_EQ(meaning_of(folder, "nothing-like-this"), "");
}

TEST(RuleBook, HasEachClauseOnceWithItsSection) {
  const auto found = look_up(*rule_book_folder({library}), {"K-INV-2"});

  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].page, "kafka.md");
  EXPECT_NE(found[0].section.find("Replication"), std::string::npos);
  EXPECT_FALSE(found[0].text.empty());
  EXPECT_TRUE(look_up(*rule_book_folder({library}), {"Q-INV-9"}).empty());
}

TEST(RuleBook, TellsAllPartsOfAClause) {
  const auto found = look_up(*rule_book_folder({library}), {"K-API-3"});

  ASSERT_GE(found.size(), 2U);
  EXPECT_EQ(found[0].clause, "K-API-3a");
  EXPECT_EQ(look_up(*rule_book_folder({library}), {"K-API-3b"}).size(), 1U);
}

TEST(RuleBook, ReadsListsOfClauses) {
  EXPECT_EQ(clauses_in("K-INV-2, 10, Z-SE-13: the replicas' logs, 7"),
            (Names{"K-INV-2", "K-INV-10", "Z-SE-13"}));
  EXPECT_EQ(clauses_in("Z-INV-2 to 4, 6"), (Names{"Z-INV-2", "Z-INV-3", "Z-INV-4", "Z-INV-6"}));
  EXPECT_EQ(clauses_in("K-API-1e"), Names{"K-API-1e"});
  EXPECT_TRUE(clauses_in("no clause at all").empty());
}

}  // namespace
}  // namespace logquake::scenario
