#include "app/service_test/start_up_repair.h"

#include <algorithm>
#include <utility>

#include "app/init/program_needs.h"
#include "harness/document/document.h"
#include "harness/document/patterns.h"
#include "harness/scenario/real_databases.h"
#include "harness/scenario/tls_table.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::service_test {
namespace {

using config::captured;
using config::has_match;
using effects::named_table;
using effects::tables_at;
using effects::text_at;

// Errors of real database servers and their clients.
constexpr std::string_view no_password_error =
    "fe_sendauth: no password|client password must be a string";
constexpr std::string_view defined_twice_error = "already exists";

/// Of the first problem of that kind; without a kind if there is none.
ProblemCause first_cause(const Problems& problems, ProblemCause::Kind kind) {
  for (const auto& problem : problems.sorted()) {
    if (problem.cause.kind == kind) return problem.cause;
  }
  return {};
}

class StartUpRepair {
 public:
  StartUpRepair(Workbench& bench, const Observation& observation)
      : bench_(bench), observation_(observation), additions_(bench.file.additions) {}

  /// Whether anything was added.
  bool apply() {
    const auto before = additions_;
    for (const auto& [name, program] : observation_.programs) {
      for (const auto& obstacle : program.obstacles) {
        if (obstacle.kind == ProgramObstacle::Kind::host ||
            obstacle.kind == ProgramObstacle::Kind::address)
          add_host(name, obstacle);
        if (obstacle.kind == ProgramObstacle::Kind::sql)
          use_real_databases(bench_, obstacle.text());
        if (obstacle.reason == ProgramObstacle::Reason::tls) add_tls();
      }
      for (const auto& error : program.errors) {
        if (!error.server.empty()) repair_database(error.server, error.text);
        if (has_match(error.text, no_password_error)) add_postgres_password(name);
      }
      for (const auto& [user, password] : program.logins) add_redis_login(name, user, password);
      if (!program.failed_exits.empty()) drop_mongodb_flag(name);
      // A consumer notices a topic that is created later only after minutes.
      for (const auto& topic : program.consumed) {
        if (!contains(program.fetched, topic)) add_topic(topic);
      }
    }
    for (const auto& topic : observation_.missing_topics) add_topic(topic);
    // Some clients lose the record that creates its topic, which would teach that any may be missing.
    for (const auto& topic : observation_.late_topics) {
      if (effects::markers_in(topic).empty()) add_topic(topic);
    }
    return !(additions_ == before);
  }

 private:
  void say(const std::string& text) { add_once(bench_.created, text); }

  bool has(std::string_view list, const std::string& name) const {
    return std::ranges::any_of(tables_at(bench_.document(), list), [&name](const Value& each) {
      return text_at(each, "name") == name;
    });
  }

  std::string free_name(std::string name) const {
    while (has("program", name) || has("stub", name)) name += "-server";
    return name;
  }

  void add_tls() {
    if (bench_.document().find(tls_key) != nullptr) return;
    additions_.set(tls_key, Value::of_table());
    say("TLS, with a test CA");
  }

  void add_topic(const std::string& topic) {
    if (has("topic", topic) || !has_match(topic, R"(^[\w.-]+(?<!-changelog|-repartition)$)"))
      return;
    named_table(additions_, "topic", topic);
    say("topic " + topic);
  }

  /// Libraries report usage or look for updates on the internet. If the program needs that host, it fails
  /// to start and says so. One that is first called for an input stays an obstacle.
  bool is_optional_at_start(const ProgramObstacle& obstacle) const {
    return observation_.sent.empty() && (obstacle.port == 0 || obstacle.port == 443) &&
           has_match(obstacle.host, R"(\.(?!(local|svc|internal)$)[a-z]{2,}$)");
  }

  void let_fail(const std::string& program, const ProgramObstacle& obstacle,
                const std::string& address) {
    for (const auto& each : tables_at(bench_.document(), "program")) {
      if (text_at(each, "name") != program) continue;
      auto tolerated = tables_at(each, "tolerate");
      add_once(tolerated, Value::of_text(obstacle.name()));
      named_table(additions_, "program", program).set("tolerate", Value::of_list(tolerated));
    }
    say(format("nothing for {}, so calls to it fail", address));
  }

  void add_host(const std::string& program, const ProgramObstacle& obstacle) {
    if (obstacle.port == 0 && is_optional_at_start(obstacle))
      return let_fail(program, obstacle, obstacle.host);
    if (obstacle.port == 0 || !has_match(obstacle.host, R"(^[\w.-]+$)")) return;
    auto host = obstacle.host;
    const auto port = std::to_string(obstacle.port);
    const auto address = format("{}:{}", host.starts_with("127.") ? "localhost" : host, port);
    if (host.starts_with("127.")) host = address;
    const auto node = is_optional_at_start(obstacle) ? "" : node_for(program, address, port);
    if (node.empty()) {
      // Telemetry is no part of delivery, so its calls may simply fail.
      if (has_match(address, telemetry) || is_optional_at_start(obstacle))
        let_fail(program, obstacle, address);
      return;
    }
    auto& table = named_table(additions_, "program", program);
    effects::inner_table(table, "hosts").set(host, Value::of_text(node));
    say(format("{} as {}{}", address,
               has("stub", node.substr(0, node.rfind('-'))) ? "the stub " : "", node));
  }

  std::string node_for(const std::string& caller, const std::string& address,
                       const std::string& port) {
    if (has_match(address, "(?i)redis|valkey|:\\d?63[78]\\d$"))
      return store_for("redis-server", port);
    if (has_match(address, "(?i)mongo|:2701\\d$")) return store_for("mongod", port);
    for (const auto& [name, program] : observation_.programs) {
      if (name != caller && contains(program.ports, parse_number<std::uint16_t>(port).value_or(0)))
        return name;
    }
    if (has_match(address, "(?i)schema.?registry")) return "schema-registry";
    if (has_match(address, "(?i)postgres|:\\d?[56]43\\d$")) return database_server("postgres");
    if (has_match(address, "(?i)mysql|maria|:\\d?330\\d\\d?$")) return database_server("mariadb");
    if (has_match(address, "(?i)kafka|broker|redpanda|:\\d?9\\d9[2-9]$")) return "broker-1";
    if (has_match(port, "^(25|587|1025|2525)$")) {
      named_table(additions_, "stub", "smtp-stub").set("protocol", Value::of_text("smtp"));
      return "smtp-stub-1";
    }
    // SMTPS, AMQP, Cassandra and ZooKeeper are no HTTP.
    if (has_match(address, telemetry) || has_match(port, "^(465|5672|9042|2181)$")) return {};
    if (port == "443") add_tls();
    const auto word = captured(address, R"(^(?!localhost)(?:api\.|www\.)?([a-z][a-z\d]{0,20}))");
    auto name = (word.empty() ? "port" + port : word) + "-stub";
    named_table(additions_, "stub", name).set("idempotency_key", Value::of_text("Idempotency-Key"));
    return name + "-1";
  }

  std::string store_for(const std::string& binary, const std::string& port) {
    std::string name;
    for (const auto& program : tables_at(bench_.document(), "program")) {
      const auto words = command_line_of(program);
      if (has_match(words, binary) &&
          (has_match(words, port) ||
           (!has_match(words, "--port") && has_match(port, "^(6379|27017)$"))))
        name = text_at(program, "name");
    }
    if (name.empty()) {
      name = free_name(binary == "mongod" ? "mongodb" : "redis");
      const auto server =
          binary == "mongod"
              ? mongodb_on(port)
              : init::FoundProgram{.command = {binary, "--port", port, "--protected-mode", "no",
                                               "--dir", "/data"}};
      auto& table = named_table(additions_, "program", name);
      table.set("command", effects::text_list(server.command));
      Value variables;
      for (const auto& [key, value] : server.own_environment)
        variables.set(key, Value::of_text(value));
      if (!variables.entries().empty()) table.set("env", variables);
      table.set("spare", Value::of_boolean(true));
      say(format("program {}, which runs {}", name, binary));
    }
    // Another program may not have come as far as its first call.
    for (const auto& program : tables_at(bench_.document(), "program")) {
      if (has_match(command_line_of(program), "redis-server|mongod\\b") ||
          contains(tables_at(program, "after"), Value::of_text(name)))
        continue;
      auto& table = named_table(additions_, "program", text_at(program, "name"));
      auto after = tables_at(table, "after");
      after.push_back(Value::of_text(name));
      table.set("after", Value::of_list(after));
    }
    return name;
  }

  init::FoundProgram mongodb_on(const std::string& port) const {
    std::string variables;
    for (const auto& program : tables_at(bench_.document(), "program")) {
      if (program.find("env") == nullptr) continue;
      for (const auto& each : program.find("env")->entries())
        variables += format("{}={}\n", each.key, each.value.text());
    }
    init::Draft ignored(bench_.folder(), *bench_.scenario().catalog);
    return init::mongodb_server(init::Project(bench_.folder(), ignored), variables, port);
  }

  void drop_mongodb_flag(const std::string& server) {
    auto document = bench_.document();
    auto command = tables_at(named_table(document, "program", server), "command");
    if (std::erase(command, Value::of_text(init::without_oplog_writer)) > 0)
      named_table(additions_, "program", server).set("command", Value::of_list(command));
  }

  // With `nopass`, as "default" has it, any password is right. But AUTH without a user is refused.
  void add_redis_login(const std::string& server, const std::string& user,
                       const std::string& password) {
    auto document = bench_.document();
    const auto& program = named_table(document, "program", server);
    auto command = tables_at(program, "command");
    const auto line = command_line_of(program);
    if (user == "default" || !has_match(line, R"(^\S*redis-server(?!.*(\.conf|--aclfile)))") ||
        !has_match(user, R"(^(\w[\w.@-]*)?$)") ||
        init::mentions(line, user.empty() ? "--requirepass" : "--user " + user))
      return;
    using Words = std::vector<std::string>;
    for (const auto& word : user.empty()
                                ? Words{"--requirepass", password}
                                : Words{"--user", user, "on", "nopass", "~*", "&*", "+@all"})
      command.push_back(Value::of_text(word));
    auto& table = named_table(additions_, "program", server);
    table.set("command", Value::of_list(command));
    // Reports hide a password that they know by its variable's name.
    if (user.empty()) table.set("env", {}).set("REDIS_PASSWORD", Value::of_text(password));
    say(format("a login for {} on {}", user.empty() ? "default" : user, server));
  }

  // The simulated server always asks for one, also where a real one trusts its clients.
  void add_postgres_password(const std::string& program) {
    auto& table = named_table(additions_, "program", program);
    effects::inner_table(table, "env").set("PGPASSWORD", Value::of_text("any-password"));
    say(format("PGPASSWORD for {}, which has no password", program));
  }

  static std::string server_in(const Value& database) {
    return database.find("server") != nullptr ? text_at(database, "server") : "database-1";
  }

  std::string database_server(const std::string& engine) {
    for (const auto& database : tables_at(bench_.document(), "database")) {
      if ((text_at(database, "engine") == "postgres") == (engine == "postgres"))
        return server_in(database);
    }
    add_database(engine == "postgres" ? "postgres" : "test", engine, engine);
    return engine;
  }

  void add_database(const std::string& name, const std::string& server, const std::string& engine) {
    auto& table = named_table(additions_, "database", name);
    table.set("server", Value::of_text(server));
    table.set("engine", Value::of_text(engine));
    table.set("trust", Value::of_boolean(true));
  }

  void repair_database(const std::string& server, const std::string& error) {
    std::string last;
    for (const auto& database : tables_at(bench_.document(), "database")) {
      if (server_in(database) == server) last = text_at(database, "name");
    }
    if (last.empty()) return;
    const auto quoted = captured(error, R"(["']([^"']+)["'])");
    if (has_match(error, "ERROR (28P01|1045)")) {
      named_table(additions_, "database", last).set("trust", Value::of_boolean(true));
      say(format("a login for {} on {}", quoted, server));
    } else if (has_match(error, "ERROR (3D000|1049)") && !has("database", quoted)) {
      add_database(quoted, server, has_match(error, "3D000") ? "postgres" : "mariadb");
      say(format("database {} on {}", quoted, server));
    } else if (has_match(error, "ERROR (42P01|1146)")) {
      add_schema(last, captured(quoted, R"((\w+)$)"));
    }
  }

  /// From the project's scripts, unless the program has created the table itself meanwhile.
  void add_schema(const std::string& database, const std::string& table) {
    if (table.empty() || std::ranges::any_of(observation_.tables, [&table](const auto& each) {
          return each.ends_with("." + table);
        }))
      return;
    init::Draft ignored(bench_.folder(), *bench_.scenario().catalog);
    const init::Project project(bench_.folder(), ignored);
    auto files = project.find(
        R"(\.(sql|md|sh|py|[jt]s|go|ya?ml)$)",
        format(R"((?i)CREATE\s+TABLE\s+(IF\s+NOT\s+EXISTS\s+)?(\S+\.)?["`]?{}\b)", table));
    init::prefer(files, [](const auto* file) { return file->name.ends_with(".sql"); });
    if (files.empty()) return;
    const auto& first = files.front()->name;
    std::vector<std::string> migrations;
    auto folder = captured(first, "(?i)^(.*migrat[^/]*/)");
    if (folder.empty()) folder = first.substr(0, first.rfind('/') + 1);
    for (const auto* file : project.find(R"((?<!down)\.sql$)")) {
      if (file->name.starts_with(folder) && first.ends_with(".sql"))
        migrations.push_back(file->name);
    }
    std::ranges::sort(migrations, {}, [&folder](const std::string& name) {
      return std::pair(
          parse_number<std::uint64_t>(captured(name.substr(folder.size()), R"((\d+))")), name);
    });
    const auto before = additions_;
    std::string refusal;
    for (const auto& names : {migrations, std::vector{first}}) {
      auto scripts = tables_at(named_table(additions_, "database", database), "scripts");
      const auto known = scripts.size();
      for (const auto& name : names) add_once(scripts, Value::of_text(name));
      named_table(additions_, "database", database).set("scripts", Value::of_list(scripts));
      Problems problems(bench_.scenario().asked_for);
      const auto loaded = bench_.scenario_of({}, problems);
      if (scripts.size() > known && loaded) return say("the tables of " + joined(names));
      additions_ = before;
      if (!loaded) refusal = first_cause(problems, ProblemCause::Kind::refused_sql).detail;
    }
    if (refusal.empty() ||
        add_to_real_database(database, migrations.empty() ? std::vector{first} : migrations,
                             refusal))
      return;
    say(format("no table of {}, because the simulated database refuses it: {}", first, refusal));
  }

  bool add_to_real_database(const std::string& database, const std::vector<std::string>& names,
                            const std::string& refusal) {
    const auto before = additions_;
    auto& table = named_table(additions_, "database", database);
    auto scripts = tables_at(table, "scripts");
    for (const auto& name : names) add_once(scripts, Value::of_text(name));
    table.remove("scripts");
    // Of a script that the model refuses, `init` has copied the other definitions into `sql`.
    if (has_match(refusal, defined_twice_error)) table.set("sql", Value::of_text(""));
    table.set("scripts", Value::of_list(scripts));
    Problems problems(bench_.scenario().asked_for);
    if (!bench_.scenario_of({}, problems) && use_real_databases(bench_, model_limit_in(problems))) {
      say("the tables of " + joined(names));
      return true;
    }
    additions_ = before;
    return false;
  }

  static constexpr std::string_view telemetry =
      R"((?i)otel|jaeger|zipkin|tempo|loki|sentry|datadog|eureka|:(431[78]|9411|1426\d|8761)$)";

  Workbench& bench_;
  const Observation& observation_;
  Value& additions_;
};

}  // namespace

std::string command_line_of(const Value& program) {
  std::vector<std::string> words;
  for (const auto& word : tables_at(program, "command"))
    words.push_back(word.is(Value::Kind::text) ? word.text() : canonical_text(word));
  return joined(words, " ");
}

std::string model_limit_in(const Problems& problems) {
  for (const auto& problem : problems.sorted()) {
    // Unknown syntax, features, functions, types and variables.
    if (problem.cause.kind == ProblemCause::Kind::refused_sql &&
        has_match(problem.cause.subject, "^(0A000|42601|42883|42704|1064|1193|1235|1305)$"))
      return problem.cause.detail;
  }
  return {};
}

bool use_real_databases(Workbench& bench, const std::string& refusal) {
  const auto document = bench.document();
  const auto databases = tables_at(document, "database");
  const auto is_pinned = [](const Value& each) { return text_at(each, "runtime") == "model"; };
  if (refusal.empty() || databases.empty() || std::ranges::any_of(databases, is_pinned))
    return false;
  auto& additions = bench.file.additions;
  if (has_real_databases(additions)) return true;
  const auto before = additions;
  named_table(additions, "database", text_at(databases.front(), "name"))
      .set("runtime", Value::of_text("real"));
  if (Problems problems(bench.scenario().asked_for); !bench.scenario_of({}, problems)) {
    additions = before;
    if (const auto part = first_cause(problems, ProblemCause::Kind::needs_database_model).subject;
        !part.empty())
      add_once(bench.created, format("no real database, because {} needs the modelled one", part));
    return false;
  }
  add_once(bench.created, "the real database server, because the model answers " + refusal);
  return true;
}

bool repair_start_up(Workbench& bench, const Observation& observation) {
  return StartUpRepair(bench, observation).apply();
}

}  // namespace logquake::scenario::service_test
