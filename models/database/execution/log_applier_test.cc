#include "models/database/execution/log_applier.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "models/database/execution/execution_testing.h"
#include "models/database/execution/script.h"

namespace logquake::database {
namespace {

Engine logging_engine() {
  return Engine({.binlog = BinlogSettings{}},
                {.now = [] { return WallTime(std::chrono::seconds(1'720'064'038)); }});
}

/// The first error, or nothing.
std::string replay(const Engine& from, Engine& into) {
  LogApplier applier(into);
  for (const BinaryLog::File& file : from.binlog()->files()) {
    ByteView bytes = ByteView(file.bytes).subspan(first_event_offset);
    while (const auto event = take_event(bytes)) {
      if (const auto status = applier.apply(*event); !status.ok())
        return to_string(status.error()) + " at " + info_of(*event);
    }
  }
  return {};
}

TEST(LogApplier, MakesTheSameTablesOfTheLogOfEveryRecordedScript) {  // C-INV-80
  int tables = 0;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(
           LOGQUAKE_SOURCE_DIR + "/models/database/testdata")) {
    if (entry.path().extension() != ".sql") continue;
    std::ifstream in(entry.path());
    Engine primary = logging_engine();
    Engine replica = logging_engine();
    run_script(primary, "create database d", "");
    run_script(primary, std::string(std::istreambuf_iterator<char>(in), {}), "d");

    EXPECT_EQ(replay(primary, replica), "") << entry.path();

    EXPECT_TRUE(replica.sums() == primary.sums()) << entry.path();
    tables += static_cast<int>(primary.sums().size());
  }
  EXPECT_GT(tables, 90);
}

TEST(LogApplier, StopsAtARowThatIsNotThere) {  // C-DB-71, C-DBZ-59
  Engine primary = logging_engine();
  Engine replica = logging_engine();
  run_script(primary,
             "create database d; create table d.t (id int primary key); set sql_log_bin = 0; "
             "insert into d.t values (1); set sql_log_bin = 1; delete from d.t",
             "");

  EXPECT_TRUE(replay(primary, replica).starts_with("ERROR 1032 (HY000): Can't find record in 't'"));
}

}  // namespace
}  // namespace logquake::database
