#include "sim/base/cached_map.h"

#include <gtest/gtest.h>

#include <string>

#include "sim/base/hash.h"
#include "sim/base/interned_names.h"

namespace logquake {
namespace {

TEST(CachedMap, BehavesLikeAMapWhileEntriesComeAndGo) {
  CachedMap<std::string, int> cached;
  std::map<std::string, int> plain;
  const auto is_even = [](const auto& entry) { return entry.second % 2 == 0; };
  for (std::uint64_t step = 0; step < 5000; ++step) {
    const auto key = "t-" + std::to_string(mix64(step) % 40);  // t-11 and t-21 share a slot
    const auto choice = mix64(~step) % 100;
    if (choice == 0) {
      cached.clear();
      plain.clear();
    } else if (choice < 3) {
      erase_if(cached, is_even);
      erase_if(plain, is_even);
    } else if (choice < 6) {
      ASSERT_EQ(std::distance(cached.begin(), cached.lower_bound(key)),
                std::distance(plain.begin(), plain.lower_bound(key)));
      ASSERT_EQ(std::distance(cached.begin(), cached.upper_bound(key)),
                std::distance(plain.begin(), plain.upper_bound(key)));
      ASSERT_EQ(cached.try_emplace(key, 7).second, plain.try_emplace(key, 7).second);
    } else if (choice < 15) {
      ASSERT_EQ(cached.erase(key), plain.erase(key));
    } else {
      ASSERT_EQ(++cached[key], ++plain[key]);
    }
    ASSERT_EQ(cached.contains(key), plain.contains(key));
  }
  EXPECT_EQ(cached.entries(), plain);
}

TEST(CachedMap, DistinguishesNamesThatDifferInOneCharacter) {
  for (std::size_t size = 1; size < 20; ++size) {
    for (std::size_t at = 0; at < size; ++at) {
      CachedMap<std::string, int> map;
      std::string name(size, 'a');
      map[name] = 1;
      name[at] = 'b';
      EXPECT_FALSE(map.contains(name)) << name;
    }
  }
}

TEST(CachedMap, CopiesAndMovesDoNotShareEntries) {
  CachedMap<std::string, int> original;
  original["a"] = 1;
  ++original.at("a");
  auto copy = original;
  ++copy["a"];
  EXPECT_EQ(original.at("a"), 2);
  original = std::move(copy);
  EXPECT_EQ(original.at("a"), 3);
  original = {};
  EXPECT_FALSE(original.contains("a"));
}

TEST(CachedMap, FindsAPairByItsParts) {
  CachedMap<std::pair<std::string, int>, int> map;
  const std::string name = "orders-0";
  map.of(name, 1) = 5;
  EXPECT_EQ(map.find_of(name, 33), map.end());  // shares the slot of 1
  EXPECT_EQ(map.of(name, 33), 0);
  EXPECT_EQ(map.find_of(name, 1)->second, 5);
  EXPECT_EQ(map.of(name, 1), 5);
  EXPECT_EQ(map.size(), 2U);
}

TEST(InternedNames, AreEqualExactlyIfTheirAddressesAre) {
  InternedNames names;
  const auto* first = names.of("client-11");
  EXPECT_NE(names.of("client-21"), first);
  EXPECT_EQ(names.of(std::string("client-11")), first);
  EXPECT_EQ(*first, "client-11");
}

}  // namespace
}  // namespace logquake
