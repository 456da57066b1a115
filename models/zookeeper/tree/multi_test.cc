// Multis against the recorded checks of a real 3.8.0 (section 9 of the specification).
#include <gtest/gtest.h>

#include <utility>
#include <vector>

#include "models/zookeeper/tree/request_preparer.h"
#include "models/zookeeper/tree/rules_harness.h"

namespace logquake::zookeeper {
namespace {

using testing::codes;
using testing::Rules;
using enum ErrorCode;

TEST(Multi, SeesItsOwnEarlierMembers) {  // Z-MU-2, Z-OBS-34
  Rules rules;
  const auto transaction =
      rules.prepare_multi({create_op("/m", ""), create_op("/m/c", ""), set_op("/m", "1", 0),
                           check_op("/m", 1), set_op("/m", "2"), remove_op("/m/c")});

  const auto results = rules.apply(transaction).results;

  EXPECT_EQ(codes(results), std::vector<ErrorCode>(6, ok));
  EXPECT_EQ(results[2].stat->version, 1);
  EXPECT_EQ(results[4].stat->version, 2);
  const auto stat = rules.stat("/m");
  EXPECT_EQ(stat.version, 2);
  EXPECT_EQ(stat.cversion, 2);
  EXPECT_EQ(stat.mzxid, transaction.zxid);
  EXPECT_EQ(stat.czxid, transaction.zxid);
  EXPECT_EQ(stat.pzxid, transaction.zxid);
}

TEST(Multi, FailsAsAWholeAndChangesNothing) {  // Z-MU-3, Z-OBS-35
  Rules rules;
  const auto before = rules.stat("/");
  const auto transaction =
      rules.prepare_multi({create_op("/x", ""), set_op("/none", ""), create_op("/y", "")});
  const auto next = rules.prepare(create_op("/s-", "", CreateMode::persistent_sequential));

  const auto applied = rules.apply(transaction);

  EXPECT_EQ(codes(applied.results), (std::vector<ErrorCode>{ok, no_node, runtime_inconsistency}));
  EXPECT_TRUE(applied.events.empty());
  EXPECT_EQ(rules.stat("/"), before);
  EXPECT_EQ(rules.tree.last_zxid(), transaction.zxid);
  EXPECT_EQ(rules.apply(next).results.front().path, "/s-0000000000");
}

TEST(Multi, NumbersItsSequentialMembersOneByOne) {  // Z-MU-2, Z-OBS-36
  Rules rules;
  const auto member = create_op("/s-", "", CreateMode::persistent_sequential);

  const auto results = rules.apply(rules.prepare_multi({member, member, member})).results;

  EXPECT_EQ(results[0].path, "/s-0000000000");
  EXPECT_EQ(results[2].path, "/s-0000000002");
}

TEST(Multi, CreatesAndDeletesOneNode) {  // Z-MU-2, Z-MU-7
  Rules rules;
  const auto applied =
      rules.apply(rules.prepare_multi({create_op("/a", ""), remove_op("/a"), create_op("/a", "")}));

  EXPECT_EQ(codes(applied.results), std::vector<ErrorCode>(3, ok));
  EXPECT_EQ(applied.events, (std::vector<TreeEvent>{{EventType::node_created, "/a"},
                                                    {EventType::node_deleted, "/a"},
                                                    {EventType::node_created, "/a"}}));
}

TEST(Multi, AnswersWithTheTypesOfTheWire) {  // Z-WP-12, Z-MU-5; Z-OBS-38 corrected
  Rules rules;
  auto plain = create_op("/a", "");
  plain.op = OpCode::create;
  const auto done = rules.apply(rules.prepare_multi(
      {plain, create_op("/b", ""), create_op("/c", "", CreateMode::container)}));
  const auto failed = rules.apply(rules.prepare_multi({create_op("/d", ""), plain}));

  EXPECT_EQ(done.results[0].op, OpCode::create);
  EXPECT_FALSE(done.results[0].stat.has_value());
  EXPECT_EQ(done.results[1].op, OpCode::create2);
  EXPECT_TRUE(done.results[1].stat.has_value());
  EXPECT_EQ(done.results[2].op, OpCode::create2);
  EXPECT_TRUE(done.results[2].stat.has_value());
  EXPECT_EQ(failed.results[1].op, OpCode::error);
}

TEST(Multi, TellsTheStatOfACreate2) {  // Z-MU-5, Z-OBS-38
  for (const bool is_defective : {false, true}) {
    PreparerSettings settings;
    settings.multi_create_without_stat = is_defective;
    Rules rules(settings);
    const auto results = rules.apply(rules.prepare_multi({create_op("/a", "")})).results;

    EXPECT_EQ(results[0].op, is_defective ? OpCode::create : OpCode::create2);
    EXPECT_EQ(results[0].stat.has_value(), !is_defective);
    EXPECT_TRUE(rules.run(create_op("/b", "")).stat.has_value());  // outside of multis it tells
  }
}

TEST(Multi, NeedsTheRightToReadForACheck) {  // Z-ACL-2, Z-OBS-102
  Rules rules;
  rules.run(create_op("/a", "", CreateMode::persistent, {{permission::write, "world", "anyone"}}));

  EXPECT_EQ(codes(rules.apply(rules.prepare_multi({check_op("/a", 0)})).results),
            std::vector<ErrorCode>{no_auth});
}

TEST(Multi, TakesNoOtherMember) {  // Z-MU-1, Z-OBS-98
  for (const int op : {3, 4, 7, 8, 9, 14, 20, 22, 99, -11}) {
    Rules rules;
    auto other = set_op("/", "x");
    other.op = static_cast<OpCode>(op);
    const auto alone = rules.prepare_multi({other});
    const auto last = rules.prepare_multi({create_op("/a", ""), other});

    EXPECT_EQ(rules.apply(alone).results.front().error, marshalling_error) << op;
    EXPECT_EQ(rules.apply(last).results.front().error, marshalling_error) << op;
    EXPECT_EQ(last.op, OpCode::error) << op;  // so the header tells it, with no body
    EXPECT_EQ(last.zxid, alone.zxid + 1);
    EXPECT_EQ(rules.code(create_op("/a", "")), ok) << op;
  }
}

// Recorded: conformance/zookeeper. It is noticed in its turn, so not behind another failure.
TEST(Multi, CannotDecodeATimeToLiveInAnotherMember) {  // Z-MU-1, Z-DM-23
  Rules rules;
  auto timed = create_op("/b", "");
  timed.flags = static_cast<std::int32_t>(CreateMode::persistent_with_ttl);
  const auto whole = rules.prepare_multi({create_op("/a", ""), timed});
  const auto behind = rules.prepare_multi({set_op("/none", ""), timed});

  EXPECT_EQ(whole.op, OpCode::error);
  EXPECT_EQ(rules.apply(whole).results.front().error, marshalling_error);
  EXPECT_EQ(behind.op, OpCode::multi);
  EXPECT_EQ(rules.apply(behind).results.front().error, no_node);
  EXPECT_EQ(rules.code(create_op("/a", "")), ok);  // nothing is left outstanding
}

TEST(Multi, MayBeEmptyButNotMixed) {  // Z-MU-1, Z-MU-4, Z-OBS-37, Z-OBS-98
  Rules rules;
  const auto empty = rules.prepare_multi({});
  const auto mixed = rules.prepare_multi({create_op("/a", ""), get_op("/a")});

  EXPECT_TRUE(rules.apply(empty).results.empty());
  EXPECT_EQ(mixed.zxid, empty.zxid + 1);
  EXPECT_EQ(rules.apply(mixed).results.front().error, marshalling_error);
  EXPECT_EQ(std::as_const(rules.tree).find("/a"), nullptr);
}

}  // namespace
}  // namespace logquake::zookeeper
