// db.timezone. The values are those of the real connectors 10.6.4 with MariaDB 10.11.
#include <gtest/gtest.h>

#include <fstream>
#include <sstream>

#include "models/connect/jdbc/jdbc_testing.h"
#include "models/database/values/time_zone.h"

namespace logquake::connect::time_zones_test {
namespace {

using namespace testing;  // NOLINT(google-build-using-namespace): the tests' own helpers

constexpr std::string_view stamps = R"(
create table users(id int auto_increment primary key, at datetime(3) not null, d date, tm time);
insert into users values (1, '2024-07-04 03:33:58.123', '2024-07-04', '13:00:00'),
  (2, '2024-01-04 03:33:58', '2024-01-04', '03:00:00'), (3, '1988-07-04 03:33:58', '2024-07-04', '20:00:00');)";

void live(const std::function<void(sim::Node&)>& story) {
  World world(stamps);
  bool is_over = false;
  world.simulation.add_node("worker", [&](sim::Node& node) {
    client_of(node, "mydb");
    story(node);
    is_over = true;
  });
  world.simulation.run_until([&] { return is_over; }, 1h);
  EXPECT_TRUE(is_over);
}

TEST(TimeZones, AreAheadOfUtcAsJavaHasThem) {
  std::ifstream recorded(LOGQUAKE_SOURCE_DIR + "/models/connect/testdata/zones.answers");
  std::vector<std::string> names;
  for (std::string line; std::getline(recorded, line);) {
    std::istringstream words(line);
    words >> names.emplace_back();
    const auto zone = database::TimeZone::named(names.back()).value();
    std::optional<std::int64_t> before;
    for (std::int64_t from = 0, offset = 0; words >> from >> offset; before = offset) {
      EXPECT_EQ(zone.offset_at(from), offset) << line;
      EXPECT_EQ(zone.offset_at(from - 1), before.value_or(offset)) << line;
      EXPECT_EQ(zone.offset_at(from + 60 * 86'400), offset) << line;
    }
  }
  EXPECT_EQ(names, database::TimeZone::names());
}

TEST(TimeZones, ShiftWhatASourcePublishesAndNotWhatItSelects) {  // C-JSO-42, C-JSO-58
  live([](sim::Node& node) {
    Source source(node);
    ASSERT_TRUE(source.task
                    .start(source_properties({{"db.timezone", "Asia/Seoul"},
                                              {"mode", "timestamp+incrementing"},
                                              {"timestamp.column.name", "at"},
                                              {"query.suffix", "LIMIT 1"}}))
                    .ok());

    const auto in_summer_time = source.task.poll().value().at(0);
    Source by_id(node);
    ASSERT_TRUE(by_id.task.start(source_properties({{"db.timezone", "Asia/Seoul"}})).ok());
    const auto before_nine = by_id.task.poll().value().at(1);

    JsonConverter json({.schemas_enable = false});
    EXPECT_EQ(json.from_connect(in_summer_time.value_schema, in_summer_time.value).value(),
              R"({"id":3,"at":583954438000,"d":19908,"tm":39600000})");
    EXPECT_EQ(*in_summer_time.source_offset.find("timestamp"), Json(std::int64_t{583'954'438'000}));
    EXPECT_EQ(ids_of({before_nine}), "2 ");
    EXPECT_TRUE(json.from_connect(before_nine.value_schema, before_nine.value).is(ErrorCode::data));
  });
}

TEST(TimeZones, ShiftWhatASinkWritesAndInTheWestItsDatesToo) {  // C-JSI-63
  live([](sim::Node& node) {
    Source source(node);
    ASSERT_TRUE(source.task.start(source_properties({{"query.suffix", "LIMIT 2"}})).ok());
    const auto records = at_sink(source.task.poll().value());
    const auto written_in = [&](const std::string& zone, const std::string& table) {
      Sink sink(node);
      EXPECT_TRUE(
          sink.task.start(sink_properties({{"db.timezone", zone}, {"table.name.format", table}}))
              .ok());
      EXPECT_TRUE(sink.task.put(records).ok());
      auto copy = client_of(node, "copy");
      return rows(copy, "select * from " + table);
    };

    EXPECT_EQ(written_in("Asia/Seoul", "east"),
              (std::vector<std::string>{"1 2024-07-04 12:33:58.123 2024-07-04 22:00:00.000",
                                        "2 2024-01-04 12:33:58.000 2024-01-04 12:00:00.000"}));
    EXPECT_EQ(written_in("America/New_York", "west"),
              (std::vector<std::string>{"1 2024-07-03 23:33:58.123 2024-07-03 08:00:00.000",
                                        "2 2024-01-03 22:33:58.000 2024-01-03 22:00:00.000"}));
  });
}

}  // namespace
}  // namespace logquake::connect::time_zones_test
