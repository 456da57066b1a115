#include <gtest/gtest.h>

#include "models/database/server/database_testing.h"

namespace logquake::database {
namespace {

void with_two_sessions(const std::function<void(sim::Node&, Speaker&, Speaker&)>& story) {
  DatabaseWorld world({.databases = {{.name = "d"}}});
  world.run([&story](sim::Node& node) {
    Speaker a(node, "a");
    Speaker b(node, "b");
    node.sleep_for(5s);
    story(node, a, b);
    node.exit("the story is over");
  });
}

TEST(NamedLocks, AreWaitedForUntilTheTimeoutOrTheEndOfTheirSession) {
  with_two_sessions([](sim::Node&, Speaker& a, Speaker& b) {
    EXPECT_EQ(a("select get_lock('x', 0)"), "1");
    EXPECT_EQ(b("select get_lock('x', 2)"), "waits");
    EXPECT_EQ(b.answer(2s), "0");
    EXPECT_EQ(b("select get_lock('x', 100)"), "waits");
    a("kill " + a("select connection_id()"));
    EXPECT_EQ(b.answer(1s), "1");
  });
}

TEST(NamedLocks, StayWithTheVictimOfADeadlock) {
  with_two_sessions([](sim::Node&, Speaker& a, Speaker& b) {
    a("do get_lock('x', 0)");
    b("do get_lock('y', 0)");
    EXPECT_EQ(a("select get_lock('y', 100)"), "waits");
    EXPECT_EQ(b("select get_lock('x', 100)"), "error 1213");
    EXPECT_EQ(b("select release_lock('y')"), "1");
    EXPECT_EQ(a.answer(), "1");
    EXPECT_EQ(b("select get_lock('x', 0.1)"), "0");
  });
}

TEST(SkipLocked, LetsEachPollerChangeItsOwnRows) {
  with_two_sessions([](sim::Node&, Speaker& a, Speaker& b) {
    a("create table t (id int primary key) select 1 id union select 2 union select 3");
    a("begin");
    b("begin");
    EXPECT_EQ(a("select id from t order by id limit 1 for update skip locked"), "1");
    EXPECT_EQ(b("select id from t order by id limit 2 for update skip locked"), "2;3");
    EXPECT_EQ(a("delete from t where id = 1e0"), "ok 1");
    EXPECT_EQ(b("delete from t where id in (2, 3)"), "ok 2");
  });
}

TEST(Sleep, BlocksOnlyItsSessionAndCanBeKilled) {
  with_two_sessions([](sim::Node&, Speaker& a, Speaker& b) {
    const std::string id = a("select connection_id()");
    EXPECT_EQ(a("select sleep(3)"), "waits");
    EXPECT_EQ(a.answer(2s), "waits");
    EXPECT_EQ(a.answer(1s), "0");
    EXPECT_EQ(a("select sleep(1e30)"), "waits");
    EXPECT_EQ(b("kill query " + id), "ok 0");
    EXPECT_EQ(a.answer(1s), "error 1317");
    EXPECT_EQ(a("select if(0, sleep(9), 1)"), "error 1235");
  });
}

TEST(WaitTimeout, EndsAnIdleSession) {
  with_two_sessions([](sim::Node& node, Speaker& a, Speaker& b) {
    a("set session wait_timeout = 2, @held = get_lock('x', 0)");
    node.sleep_for(1s);
    EXPECT_EQ(b("select is_free_lock('x')"), "0");
    node.sleep_for(2s);
    EXPECT_EQ(b("select is_free_lock('x')"), "1");
    EXPECT_TRUE(a("select 1").starts_with("error 20"));
  });
}

TEST(Sequences, SurviveAPowerLossWithTheTablesThatUseThem) {
  for (const std::int64_t checkpoint_bytes : {1, 1 << 20}) {
    DatabaseWorld world({.databases = {{"d",
                                        "create sequence s; create table t (id int, twice int as "
                                        "(id * 2), c char(1) unique) collate utf8mb4_0900_bin"}},
                         .checkpoint_bytes = checkpoint_bytes});
    for (const auto& [letter, row] : {std::pair{"a", "1,2,a"}, {"A", "2,4,A"}}) {
      world.run([value = Value::text(letter), expected = row](sim::Node& node) {
        DatabaseClient client = connected(node);
        EXPECT_EQ(brief(client.execute("set @id = next value for s")), "ok 0");
        EXPECT_EQ(
            brief(client.execute("insert into t (id, c) values (@id, ?) returning *", {value})),
            expected);
        node.sleep_for(2s);
      });
      world.lose_power_and_restart();
    }
  }
}

}  // namespace

}  // namespace logquake::database
