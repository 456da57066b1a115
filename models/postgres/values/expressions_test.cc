#include <gtest/gtest.h>

#include <fstream>

#include "models/postgres/execution/session.h"
#include "models/postgres/storage/backend.h"
#include "models/postgres/storage/engine.h"
#include "models/postgres/values/scanner.h"
#include "models/postgres/values/serialization.h"
#include "models/postgres/values/text_format.h"
#include "models/postgres/wire/binary_format.h"
#include "sim/base/format.h"

namespace logquake::postgres::expressions_test {
namespace {

void expect_round_trips(const Value& value, const Type& type) {
  EXPECT_TRUE(*from_text(to_text(value, type), type) == value);
  EXPECT_TRUE(*from_binary(view_of(to_binary(value, type)), type) == value);
  database::ByteWriter out;
  write_type(out, type);
  write_value(out, value);
  database::ByteReader in(out.bytes());
  EXPECT_TRUE(read_type(in) == type && read_value(in) == value && in.at_end());
}

class Expressions : public ::testing::Test {
 protected:
  std::string outcome_of(const std::string& expression) {
    SCOPED_TRACE(expression);
    const auto outcome = session_.query("SELECT " + expression);
    if (outcome.error) return "ERROR " + outcome.error->sqlstate;
    const Value& value = outcome.results.at(0).rows.at(0).at(0);
    const Type& type = outcome.results[0].columns[0].type;
    const auto text = to_text(value, type);
    const auto binary = value.is_null() ? text : to_binary(value, type);
    if (!value.is_null()) expect_round_trips(value, type);
    return format("{}\t{}{}", oid_of(type), text,
                  binary == text ? "" : "\t" + to_hex(view_of(binary)));
  }

 private:
  Engine engine_;
  Backend backend_{engine_, {}};
  Session session_{backend_};
};

// PG-TXN-10, PG-WIRE-4
TEST_F(Expressions, EqualTheRealServer) {
  std::ifstream recording(LOGQUAKE_SOURCE_DIR + "/models/postgres/values/testdata/expressions.tsv");
  ASSERT_TRUE(recording.is_open());
  for (std::string line; std::getline(recording, line);) {
    if (line.starts_with('#')) continue;
    const auto expression = line.substr(0, line.find('\t'));
    EXPECT_EQ(expression + "\t" + outcome_of(expression), line);
  }
}

// PG-SQL-5
TEST_F(Expressions, AreRefusedBeyondTheModel) {
  for (const auto* expression :
       {"repeat('x', 2000000000)", "lpad('', 2000000000)",
        "replace(repeat('x', 9999), 'x', repeat('y', 9999))", "1e99999", "'NaN'::numeric",
        "repeat('[', 99999)::jsonb", "'{{1}}'::int[]", "'12345-01-01'::date",
        "date '2024-01-01' + 2000000000", "ln(2)", "sqrt(2.0)", "'10.0.0.1'::inet < '9.0.0.1'",
        "to_char(now(), 'Day')"})
    EXPECT_EQ(outcome_of(expression), "ERROR 0A000") << expression;
}

}  // namespace

}  // namespace logquake::postgres::expressions_test
