#include "models/connect/data/compact_json.h"

#include <gtest/gtest.h>

namespace logquake::connect {
namespace {

TEST(CompactJson, AgreesWithTheFullParserAfterEveryEditOfOneByte) {
  const std::string valid =
      R"({"a":[10,-21,0,true,false,null,[]],"b": { "x":"y z" , "":{}},"c":9223372036854775807})";
  int accepted = 0;
  const auto compare = [&accepted](const std::string& text) {
    const auto compact = parse_compact_json(text, 8);
    if (!compact) return;
    ++accepted;
    const auto full = parse_json(" " + text);  // the blank rules out the compact reader
    EXPECT_TRUE(full.ok() && *full == *compact) << text;
  };
  for (std::size_t at = 0; at < valid.size(); ++at) {
    compare(valid.substr(0, at));
    compare(std::string(valid).erase(at, 1));
    for (int byte = 0; byte < 256; ++byte) {
      compare(std::string(valid).replace(at, 1, 1, static_cast<char>(byte)));
      compare(std::string(valid).insert(at, 1, static_cast<char>(byte)));
    }
  }
  EXPECT_GT(accepted, 1000);
  EXPECT_FALSE(parse_compact_json("[[[]]]", 2));
}

}  // namespace
}  // namespace logquake::connect
