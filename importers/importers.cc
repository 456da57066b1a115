#include "importers/importers.h"

#include <algorithm>

#include "harness/document/patterns.h"
#include "importers/client_names.h"
#include "importers/code/code_settings.h"
#include "importers/code/spring.h"
#include "importers/damage.h"
#include "importers/deployment/kafka_images.h"
#include "importers/deployment/mysql_image.h"
#include "importers/deployment/postgres_image.h"
#include "importers/deployment/service_roles.h"
#include "importers/deployment/strimzi.h"
#include "importers/import_site.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/suggestion.h"
#include "sim/base/text.h"

namespace logquake::scenario::config {
namespace {

/// Source code, an application's own configuration, or lines with a library's names.
Settings library_settings(const ConfigFile& file, const std::string& role, const ImportSite& site) {
  if (file.format == ConfigFile::Format::source) {
    auto found = settings_in_code(site.symbols->add_code(file.text, ""), role, *site.symbols,
                                  text_under(site.table, "library"));
    for (const auto& each : found.unread.all) {
      each.at.notice(site.problems, each.doubt);
      site.problems.leave_out(
          format("{}:{}: {}", base_name(each.at.file), each.at.place.line, each.doubt));
    }
    // A configuration file in the same list stands for the map that the code loads.
    if (std::ranges::none_of(site.table.find("properties")->elements(), [](const Value& each) {
          return has_match(each.text(), R"(\.(ya?ml|json|toml|properties)$)");
        }))
      found.settings.merge(found.hidden);
    return found.settings;
  }
  if (has_match(file.at.file, R"(\.(ya?ml|json|toml)$|application[^/]*$)"))
    return settings_in_keys(keys_of(file.text, site.problems), role, *site.symbols);
  Settings settings;
  for (const auto& each : parse_settings(file.text).all)
    settings.set(each.name.starts_with('-') ? each : as_client_setting(each, role).value_or(each));
  return settings;
}

/// Spring's listener container switches auto-commit off and commits after each poll.
void apply_listener(const Settings& application, Settings& consumer, const ConfigFile& file,
                    const ImportSite& site) {
  const auto listener = [&](const std::string& name) {
    return spring_value(application, "spring.kafka.listener." + name);
  };
  const bool has_library = site.table.find("library") != nullptr;
  if (!has_library) {
    consumer.set_default({"auto.offset.reset", "latest", file.at});
    consumer.set_default({"enable.auto.commit", "false", file.at});
  }
  // As @KafkaListener(groupId = ...) does.
  if (const auto group = text_under(site.table, "group"); !group.empty()) {
    fill_in(site, "group", consumer.value("group.id"));
    consumer.erase("group.id");
  }
  const auto mode = replaced(upper_case(listener("ack-mode")), "-", "_");
  if (site.path.starts_with("service")) {
    fill_in(site, "concurrency", listener("concurrency"));
    fill_in(site, "ack_mode", mode);
    fill_in(site, "ack_count", listener("ack-count"));
    if (const auto time = listener("ack-time"); !time.empty())
      fill_in(site, "ack_time", without_unit(time) + "ms");
    return;
  }
  fill_in(site, "members", listener("concurrency"));
  if (!has_library && boolean_value(consumer.value("enable.auto.commit")) == false &&
      site.table.find("commits_after_each_poll") == nullptr)
    site.table.set("commits_after_each_poll", Value::of_boolean(true));
  if (!mode.empty() && mode != "BATCH")
    file.at.leave_out(site.problems, format("{}: not read: ack-mode {}; this workload commits as "
                                            "BATCH does, and a [[service.listener]] has all modes",
                                            site.path, mode));
}

PlacedText import_postgres(const ComposeService& service, const ImportSite& site) {
  if (site.path.starts_with("database")) {
    const PostgresImage image(service);
    fill_in(site, "engine", "postgres");
    if (site.table.find("user") == nullptr && image.user != "postgres")
      site.table.set("user", Value::of_text(image.user));
    if (image.has_decoderbufs && site.table.find("decoderbufs") == nullptr)
      site.table.set("decoderbufs", Value::of_boolean(true));
    const int version = std::clamp(image.version, 10, 18);
    if (image.version != 0) fill_in(site, "version", std::to_string(version));
    if (image.version != 0 && version != image.version)
      service.at.leave_out(site.problems, format("service {}: PostgreSQL {} is simulated as {}",
                                                 service.name, image.version, version));
  }
  return site.path.ends_with(".sql")
             ? postgres_scripts_of(service, text_under(site.table, "name"), site.problems)
             : postgresql_conf_of(service, site.problems);
}

/// By the key, the table's `engine`, or the service that it names.
Role database_role(const ConfigFile& file, const ImportSite& site) {
  if (!site.path.ends_with(".sql"))
    return site.path.ends_with("my_cnf") ? Role::mysql : Role::postgres;
  if (const auto engine = text_under(site.table, "engine"); !engine.empty())
    return engine.starts_with("postgres") ? Role::postgres : Role::mysql;
  for (const auto& service : with_role(file.services, Role::postgres)) {
    if (std::ranges::count(service.hosts, text_under(site.table, "server")) > 0)
      return Role::postgres;
  }
  return with_role(file.services, Role::mysql).empty() ? Role::postgres : Role::mysql;
}

}  // namespace

Settings import_worker(const ConfigFile& file, const ImportSite& site) {
  if (const auto resources = resources_of(file.documents, "KafkaConnect"); resources.size() == 1) {
    const auto& replicas = resources.front()["spec"]["replicas"];
    fill_in(site, "workers", replicas.is_null() ? "3" : replicas.text);
    return strimzi_worker_settings(resources.front(), site.problems);
  }
  const auto workers = with_role(file.services, Role::worker);
  if (workers.empty() && file.format == ConfigFile::Format::compose) {
    file.at.notice(
        site.problems,
        format("{}: no service is a Connect worker; the default settings are used", site.path));
    return {};
  }
  if (workers.empty())
    return refuse(file, site, "a worker's .properties, a compose file or one Strimzi KafkaConnect");
  compare_count(workers, site, "workers", 1);
  // 2.7 is the default.
  fill_in(site, "debezium",
          captured(workers.front().image, R"(debezium/connect:(?!2\.7)(\d+(?:\.\d+){1,2}))"));
  if (has_match(workers.front().command.value, "connect-standalone") &&
      site.table.find("standalone") == nullptr)
    site.table.set("standalone", Value::of_boolean(true));
  const auto shared = worker_settings_of(workers.front(), site.problems);
  for (std::size_t at = 1; at < workers.size(); ++at) {
    list_names(format("service {}: not read, because all workers get the values of {}",
                      workers[at].name, workers.front().name),
               differing(shared, quietly(worker_settings_of, workers[at], site.problems)),
               site.problems);
  }
  return shared;
}

Settings import_connector(const ConfigFile& file, const ImportSite& site) {
  const auto connectors = file.connectors(site.problems);
  if (connectors.empty())
    return refuse(file, site, "a connector's JSON, its .properties or a Strimzi KafkaConnector");
  if (connectors.size() == 1) return connectors.front();
  const auto name = text_under(site.table, "name");
  if (name.empty() && file.format == ConfigFile::Format::kubernetes) {
    for (std::size_t at = 1; at < connectors.size(); ++at) {
      Value table;
      table.set("name", Value::of_text(connectors[at].value("name")));
      table.set("json", text_value(as_properties(connectors[at])));
      site.additions.push_back({"connector", table});
    }
    return connectors.front();
  }
  std::vector<std::string> names;
  for (const auto& connector : connectors) {
    if (names.emplace_back(connector.value("name")) == name) return connector;
  }
  file.at.fail(
      site.problems,
      format(
          "{}: the file has several connectors; expected a [[connector]] whose `name` is one of {}",
          site.path, quoted_list(names)));
  return {};
}

Settings import_client(const ConfigFile& file, const ImportSite& site) {
  const bool consumes =
      text_under(site.table, "type") == "consume" || has_match(site.path, "listener");
  const std::string role = consumes                           ? "consumer"
                           : site.path.starts_with("streams") ? "streams"
                                                              : "producer";
  const auto library = text_under(site.table, "library");
  if (file.format == ConfigFile::Format::source ||
      (file.format != ConfigFile::Format::spring && !library.empty()))
    return library_settings(file, role, site);
  if (file.format != ConfigFile::Format::spring)
    return refuse(file, site,
                  "a client's .properties, or Spring's application.yml with spring.kafka");

  const auto known_problems = site.problems.size();
  const auto application = read_spring(file.text, site.problems, site.symbols->environment);
  if (site.problems.size() > known_problems) return {};
  if (library.starts_with("spring-cloud") ||
      (role == "streams" &&
       std::ranges::any_of(application.all,
                           [](const Setting& each) {
                             return each.name.starts_with("spring.cloud.stream.kafka.streams.");
                           }) &&
       spring_value(application, "spring.kafka.streams.application-id").empty()))
    return settings_in_keys(application, role, *site.symbols);
  if (library.empty() && std::ranges::none_of(application.all, [](const Setting& each) {
        return each.name.starts_with("spring.kafka.");
      }))
    file.at.fail(
        site.problems,
        format("{}: expected settings under spring.kafka in an active Spring profile, found none",
               site.path));
  auto settings = spring_client_settings(application, role, site.problems);
  if (consumes) apply_listener(application, settings, file, site);
  return settings;
}

PlacedText import_database(const ConfigFile& file, const ImportSite& site) {
  const auto host = text_under(site.table, "server");
  const auto role = database_role(file, site);
  const auto servers = with_role(file.services, role);
  for (const auto& other :
       with_role(file.services, role == Role::mysql ? Role::postgres : Role::mysql)) {
    if (!servers.empty() && std::ranges::count(other.hosts, host) == 0) continue;
    other.at.fail(site.problems,
                  format("{}: service {} is {}", site.path, other.name,
                         role == Role::mysql
                             ? "PostgreSQL; expected engine = \"postgres\" and postgresql_conf"
                             : "MySQL or MariaDB; expected my_cnf, and no engine"));
    return {};
  }
  if ((servers.empty() || !host.empty()) &&
      refuses_other_system(file, site, false, servers.empty() ? "" : host))
    return {};
  std::vector<std::string> names;
  for (const auto& server : servers) {
    if (servers.size() == 1 || std::ranges::count(server.hosts, host) > 0)
      return role == Role::postgres
                 ? import_postgres(server, site)
                 : (site.path.ends_with(".sql") ? initial_sql_of : option_file_of)(server,
                                                                                   site.problems);
    names.push_back(server.name);
  }
  if (servers.empty()) {
    refuse(file, site, "the database's own file, or a compose file that has a database server");
  } else {
    file.at.fail(
        site.problems,
        format("{}: the file has several database servers; expected `server` to be one of {}",
               site.path, quoted_list(names)));
  }
  return {};
}

}  // namespace logquake::scenario::config
