#include "app/service_test/h2_replacement.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>

#include "app/service_test/started_jar.h"
#include "harness/document/patterns.h"
#include "harness/run/replay_command.h"
#include "importers/code/spring.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::scenario::service_test {
namespace {

struct JdbcDriver {
  const char* jar;
  const char* engine;
  const char* protocol;
  const char* class_name;
  const char* dialect;  // of Hibernate
};
// The first that a service bundles is used. The last one is added to a service that has none.
constexpr auto jdbc_drivers = std::to_array<JdbcDriver>({
    {"BOOT-INF/lib/postgresql-", "postgres", "postgresql", "org.postgresql.Driver", "PostgreSQL"},
    {"BOOT-INF/lib/mariadb-java-client", "mariadb", "mariadb", "org.mariadb.jdbc.Driver", "MySQL"},
    {"BOOT-INF/lib/mysql-connector", "mariadb", "mysql", "com.mysql.cj.jdbc.Driver", "MySQL"},
});

struct BootJar : StartedJar {
  std::string index{};  // its end, which has the names of its files
};

std::optional<BootJar> boot_jar_of(const Value& program) {
  constexpr std::streamoff most_bytes = 4 << 20;
  const auto started = jar_started_by(program);
  if (!started) return std::nullopt;
  BootJar jar{*started};
  std::ifstream file(jar.local, std::ios::binary | std::ios::ate);
  if (!file) return std::nullopt;
  const auto size = std::min<std::streamoff>(file.tellg(), most_bytes);
  jar.index.resize(static_cast<std::size_t>(size));
  file.seekg(-size, std::ios::end).read(jar.index.data(), size);
  return jar;
}

bool has_entry(const BootJar& jar, std::string_view name) {
  return jar.index.find(name) != std::string::npos;
}

std::filesystem::path resources_beside(const BootJar& jar) {
  const auto module = config::captured(jar.local.string(), "^(.*/|)(?:target|build/libs)/[^/]*$");
  return std::filesystem::path(module) / "src/main/resources";
}

/// Without a URL, Spring Boot starts the H2 that it finds.
bool uses_h2(const Value& program, const BootJar& jar) {
  config::Settings variables;
  const auto* own = program.find("env");
  for (const auto& each : own == nullptr ? std::vector<Value::Entry>() : own->entries())
    variables.set({each.key, each.value.text()});
  Problems ignored("");
  const TextSource source{resources_beside(jar) / "application.yml"};
  const auto properties = config::read_spring(
      {{}, {1, 1}, std::make_shared<const TextSource>(source)}, ignored, variables);
  const auto written = variables.value("SPRING_DATASOURCE_URL",
                                       config::spring_value(properties, "spring.datasource.url"));
  const auto url = config::with_placeholders({{}, written}, properties).value;
  return has_entry(jar, "BOOT-INF/lib/h2-") && (url.empty() || url.starts_with("jdbc:h2:"));
}

/// `java -jar` ignores the class path, so the jar's own launcher is named instead.
Status add_driver(const Value& program, const BootJar& jar, const std::string& project,
                  Value& addition) {
  constexpr const char* inside = "/opt/jdbc-driver.jar";
  const auto beside = config::files_in(jar.local.parent_path());
  const auto driver = std::ranges::find_if(beside, [](const auto& each) {
    return config::has_match(each, R"(/mysql-connector-[^/]*\.jar$)");
  });
  if (driver == beside.end())
    return Error{
        ErrorCode::invalid_argument,
        format("--replace-h2: {} has no driver for MySQL or PostgreSQL. Put one beside it:\n  mvn "
               "dependency:copy -Dartifact=com.mysql:mysql-connector-j:8.4.0 -DoutputDirectory={}",
               jar.local.filename().string(),
               shell_quoted(std::filesystem::proximate(jar.local.parent_path())))};
  auto command = effects::tables_at(program, "command");
  auto flag = std::ranges::find(command, Value::of_text("-jar"));
  flag[0] = Value::of_text("-cp");
  flag[1] = Value::of_text(format("{}:{}", jar.inside, inside));
  command.insert(flag + 2, Value::of_text(has_entry(jar, "boot/loader/launch/JarLauncher")
                                              ? "org.springframework.boot.loader.launch.JarLauncher"
                                              : "org.springframework.boot.loader.JarLauncher"));
  addition.set("command", Value::of_list(command));
  effects::inner_table(addition, "mounts")
      .set(inside, Value::of_text(std::filesystem::path(*driver).lexically_relative(project)));
  return {};
}

/// H2 runs them at each start, on empty tables. Here the tables outlive a restart, so they run once.
/// Returns whether there is a schema.
bool add_h2_scripts(const BootJar& jar, Workbench& bench, Value& database) {
  const auto path_of = [&](const char* name) { return resources_beside(jar) / name; };
  const bool has_schema = config::is_file(path_of("schema.sql"));
  std::vector<std::string> scripts;
  for (const auto* name : {"schema.sql", "data.sql", "import.sql"}) {
    if (!config::is_file(path_of(name))) continue;
    if (has_schema) {
      scripts.push_back(path_of(name).lexically_relative(bench.folder()));
    } else {
      add_once(bench.created,
               format("no rows of {}, whose tables Hibernate creates later; --seed-data adds rows",
                      name));
    }
  }
  if (has_schema) database.set("scripts", effects::text_list(scripts));
  return has_schema;
}

Status replace_h2_of(const Value& program, const BootJar& jar, Workbench& bench) {
  const auto name = effects::text_at(program, "name");
  const auto own = std::ranges::find_if(
      jdbc_drivers, [&jar](const JdbcDriver& each) { return has_entry(jar, each.jar); });
  const auto& driver = own != jdbc_drivers.end() ? *own : jdbc_drivers.back();
  // With a dash it would count as a copy of the program.
  const auto server = config::replaced(name, "-", "") + "db";
  const auto schema = config::replaced(lower_case(name), "-", "_");
  auto& database = effects::named_table(bench.file.additions, "database", schema);
  database.set("server", Value::of_text(server));
  database.set("engine", Value::of_text(driver.engine));
  database.set("user", Value::of_text("app"));
  database.set("password", Value::of_text("any-password"));
  const bool has_schema = add_h2_scripts(jar, bench, database);

  auto& addition = effects::named_table(bench.file.additions, "program", name);
  if (own == jdbc_drivers.end()) {
    if (auto added = add_driver(program, jar, bench.folder(), addition); !added) return added;
  }
  auto& variables = effects::inner_table(addition, "env");
  const auto set = [&variables](const char* key, const std::string& value) {
    variables.set(format("SPRING_{}", key), Value::of_text(value));
  };
  set("DATASOURCE_URL", format("jdbc:{}://{}/{}", driver.protocol, server, schema));
  set("DATASOURCE_USERNAME", "app");
  set("DATASOURCE_PASSWORD", "any-password");
  set("DATASOURCE_DRIVERCLASSNAME", driver.class_name);
  const auto dialect = format("org.hibernate.dialect.{}Dialect", driver.dialect);
  set("JPA_DATABASEPLATFORM", dialect);
  set("JPA_PROPERTIES_HIBERNATE_DIALECT", dialect);
  // With H2's create-drop or a script at each start, every restart would lose all rows.
  set("JPA_HIBERNATE_DDLAUTO", has_schema ? "none" : "update");
  set("SQL_INIT_MODE", "never");
  set("H2_CONSOLE_ENABLED", "false");
  add_once(bench.created,
           format("database {} on {}, in place of the H2 of {}", schema, server, name));
  return {};
}

}  // namespace

Status replace_h2(Workbench& bench) {
  bool has_replaced = false;
  for (const auto& program : effects::tables_at(bench.scenario().document, "program")) {
    const auto jar = boot_jar_of(program);
    if (!jar || !uses_h2(program, *jar)) continue;
    if (auto replaced = replace_h2_of(program, *jar, bench); !replaced) return replaced;
    has_replaced = true;
  }
  if (has_replaced) return {};
  return Error{ErrorCode::invalid_argument,
               "--replace-h2: expected a program `java -jar FILE` whose jar is built and uses H2"};
}

}  // namespace logquake::scenario::service_test
