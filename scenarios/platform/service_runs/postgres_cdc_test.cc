// Verdicts on PostgreSQL pipelines. Each input lists the causes that its flows must have, and no others.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <iterator>
#include <sstream>

#include "scenarios/platform/service_runs/runs_testing.h"

namespace logquake::scenario::runs::postgres_cdc {
namespace {

const std::string inputs = "../platform/testdata/postgres-cdc/";
using Causes = std::set<std::string>;

Causes harms_of(const Played& played) {
  EXPECT_EQ(played.trouble(), "");
  Causes causes;
  for (const auto& flow : played.report.flows) {
    EXPECT_EQ(flow.not_checked, "");
    for (const auto& cause : flow.causes) {
      if (cause.harm != report::Harm::filtering && cause.harm != report::Harm::duplicates)
        causes.insert(cause.entry);
    }
  }
  return causes;
}

TEST(PostgresPipelines, NameExactlyTheirCauses) {
  for (const auto& entry :
       std::filesystem::directory_iterator(LOGQUAKE_SOURCE_DIR + "/scenarios/library/" + inputs)) {
    SCOPED_TRACE(entry.path().stem().string());
    constexpr std::string_view label = "# causes:";
    std::ifstream file(entry.path());
    std::string line;
    while (file && !line.starts_with(label)) std::getline(file, line);
    std::istringstream words(line.substr(label.size()));
    EXPECT_EQ(harms_of(Played(inputs + entry.path().stem().string())),
              Causes(std::istream_iterator<std::string>(words), {}));
  }
}

// N-PG9, 12, 14, 17, 21.
TEST(PostgresPipelines, AreCleanWithTheirRemedies) {
  const std::string source = "connector.0.json/";
  const std::vector<std::pair<std::string, Texts>> remedies{
      {inputs + "shared-slot", {source + "slot.name=own"}},
      {"pg-large-documents", {source + "replica.identity.autoset.values=public.documents:FULL"}},
      {"pg-outbox", {source + "heartbeat.interval.ms=0"}},
      {inputs + "truncate",
       {source + "skipped.operations=none", "connector.1.json/truncate.enabled=true"}},
      {inputs + "late-commit", {source + "timestamp.delay.interval.ms=5000"}}};
  for (const auto& [scenario, sets] : remedies)
    EXPECT_EQ(harms_of(Played(scenario, {.sets = sets})), Causes{}) << scenario;
}

// N-PG12, 15: their causes cover no other difference in the same rows.
TEST(PostgresPipelines, FailWhereTheSinkDropsRecords) {
  for (const std::string& scenario :
       Texts{"pg-large-documents", "pg-interrupted-snapshot", inputs + "types-by-cdc"})
    EXPECT_FALSE(Played(scenario, {.defects = {"jdbc-sink.drops-everything"}}).broken().empty())
        << scenario;
}

}  // namespace
}  // namespace logquake::scenario::runs::postgres_cdc
