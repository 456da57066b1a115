#include "scenarios/kafka/kafka_kit.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <iterator>
#include <regex>
#include <set>
#include <string>

namespace logquake::scenario::kafka_kit_test {
namespace {

std::string text_of(const std::filesystem::path& file) {
  std::ifstream in(file);
  return {std::istreambuf_iterator<char>(in), {}};
}

// What checkers hold runs against is mostly an invariant, K-INV-7; these are the others. Any other
// clause that they name is one by which they excuse something.
const std::set<std::string> other_promises{
    "K-ANO-1",  "K-ANO-3",  "K-ANO-4",  "K-ANO-7", "K-ANO-14", "K-API-1e", "K-CTL-9",
    "K-OPS-41", "K-PRD-13", "K-REP-11", "C-DB-15", "C-DB-61",  "C-SRC-4"};

TEST(KafkaKit, HasABarForEveryClauseByWhichACheckerExcuses) {
  std::set<std::string> barred;
  for (const auto& bar : kafka_kit()->bars()) barred.insert(bar.clauses.begin(), bar.clauses.end());
  const std::filesystem::path folder(LOGQUAKE_SOURCE_DIR "/scenarios/kafka");
  std::string sources = text_of(folder / "kafka_world.cc");
  for (const auto& entry : std::filesystem::directory_iterator(folder / "checkers")) {
    const auto name = entry.path().filename().string();
    if (name.ends_with(".cc") && !name.ends_with("_test.cc")) sources += text_of(entry.path());
  }
  std::set<std::string> named;
  const std::regex clause("\"([KC]-[A-Z]+-[0-9]+[a-z]?)[\" ]");
  for (std::sregex_iterator at(sources.begin(), sources.end(), clause), end; at != end; ++at)
    named.insert((*at)[1]);

  EXPECT_TRUE(named.contains("K-REP-41")) << "the sources were read";
  for (const auto& each : named) {
    if (each.find("-INV-") != std::string::npos || other_promises.contains(each)) continue;
    EXPECT_TRUE(barred.contains(each)) << each << " belongs to a bar, or to other_promises";
  }
  for (const auto* excuse : {"K-INV-1", "C-INV-61"}) EXPECT_TRUE(barred.contains(excuse));
}

}  // namespace
}  // namespace logquake::scenario::kafka_kit_test
