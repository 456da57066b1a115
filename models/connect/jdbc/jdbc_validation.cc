#include "models/connect/jdbc/jdbc_validation.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

#include "models/connect/jdbc/jdbc_parameters.h"
#include "models/connect/jdbc/jdbc_settings.h"
#include "models/connect/jdbc/jdbc_url.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

constexpr std::string_view no_mode = "Query mode must be specified";

/// What a task fails of although the worker takes the configuration.
ConfigProblem late(std::string key, std::string message, std::string expected) {
  return {std::move(key), std::move(message), std::move(expected), false, true};
}

/// The driver's parameters, each with the key that names it.
std::vector<std::pair<std::string, DriverParameter>> driver_parameters(const Properties& config) {
  const std::string url = setting_in(config, "connection.url");
  const auto query = std::min(url.find('?'), url.size());
  const Properties in_url =
      parameters_of(std::string_view(url).substr(std::min(query + 1, url.size())));
  std::vector<std::pair<std::string, DriverParameter>> found;
  for (auto& each : judge_parameters(in_url, engine_of_url(url)))
    found.emplace_back("connection.url", std::move(each));
  for (auto& each : judge_parameters(driver_properties(config), engine_of_url(url))) {
    if (!in_url.contains(each.name)) found.emplace_back("connection." + each.name, std::move(each));
  }
  return found;
}

void check_driver_parameters(const Properties& config, std::vector<ConfigProblem>& problems) {
  for (const auto& [key, parameter] : driver_parameters(config)) {
    if (parameter.effect != DriverParameter::Effect::refused) continue;
    problems.push_back({key,
                        format("Invalid value {}={} for configuration {}: Not modelled by this "
                               "simulation: {}",
                               parameter.name, parameter.value, key, parameter.reason),
                        "a connection without " + parameter.name, true});
  }
}

void check_dialect(const Properties& config, std::vector<ConfigProblem>& problems) {
  const bool has_schemas = engine_of_url(setting_in(config, "connection.url")).has_schemas;
  if (setting_in(config, "dialect.name") ==
      (has_schemas ? "MySqlDatabaseDialect" : "PostgreSqlDatabaseDialect"))
    problems.push_back(
        {"dialect.name",
         "Not modelled by this simulation: a dialect.name that does not match connection.url",
         "no dialect.name", true});
  if (!has_schemas && lower_case(setting_in(config, "quote.sql.identifiers")) == "never")
    problems.push_back({"quote.sql.identifiers",
                        "Not modelled by this simulation: quote.sql.identifiers=never on MySQL",
                        "always", true});
}

std::vector<IdleSetting> idle_parameters(const Properties& config) {
  std::vector<IdleSetting> idle;
  for (const auto& [key, parameter] : driver_parameters(config)) {
    if (parameter.effect != DriverParameter::Effect::none) continue;
    const bool is_secret = lower_case(parameter.name).ends_with("password");
    idle.push_back({key, format("{}={}", parameter.name, is_secret ? "[hidden]" : parameter.value),
                    parameter.reason});
  }
  return idle;
}

}  // namespace

std::vector<ConfigProblem> jdbc_source_problems(const Properties& config) {
  std::vector<ConfigProblem> problems;
  const std::string mode = setting_in(config, "mode");
  if (mode.empty()) {  // C-JSO-1: four settings ask for the mode, and each complains
    const std::string message(no_mode);
    problems.push_back({"mode",
                        message,
                        "bulk, incrementing, timestamp or timestamp+incrementing",
                        false,
                        false,
                        {message, message, message}});
  }
  const bool has_both = !split_list(setting_in(config, "table.whitelist")).empty() &&
                        !split_list(setting_in(config, "table.blacklist")).empty();
  if (has_both) {
    problems.push_back(late("table.blacklist", "table.whitelist and table.blacklist are exclusive.",
                            "one of table.whitelist and table.blacklist"));
  }
  const bool has_query = !setting_in(config, "query").empty();
  for (const std::string list : {"table.whitelist", "table.blacklist"}) {
    if (has_query && !split_list(setting_in(config, list)).empty())
      problems.push_back(late(list, std::string(query_beside_tables), "one of query and " + list));
  }
  if (has_query && mode.ends_with("incrementing") &&
      setting_in(config, "incrementing.column.name").empty())
    problems.push_back(
        late("query", std::string(no_table_to_ask), "incrementing.column.name beside it"));
  const bool is_validated =
      !has_query && lower_case(setting_in(config, "validate.non.null")) != "false";
  const bool has_column = !split_list(setting_in(config, "timestamp.column.name")).empty();
  if (mode.starts_with("timestamp") && is_validated && !has_column) {
    problems.push_back(late("timestamp.column.name",
                            "Cannot make incremental queries using timestamp columns [] because "
                            "all of these columns nullable.",
                            "a column that is NOT NULL"));
  }
  check_driver_parameters(config, problems);
  check_dialect(config, problems);
  return problems;
}

std::vector<ConfigProblem> jdbc_sink_problems(const Properties& config) {
  std::vector<ConfigProblem> problems;
  const std::string pk_mode = lower_case(setting_in(config, "pk.mode"));
  if (lower_case(setting_in(config, "delete.enabled")) == "true" && pk_mode != "record_key") {
    const std::string message = "Deletes are only supported for pk.mode record_key";
    problems.push_back({"pk.mode", message, "record_key"});
    problems.push_back({"delete.enabled", message, "false, or pk.mode record_key"});
  }
  const bool has_no_key = pk_mode.empty() || pk_mode == "none";
  if (lower_case(setting_in(config, "insert.mode")) == "upsert" && has_no_key) {
    problems.push_back(late("pk.mode",
                            "Write in UPSERT mode requires key field names to be known, check the "
                            "primary key configuration",
                            "kafka, record_key or record_value"));
  }
  const auto fields = split_list(setting_in(config, "pk.fields"));
  if (pk_mode == "kafka" && !fields.empty() && fields.size() != 3) {
    problems.push_back(late("pk.fields",
                            format("PK mode is KAFKA so there should either be no field names "
                                   "defined or exactly 3, defined fields are: {}",
                                   list_text(fields)),
                            "no or three names"));
  }
  check_driver_parameters(config, problems);
  check_dialect(config, problems);
  return problems;
}

std::optional<Error> jdbc_source_refusal(const std::vector<ConfigProblem>& problems) {
  const ConfigDefinition own = jdbc_source_definition();
  for (const ConfigProblem& problem : problems) {
    // That the mode is missing is said by those who ask for it, not thrown.
    const bool is_thrown = own.find(problem.key) != nullptr && problem.message != no_mode;
    if (is_thrown && !problem.is_late && !problem.is_limit)
      return Error{ErrorCode::internal, problem.message};
  }
  return std::nullopt;
}

std::vector<IdleSetting> jdbc_source_idle_settings(const Properties& config) {
  auto idle = idle_parameters(config);
  const bool has_schemas = engine_of_url(setting_in(config, "connection.url")).has_schemas;
  const std::string pattern = has_schemas ? "catalog.pattern" : "schema.pattern";
  if (config.contains(pattern))
    idle.push_back({pattern, pattern,
                    has_schemas ? "the driver sees only the database of the URL"
                                : "the driver looks at catalogs, not at schemas"});
  return idle;
}

std::vector<IdleSetting> jdbc_sink_idle_settings(const Properties& config) {
  auto idle = idle_parameters(config);
  const std::string trim = "trim.sensitive.log";
  if (config.contains(trim)) idle.push_back({trim, trim, "there is no log"});
  return idle;
}

std::optional<ConfigProblem> unreachable_database(const Properties& config,
                                                  const Resolver& resolve) {
  const auto url = config.find("connection.url");
  if (url == config.end()) return std::nullopt;
  const auto read = parse_jdbc_url(url->second, driver_properties(config));
  if (!read.ok()) {
    return ConfigProblem{
        "connection.url", read.error().message,
        lower_case(url->second).find("postgres") != std::string::npos
            ? "jdbc:postgresql://host:port/database"
            : "jdbc:mysql://host:port/database or jdbc:mariadb://host:port/database"};
  }
  if (resolve == nullptr) return std::nullopt;
  const auto address = resolve(read->host_and_port());
  if (address.ok()) return std::nullopt;
  return ConfigProblem{"connection.url", address.error().message,
                       "a host and port of the simulated world"};
}

}  // namespace logquake::connect
