#include "harness/process/first_in_order.h"

#include <gtest/gtest.h>

#include <functional>
#include <set>
#include <string>

namespace logquake::scenario {
namespace {

/// Numbers up to a last one, in order.
Candidates up_to(std::uint64_t last, std::uint64_t together = 1) {
  return {.next = [next = std::uint64_t{0}, last]() mutable -> std::optional<std::uint64_t> {
            if (next > last) return std::nullopt;
            return next++;
          },
          .together = together};
}

struct Judge {
  std::set<std::uint64_t> wanted;
  std::set<std::uint64_t> judged{};
  bool operator()(std::uint64_t number, const WorkResult&) {
    judged.insert(number);
    return wanted.contains(number);
  }
};

FirstAccepted search(
    Judge& judge, const Candidates& candidates, int jobs,
    const WorkerPool::Work& work = [](std::uint64_t) { return std::string("x"); }) {
  WorkerPool pool({.jobs = jobs}, work);
  return first_in_order(pool, candidates, std::ref(judge), [] { return true; });
}

TEST(FirstInOrder, IsTheSameForAnyNumberOfJobs) {
  for (const int jobs : {1, 2, 5}) {
    Judge judge{{7, 8, 30}};
    // The one that is wanted has more to do than those behind it.
    const auto found = search(judge, up_to(40), jobs, [](std::uint64_t number) {
      return std::string(number == 7 ? 2'000'000 : 1, 'x');
    });

    EXPECT_EQ(found.number, 7U) << jobs << " jobs";
    EXPECT_TRUE(found.is_certain);
    for (std::uint64_t number = 0; number <= 7; ++number)
      EXPECT_TRUE(judge.judged.contains(number)) << number;
  }
}

TEST(FirstInOrder, IsNothingWhereNoneIsAccepted) {
  Judge judge{};

  const auto found = search(judge, up_to(9), 3);

  EXPECT_FALSE(found.number.has_value());
  EXPECT_TRUE(found.is_certain);
  EXPECT_EQ(judge.judged.size(), 10U);
}

TEST(FirstInOrder, StillTriesWhatBelongsToTheAcceptedOne) {
  Judge judge{{4}};

  const auto found = search(judge, up_to(20, 3), 1);

  EXPECT_EQ(found.number, 4U);
  EXPECT_EQ(judge.judged, (std::set<std::uint64_t>{0, 1, 2, 3, 4, 5}));
}

TEST(FirstInOrder, IsNotCertainWhenItWasEndedEarly) {
  Judge judge{};
  WorkerPool pool({.jobs = 1}, [](std::uint64_t) { return std::string("x"); });

  const auto found =
      first_in_order(pool, up_to(9), std::ref(judge), [&judge] { return judge.judged.size() < 3; });

  EXPECT_FALSE(found.number.has_value());
  EXPECT_FALSE(found.is_certain);
}

}  // namespace
}  // namespace logquake::scenario
