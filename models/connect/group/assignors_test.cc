#include "models/connect/group/assignors.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <iterator>
#include <sstream>

#include "sim/base/format.h"

namespace logquake::connect {
namespace {

/// A group whose members do as they are told.
struct ObedientGroup {
  explicit ObedientGroup(Duration longest_delay) : assignor(longest_delay) {}

  /// One round among the members that the letters name: its delay in milliseconds, and how many
  /// connectors and tasks each holds afterwards.
  std::string round(std::string_view members, const Work& configured, Duration now,
                    std::optional<int> completed = {}) {
    std::erase_if(shares, [members](const auto& each) {
      return members.find(each.first) == std::string_view::npos;
    });
    for (const char member : members) shares.try_emplace(std::string(1, member));
    ++generation;
    Round made = assignor.assign(configured, shares,
                                 {completed.value_or(generation - 1), generation}, Instant(now));
    std::string text = std::to_string(made.delay / 1ms);
    for (auto& [member, work] : shares) {
      work = without(work, made.revoked[member]);
      work.merge(made.assigned[member]);
      const auto connectors = std::ranges::count_if(work, is_connector);
      text += format(" {}/{}", connectors, std::ssize(work) - connectors);
    }
    return text;
  }

  CooperativeAssignor assignor;
  Shares shares;
  int generation = 0;
};

/// Connectors c0, c1, ... with that many tasks each.
Work work_of(const std::vector<int>& tasks) {
  Work work;
  for (std::size_t i = 0; i < tasks.size(); ++i) {
    for (int task = -1; task < tasks[i]; ++task) work.insert({format("c{}", i), task});
  }
  return work;
}

TEST(CooperativeAssignor, SharesOutAsKafkasOwn) {  // C-GRP-7 to 9, 12 to 15, 22
  std::ifstream in(LOGQUAKE_SOURCE_DIR + "/models/connect/testdata/rebalances.answers");
  std::optional<ObedientGroup> group;
  int number = 0;
  for (std::string line; std::getline(in, line);) {
    ++number;
    if (line.starts_with("== ")) {
      group.emplace(std::stoi(line.substr(3)) * 1ms);
      continue;
    }
    const auto arrow = line.find(" => ");
    std::istringstream asked(line.substr(0, arrow));
    std::int64_t now = 0;
    int completed = 0;
    std::string members;
    asked >> now >> completed >> members;
    const Work configured = work_of({std::istream_iterator<int>(asked), {}});

    ASSERT_EQ(group.value().round(members, configured, now * 1ms, completed),
              line.substr(arrow + 4))
        << "line " << number;
  }
  EXPECT_EQ(number, 2'600);
}

TEST(CooperativeAssignor, TakesAwayWhatIsDeletedAndWhatTwoHold) {  // C-GRP-11, 23
  ObedientGroup group(5min);
  EXPECT_EQ(group.round("ab", work_of({2, 2}), 1s), "0 1/2 1/2");

  EXPECT_EQ(group.round("ab", work_of({2}), 2s), "0 1/1 0/1");
  group.shares["b"].insert(*group.shares["a"].rbegin());

  EXPECT_EQ(group.round("ab", work_of({2}), 3s), "0 1/0 0/1");
  EXPECT_EQ(group.round("ab", work_of({2}), 4s), "0 1/1 0/1");
}

TEST(EagerAssignor, GoesRoundWithConnectorsAndOnWithTasks) {  // C-GRP-6
  const Round round = eager_round(work_of({2}), {{"a", {}}, {"b", {}}});

  EXPECT_EQ(round.assigned, (Shares{{"a", {connector_job("c0"), {"c0", 1}}}, {"b", {{"c0", 0}}}}));
}

}  // namespace
}  // namespace logquake::connect
