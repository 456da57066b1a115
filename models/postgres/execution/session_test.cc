#include "models/postgres/execution/session.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <sstream>

#include "models/postgres/client/client.h"
#include "models/postgres/defects.h"
#include "models/postgres/execution/script.h"
#include "models/postgres/server/trial.h"
#include "models/postgres/storage/backend.h"
#include "models/postgres/values/text_format.h"
#include "sim/base/format.h"
#include "sim/base/text.h"
#include "sim/simulation.h"

namespace logquake::postgres::session_test {
namespace {

std::string read_file(const std::filesystem::path& path) {
  std::ostringstream text;
  text << std::ifstream(path, std::ios::binary).rdbuf();
  return text.str();
}

std::filesystem::path testdata() {
  return LOGQUAKE_SOURCE_DIR + "/models/postgres/execution/testdata";
}

std::string repeated(const std::string& text, int count) {
  std::string all;
  while (count-- > 0) all += text;
  return all;
}

std::string error_text(const SqlError& error) {
  return error.sqlstate + " " + error.message +
         (error.sqlstate.starts_with("23") && !error.detail.empty() ? " | " + error.detail : "");
}

std::string description(Session& session, const std::string& sql) {
  const auto prepared = session.prepare(sql);
  if (!prepared) return error_text(prepared.error());
  std::vector<std::string> parameters, columns;
  for (const auto& type : prepared->parameters) parameters.push_back(sql_name(type));
  for (const auto& column : prepared->columns) columns.push_back(" " + sql_name(column.type));
  return joined(parameters) + " ->" + joined(columns, ",");
}

std::string answer(Session& session, const std::string& sql) {
  if (sql.starts_with("? ")) return description(session, sql.substr(2));
  const auto outcome = session.query(sql);
  if (outcome.error) return error_text(*outcome.error);
  const auto& result = outcome.results.back();
  std::vector<std::string> cells;
  for (const auto& column : result.columns) cells.push_back(column.name);
  auto text = result.tag + (cells.empty() ? "" : " (" + joined(cells, ",") + ")");
  for (const auto& row : result.rows) {
    for (std::size_t at = 0; at < row.size(); ++at)
      cells[at] = to_text(row[at], result.columns[at].type);
    text += " (" + joined(cells, ",") + ")";
  }
  return text;
}

void on_fiber(sim::Simulation& simulation, const std::function<void(sim::Node&)>& body) {
  bool is_done = false;
  simulation.add_node("client", [&](sim::Node& node) { body(node), is_done = true; });
  const auto stop = simulation.run_until([&] { return is_done; }, 1min);
  EXPECT_TRUE(is_done) << stop.message;
}

// On a fiber, because its small stack is part of what is tested.
void with_engine(const std::function<void(Engine&)>& body) {
  const ServerSettings settings{.users = {{"postgres", ""}}, .conf = {{"wal_level", "logical"}}};
  Trial trial(settings);
  ASSERT_TRUE(trial.initialize());
  sim::Simulation simulation(sim::Options{});
  on_fiber(simulation, [&](sim::Node&) { body(trial.engine()); });
}

void with_session(const std::function<void(Session&)>& body) {
  with_engine([&](Engine& engine) {
    Backend backend(engine, {});
    Session session(backend);
    body(session);
  });
}

// GORM's AutoMigrate reads these when its table exists already.
TEST(PostgresSql, DescribesColumnsAndTheirConstraints) {
  with_session([](Session& session) {
    answer(session, "CREATE TABLE t (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, at time(3))");

    EXPECT_EQ(answer(session,
                     "SELECT numeric_precision_radix AS r, datetime_precision AS p, "
                     "identity_increment AS i FROM information_schema.columns"),
              "SELECT 2 (r,p,i) (2,null,1) (null,3,null)");
    EXPECT_EQ(answer(session,
                     "SELECT constraint_name AS k, column_name AS c "
                     "FROM information_schema.constraint_column_usage"),
              "SELECT 1 (k,c) (t_pkey,id)");
  });
}

// The answers are PostgreSQL 17.10's, written by conformance/postgres/record-sql.
// PG-SQL-4, PG-TXN-4, PG-TXN-5, PG-TXN-8, PG-TXN-9, PG-TXN-10, PG-WIRE-3, PG-WIRE-5
TEST(PostgresSql, AnswersAsTheRealServerDoes) {
  int compared = 0;
  for (const auto& file : std::filesystem::directory_iterator(testdata())) {
    if (file.path().extension() != ".txt") continue;
    std::istringstream lines(read_file(file));
    with_session([&](Session& session) {
      for (std::string sql, line; std::getline(lines, line); sql = line) {
        if (!line.starts_with("  ")) continue;
        EXPECT_EQ(answer(session, sql), line.substr(2)) << sql;
        ++compared;
      }
    });
  }
  EXPECT_GT(compared, 0);
}

// PG-SQL-5. Django declares every foreign key in one of these two ways.
TEST(PostgresSql, AcceptsDeferrableForeignKeysUntilOneIsViolated) {
  with_session([](Session& session) {
    answer(session, "CREATE TABLE p (id int PRIMARY KEY); INSERT INTO p VALUES (1)");
    answer(session,
           "CREATE TABLE c (a int CONSTRAINT ka REFERENCES p DEFERRABLE INITIALLY DEFERRED, b int);"
           "ALTER TABLE c ADD CONSTRAINT kb FOREIGN KEY (b) REFERENCES p INITIALLY DEFERRED");
    const auto refusal = [](const std::string& key) {
      return error_text(unsupported(
          "deferred checks: a statement violates the deferrable foreign key \"" + key + "\""));
    };

    EXPECT_EQ(answer(session, "INSERT INTO c VALUES (1, 1)"), "INSERT 0 1");
    EXPECT_EQ(answer(session, "INSERT INTO c VALUES (2, 1)"), refusal("ka"));
    EXPECT_EQ(answer(session, "INSERT INTO c VALUES (1, 2)"), refusal("kb"));
  });
}

// PG-SQL-5
TEST(PostgresSql, RefusesByName) {
  const std::pair<const char*, std::string> cases[] = {
      {"SELECT sum(a) OVER () FROM t", "window functions"},
      {"WITH RECURSIVE r AS (SELECT 1) TABLE r", "recursive queries (WITH RECURSIVE)"},
      {"MERGE INTO t USING t s ON true WHEN MATCHED THEN DELETE", "MERGE"},
      {"CREATE TABLE p (a int) PARTITION BY HASH (a)", "partitioned tables"},
      {"CREATE TABLE p (a int UNIQUE DEFERRABLE)", "deferrable constraints"},
      {"ALTER TABLE t ENABLE ROW LEVEL SECURITY", "row-level security"},
      {"CREATE PUBLICATION p FOR TABLE t WHERE (a > 0)",
       "row filters and column lists in publications"},
      {"CREATE SUBSCRIPTION s CONNECTION '' PUBLICATION p", "CREATE SUBSCRIPTION"},
      {"PREPARE TRANSACTION 'x'", "two-phase commit"},
      {"SELECT '1' IS JSON", "IS JSON"},
      {"SELECT xmax FROM t", "the system column xmax"},
      {"SELECT * FROM pg_statistic", "the system catalog pg_statistic"},
      {"DO $$ BEGIN LISTEN x; EXCEPTION WHEN others THEN NULL; END $$", "LISTEN"},
      {"DO $$ BEGIN LOOP END LOOP; END $$", "statements that take more than 50 million steps"},
  };
  with_session([&](Session& session) {
    answer(session, "CREATE TABLE t (a int)");
    for (const auto& [sql, what] : cases)
      EXPECT_EQ(answer(session, sql), error_text(unsupported(what)));
  });
}

TEST(PostgresSql, RefusesDeepNestingBeforeTheStackOverflows) {
  const auto nested = [](const char* open, const char* core, const char* close, int depth) {
    return repeated(open, depth) + core + repeated(close, depth);
  };
  const auto recursive = [](const std::string& body) {
    return "CREATE FUNCTION f() RETURNS int LANGUAGE plpgsql AS $$ BEGIN " + body +
           "; END $$; SELECT f()";
  };
  const std::vector<std::string> cases{
      "SELECT 1" + repeated("+1", 50'000),
      "SELECT 1" + repeated("+1", 112),
      "SELECT 1" + repeated("::text::int", 56),
      nested("SELECT (", "SELECT 1", ") FROM t WHERE a = 1", 20),
      nested("SELECT * FROM (", "SELECT 1", ") s ORDER BY 1", 30),
      recursive("RETURN f()"),
      recursive("PERFORM FROM t JOIN t u USING (a) JOIN t v USING (a) WHERE f() = 1"),
      recursive("EXECUTE 'DO $x$ BEGIN " + nested("IF true THEN ", "NULL;", " END IF;", 18) +
                " END $x$'; RETURN f()"),
      recursive("EXECUTE 'SELECT WHERE false AND 0 = 1" + repeated("+1", 108) +
                "'; SET search_path = x; RESET ALL; RETURN f()"),
      recursive("INSERT INTO t VALUES (1) ON CONFLICT (a) DO UPDATE SET a = f()"),

      ("CREATE FUNCTION g() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN UPDATE t SET a = 1; END'; "
       "CREATE TRIGGER g BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION g(); UPDATE t SET a = 1"),
      "CREATE VIEW v AS SELECT 1 a; CREATE OR REPLACE VIEW v AS TABLE v; TABLE v",
  };
  with_session([&](Session& session) {
    answer(session, "CREATE TABLE t (a int PRIMARY KEY); INSERT INTO t VALUES (1)");
    for (const auto& sql : cases)
      EXPECT_EQ(answer(session, sql).substr(0, 5), "54001") << sql.substr(0, 120);
    EXPECT_EQ(answer(session, "SELECT 1" + repeated("+1", 59) + " n"), "SELECT 1 (n) (60)");
    std::string joins = "SELECT 1 n FROM t";
    for (int at = 1; at < 12; ++at) joins += format(" JOIN t t{} USING (a)", at);
    EXPECT_EQ(answer(session, joins), "SELECT 1 (n) (1)");
    EXPECT_EQ(answer(session,
                     "CREATE FUNCTION h() RETURNS trigger LANGUAGE plpgsql AS "
                     "'BEGIN INSERT INTO t SELECT NEW.a + 1 WHERE NEW.a < 5; RETURN NULL; END'; "
                     "CREATE TRIGGER h AFTER INSERT ON t FOR EACH ROW EXECUTE FUNCTION h(); "
                     "INSERT INTO t VALUES (2); SELECT max(a) FROM t"),
              "SELECT 1 (max) (5)");
    EXPECT_EQ(answer(session, recursive("DROP TABLE t") + " FROM t").substr(0, 5), "55006");
  });
}

// PG-WIRE-2
TEST(PostgresSql, AllUpToSyncIsOneTransaction) {
  with_session([](Session& session) {
    answer(session, "CREATE TABLE t (a int PRIMARY KEY)");
    const auto insert = *session.prepare("INSERT INTO t VALUES ($1) RETURNING *");
    EXPECT_TRUE(session.execute(insert.sql, {Type()}, {Value::of_text("1")}));
    EXPECT_TRUE(session.sync());
    EXPECT_TRUE(session.execute(insert, {Value::of_integer(2)}));
    EXPECT_FALSE(session.execute(insert, {Value::of_integer(1)}));
    EXPECT_TRUE(session.sync());
    EXPECT_EQ(answer(session, "ALTER TABLE t ADD b int; TABLE t"), "SELECT 1 (a,b) (1,null)");
    EXPECT_EQ(session.execute(insert, {Value::of_integer(3)}).error().message,
              "cached plan must not change result type");
    EXPECT_EQ(answer(session, "; -- ping"), "");
  });
  EXPECT_EQ(with_numbered_parameters("? '?' ?? /* ? */ ?"), "$1 '?' ? /* ? */ $2");
}

// PG-SQL-2, PG-SQL-4, PG-SQL-5
TEST(PostgresScript, LoadsADumpSavedOnWindows) {
  std::string script = "\xEF\xBB\xBF";
  for (const char c : read_file(testdata() / "dump.sql"))
    script += c == '\n' ? "\r\n" : std::string(1, c);
  with_engine([&](Engine& engine) {
    const auto outcome = run_script(engine, script, "postgres", "postgres");
    ASSERT_FALSE(outcome.error) << error_text(*outcome.error);
    ASSERT_EQ(outcome.skipped.size(), 3U);
    EXPECT_EQ(outcome.skipped[1].what, "owners");
    EXPECT_EQ(outcome.skipped[1].count, 2);
    EXPECT_EQ(outcome.skipped[1].offset, script.find("ALTER TABLE"));
    Backend backend(engine, {.database = "my-shop"});
    Session session(backend);
    EXPECT_EQ(answer(session, "TABLE t"),
              "SELECT 6 (id,v) (1,it's\t\\A) (2,null) (3,a,\"b\") (4,null) (5,) (6,;)");
    EXPECT_EQ(answer(session, "TABLE ranked"), error_text(unsupported("window functions")));
  });
}

TEST(PostgresScript, SaysWhereItFailed) {
  const std::pair<const char*, const char*> cases[] = {
      {"SELECT 1;\nSELECT 'é',\n  FROM t;", "3:3 42601"},
      {"SELECT 1;\n -- why\n TABLE t;", "3:2 42P01"},
      {"CREATE TABLE t (a int);\nCOPY t FROM stdin;\n1\nx\n\\.\n", "4:1 22P02"},
      {"\\set a 1\nSELECT :a;", "2:8 0A000"},
      {"\n\\i other.sql", "2:1 0A000"},
      {"\\c nowhere", "1:1 3D000"},
      {"SELECT 1; /* open", "1:11 42601"},
  };
  with_engine([&](Engine& engine) {
    for (const auto& [script, expected] : cases) {
      const auto error =
          run_script(engine, script, "postgres", "postgres").error.value_or(SqlError());
      EXPECT_EQ(format("{}:{} {}", error.line, error.column, error.sqlstate), expected) << script;
    }
  });
}

// Sends each step on the connection that its first letter names, a second after the one before.
// Returns the tags or SQLSTATEs in the order of their arrival.
std::string interleave(const std::vector<std::string>& steps, const sim::Defect* defect = nullptr) {
  const ServerSettings settings{
      .databases = {
          {"postgres",
           "CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0), (2, 0)"}}};
  std::vector<std::string> answers;
  sim::Options options;
  if (defect != nullptr) options.defects.emplace(defect->name);
  sim::Simulation simulation(options);
  simulation.add_node("server", [&](sim::Node& node) { run_postgres(node, settings); });
  on_fiber(simulation, [&](sim::Node& node) {
    node.sleep_for(5s);
    std::map<char, Client> clients;
    for (const auto& step : steps) {
      Client& client = clients[step[0]];
      if (!client.is_open()) client = *Client::connect(node, {"server", 5432}, {});
      node.spawn("step", [&] {
        const auto result = client.query(step.substr(2));
        answers.push_back(result ? result->tag : result.error().sqlstate);
      });
      node.sleep_for(1s);
    }
  });
  return joined(answers);
}

// PG-TXN-2, D-PG5
TEST(PostgresSql, TestsTheConditionAgainAfterAWait) {
  const std::vector<std::string> steps{"A BEGIN; UPDATE t SET n = 1 WHERE id = 1",
                                       "B UPDATE t SET n = 2 WHERE n = 0",
                                       "A COMMIT; SELECT pg_sleep(0.5)"};
  EXPECT_EQ(interleave(steps), "UPDATE 1, UPDATE 1, SELECT 1");
  EXPECT_EQ(interleave(steps, &no_recheck_after_wait), "UPDATE 1, UPDATE 2, SELECT 1");
}

// PG-TXN-4, D-PG6
TEST(PostgresSql, AnErrorAbortsTheTransaction) {
  const std::vector<std::string> steps{"A BEGIN; DELETE FROM t", "A INSERT INTO t VALUES (3), (3)",
                                       "A COMMIT", "A TABLE t"};
  EXPECT_EQ(interleave(steps), "DELETE 2, 23505, ROLLBACK, SELECT 2");
  EXPECT_EQ(interleave(steps, &error_keeps_transaction), "DELETE 2, 23505, COMMIT, SELECT 0");
}

// PG-TXN-1, PG-TXN-3, PG-TXN-5, PG-TXN-7
TEST(PostgresSql, SessionsInterleave) {
  EXPECT_EQ(interleave({"A BEGIN", "A SELECT WHERE now() + '0.9 s' < statement_timestamp()"}),
            "BEGIN, SELECT 1");
  const std::string skew =
      " BEGIN ISOLATION LEVEL SERIALIZABLE; TABLE t; UPDATE t SET n = 1 WHERE id = ";
  EXPECT_EQ(interleave({"A" + skew + "1", "B" + skew + "2", "A COMMIT", "B COMMIT"}),
            "UPDATE 1, UPDATE 1, COMMIT, 40001");
  EXPECT_EQ(interleave({"A BEGIN; ALTER TABLE t ADD w int", "B SELECT w FROM t",
                        "A COMMIT; SELECT pg_sleep(0.5)"}),
            "ALTER TABLE, SELECT 2, SELECT 1");
  EXPECT_EQ(
      interleave({"A BEGIN; TABLE t ORDER BY id LIMIT 1 FOR UPDATE",
                  "B TABLE t ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED",
                  "B TABLE t FOR SHARE NOWAIT", "B SET statement_timeout = 50; DELETE FROM t"}),
      "SELECT 1, SELECT 1, 55P03, 57014");
}

}  // namespace
}  // namespace logquake::postgres::session_test
