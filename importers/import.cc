#include "importers/import.h"

#include <algorithm>
#include <utility>

#include "harness/document/patterns.h"
#include "importers/code/definitions.h"
#include "importers/config_server.h"
#include "importers/damage.h"
#include "importers/deployment/service_roles.h"
#include "importers/doubts.h"
#include "importers/importers.h"
#include "importers/observed_clients.h"
#include "importers/program_environment.h"
#include "importers/variables.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario::config {
namespace {

using Format = ConfigFile::Format;

/// Flyway's order: V2__b.sql comes before V10__a.sql, and repeatable migrations last.
std::string migration_order(const std::string& path) {
  std::string key = base_name(path).starts_with("R__") ? "1" : "0";
  for (const auto& part : all_matches(replaced(base_name(path), "__", " "), R"((\d+)|\D+)"))
    key += part.groups[1].empty() ? part.groups[0] : format("{:0>20}", part.groups[1]);
  return key;
}

/// dbmate, goose and sql-migrate keep a migration and its rollback in one file.
void drop_down_migration(std::string& sql) {
  const auto marks = all_matches(sql, R"((?im)^-- ?(migrate:|\+goose |\+migrate )down\b)");
  if (!marks.empty()) sql.resize(marks.front().begin);
}

/// An element of a list is a file, a folder of SQL files, or the text itself.
void add_part(const Value& element, std::vector<ConfigFile>& parts, const ImportSite& site) {
  const Location at{{}, element.place};
  if (!element.is(Value::Kind::text))
    return at.fail(site.problems, format("{}: expected strings or file names, found {}", site.path,
                                         found_phrase(element)));
  const auto path = path_beside(site.problems.file(), element.text());
  if (!is_file(path) && !is_folder(path) && has_match(element.text(), R"([\s=;]|^-)")) {
    parts.emplace_back(placed(element), site.problems);
    return;
  }
  if (const auto function = captured(path, R"(\.\w+#(\w+)$)");
      !function.empty() && !is_file(path)) {
    const auto text = load_file(path.substr(0, path.rfind('#')), at, site.problems);
    const auto part = text ? only_function(*text, function) : std::nullopt;
    if (part)
      parts.emplace_back(*part, site.problems);
    else if (text)
      at.fail(site.problems,
              format("{}: expected a function {} in that file", site.path, function));
    return;
  }
  std::vector files{path};
  if (is_folder(path) && site.path.ends_with(".sql")) {
    files = files_in(path);
    std::erase_if(files, [](const auto& file) {
      return !has_match(base_name(file), R"(^(?!U\d.*__).*(?<!\.down)\.sql$)");
    });
    std::ranges::stable_sort(files, {}, migration_order);
    if (files.empty())
      at.fail(site.problems, format("{}: expected .sql files in {}", site.path, path));
  }
  for (const auto& file : files) {
    auto text = load_file(file, at, site.problems);
    if (text && file.ends_with(".sql")) drop_down_migration(text->text);
    if (text)
      parts.emplace_back(std::move(*text), site.problems, site.symbols->environment, site.compose);
  }
}

/// An element is a file, "compose.yml#service" for that service's environment, or NAME=value.
void read_variables(const ImportSite& site) {
  const auto* list = site.table.find("variables");
  if (list == nullptr) return;
  auto& symbols = *site.symbols;
  std::vector<PlacedText> files;
  for (const auto& element : list->is(Value::Kind::list) ? list->elements() : std::vector{*list}) {
    const Location at{{}, element.place};
    const auto& name = element.text();
    const auto service = captured(name, "#([^/]+)$");
    if (name.empty())
      return at.fail(site.problems, "variables: expected names of files, or NAME=value");
    if (has_match(name, R"(^[\w.-]+=)")) {
      symbols.environment.merge(parse_settings(placed(element)));
      symbols.add_keys(parse_settings(placed(element)), name, "", 3);
      continue;
    }
    const auto text = load_file(
        path_beside(site.problems.file(), service.empty() ? name : name.substr(0, name.rfind('#'))),
        at, site.problems);
    if (!text) continue;
    if (service.empty()) {
      if (!is_source_file(name) && has_match(base_name(name), R"(\benv\b)"))
        symbols.environment.merge(parse_env_file(*text, symbols.environment));
      files.push_back(*text);
      continue;
    }
    const auto services = ConfigFile(*text, site.problems, {}, site.compose).services;
    const auto found = std::ranges::find(services, service, &ComposeService::name);
    if (found == services.end())
      return at.fail(site.problems,
                     format("variables: expected a compose service \"{}\"", service));
    symbols.environment.merge(found->environment);
    symbols.add_keys(found->environment, name, found->folder, 3);
    symbols.add_options(found->command, name);
  }
  for (const auto& file : files) symbols.add_file(file, "");
}

/// Whether a text is no list of Kafka's settings, although it has no format of its own.
bool needs_importer(const ConfigFile& part, const ImportSite& site) {
  return site.table.find("library") != nullptr ||
         (site.path == "cluster.properties" && is_of_development(site) && !part.at.file.empty()) ||
         (site.path.starts_with("topic") && has_match(part.text.text, R"((?m)^[^#\n]*--create)"));
}

/// Addresses and credentials decide nothing in a run, so they may stay unresolved.
void require_values(Settings& settings, const ImportSite& site) {
  Settings unread;
  for (const auto& setting : settings.all) {
    if (setting.unresolved.empty() ||
        has_match(setting.name, R"(^(database|connection)\.(user(name)?|password)$)"))
      continue;
    if (has_match(
            setting.name,
            R"(listeners|^clientPort$|^(advertised|rest|ssl|sasl)\.|^(bootstrap\.servers|zookeeper\.connect|(broker|node|client)\.id|controller\.quorum\.voters|plugin\.path)$)")) {
      unread.set(setting);
    } else {
      setting.at.fail(
          site.problems,
          format("{}: {} depends on {}, which no file defines (the environment is not read); give "
                 "it a default, or write [\"FILE\", \"{}=VALUE\"] in the scenario",
                 site.path, setting.name, setting.unresolved, setting.name),
          {ProblemCause::Kind::unusable_setting, setting.name});
    }
  }
  for (const auto& setting : unread.all) settings.erase(setting.name);
  list_names(site.path + ": not read, because a variable has no value", unread, site.problems);
}

class DocumentImport {
 public:
  DocumentImport(Value& document, const ComposeCommand& compose, Problems& problems)
      : document_(document), compose_(compose), problems_(problems) {}

  void run() {
    read_observed();
    settings("cluster", "properties", import_cluster);
    settings("cluster", "zoo_cfg", import_zookeeper);
    settings("zookeeper", "zoo_cfg", import_zookeeper);
    settings("broker", "properties", import_broker);
    settings("topic", "properties", import_topic);
    settings("connect", "properties", import_worker);
    settings("connector", "json", import_connector);
    for (const auto* table : {"workload", "service", "service.listener", "streams"})
      settings(table, "properties", import_client);
    infer_server_options();
    for (const auto* table : {"database", "replica"}) script(table, "postgresql_conf", "\n");
    script("database", "sql", "\n;\n");
    script("database", "my_cnf", "\n[mysqld]\n");
    script("replica", "my_cnf", "\n[mysqld]\n");
    std::vector<ImportSite> with_variables;
    for (const auto* table :
         {"cluster", "connect", "topic", "workload", "streams", "database", "replica"})
      collect(document_, table, "", "variables", with_variables);
    for (const auto& site : with_variables) site.table.remove("variables");
    std::vector<ImportSite> with_alternatives;
    for (const auto* table :
         {"cluster", "connect", "connector", "topic", "workload", "streams", "database", "replica"})
      collect(document_, table, "", "alternatives", with_alternatives);
    for (const auto& site : with_alternatives) doubts_.take_alternatives(site);
    doubts_.add_to_covers(document_);
    std::vector<ImportSite> marked;
    for (const auto* table : {"cluster", "topic"})
      collect(document_, table, "", "development", marked);
    for (const auto& site : marked) {
      if (const auto* mark = site.table.find("development"); !mark->is(Value::Kind::boolean))
        problems_.add(mark->place, site.path + ": expected true or false");
      site.table.remove("development");
    }
    for (auto& addition : additions_) add_table(addition);
  }

 private:
  using Importer = Settings (*)(const ConfigFile&, const ImportSite&);

  void read_observed() {
    const auto* name = document_.find("observed");
    if (name == nullptr) return;
    if (!name->is(Value::Kind::text)) problems_.add(name->place, "observed: expected a file name");
    observed_ = read_observed_clients(path_beside(problems_.file(), name->text()), problems_);
    document_.remove("observed");
    const auto* workloads = document_.find("workload");
    for (const auto& client : observed_) {
      if (workloads == nullptr ||
          std::ranges::none_of(workloads->elements(),
                               [&](const Value& each) { return simulates(each, client); }))
        client.at.leave_out(problems_,
                            format("{}, which `logquake test` saw: a new `logquake init` adds it",
                                   client.group.empty() ? "a producer of " + *client.topics.begin()
                                                        : "group " + client.group));
    }
  }

  std::int64_t brokers() const {
    const auto* cluster = document_.find("cluster");
    const auto* count = cluster == nullptr ? nullptr : cluster->find("brokers");
    return count == nullptr ? 3 : count->integer();
  }

  void collect(Value& value, std::string_view rest, const std::string& path, const std::string& key,
               std::vector<ImportSite>& sites) {
    for (std::size_t at = 0; at < value.elements().size(); ++at)
      collect(value.elements()[at], rest, format("{}{}.", path, at), key, sites);
    const auto name = rest.substr(0, rest.find('.'));
    if (name.empty()) {
      if (value.find(key) != nullptr)
        sites.push_back({.table = value,
                         .path = path + key,
                         .additions = additions_,
                         .problems = problems_,
                         .compose = compose_});
    } else if (auto* inner = value.find(name)) {
      collect(*inner, rest.substr(std::min(name.size() + 1, rest.size())),
              format("{}{}.", path, name), key, sites);
    }
  }

  /// Calls `convert` for each value under `key` that is not already what its program reads.
  template <class Convert>
  void rewrite(std::string_view tables, const std::string& key, Convert convert) {
    std::vector<ImportSite> sites;
    collect(document_, tables, "", key, sites);
    for (const auto& site : sites) {
      const auto written = *site.table.find(key);
      const auto known_problems = problems_.size();
      read_variables(site);
      std::vector<ConfigFile> parts;
      if (written.is(Value::Kind::list)) {
        for (const auto& element : written.elements()) add_part(element, parts, site);
      } else if (written.is(Value::Kind::text) && is_as_written(written)) {
        report_damage(placed(written), problems_);
        parts.emplace_back(placed(written), problems_, site.symbols->environment, compose_);
      } else {
        continue;
      }
      while (parts.size() > 1 && has_match(site.path, R"(^(cluster|connect)\.)") &&
             parts[0].overlay(parts[1], site.symbols->environment, problems_))
        parts.erase(parts.begin() + 1);
      for (const auto& part : parts) {
        if (with_role(part.services, Role::mysql).size() == 1) compose_with_mysql_ = part.text;
      }
      PlacedText text;
      if (written.is(Value::Kind::text) && is_native(parts.front(), key) &&
          !needs_importer(parts.front(), site)) {
        text = parts.front().text;
      } else if (problems_.size() == known_problems) {
        text = convert(parts, site);
      }
      // One error is enough: the readers skip a text that is missing.
      if (problems_.size() > known_problems)
        text = {{}, {}, std::make_shared<const TextSource>(TextSource{.is_missing = true})};
      site.table.set(key, text_value(text)).place = written.place;
    }
  }

  /// False for a file that is missing, and for the result of an earlier import, which starts nowhere.
  static bool is_as_written(const Value& text) {
    return text.text_source == nullptr ||
           (!text.text_source->is_missing && text.text_place != Place{});
  }

  static bool is_native(const ConfigFile& file, const std::string& key) {
    if (file.format != Format::native) return false;
    if (key != "json") return true;
    const auto& text = file.text.text;
    const auto objects = all_matches(text, R"re(["']connector\.class\\?["'])re").size();
    const bool is_one_request =
        has_match(
            text,
            R"(^(\s|[$%>]|#.*|//.*)*+(\{|/\*|(curl|echo|cat|printf|http|POST|PUT|sudo)\b))") &&
        !has_match(text, R"("raw"|\$\{?(env:)?[A-Z][A-Z0-9_]+\b)");
    if (has_match(file.at.file, R"(\.(sh|md)$)")) return false;
    return objects == 0 || (objects == 1 && is_one_request);
  }

  void settings(std::string_view tables, const std::string& key, Importer importer) {
    rewrite(tables, key, [&](const std::vector<ConfigFile>& parts, const ImportSite& site) {
      Settings all;
      Settings removed;
      // A later file may have the callers or constants of an earlier one.
      for (const auto& part : parts) {
        if (part.format == Format::source && importer == import_client)
          site.symbols->add_code(part.text, "");
      }
      for (const auto& part : parts) {
        const bool is_plain =
            part.format == Format::native && !needs_importer(part, site) &&
            !(key == "json" && (has_match(part.text.text, R"re(["']connector\.class)re") ||
                                has_match(part.at.file, R"(\.(sh|md)$)")));
        for (const auto& setting :
             (is_plain ? parse_settings(part.text) : importer(part, site)).all) {
          if (!setting.name.starts_with('-')) {
            all.set(setting);
          } else if (all.find(setting.name.substr(1)) != nullptr) {
            all.erase(setting.name.substr(1));
            removed.set_as(setting.name.substr(1), setting);
          } else {
            setting.at.notice(problems_, format("{}: {} removes nothing", site.path, setting.name));
          }
        }
      }
      list_names(site.path + ": left out by the scenario", removed, problems_);
      if (tables == "workload") apply_observed(observed_, site.table, all);
      doubts_.settle(all, site, brokers());
      require_values(all, site);
      // An empty line for each file, so that `advise` can add a setting to one that has none yet.
      TextAssembly text;
      for (const auto& part : parts) {
        if (!part.at.file.empty() && (site.table.find("library") != nullptr ||
                                      (key != "json" && part.format == Format::source)))
          text.add("\n", part.at);
      }
      if (text.text().text.empty()) return as_properties(all);
      text.add(as_properties(all));
      return text.text();
    });
  }

  void script(std::string_view tables, const std::string& key, std::string_view separator) {
    rewrite(tables, key, [&](const std::vector<ConfigFile>& parts, const ImportSite& site) {
      TextAssembly text;
      for (const auto& part : parts) {
        if (&part != &parts.front()) text.add(separator, part.at);
        text.add(part.format == Format::native ? part.text : import_database(part, site));
        for (const auto role : {Role::mysql, Role::postgres}) {
          for (const auto& server : with_role(part.services, role)) server.report_unset(problems_);
        }
      }
      return text.text();
    });
  }

  /// Debezium needs a binary log, and a project on mysql:8 has one without any option file.
  void infer_server_options() {
    auto* databases = document_.find("database");
    const auto* connectors = document_.find("connector");
    if (!compose_with_mysql_ || databases == nullptr || databases->elements().empty() ||
        connectors == nullptr)
      return;
    const auto has_options = [](const Value& table) {
      return !table.is(Value::Kind::table) || table.find("my_cnf") != nullptr ||
             table.find("postgresql_conf") != nullptr ||
             (table.find("engine") != nullptr && table.find("engine")->text() == "postgres");
    };
    if (std::ranges::any_of(databases->elements(), has_options) ||
        !has_match(canonical_text(*connectors), "(MySql|MariaDb)Connector"))
      return;
    auto& first = databases->elements().front();
    first.set("my_cnf", text_value(*compose_with_mysql_));
    problems_.inform(
        first.place,
        "database.0 has no my_cnf: it gets the options of the compose file's database service");
  }

  /// A table that the scenario has itself wins.
  void add_table(const AddedTable& addition) {
    if (document_.find(addition.list) == nullptr) document_.set(addition.list, Value::of_list({}));
    auto& tables = document_.find(addition.list)->elements();
    const auto& identity = addition.table.entries().front();
    const auto own = std::ranges::find_if(tables, [&](const Value& table) {
      const auto* value = table.find(identity.key);
      return value == nullptr ? addition.list == "broker" : *value == identity.value;
    });
    if (own == tables.end()) return tables.push_back(addition.table);
    for (const auto& entry : addition.table.entries()) {
      if (own->find(identity.key) != nullptr && own->find(entry.key) == nullptr) {
        own->set(entry.key, entry.value);
      } else if (own->find(entry.key) != nullptr && !(*own->find(entry.key) == entry.value)) {
        problems_.inform(own->place,
                         format("{} {}: `{}` replaces what the imported file sets", addition.list,
                                found_phrase(identity.value), entry.key));
      }
    }
  }

  Value& document_;
  const ComposeCommand& compose_;
  Problems& problems_;
  std::vector<AddedTable> additions_;
  Doubts doubts_;
  std::vector<ObservedClient> observed_;
  std::optional<PlacedText> compose_with_mysql_;
};

}  // namespace

void import_configuration(Value& document, Problems& problems) {
  const auto compose = compose_command_of(document, problems).beside(problems.file());
  document.remove("compose");
  if (!compose.files.empty() && !is_file(compose.files.front()))
    compose.at.fail(problems, format("compose: expected the file {}", compose.files.front()));
  DocumentImport(document, compose, problems).run();
  import_program_environments(document, compose, problems);
  import_config_servers(document, problems);
}

}  // namespace logquake::scenario::config
