#include "scenarios/connect/views/carried_value.h"

#include <gtest/gtest.h>

namespace logquake::scenario {
namespace {

using Text = std::optional<std::string>;

// "" for a value that arrives whole, the clause of what it loses, or "other".
std::string told(const Text& sent, const Text& found, bool shifts_times = false) {
  const auto arrival = arrival_of(sent, found, shifts_times);
  if (!arrival.is_own) return "other";
  return arrival.limit ? arrival.limit->clause : "";
}

TEST(CarriedValue, IsTheSameInAnotherNotation) {
  EXPECT_EQ(told("a", "a"), "");
  EXPECT_EQ(told({}, {}), "");
  EXPECT_EQ(told("1.50", "1.5"), "");
  EXPECT_EQ(told("100", "1e2"), "");
  EXPECT_EQ(told("0.00", "0"), "");
  EXPECT_EQ(told("2023-11-14 22:13:20", "2023-11-14 22:13:20.000"), "");
  EXPECT_EQ(told("2023-11-14 22:13:20.120000", "2023-11-14 22:13:20.120"), "");
  EXPECT_EQ(told("10:11:12", "10:11:12.000"), "");
}

TEST(CarriedValue, LosesWhatTheTypesOnTheWayHaveNot) {
  EXPECT_EQ(told("2020-03-06 02:18:04.496218", "2020-03-06 02:18:04.496"), "C-JSI-63");
  EXPECT_EQ(told("2020-03-06 02:18:04.496218", "2020-03-06 02:18:04"), "C-JSI-63");
  EXPECT_EQ(told("10:11:12.345678", "10:11:12.345"), "C-JSI-63");
  EXPECT_EQ(told("0000-00-00 00:00:00", {}), "C-JSO-64");
  EXPECT_EQ(told("24:00:00", "00:00:00.000"), "C-JSO-64");
  EXPECT_EQ(told("-00:00:01", "00:00:01.000"), "C-JSO-64");
  EXPECT_EQ(told("2024", "2024-01-01"), "C-JSO-63");
  EXPECT_EQ(told("3.14", "3.140000104904175"), "C-JSO-62");
  EXPECT_EQ(told("12345678901234567.89", "12345678901234568"), "C-JSO-62");
}

TEST(CarriedValue, IsShiftedOnlyWhereTheSettingsNameTimeZones) {
  EXPECT_EQ(told("2023-12-31 23:00:00", "2024-01-01 08:00:00.000", true), "C-JSI-63");
  EXPECT_EQ(told("2023-12-31 23:00:00", "2024-01-01 08:00:00.000"), "other");
  EXPECT_EQ(told("2023-12-31 23:00:00", "2024-01-01 08:00:01.000", true), "other");
}

TEST(CarriedValue, IsAnotherWhereItSaysSomethingElse) {
  EXPECT_EQ(told("a", "b"), "other");
  EXPECT_EQ(told("a", {}), "other");
  EXPECT_EQ(told({}, "a"), "other");
  EXPECT_EQ(told("1", "2"), "other");
  EXPECT_EQ(told("1234567", "1234568"), "other");
  EXPECT_EQ(told("1", "-1"), "other");
  EXPECT_EQ(told("0.1", "0.01"), "other");
  EXPECT_EQ(told("2020-03-06 02:18:04.496", "2020-03-06 02:18:04.497"), "other");
  EXPECT_EQ(told("2020-03-06 02:18:04", "2020-03-07 02:18:04"), "other");
  EXPECT_EQ(told("24:00:00", "00:00:01.000"), "other");
  EXPECT_EQ(told("-00:00:01", "00:00:02.000"), "other");
  EXPECT_EQ(told("-01:00:00", "01:00:00.000"), "other");
}

}  // namespace
}  // namespace logquake::scenario
