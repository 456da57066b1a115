#include "models/database/sql/statement_cache.h"

#include <gtest/gtest.h>

#include <array>
#include <string>

#include "sim/base/format.h"

namespace logquake::database {

namespace {

std::string outline_of(const SqlResult<Statement>& statement) {
  if (!statement) return statement.error().message;
  const auto& insert = std::get<Insert>(*statement);
  auto text = format("{} {} {} {}", insert.table.table, insert.columns.size(),
                     insert.on_duplicate.size(), insert.returning.size());
  for (const auto& row : insert.rows) {
    text += " row";
    for (const auto& value : row) {
      for (const auto& node : value.nodes)
        text +=
            format(" [{} {} {}]", value.text, static_cast<int>(node.literal.kind()), node.literal);
    }
  }
  return text;
}

TEST(StatementCache, AgreesWithTheParserWhateverCameBefore) {
  const std::array tails{"1)",
                         "2)",
                         "'a', 1)",
                         "'', 007)",
                         "'b',2)",
                         "'한글', 2)",
                         "'a''b')",
                         "'a' 'b')",
                         R"('a\n'))",
                         R"('a\'))",
                         "'(1)')",
                         "1.5)",
                         "1e3)",
                         "0x41)",
                         "-1)",
                         "18446744073709551615)",
                         "NULL)",
                         ")",
                         "1,)",
                         "'a",
                         "1",
                         "",
                         "1), (2)",
                         "1);",
                         "?)",
                         "1) returning abs(1)",
                         "1) on duplicate key update a = (1)"};
  for (const std::string head :
       {"insert into t(a, b) values (", "replace t value(", "insert t set a = (",
        "insert t values (1) -- (", "insert t values (1) returning abs("}) {
    for (const auto* first : tails) {
      for (const auto* second : tails) {
        StatementCache cache;
        (void)cache.parse(head + first, {});
        ASSERT_EQ(outline_of(cache.parse(head + second, {})),
                  outline_of(parse_statement(head + second)))
            << head << first << " then " << second;
      }
    }
  }
}

}  // namespace

}  // namespace logquake::database
