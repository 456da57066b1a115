#include "sim/base/setting_table.h"

#include <gtest/gtest.h>

namespace logquake {
namespace {

using enum SettingType;
using enum SettingUse;
using Lines = std::vector<std::string>;

constexpr SettingRow shared[] = {{"size", int32, "10", "[1,...]"}};
constexpr SettingRow own[] = {
    {"on", boolean, "true"},
    {"ratio", decimal, "0.5", "[0,...,1]"},
    {"policy", list, "delete", "[compact, delete]"},
    {"level", text, "classic", "(case insensitive) [CLASSIC, CONSUMER]"},
    {"threads", int32, "8", "", without_effect, "there are none"},
    {"codec", text, "none", "[none, gzip, lz4]", refused, "compression is not modelled"},
    {"role", text, "null", "", refused, "roles are not modelled", "a | b"},
    {"secret", password, "null", "", refused, "secrets are not modelled"},
    {"where", text, "required"},
    {"plugin.*", text, "", "", without_effect, "there are none"},
};
constexpr auto rows = joined_settings(shared, own);

Lines problems(std::string_view text) {
  Lines lines;
  for (const auto& problem : check_settings(read_properties(text), rows).problems) {
    lines.push_back(std::to_string(problem.place.line) + ":" +
                    std::to_string(problem.place.column) + " " + to_string(problem));
  }
  return lines;
}

TEST(SettingTable, TellsAllProblemsWithTheirPlacesInKafkasWords) {
  EXPECT_EQ(
      problems("size=0\non = yes\nratio=1.5\npolicy=compact, shred\nlevel=new\nsize2=many\n"),
      (Lines{
          "1:6 Invalid value 0 for configuration size: Value must be at least 1",
          "2:6 Invalid value yes for configuration on: Expected value to be either true or false",
          "3:7 Invalid value 1.5 for configuration ratio: Value must be no more than 1",
          R"(4:8 Invalid value compact, shred for configuration policy: String must be one of: compact, delete)",
          R"x(5:7 Invalid value new for configuration level: String must be one of (case insensitive): CLASSIC, CONSUMER)x",
          "6:1 size2: unknown setting; did you mean \"size\"?",
          "0:0 Missing required configuration \"where\" which has no default value."}));
}

TEST(SettingTable, TakesWhatKafkaTakes) {
  EXPECT_EQ(
      problems("size= 7 \non=TRUE\nratio=5E-1\npolicy=delete,compact\nlevel=Classic\nwhere=x"),
      Lines{});
}

TEST(SettingTable, RefusesOnlyWhatWouldChangeSomething) {
  EXPECT_EQ(problems("where=x\ncodec=none\nrole=b\nsecret=\n"), Lines{});
  EXPECT_EQ(problems("where=x\ncodec=lz4\nrole=c\nsecret=1234\n"),
            (Lines{"2:1 codec: compression is not modelled; expected \"none\", found \"lz4\"",
                   "3:1 role: roles are not modelled; expected no value or \"a\" or \"b\", found "
                   "\"c\"",
                   "4:1 secret: secrets are not modelled; expected no value, found \"[hidden]\""}));
}

TEST(SettingTable, TellsOnceWhatItDoesNotUse) {
  const auto report =
      check_settings(read_properties("where=x\nthreads=3\nsize=1\nsize=2\nplugin.a=b"), rows);

  EXPECT_TRUE(report.ok());
  EXPECT_EQ(report.settings.at("size"), "2");
  EXPECT_EQ(told_once(report), (Lines{"line 4: size: is also set in line 3; this value wins",
                                      "accepted without effect here: threads, plugin.a"}));
}

TEST(SettingTable, KnowsWhatTheRealSystemSurvives) {
  const auto report = check_settings(read_properties("where=x\nsiez=4\nsize=0"), rows);

  ASSERT_NE(report.failure(), nullptr);
  EXPECT_EQ(report.failure()->key, "size");
  EXPECT_EQ(check_settings(read_properties("where=x\nsiez=4"), rows).failure(), nullptr);
}

TEST(SettingRange, ReadsDecimalsWithoutFloats) {
  EXPECT_EQ(billionths_value("0.5"), 500'000'000);
  EXPECT_EQ(billionths_value(".5"), 500'000'000);
  EXPECT_EQ(billionths_value("5E-1"), 500'000'000);
  EXPECT_EQ(billionths_value("-1"), -1'000'000'000);
  EXPECT_EQ(billionths_value("0.0000000001"), 0);
  EXPECT_EQ(billionths_value("1.7976931348623157E308"), std::numeric_limits<std::int64_t>::max());
  for (const auto* text : {"", ".", "half", "1,5", "1.2.3", "E5", "5E"})
    EXPECT_EQ(billionths_value(text), std::nullopt) << text;
}

}  // namespace
}  // namespace logquake
