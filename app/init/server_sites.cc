#include "app/init/server_sites.h"

#include <algorithm>
#include <array>
#include <functional>

#include "app/init/connector_search.h"
#include "app/init/engine_hints.h"
#include "harness/document/patterns.h"
#include "importers/deployment/postgres_image.h"
#include "models/database/values/engine_kind.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::scenario::init {

ServerSites::ServerSites(const Project& project) {
  for (const auto role : {config::Role::mysql, config::Role::postgres}) {
    const auto& engine = engine_of(role);
    const auto* main = project.running(role);
    for (const auto& deployment : project.deployments) {
      if (!engine.has_schemas && &deployment != main) continue;
      for (auto& service : with_role(deployment.file.services, role)) {
        if (config::PostgresImage(service).primary.empty())
          services_.push_back({&deployment, std::move(service), &engine, &deployment == main});
      }
    }
  }
}

std::vector<std::string> ServerSites::main_hosts() const {
  std::vector<std::string> hosts;
  for (const auto& service : services_) {
    if (service.is_main) hosts.push_back(service.definition.name);
  }
  return hosts;
}

// By its name, its published port or its database, or else the first.
const ServerSites::Service* ServerSites::service_of(const PlacedConnector& connector) const {
  const auto login = *connector.login();
  const auto& address = login.host_and_port;
  const auto host = address.substr(0, address.rfind(':'));
  const auto& engine = connector.engine();
  // A PostgreSQL sink with an unknown host writes to a server that is not in the project.
  const bool may_guess = !engine.has_schemas || connector.is_source();
  const bool is_local = config::has_match(host, R"(^(localhost|host\.docker\.internal|[\d.]+)$)");
  const std::function<bool(const config::ComposeService&)> tests[] = {
      [&](const auto& service) { return contains(service.hosts, host); },
      [&](const auto& service) {
        return (!engine.has_schemas || is_local) &&
               std::ranges::any_of(service.ports, [&](const auto& port) {
                 return address.ends_with(":" + config::captured(port, R"((\d+):\d+$)"));
               });
      },
      [&](const auto& service) {
        return engine.has_schemas && may_guess &&
               config::PostgresImage(service).database == login.database;
      },
      [&](const auto& service) {
        // Two hosts on one server would share its replication slots.
        return may_guess && (!engine.has_wal || std::ranges::none_of(sites_, [&](const auto& each) {
                 return each.second.service == &service;
               }));
      }};
  for (const auto& matches : tests) {
    for (const auto& service : services_) {
      if (service.engine == &engine && matches(service.definition)) return &service;
    }
  }
  return nullptr;
}

std::string ServerSites::new_host(const PlacedConnector& connector) const {
  // On the source's server, a source without an include list would capture the sink's writes.
  if (!connector.engine().has_schemas) return connector.is_source() ? "mysql" : "mysql-target";
  auto host = config::captured(connector.login()->host_and_port, R"(^(?!localhost)([a-z][\w-]*):)");
  if (host.empty()) host = connector.is_source() ? "postgres" : "postgres-target";
  const bool is_taken =
      std::ranges::any_of(sites_, [&](const auto& each) { return each.second.host == host; });
  return is_taken ? format("{}-{}", host, sites_.size() + 1) : host;
}

const ServerSite& ServerSites::of(const PlacedConnector& connector) {
  const auto key = format("{} {}", connector.engine().name, connector.login()->host_and_port);
  if (const auto known = sites_.find(key); known != sites_.end()) return known->second;
  const auto* service = service_of(connector);
  auto site = service == nullptr
                  ? ServerSite{new_host(connector)}
                  : ServerSite{service->definition.name, service->deployment, &service->definition};
  return sites_.emplace(key, std::move(site)).first->second;
}

namespace {

/// Finds a program's settings by the usual names of their keys.
class ProgramSettings {
 public:
  ProgramSettings(const Project& project, const FoundProgram& program) {
    std::string variables;
    for (const auto& each : program.environment.all) {
      if (!each.unresolved.empty()) continue;
      environment_.set(each);
      variables += format("{}={}\n", each.name, each.value);
    }
    texts_.push_back({program.origin, variables});
    for (const auto& file : project.files) {
      if (!program.has_source(file.name) || is_test_file(file.name)) continue;
      const auto& text = file.text.text;
      const bool is_code = config::is_source_file(file.name);
      if (is_code ||
          config::has_match(
              file.name,
              R"((package\.json|requirements[^/]*|pyproject\.toml|Pipfile|pom\.xml|\.gradle(\.kts)?|go\.mod)$)"))
        code_and_manifests_.push_back(&file);
      if (is_code) {
        // The patterns below are slow, and each needs one of these words.
        if (!config::has_match(
                text,
                R"((?i)(db|pg)[._]?(name|db)|database|datasource|postgres|mysql|mariadb|@tcp|sasl|kafka)"))
          continue;
        texts_.push_back({file.name, text, true});
        for (const auto& dsn :
             config::all_matches(text, R"re("([^"\n%{]*\bdbname=\w[^"\n%{]*)")re"))
          texts_.push_back({file.name, dsn.groups[1]});
      } else if (config::has_match(file.name, R"((^|/)\.env$|\.(ya?ml|properties|ini|toml)$)") &&
                 !config::has_match(text, R"((?m)^(apiVersion|services):|connector\.class)")) {
        texts_.push_back({file.name, with_variables(text)});
      }
    }
    prefer(texts_, [](const Text& each) { return !each.is_code; });
  }

  std::vector<ProgramDatabase> databases() const {
    const auto has_driver = [this](const database::EngineKind* engine) {
      return std::ranges::any_of(code_and_manifests_, [&](const auto* file) {
        return config::has_match(file->text.text, hints_of(*engine).drivers);
      });
    };
    std::vector<ProgramDatabase> all;
    constexpr std::array engines{&database::mariadb_engine, &database::postgres_engine};
    const bool is_only_engine = std::ranges::count_if(engines, has_driver) == 1;
    for (const auto* engine : engines) {
      if (!has_driver(engine)) continue;
      for (const auto& text : texts_) {
        auto found = from_url(text, engine);
        if (!found && (is_only_engine || config::has_match(text.text, hints_of(*engine).drivers)))
          found = from_keys(text, engine);
        if (!found) continue;
        if (config::has_match(found->host, R"(^(127\.0\.0\.1|0\.0\.0\.0|)$)"))
          found->host = "localhost";
        if (!config::has_match(found->port, R"(^\d+$)")) found->port = std::to_string(engine->port);
        all.push_back(std::move(*found));
        break;
      }
    }
    return all;
  }

  std::optional<ProgramLogin> sasl_login() const {
    for (const auto& text : texts_) {
      for (const std::string prefix : {R"([\w.]*(?:sasl|kafka)[\w.]*?)", ""}) {
        if (prefix.empty() && (&text == texts_.data() || !config::has_match(text.text, "(?i)sasl")))
          continue;
        const auto user = value_in(text, prefix + "user(?:name)?");
        const auto password = value_in(text, prefix + "password");
        if (user && password && !user->empty()) return ProgramLogin{text.source, *user, password};
      }
    }
    return std::nullopt;
  }

 private:
  struct Text {
    std::string source;
    std::string text;
    bool is_code = false;
  };

  static constexpr std::string_view database_prefix =
      R"((?![\w.]*(?:mongo|redis|influx))(?:[\w.]*[._])?(?:db|database|datasource|postgres(?:ql)?|pg|mysql|mariadb)[._]?)";

  /// Spring's ${NAME:default} and the shell's ${NAME:-default}.
  std::string with_variables(std::string text) const {
    const auto uses = config::all_matches(text, R"(\$\{([\w.]+)(:-?([^{}\n]*))?\})");
    for (auto use = uses.rbegin(); use != uses.rend(); ++use) {
      if (environment_.find(use->groups[1]) != nullptr || !use->groups[2].empty())
        text.replace(use->begin, use->end - use->begin,
                     environment_.value(use->groups[1], use->groups[3]));
    }
    return text;
  }

  /// In code: a literal, or an environment variable with its default.
  std::optional<std::string> value_in(const Text& text, const std::string& key) const {
    for (
        const auto& match : config::all_matches(
            text.text,
            format(
                R"re((?im)^\s*(?:#|//).*(*SKIP)(*F)|(?<![\w.-])(?:{})["']?(?:: *str *(?==))?[ \t]*(?::=|[:=])[ \t]*(.*))re",
                key))) {
      const auto& rest = match.groups[1];
      if (const auto* variable = environment_.find(
              config::captured(rest, R"re(^[\w.]*?(?i:env)(?:\.|\w*(?:\.get)?[(\[]["'])(\w+))re"));
          variable != nullptr && text.is_code)
        return variable->value;
      const auto literal = config::all_matches(
          rest,
          text.is_code
              ? R"re(^(?:[^,]*?(?:\|\||\?\?|\bor )|[\w.]*(?i:env)[\w.]*\(["']\w+["'],)?\s*(?|"([^"]*)"|'([^']*)'|(\d+)))re"
              : R"re(^(?|"([^"]*)"|'([^']*)'|(\S*)))re");
      if (!literal.empty() && !config::has_match(literal[0].groups[1], R"(\$\{)"))
        return literal[0].groups[1];
    }
    return std::nullopt;
  }

  /// A key such as `user` counts without a prefix only near the database's name, which is at `at`.
  std::optional<std::string> database_value(const Text& text, std::size_t at,
                                            std::string_view key) const {
    constexpr std::size_t reach = 300;  // chosen: about ten lines
    const auto prefixed = format("{}(?:{})", database_prefix, key);
    for (const auto* each : {texts_.data(), &text}) {
      if (auto value = value_in(*each, prefixed)) return value;
    }
    if (&text == texts_.data()) return std::nullopt;
    for (const auto begin : {at, at - std::min(at, reach)}) {
      const auto end = text.text.find('\n', begin + reach);
      if (auto value =
              value_in({{}, text.text.substr(begin, end - begin), text.is_code}, std::string(key)))
        return value;
    }
    return std::nullopt;
  }

  ProgramLogin login_near(const Text& text, std::size_t at) const {
    return {text.source, database_value(text, at, "user(?:name)?").value_or(""),
            database_value(text, at, "pass(?:word|wd)?")};
  }

  static std::string percent_decoded(std::string text) {
    const auto codes = config::all_matches(text, "%([0-9A-Fa-f]{2})");
    for (auto code = codes.rbegin(); code != codes.rend(); ++code)
      text.replace(code->begin, 3, 1, static_cast<char>(std::stoi(code->groups[1], nullptr, 16)));
    return text;
  }

  std::optional<ProgramDatabase> from_url(const Text& text,
                                          const database::EngineKind* engine) const {
    const auto urls = config::all_matches(
        text.text,
        format(
            R"re((?m)^\s*(?:#|//).*(*SKIP)(*F)|(?:{})(?:([\w.%-]+)(:[^@\s]*)?@)?(?:tcp\()?([\w.-]+)(?::(\d+))?\)?/([\w-]+))re",
            hints_of(*engine).url_start));
    if (urls.empty()) return std::nullopt;
    const auto& parts = urls.front().groups;
    auto login = login_near(text, urls.front().begin);
    if (!parts[1].empty()) login.user = percent_decoded(parts[1]);
    if (!parts[2].empty() && !config::has_match(parts[2], R"(\{|^:%s$)"))
      login.password = percent_decoded(parts[2].substr(1));
    return ProgramDatabase{engine, parts[3], parts[4], parts[5], std::move(login)};
  }

  std::optional<ProgramDatabase> from_keys(const Text& text,
                                           const database::EngineKind* engine) const {
    if (!config::has_match(text.text, R"((?i)(name|db|database)["']?[ \t]*[:=])"))
      return std::nullopt;
    auto key = format("{}(?:name|db|database)", database_prefix);
    if (config::has_match(text.text, hints_of(*engine).drivers)) key += "|database";
    const auto name = value_in(text, key).value_or("");
    if (!config::has_match(name, R"(^[A-Za-z_][\w-]*$)")) return std::nullopt;
    const auto keys = config::all_matches(text.text, format(R"((?i)\b(?:{})["']?\s*[:=])", key));
    const auto at = keys.empty() ? 0 : keys.front().begin;
    const auto address = database_value(text, at, "host(?:name)?").value_or("");
    return ProgramDatabase{
        engine, config::captured(address, R"(^([\w.-]*))"),
        database_value(text, at, "port").value_or(config::captured(address, R"(:(\d+))")), name,
        login_near(text, at)};
  }

  config::Settings environment_;
  std::vector<Text> texts_;  // the variables first
  std::vector<const ProjectFile*> code_and_manifests_;
};

}  // namespace

std::vector<ProgramDatabase> databases_of(const Project& project, const FoundProgram& program) {
  return ProgramSettings(project, program).databases();
}

std::optional<ProgramLogin> sasl_login_of(const Project& project, const FoundProgram& program) {
  return ProgramSettings(project, program).sasl_login();
}

}  // namespace logquake::scenario::init
