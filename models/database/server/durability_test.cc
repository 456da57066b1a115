// Under any load, crashes and power losses: what was answered is there, what was not is not in
// part, and the facts alone tell the same tables.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <map>
#include <optional>
#include <set>

#include "models/database/facts.h"
#include "models/database/server/database_testing.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

/// A table as the facts tell it: each commit applied once.
class TableOfFacts {
 public:
  TableOfFacts(sim::Simulation& simulation, std::string table) : table_(std::move(table)) {
    simulation.trace().subscribe([this](const sim::TraceEvent& event) { hear(event); });
  }
  const std::map<std::string, std::string>& rows() const { return rows_; }
  std::int64_t commits() const { return last_.value(); }

 private:
  void hear(const sim::TraceEvent& event) {
    if (const auto* in = event.as<RowInserted>(); in != nullptr && is_new(in->table, in->commit)) {
      rows_[in->key] = to_text(in->row);
    } else if (const auto* up = event.as<RowUpdated>();
               up != nullptr && is_new(up->table, up->commit)) {
      rows_.erase(up->key_before);
      rows_[up->key] = to_text(up->row);
    } else if (const auto* out = event.as<RowDeleted>();
               out != nullptr && is_new(out->table, out->commit)) {
      rows_.erase(out->key);
    } else if (const auto* commit = event.as<TransactionCommitted>()) {
      last_ = std::max(last_, commit->commit);
    }
  }
  bool is_new(const std::string& table, CommitNumber commit) const {
    return table == table_ && commit > last_;
  }

  std::string table_;
  std::map<std::string, std::string> rows_;
  CommitNumber last_;
};

std::map<std::string, std::string> rows_of(const ResultSet& result) {
  std::map<std::string, std::string> rows;
  for (const Row& row : result.rows) {
    std::string text;
    for (std::size_t i = 0; i < row.size(); ++i) {
      text += (i == 0 ? "" : " ") + result.columns[i].label + "=" + to_string(row[i]);
    }
    rows[to_string(row[0])] = text;
  }
  return rows;
}

/// Transactions of one client against an oracle that is a map. Where a COMMIT is not answered both
/// outcomes are possible until the table is read again.
class Writer {
 public:
  Writer(sim::Node& node, sim::Random random) : node_(node), random_(random) {}

  void write(int transactions) {
    DatabaseClient client = connected(node_, 5s);
    for (int i = 0; i < transactions; ++i) {
      if (!client.is_open()) {
        client = connected(node_, 5s);
        settle(client);
      }
      transact(client);
    }
    if (!client.is_open()) client = connected(node_, 5s);
    settle(client);
  }

 private:
  using Rows = std::map<std::int64_t, std::int64_t>;

  void transact(DatabaseClient& client) {
    Rows after = rows_;
    if (!client.begin().ok()) return;
    const auto statements = random_.between(std::int64_t{1}, std::int64_t{4});
    for (std::int64_t i = 0; i < statements; ++i) {
      const std::int64_t id = random_.between(std::int64_t{1}, std::int64_t{8});
      const std::int64_t value = random_.between(std::int64_t{0}, std::int64_t{99});
      const std::uint64_t kind = random_.below(4);
      std::string sql;
      if (kind == 0) {
        sql = format("insert into t values ({}, {})", id, value);
      } else if (kind == 1) {
        sql = format("insert into t values ({}, {}) on duplicate key update v = values(v)", id,
                     value);
      } else if (kind == 2) {
        sql = format("update t set v = v + 1 where id >= {}", id);
      } else {
        sql = format("delete from t where id = {}", id);
      }
      const auto answer = client.execute(sql);
      if (!answer && answer.error().is_connection_loss()) return;
      if (!answer) {
        EXPECT_EQ(answer.error().code, SqlErrorCode::duplicate_entry) << to_string(answer.error());
        EXPECT_TRUE(kind == 0 && after.count(id) == 1);
        continue;
      }
      if (kind <= 1) after[id] = value;
      if (kind == 2) {
        for (auto row = after.lower_bound(id); row != after.end(); ++row) ++row->second;
      }
      if (kind == 3) after.erase(id);
    }
    const bool gives_up = random_.below(5) == 0;
    if (gives_up) {
      static_cast<void>(client.rollback().ok());
      return;
    }
    if (client.commit().ok()) {
      rows_ = std::move(after);
    } else {
      maybe_ = std::move(after);
    }
  }

  void settle(DatabaseClient& client) {
    const auto answer = client.execute("select id, v from t");
    if (!answer) return;
    Rows found;
    for (const Row& row : answer->rows)
      found[*row[0].as<std::int64_t>()] = *row[1].as<std::int64_t>();
    if (maybe_ && found == *maybe_) rows_ = *maybe_;
    maybe_.reset();
    EXPECT_EQ(found, rows_);
  }

  sim::Node& node_;
  sim::Random random_;
  Rows rows_;
  std::optional<Rows> maybe_;
};

// C-DB-42, C-DB-61, C-DB-62, C-INV-81
RC_GTEST_PROP(Durability, CommitsSurviveAnyCrashWholeAndNothingElseDoes, ()) {
  sim::Options options;
  options.seed = *rc::gen::inRange<std::uint64_t>(1, 1'000'000);
  DatabaseWorld world(
      {.databases = {{.name = "d", .sql = "create table t(id int primary key, v int)"}},
       .checkpoint_bytes = 3'000},
      options);
  const TableOfFacts stated(world.simulation, "d.t");
  sim::Random random = world.simulation.random("test");
  for (int i = 0; i < 5; ++i) {
    const Duration at = random.between(Duration(10ms), Duration(800ms));
    const bool power = random.below(2) == 0;
    world.simulation.after(at, [&world, power] {
      if (world.simulation.state_of(world.server) != sim::Simulation::NodeState::up) return;
      if (power) {
        world.simulation.lose_power(world.server);
      } else {
        world.simulation.crash_process(world.server);
      }
      world.simulation.after(100ms, [&world] { world.simulation.restart(world.server); });
    });
  }
  world.run([&](sim::Node& node) { Writer(node, world.simulation.random("writer")).write(50); });

  static_cast<void>(world.simulation.run_for(2s));  // past the last crash
  std::map<std::string, std::string> in_the_end;
  world.run([&](sim::Node& node) {
    auto client = connected(node);
    const auto answer = client.execute("select * from t");
    if (answer) in_the_end = rows_of(*answer);
  });
  RC_ASSERT(stated.rows() == in_the_end);
  RC_ASSERT(stated.commits() > 0);
}

// C-DB-22, 30 to 34: writers that fight for the same rows lose no update, whatever deadlocks they
// meet.
RC_GTEST_PROP(Concurrency, NoCommittedIncrementIsLost, ()) {
  sim::Options options;
  options.seed = *rc::gen::inRange<std::uint64_t>(1, 1'000'000);
  options.strategy = {.kind = sim::Strategy::Kind::random, .slack = 2ms};
  DatabaseWorld world(
      {.databases = {{.name = "d",
                      .sql = "create table t(id int primary key, v int);"
                             "insert into t values (1, 0), (2, 0), (3, 0), (4, 0)"}}},
      options);
  const TableOfFacts stated(world.simulation, "d.t");
  std::int64_t committed = 0;
  std::int64_t deadlocks = 0;
  world.run([&](sim::Node& node) {
    constexpr int writers = 4;
    int done = 0;
    sim::Signal finished(node, "writers");
    for (int writer = 0; writer < writers; ++writer) {
      node.spawn("writer-" + std::to_string(writer), [&, writer] {
        sim::Random random = world.simulation.random("writer-" + std::to_string(writer));
        auto client = connected(node);
        for (int i = 0; i < 15; ++i) {
          if (!client.begin().ok()) return;
          bool failed = false;
          for (int j = 0; j < 2 && !failed; ++j) {
            const std::int64_t id = random.between(std::int64_t{1}, std::int64_t{4});
            const auto answer =
                client.execute("update t set v = v + 1 where id = ?", {Value::integer(id)});
            failed = !answer;
            if (failed) {
              EXPECT_EQ(answer.error().code, SqlErrorCode::deadlock);
              ++deadlocks;
            }
          }
          if (failed) continue;
          if (client.commit().ok()) ++committed;
        }
        ++done;
        finished.notify_all();
      });
    }
    finished.wait_until([&] { return done == writers; });
    auto client = connected(node);
    EXPECT_EQ(brief(client.execute("select sum(v) from t")), std::to_string(2 * committed));
    const auto answer = client.execute("select * from t");
    EXPECT_TRUE(answer && rows_of(*answer) == stated.rows());
  });
  RC_CLASSIFY(deadlocks > 0, "deadlocks");
  RC_ASSERT(committed > 0);
}

// C-DB-61: a crash of the process between the write and the sync of a commit leaves it in the page
// cache. Whoever sees the row after the restart must find it after a power loss as well.
TEST(Durability, WhatACrashLeftInThePageCacheIsSafeBeforeItIsSeen) {
  int seen_although_unanswered = 0;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    sim::Options options;
    options.seed = seed;
    DatabaseWorld world(
        {.databases = {{.name = "d", .sql = "create table t(id int primary key, v int)"}}},
        options);
    bool is_answered = false;
    world.run([&](sim::Node& node) {
      auto client = connected(node, 5s);
      const auto moment = 100us + seed * 50us;
      world.simulation.after(moment, [&world] { world.simulation.crash_process(world.server); });
      is_answered = client.execute("insert into t values (1, 1)").ok();
    });
    static_cast<void>(world.simulation.run_for(5ms));  // where the answer came before the crash
    world.simulation.restart(world.server);
    std::string seen;
    world.run([&](sim::Node& node) { seen = brief(connected(node).execute("select id from t")); });
    world.lose_power_and_restart();

    std::string found;
    world.run([&](sim::Node& node) { found = brief(connected(node).execute("select id from t")); });
    EXPECT_EQ(found, seen) << "seed " << seed;
    seen_although_unanswered += !is_answered && seen == "1" ? 1 : 0;
  }
  EXPECT_GT(seen_although_unanswered, 0);
}

TEST(Durability, TheSameSeedGivesTheSameRun) {
  const auto fingerprint = [] {
    sim::Options options;
    options.seed = 7;
    DatabaseWorld world(
        {.databases = {{.name = "d", .sql = "create table t(id int primary key, v int)"}}},
        options);
    world.simulation.after(500ms, [&world] {
      world.simulation.lose_power(world.server);
      world.simulation.after(100ms, [&world] { world.simulation.restart(world.server); });
    });
    world.run([&](sim::Node& node) { Writer(node, world.simulation.random("writer")).write(100); });
    return world.simulation.trace().fingerprint();
  };

  EXPECT_EQ(fingerprint(), fingerprint());
}

TEST(Durability, ViewsCopiesAndNewNamesSurviveAPowerLoss) {
  DatabaseWorld world({.databases = {{.name = "d", .sql = "create table t(id int primary key)"}}});
  world.run([](sim::Node& node) {
    auto client = connected(node);
    for (const char* sql : {"insert into t values (1), (2)", "rename table t to u",
                            "create table copy select id + 10 id from u",
                            "create view every as select id from u union select id from copy"})
      EXPECT_TRUE(client.execute(sql).ok()) << sql;
  });

  world.lose_power_and_restart();

  world.run([](sim::Node& node) {
    EXPECT_EQ(brief(connected(node).execute("select * from every order by id")), "1;2;11;12");
  });
}

// The server's tasks have small stacks.
TEST(Limits, QueriesAreAnsweredUpToEightDeepAndRefusedBeyond) {
  DatabaseWorld world({.databases = {{.name = "d", .sql = "create table t select 7 id"}}});
  const auto nested = [](int depth) {
    std::string sql = "select id from t";
    for (int level = 1; level < depth; ++level)
      sql = "select max(id) from t where id in (" + sql + ")";
    return sql;
  };

  world.run([&](sim::Node& node) {
    auto client = connected(node);
    EXPECT_EQ(brief(client.execute(nested(8))), "7");
    EXPECT_EQ(brief(client.execute(nested(200))), "error 1235");
  });
}

}  // namespace
}  // namespace logquake::database
