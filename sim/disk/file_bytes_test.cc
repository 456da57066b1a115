#include "sim/disk/file_bytes.h"

#include <gtest/gtest.h>

#include <string>

#include "sim/base/hash.h"

namespace logquake::sim {
namespace {

TEST(FileBytes, BehavesLikeAPlainArrayWhenCompressed) {
  std::uint64_t draws = 0;
  const auto below = [&draws](std::size_t bound) { return mix64(++draws) % bound; };
  const auto position = [](std::size_t number) { return static_cast<std::int64_t>(number); };
  std::string sample;  // one half compresses, the other does not
  while (sample.size() < 200'000) sample.append(40, static_cast<char>(below(256)));
  while (sample.size() < 400'000) sample += static_cast<char>(below(256));
  FileBytes file;
  std::string plain;

  for (int step = 1; step <= 230; ++step) {
    const auto data = sample.substr(below(sample.size()));
    const auto at = step % 4 == 0 ? below(plain.size()) : plain.size() + (step % 7 == 0 ? 999 : 0);
    file.write(position(at), view_of(data));
    if (plain.size() < at) plain.resize(at);
    plain.replace(at, data.size(), data);
    if (step % 60 == 0) {
      plain.resize(step == 60 ? 1 << 20 : plain.size() / 3);
      file.resize(std::ssize(plain));
    }
    ASSERT_EQ(file.size(), std::ssize(plain));
    const auto from = below(plain.size());
    for (const std::size_t length : {100UL, 300'000UL, 4096UL})
      ASSERT_TRUE(text_of(file.read(position(from), position(length))) ==
                  plain.substr(from, length))
          << step;
  }

  EXPECT_GT(file.size(), 5 << 20);
  EXPECT_TRUE(text_of(file.read(0, INT64_MAX)) == plain);
  EXPECT_TRUE(file.read(file.size() + 1, 10).empty());
}

}  // namespace
}  // namespace logquake::sim
