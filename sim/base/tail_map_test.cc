#include "sim/base/tail_map.h"

#include <gtest/gtest.h>

#include <map>

#include "sim/base/hash.h"

namespace logquake {

namespace {

TEST(TailMap, BehavesLikeAMapNearItsEndAndFarFromIt) {
  TailMap<std::uint64_t, int> flat;
  std::map<std::uint64_t, int> plain;
  for (std::uint64_t step = 0; step < 2000; ++step) {
    const auto key = step % 3 == 0 ? mix64(step) % (step + 1) : step + mix64(step) % 8;
    ASSERT_EQ(flat.lower_bound(key) - flat.begin(),
              std::distance(plain.begin(), plain.lower_bound(key)));
    ASSERT_EQ(flat.upper_bound(key) - flat.begin(),
              std::distance(plain.begin(), plain.upper_bound(key)));
    ASSERT_EQ(flat.find(key) != flat.end(), plain.contains(key));
    if (step % 2 == 0) {
      ASSERT_EQ(flat.try_emplace(key, 7).second, plain.try_emplace(key, 7).second);
    }
    ASSERT_EQ(++flat[key], ++plain[key]);
  }
  EXPECT_EQ(flat.size(), plain.size());
}

}  // namespace

}  // namespace logquake
