#include "models/database/definitions/table_draft.h"

#include <gtest/gtest.h>

#include "models/database/execution/execution_testing.h"

namespace logquake::database {
namespace {

TableDraft draft_of(std::string_view create) {
  StatementWorld world;
  world.run(create);
  return TableDraft(world.engine.find("d", "t")->schema());
}

/// Applies what ALTER TABLE t says; the number of the first error, or 0.
int apply(TableDraft& draft, const std::string& changes) {
  const auto alter = StatementWorld::parsed<AlterTable>("ALTER TABLE t " + changes);
  for (const TableChange& change : alter.changes) {
    if (const auto status = draft.apply(change); !status.ok()) return status.error().number();
  }
  return 0;
}

std::string columns_of(const TableDraft& draft) {
  std::string names;
  for (const ColumnDefinition& column : draft.definition().columns) names += column.column.name;
  return names;
}

TEST(TableDraft, RemembersWhereColumnsComeFrom) {
  TableDraft draft = draft_of("CREATE TABLE t (a INT, b INT, c INT)");

  EXPECT_EQ(apply(draft, "DROP a, ADD x INT FIRST, CHANGE c d INT AFTER x"), 0);

  EXPECT_EQ(columns_of(draft), "xdb");
  const std::vector<std::optional<std::size_t>> sources{std::nullopt, 2, 1};
  EXPECT_EQ(draft.sources(), sources);
}

TEST(TableDraft, LosesNoColumnToAPlaceThatIsNotThere) {
  TableDraft draft = draft_of("CREATE TABLE t (a INT, b INT)");

  EXPECT_EQ(apply(draft, "MODIFY a BIGINT AFTER missing"), 1054);
  EXPECT_EQ(apply(draft, "MODIFY a BIGINT AFTER a"), 1054);

  EXPECT_EQ(columns_of(draft), "ab");
}

TEST(TableDraft, KeepsTheKeyThatAForeignKeyNeeds) {
  TableDraft draft = draft_of(
      "CREATE TABLE t (id INT PRIMARY KEY, up INT, KEY up (up),"
      " CONSTRAINT tree FOREIGN KEY (up) REFERENCES t (id))");

  EXPECT_EQ(apply(draft, "DROP KEY up"), 1553);
  EXPECT_EQ(apply(draft, "DROP COLUMN up"), 1553);
}

}  // namespace
}  // namespace logquake::database
