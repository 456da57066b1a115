#include <gtest/gtest.h>

#include "scenarios/database/wire/mysql_packets.h"
#include "scenarios/database/wire/mysql_values.h"
#include "scenarios/database/wire/prepared_statements.h"

namespace logquake::database::door::mysql_door_test {
namespace {

TEST(MysqlValues, ComeBackFromTheirBinaryForm) {
  const std::vector<std::pair<TypeKind, Value>> all{
      {TypeKind::tinyint, Value::integer(-128)},
      {TypeKind::bigint, Value::integer(INT64_MIN)},
      {TypeKind::real_double, Value(0.1)},
      {TypeKind::decimal, Value(Decimal(true, "1250", 2))},
      {TypeKind::varchar, Value(std::string(70'000, 'x'))},
      {TypeKind::blob, Value(Binary{std::string("\0\xff", 2)})},
      {TypeKind::date, Value(Date{-1})},
      {TypeKind::datetime, Value(DateTime{-1, 6})},
      {TypeKind::time, Value(Time{-(838 * 3600 * one_second + 1), 6})}};
  for (const auto& [kind, value] : all) {
    const auto row = binary_row({value}, {{.type = {.kind = kind}}});
    ByteReader in(ByteView(row).subspan(2));

    EXPECT_EQ(take_parameter(in, {field_type_of(kind)}), value) << name_of(kind);
    EXPECT_TRUE(in.ok() && in.at_end()) << name_of(kind);
  }
}

TEST(MysqlPackets, WriteCountsInTheShortestForm) {
  ByteWriter out;
  for (const std::uint64_t count : {250U, 251U, 0x10000U}) put_count(out, count);

  EXPECT_EQ(to_hex(out.bytes()), "fafcfb00fd000001");
}

TEST(PreparedStatements, KeepTheirTypesAndRefuseWhatIsCutOff) {
  PreparedStatements statements;
  const auto execute = [&statements](std::string_view values) {
    return statements.execution(
        ByteReader(to_bytes(std::string("\1\0\0\0\0\1\0\0\0\0", 10) + std::string(values))));
  };
  ASSERT_EQ(statements.add("select ?, '?'")->parameters, 1U);

  EXPECT_EQ(execute({"\0\5", 2}).error().number(), 1210);
  EXPECT_EQ(execute({"\1\1\0\5", 4})->parameters, Row{Value::integer(5)});
  EXPECT_EQ(execute({"\0\6", 2})->parameters, Row{Value::integer(6)});
  EXPECT_EQ(execute({"\0", 1}).error().number(), 1210);
}

}  // namespace
}  // namespace logquake::database::door::mysql_door_test
