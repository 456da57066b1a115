#include "sim/base/properties_text.h"

#include <gtest/gtest.h>

#include <string>

namespace logquake {
namespace {

using Values = std::map<std::string, std::string>;

struct Saved {
  const char* how;
  std::string text;
  Values means;
};

// java.util.Properties of Java 17 makes the same of each, but for the byte order mark.
TEST(PropertiesText, ReadsFilesAsPeopleSaveThem) {
  const Saved saved[] = {
      {"nothing", "", {}},
      {"only comments", "# a\n  ! b\n\n \t\n", {}},
      {"no line end at the end", "a=1", {{"a", "1"}}},
      {"Windows line ends", "a=1\r\nb=2\r\n", {{"a", "1"}, {"b", "2"}}},
      {"old Macintosh line ends", "a=1\rb=2\r", {{"a", "1"}, {"b", "2"}}},
      {"byte order mark",
       "\xEF\xBB\xBF"
       "a=1\n",
       {{"a", "1"}}},
      {"blanks around all", "  a \t = \f 1\n", {{"a", "1"}}},
      {"a colon", "a: 1", {{"a", "1"}}},
      {"a blank", "a 1", {{"a", "1"}}},
      {"a tab", "a\t1", {{"a", "1"}}},
      {"the second sign belongs to the value",
       "a==1\nb=:2\nc = = 3",
       {{"a", "=1"}, {"b", ":2"}, {"c", "= 3"}}},
      {"a URL",
       "url=jdbc:mysql://h:3306/d?user=root&x=y",
       {{"url", "jdbc:mysql://h:3306/d?user=root&x=y"}}},
      {"blanks behind a value", "a=1  \n", {{"a", "1  "}}},
      {"no value", "a=\nb\n", {{"a", ""}, {"b", ""}}},
      {"no key", "=1", {{"", "1"}}},
      {"a comment behind a value", "a=1 # one\n", {{"a", "1 # one"}}},
      {"a comment does not go on", "# a\\\nb=1", {{"b", "1"}}},
      {"a list over several lines", "a=x,\\\n    y,\\\r\n\tz\nb=1", {{"a", "x,y,z"}, {"b", "1"}}},
      {"a continued line may begin with #", "a=x\\\n#y", {{"a", "x#y"}}},
      {"a blank line ends a continued one", "a=x\\\n\nb=1", {{"a", "x"}, {"b", "1"}}},
      {"two backslashes are one", "a=x\\\\\nb=1", {{"a", "x\\"}, {"b", "1"}}},
      {"a backslash at the very end", "a=x\\", {{"a", "x"}}},
      {"a key over two lines", "a.\\\n  b=1", {{"a.b", "1"}}},
      {"escapes", "a=\\t\\n\\r\\f\\q\\=", {{"a", "\t\n\r\fq="}}},
      {"escaped signs in a key", "a\\=b\\ c\\:d=1", {{"a=b c:d", "1"}}},
      {"characters by number", "a=caf\\u00e9\\u20AC\\uD83D\\uDE00", {{"a", "café€😀"}}},
      {"a Windows path", "dir=C:\\\\kafka\\\\logs", {{"dir", "C:\\kafka\\logs"}}},
      {"twice", "a=1\na=2", {{"a", "2"}}},
      {"Korean", "이름=값", {{"이름", "값"}}},
  };
  for (const auto& each : saved) {
    SCOPED_TRACE(each.how);
    EXPECT_EQ(read_properties(each.text).values(), each.means);
  }
}

TEST(PropertiesText, KnowsThePlacesOfKeysAndValues) {
  const auto read = read_properties("# 1\r\n  a = 1\nb\\\n  c : x\\\n  y\n이=값\nd=\n");

  ASSERT_EQ(read.entries.size(), 4U);
  EXPECT_EQ(read.entries[0].key_place, (TextPlace{2, 3, 7}));
  EXPECT_EQ(read.entries[0].value_place, (TextPlace{2, 7, 11}));
  EXPECT_EQ(read.entries[1].key, "bc");
  EXPECT_EQ(read.entries[1].key_place, (TextPlace{3, 1, 13}));
  EXPECT_EQ(read.entries[1].value_place, (TextPlace{4, 7, 22}));
  EXPECT_EQ(read.entries[2].value_place, (TextPlace{6, 3, 33})) << "columns count characters";
  EXPECT_EQ(read.entries[3].value_place, (TextPlace{7, 3, 39}));
}

TEST(PropertiesText, RemarksOnWhatNobodyExpects) {
  const auto remarks = [](std::string_view text) {
    std::string all;
    for (const auto& remark : read_properties(text).remarks) {
      all += std::to_string(remark.place.line) + ":" + std::to_string(remark.place.column) + " " +
             remark.key + ": " + remark.message + "\n";
    }
    return all;
  };

  EXPECT_EQ(remarks("a=1\nb=2\n"), "");
  EXPECT_EQ(remarks("a=1\nb=2\na=3\n"), "3:1 a: is also set in line 1; this value wins\n");
  EXPECT_EQ(remarks("a=C:\\users\n"),
            "1:5 a: \\u without four hexadecimal digits: Java refuses the whole text; write \\\\ "
            "for a backslash\n");
  EXPECT_EQ(remarks("\xEF\xBB\xBF"
                    "a=1"),
            "1:1 a: the text begins with a byte order mark, which Java reads as part of this name; "
            "save it without one\n");
  EXPECT_EQ(remarks("\xEF\xBB\xBF# a\na=1"), "");
}

TEST(PropertiesText, ReadsAMalformedEscapeAsItStands) {
  EXPECT_EQ(read_properties("a=C:\\users").values().at("a"), "C:\\users");
}

}  // namespace
}  // namespace logquake
