#include "sim/base/packing.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/describe.h"

namespace logquake {
namespace {

struct Parcel {
  std::int64_t number = 0;
  std::optional<std::string> note;
  std::map<std::string, std::vector<Duration>> waits;
  bool operator==(const Parcel&) const = default;
  LOGQUAKE_FIELDS(number, note, waits);
};

TEST(Packing, GivesBackWhatWasPackedAndNothingForAPartOfIt) {
  const Parcel parcel{-7, "1 2 ", {{"", {}}, {"a b", {1s, 0s}}}};

  const auto text = packed(parcel);

  EXPECT_EQ(unpacked<Parcel>(text), parcel);
  for (std::size_t cut = 0; cut < text.size(); ++cut)
    EXPECT_FALSE(unpacked<Parcel>(text.substr(0, cut))) << cut;
  EXPECT_FALSE(unpacked<Parcel>(text + "1 "));
}

}  // namespace
}  // namespace logquake
