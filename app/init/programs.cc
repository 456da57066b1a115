#include "app/init/programs.h"

#include <algorithm>
#include <array>
#include <ctime>
#include <map>
#include <set>
#include <utility>

#include "app/init/database.h"
#include "app/init/engine_hints.h"
#include "app/init/program_flows.h"
#include "app/init/program_search.h"
#include "app/init/server_sites.h"
#include "app/init/spring_programs.h"
#include "harness/document/patterns.h"
#include "harness/run/replay_command.h"
#include "importers/deployment/mysql_image.h"
#include "importers/deployment/postgres_image.h"
#include "reports/plain_text.h"
#include "reports/secrets/hidden_passwords.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::init {
namespace {

using config::captured;
using config::ComposeService;
using config::has_match;
using config::Role;
using TextTable = std::map<std::string, std::string>;

std::string toml_table(const TextTable& table) {
  std::vector<std::string> entries;
  for (const auto& [key, value] : table)
    entries.push_back(
        format("{} = {}", has_match(key, R"(^[\w-]+$)") ? key : toml_text(key), toml_text(value)));
  return format("{{ {} }}", joined(entries));
}

std::string node_name(const std::string& text) {
  std::vector<std::string> words;
  for (const auto& word : config::all_matches(text, "[A-Za-z0-9]+"))
    words.push_back(word.groups[0]);
  return words.empty() ? "app" : joined(words, "-").substr(0, 32);
}

class ProgramsDraft {
 public:
  ProgramsDraft(const Project& project, const DraftedCluster& cluster,
                std::vector<FoundProgram> programs, Draft& draft)
      : project_(project),
        cluster_(cluster),
        services_(compose_services(project)),
        programs_(std::move(programs)),
        draft_(draft) {}

  /// Those that were added, under their names in the scenario.
  std::vector<FoundProgram> add() && {
    for (const auto& program : programs_) add_databases(program);
    for (auto& program : std::exchange(programs_, {})) {
      if (try_alone(program)) programs_.push_back(std::move(program));
    }
    if (std::ranges::all_of(programs_, &FoundProgram::is_dependency)) return {};
    add_sasl_logins();
    std::vector<DraftTable> tables;
    for (const auto& program : programs_) tables.push_back(linked_table(program));
    if (auto stub = config_server_table(programs_)) tables.push_back(std::move(*stub));
    if (const auto error = draft_.add_together(tables); !error.empty()) {
      draft_.skipped("all programs: " + error);
      return {};
    }
    for (const auto& program : programs_) {
      std::vector<std::string> words;
      for (const auto& word : program.command) words.push_back(shell_quoted(word));
      draft_.found(format("program {} from {}: {}", program.name, program.origin,
                          secrets_of(program).hide(joined(words, " "))));
    }
    if (!missing_services_.empty())
      draft_.guessed("that the programs work without these services, which are not simulated: " +
                     joined({missing_services_.begin(), missing_services_.end()}));
    report_other_services();
    std::erase_if(programs_, [](const auto& each) { return each.is_migration; });
    return std::move(programs_);
  }

 private:
  /// A value from the environment may have become an argument.
  report::Secrets secrets_of(const FoundProgram& program) const {
    auto text = joined(program.command, " ") + "\n";
    for (const auto& [deployment, service] : services_) {
      for (const auto& each : service->environment.all)
        text += format("{}={}\n", each.name, each.value);
    }
    for (const auto* file : project_.find(R"((^|/)\.env[^/]*$)")) text += file->text.text + "\n";
    for (const auto& password : config::all_matches(text, R"(--(?:requirepass|masterauth) (\S+))"))
      text += format("password={}\n", password.groups[1]);
    return report::Secrets({text});
  }

  const std::string& configuration_of(const FoundProgram& program) const {
    auto& text = configurations_[program.origin + joined(program.command)];
    if (text.empty()) text = configuration_text(project_, program);
    return text;
  }

  bool uses(const FoundProgram& program, const ComposeService& service) const {
    const auto& text = configuration_of(program);
    const auto is_named = [&text](const std::string& host) {
      return mentions(text, "//" + host) || mentions(text, "@" + host) ||
             mentions(text, "=" + host) || mentions(text, ": " + host);
    };
    return program.depends_on.contains(service.name) ||
           std::ranges::any_of(service.hosts, is_named) ||
           (!program.is_in_compose && std::ranges::any_of(service.ports, [&text](const auto& port) {
             const auto outer = captured(port, R"((\d+):\d+)");
             return !outer.empty() && mentions(text, outer);
           }));
  }

  bool is_in_code(const FoundProgram& program, const std::string& host) const {
    return std::ranges::any_of(project_.files, [&](const ProjectFile& file) {
      return program.has_source(file.name) && config::is_source_file(file.name) &&
             mentions(file.text.text, host);
    });
  }

  bool has_server(const std::string& name) const {
    return draft_.result().toml.find(format("\nserver = {}\n", toml_text(name))) !=
           std::string::npos;
  }

  void add_databases(const FoundProgram& program) {
    // The commands of one Go module, for example, have all their code in common.
    const auto key = joined({program.sources.begin(), program.sources.end()}) + "\n" +
                     config::as_properties(program.environment).text;
    if (!databases_.contains(key)) databases_[key] = databases_of(project_, program);
    auto unserved = databases_.at(key);
    for (const auto& [deployment, service] : services_) {
      const auto role = role_of(*service);
      if (role != Role::mysql && role != Role::postgres) continue;
      const auto own = std::ranges::find(unserved, &engine_of(role), &ProgramDatabase::engine);
      const auto wanted = own == unserved.end() ? std::nullopt : std::optional(*own);
      const bool is_named =
          wanted && (contains(service->hosts, wanted->host) ||
                     (wanted->host == "localhost" && !program.is_in_compose &&
                      has_match(joined(service->ports), format(R"(\b{}:)", wanted->port))));
      if (!is_named && !uses(program, *service)) continue;
      if (wanted) unserved.erase(own);
      if (tried_servers_.insert(service->name).second)
        add_service_database({service->name, deployment, service}, wanted);
      if (is_named && has_server(service->name)) route(program, *wanted, service->name);
    }
    for (const auto& database : unserved) add_named_database(program, database);
  }

  void add_service_database(const ServerSite& site, const std::optional<ProgramDatabase>& wanted) {
    const auto& service = *site.service;
    const auto& engine = engine_of(role_of(service));
    const auto image = role_of(service) == Role::postgres
                           ? std::optional(config::PostgresImage(service))
                           : std::nullopt;
    if (!has_server(site.host)) {
      auto name = image ? image->database : default_database_of(service);
      if (name.empty()) name = wanted ? wanted->name : "app";
      const auto server = draft_server(engine, project_, draft_, site, name, true);
      if (wanted) server->create_database(wanted->name);
      server->finish();
      if (has_server(site.host)) draft_.retract({ServiceGap::Kind::unused_database, site.host});
    }
    // The service's other users come with its `sql`.
    ProgramLogin owner{"service " + site.host, image ? image->user : "root"};
    for (const auto& each : service.environment.all) {
      if (has_match(each.name, "^(POSTGRES(QL)?|(MYSQL|MARIADB)_ROOT)_PASSWORD$") &&
          each.unresolved.empty())
        owner.password = each.value;
    }
    admit(site.host,
          !owner.password && wanted && wanted->login.user == owner.user ? wanted->login : owner);
  }

  /// One that no compose service provides.
  void add_named_database(const FoundProgram& program, const ProgramDatabase& database) {
    auto host = captured(draft_.result().toml,
                         format(R"re(\nname = "{}"\nserver = "([\w.-]+)")re", database.name));
    if (host.empty()) {
      const std::string engine(database.engine->system_database);
      auto& known = named_servers_[format("{} {}:{}", engine, database.host, database.port)];
      for (int number = 1; known.empty(); ++number) {
        const auto name = number == 1 ? engine : format("{}-{}", engine, number);
        if (!has_server(name)) known = name;
      }
      host = known;
      const auto server =
          draft_server(*database.engine, project_, draft_, {host}, database.name, false);
      if (!creates_tables(program) && !server->find_table(database.name, "", false))
        draft_.skipped(
            format("the tables of database {}: no file has a usable CREATE TABLE", database.name));
      server->finish();
      if (!has_server(host)) return;
      draft_.found(format("database {} in {}", database.name, database.login.source));
      admit(host, database.login);
    }
    route(program, database, host);
  }

  bool creates_tables(const FoundProgram& program) const {
    return !sources_of(
                project_, program, R"((?<!\.md|\.sql|\.sh|lock|lock\.json)$)",
                R"((?i)CREATE\s+TABLE|flyway|liquibase|alembic|ddl-auto\W+(update|create)|sql\.init|create_all|AutoMigrate|golang-migrate|\w\.sql["'])")
                .empty();
  }

  void route(const FoundProgram& program, const ProgramDatabase& database,
             const std::string& server) {
    if (database.host != server)
      database_hosts_[program.origin][database.host == "localhost" ? "localhost:" + database.port
                                                                   : database.host] = server;
  }

  /// Adds the login to the server's last [[database]].
  void admit(const std::string& server, const ProgramLogin& login) {
    const auto line = format("\nserver = {}\n", toml_text(server));
    const auto at = draft_.result().toml.rfind(line);
    if (at == std::string::npos) return;
    std::string error = "no file has its user and password";
    if (!login.user.empty() && login.password)
      error = draft_.amend(
          at + line.size(), 0,
          format("user = {}\npassword = {}\n", toml_text(login.user), toml_text(*login.password)));
    if (!error.empty()) {
      draft_.skipped(format("the login to {}: {}; set `user` and `password` in its [[database]]",
                            server, error));
    } else if (!login.password.value_or("").empty()) {
      draft_.guessed(format(
          "that the database password from {}, which is copied into the scenario, is one for tests",
          login.source));
    }
  }

  void add_sasl_logins() {
    if (!lacks_sasl_users(draft_)) return;
    TextTable passwords;
    std::vector<std::string> sources;
    for (const auto& program : programs_) {
      const auto login = sasl_login_of(project_, program);
      // Other characters would need escapes in two syntaxes.
      if (login &&
          has_match(login->user + " " + login->password.value_or(""), R"(^[\w.-]+ [^"\\$]+$)") &&
          passwords.emplace(login->user, login->password.value_or("")).second)
        sources.push_back(login->source);
    }
    if (!passwords.empty() && add_sasl_users(passwords, draft_).empty()) {
      draft_.guessed(format(
          "that the brokers accept the SASL login from {}, which is copied into the scenario",
          joined(sources)));
    } else {
      draft_.skipped(
          "SASL users: if a program logs in to Kafka, add its user to the listener's "
          "sasl.jaas.config in [cluster]");
    }
  }

  DraftTable table_of(const FoundProgram& program) const {
    DraftTable table{
        .header = "[[program]]",
        .comment = "From " + program.origin + ".",
        .keys = {{"name", toml_text(program.name)}, {"command", toml_list(program.command)}},
        .part = "program " + program.name};
    if (!program.build_commands.empty()) table.comment += " Build it first:";
    std::string steps;  // not part of the comment, which is wrapped
    for (const auto& command : program.build_commands)
      steps += format("#   {}\n", report::readable(report::Secrets().hide(command)));
    table.header.insert(0, steps);
    const auto add = [&table](bool is_given, const char* key, std::string value) {
      if (is_given) table.keys.emplace_back(key, std::move(value));
    };
    add(program.copies > 1, "copies", std::to_string(program.copies));
    add(program.directory != ".", "directory", toml_text(program.directory));
    add(!program.workdir.empty(), "workdir", toml_text(program.workdir));
    add(!program.mounts.empty(), "mounts", toml_table(program.mounts));
    add(!program.volumes.empty(), "volumes", toml_list(program.volumes));
    add(!program.env_files.empty(), "env_file", toml_list(program.env_files));
    add(!program.own_environment.empty(), "env", toml_table(program.own_environment));
    add(program.restart == "no", "restart", toml_text("never"));
    add(program.restart == "always" || program.restart == "unless-stopped", "restart",
        toml_text("always"));
    add(!program.stop_grace.empty(), "stop_grace", toml_text(program.stop_grace));
    add(!program.tolerated.empty(), "tolerate", toml_list(program.tolerated));
    add(program.is_dependency || program.is_migration, "spare", "true");
    for (const auto& guess : program.guesses)
      table.guesses.push_back(format("program {}: {}", program.name, guess));
    if (program.has_guessed_command)
      table.guesses.emplace_back(
          "the commands of programs that are in no compose file, Procfile or Dockerfile");
    if (program.is_in_compose && program.restart.empty() && !program.is_dependency)
      table.guesses.emplace_back(
          "that production restarts a program that fails, although its compose service has no "
          "`restart`");
    if (const auto line = joined(program.command, " "); secrets_of(program).hide(line) != line)
      table.guesses.push_back(
          format("program {}: the secret in its command, which is copied into the scenario, is one "
                 "for tests",
                 program.name));
    return table;
  }

  /// Gives the program a free name.
  bool try_alone(FoundProgram& program) {
    const auto base = node_name(program.name);
    std::string error;
    for (int attempt = 0; attempt < 20; ++attempt) {
      program.name = attempt == 0   ? base
                     : attempt == 1 ? base + "-app"
                                    : format("{}-app{}", base, attempt);
      // "api-1" is also the first copy of "api".
      if (names_.contains(program.name) ||
          names_.contains(captured(program.name, R"(^(.*)-\d+$)")) ||
          names_.contains(program.name + "-1") || has_server(program.name))
        continue;
      const auto problem = Draft(draft_).try_to_add({table_of(program)});
      error = problem ? draft_.described(*problem) : "";
      if (!problem || problem->cause.kind != ProblemCause::Kind::name_taken) break;
    }
    if (error.empty()) names_.insert(program.name);
    if (!error.empty()) draft_.skipped(format("{} is no [[program]]: {}", program.origin, error));
    return error.empty();
  }

  const FoundProgram* program_for(const std::string& alias) const {
    const auto found = std::ranges::find_if(
        programs_, [&alias](const auto& each) { return contains(each.aliases, alias); });
    return found == programs_.end() ? nullptr : &*found;
  }

  /// What stands for a compose service in the scenario; empty if nothing does.
  std::string node_of(const ComposeService& service, int& brokers) const {
    if (const auto* program = program_for(service.name)) return program->name;
    if (has_server(service.name)) return service.name;
    if (std::ranges::any_of(programs_, [&service](const auto& each) {
          return each.served_config && contains(service.hosts, each.served_config->host);
        }))
      return format("{}-1", config_server_stub);
    if (has_match(service.image, "schema-registry|karapace")) return "schema-registry";
    if (role_of(service) != Role::broker && unmodelled_system(service) != "Redpanda") return {};
    return format("broker-{}", brokers++ % cluster_.brokers + 1);
  }

  TextTable hosts_of(const FoundProgram& program, DraftTable& table) {
    TextTable hosts;
    if (program.is_dependency) return hosts;
    if (database_hosts_.contains(program.origin)) hosts = database_hosts_.at(program.origin);
    if (program.served_config)
      hosts[program.served_config->host] = format("{}-1", config_server_stub);
    const auto& text = configuration_of(program);
    int brokers = 0;
    for (const auto& [deployment, service] : services_) {
      const auto node = node_of(*service, brokers);
      const bool is_used = uses(program, *service);
      if (node.empty() && is_used && service->name != program.name &&
          role_of(*service) == Role::other &&
          !has_match(service->image + " " + service->name,
                     "(?i)kafka|cp-|topic|init|setup|busybox"))
        missing_services_.insert(service->name);
      // In a container, localhost is not the computer that publishes the ports.
      const bool is_published = program_for(service->name) == nullptr && !program.is_in_compose;
      if (node.empty() || (!is_used && !node.starts_with("broker-"))) continue;
      for (const auto& host : service->hosts) {
        if (host != node && host != "localhost" && (host != "kafka" || node != "broker-1") &&
            has_match(host, R"(^[\w.-]+$)") && (mentions(text, host) || is_in_code(program, host)))
          hosts[host] = node;
      }
      for (const auto& port : is_published ? service->ports : std::vector<std::string>()) {
        const auto outer = captured(port, R"((\d+):\d+)");
        if (!outer.empty() && mentions(text, outer) &&
            has_match(text, R"(localhost|127\.0\.0\.1)") &&
            !has_match(outer + node, "^(9092broker-1|8081schema-registry)$"))
          hosts["localhost:" + outer] = node;
      }
    }
    for (const auto& address :
         config::all_matches(text, R"((?<![\w.{$-])([A-Za-z][\w.-]*):(\d?909[2-9])\b)")) {
      const auto& [host, port] = std::pair(address.groups[1], address.groups[2]);
      const auto key = host == "localhost" ? "localhost:" + port : host;
      if (host == "localhost" && program.is_in_compose) continue;
      if (key == "localhost:9092" || key == "kafka" || has_match(key, "^[A-Z_]+$|(?i:port)$") ||
          program_for(host) != nullptr)
        continue;
      if (hosts.emplace(key, "broker-1").second)
        table.guesses.push_back(format("that {} is a Kafka broker", key));
    }
    return hosts;
  }

  bool waits_for(const FoundProgram& program, const FoundProgram& other, int depth = 0) const {
    if (depth > std::ssize(programs_)) return false;
    return std::ranges::any_of(after_, [&](const auto& wait) {
      return wait.first == &program &&
             (wait.second == &other || waits_for(*wait.second, other, depth + 1));
    });
  }

  DraftTable linked_table(const FoundProgram& program) {
    auto table = table_of(program);
    if (const auto hosts = hosts_of(program, table); !hosts.empty())
      table.keys.emplace_back("hosts", toml_table(hosts));
    std::vector<std::string> ports;
    for (const auto& port : program.ports) {
      const auto outer = captured(port, R"(^(\d+))");
      // The servers have theirs already.
      if (!has_match(outer, R"(^(0|909[2-9]|330[6-9]|543[2-5]|218[1-5]|808[345])$)") &&
          taken_ports_.insert(outer).second)
        ports.push_back(outer == port ? port : toml_text(port));
    }
    if (!ports.empty()) table.keys.emplace_back("ports", format("[{}]", joined(ports)));
    std::vector<std::string> after;
    for (const auto& other : programs_) {
      const auto need = std::ranges::find_first_of(program.depends_on, other.aliases, {},
                                                   &TextTable::value_type::first);
      const bool is_needed = need != program.depends_on.end();
      // A worker without a port never shows that it is ready.
      const bool is_awaited = is_needed ? need->second == "service_completed_successfully" ||
                                              other.ports.size() == 1 || other.is_dependency
                                        : other.is_dependency && !program.is_dependency;
      if (!is_awaited || &other == &program || waits_for(other, program)) continue;
      after_.emplace_back(&program, &other);
      after.push_back(other.name);
    }
    if (!after.empty()) table.keys.emplace_back("after", toml_list(after));
    return table;
  }

  void report_other_services() {
    draft_.retract({ServiceGap::Kind::without_role});
    std::vector<std::string> names;
    int brokers = 0;
    for (const auto& [deployment, service] : services_) {
      if (program_for(service->name) != nullptr)
        draft_.retract({ServiceGap::Kind::mongodb, service->name});
      if (role_of(*service) == Role::other && unmodelled_system(*service).empty() &&
          node_of(*service, brokers).empty())
        names.push_back(service->name);
    }
    if (!names.empty()) draft_.skipped("other compose services: " + joined(names));
  }

  const Project& project_;
  const DraftedCluster& cluster_;
  std::vector<std::pair<const Deployment*, const ComposeService*>> services_;
  std::vector<FoundProgram> programs_;
  Draft& draft_;
  std::set<std::string> tried_servers_;
  TextTable named_servers_;                                        // by engine and address
  std::map<std::string, TextTable> database_hosts_;                // by the program's origin
  mutable TextTable configurations_;                               // by origin and command
  std::map<std::string, std::vector<ProgramDatabase>> databases_;  // by sources and variables
  std::set<std::string> missing_services_;
  std::set<std::string> names_;
  std::set<std::string> taken_ports_;
  std::vector<std::pair<const FoundProgram*, const FoundProgram*>> after_;
};

/// The programs' certificates and tokens are valid now, and not at the default start in 2023.
std::string start_line() {
  const auto now = std::time(nullptr);
  std::tm parts{};
  std::array<char, 32> text{};
  (void)std::strftime(text.data(), text.size(), "%FT%TZ", gmtime_r(&now, &parts));
  return format("start = {}    # of the simulated clocks\n", text.data());
}

}  // namespace

std::optional<std::vector<std::string>> add_programs(const std::string& folder,
                                                     const Project& project,
                                                     const FoundApplication& application,
                                                     const DraftedCluster& cluster,
                                                     const ConnectorTopics& topics, Draft& draft) {
  const auto programs = ProgramsDraft(project, cluster,
                                      find_programs(ProjectFolder(folder), project, application,
                                                    !topics.written.empty(), draft),
                                      draft)
                            .add();
  if (programs.empty()) return std::nullopt;
  draft.amend(draft.result().toml.find("length = "), 0, start_line());
  add_program_flows(project, programs, application, cluster, topics, draft);
  std::vector<std::string> commands;
  for (const auto& program : programs) {
    for (const auto& command : program.build_commands) {
      if (auto shown = report::Secrets().hide(command); !contains(commands, shown))
        commands.push_back(std::move(shown));
    }
  }
  return commands;
}

}  // namespace logquake::scenario::init
