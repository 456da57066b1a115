#include "app/init/database.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "harness/document/patterns.h"
#include "models/cluster.h"
#include "models/database/execution/script.h"
#include "models/database/server/server.h"
#include "models/database/values/engine_kind.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/suggestion.h"

namespace logquake::scenario::init {
namespace {

using config::has_match;

constexpr std::string_view create_table =
    R"((?i)CREATE\s+TABLE\s+(?:IF\s+NOT\s+EXISTS\s+)?(?:\S+\.)?`?)";

/// The CREATE TABLE statements for `table` and the tables that it refers to, parents first.
std::string definitions_in(const std::string& text, const std::string& table,
                           std::vector<std::string>& taken) {
  constexpr std::size_t most_tables = 8;
  std::string sql;
  for (const auto& match : config::all_matches(
           text, format(R"({}(\w+)`?\s*(\((?:'[^'\n]*'|[^()]|(?2))*+\)))", create_table))) {
    const auto& name = table.empty() ? match.groups[1] : table;
    if (lower_case(name) != lower_case(match.groups[1]) || std::ranges::count(taken, name) > 0 ||
        taken.size() == most_tables)
      continue;
    taken.push_back(name);
    for (const auto& parent :
         config::all_matches(match.groups[2], R"((?i)REFERENCES\s+(?:\S+\.)?`?(\w+))"))
      sql += definitions_in(text, parent.groups[1], taken);
    sql += format("CREATE TABLE IF NOT EXISTS `{}` {};\n", name, match.groups[2]);
  }
  return sql;
}

class DraftedMySql : public DraftedServer {
 public:
  /// `compose` is the file that has the site's service, or empty.
  DraftedMySql(const Project& project, Draft& draft, const ServerSite& site,
               const std::string& database, std::string compose, bool runs_scripts);

  bool find_table(const std::string& database, const std::string& table,
                  bool needs_database_name) override;
  void invent_table(const std::string& database, const std::string& table,
                    const std::string& columns) override;
  void create_database(const std::string& database) override;
  void prepare_capture(const connect::CdcSettings& /*capture*/) override { needs_binlog_ = true; }
  void finish() override;
  std::vector<std::string> databases() const override { return engine_->databases(); }
  std::vector<std::string> tables_of(const std::string& database) const override {
    return engine_->tables_of(database);
  }
  Result<std::vector<std::string>> changes(const std::string& database, const std::string& table,
                                           WantedChanges wanted) override {
    return row_changes(*engine_, database, table, wanted);
  }

 private:
  /// Keeps the parts if the script still runs with them and `is_enough` holds. Returns the error.
  std::string try_parts(
      const std::vector<std::string>& parts,
      const std::function<bool()>& is_enough = [] { return true; });
  std::vector<std::string> in_database(const std::string& database, std::string part) const;

  const Project& project_;
  Draft& draft_;
  ServerSite site_;
  std::string database_;
  std::string compose_;
  DraftTable table_;
  std::unique_ptr<database::Engine> engine_;
  bool needs_binlog_ = false;
};

DraftedMySql::DraftedMySql(const Project& project, Draft& draft, const ServerSite& site,
                           const std::string& database, std::string compose, bool runs_scripts)
    : project_(project),
      draft_(draft),
      site_(site),
      database_(database),
      compose_(std::move(compose)),
      table_{"[[database]]",
             {},
             {{"name", toml_text(database)}, {"server", toml_text(site.host)}},
             "sql"},
      engine_(empty_engine()) {
  const auto& host = site.host;
  table_.part = "server " + host;
  try_parts({});
  if (compose_.empty()) return;
  draft.found(format("database: service {} in {}", host, compose_));
  if (!runs_scripts) return;
  if (const auto error = try_parts({compose_}); !error.empty())
    draft.skipped(format("the init scripts of service {}: {}", host, error));
}

std::string DraftedMySql::try_parts(const std::vector<std::string>& parts,
                                    const std::function<bool()>& is_enough) {
  auto longer = table_;
  longer.parts.insert(longer.parts.end(), parts.begin(), parts.end());
  const auto sql = draft_.text_of(longer);
  if (!sql) return sql.error().message;
  auto engine = empty_engine();
  if (const auto done = database::apply_initial(*engine, {{database_, sql->text}}); !done) {
    const auto at = config::location_in(*sql, sql->offset_of(done.error().line, 1));
    const auto message = done.error().message.substr(0, done.error().message.find(" near "));
    return at.file.empty() ? message : draft_.described({at.file, at.place, message});
  }
  std::swap(engine, engine_);
  if (is_enough()) {
    table_ = longer;
  } else {
    std::swap(engine, engine_);
  }
  return {};
}

std::vector<std::string> DraftedMySql::in_database(const std::string& database,
                                                   std::string part) const {
  if (engine_->databases() == std::vector{database}) return {std::move(part)};
  return {"USE " + database::quoted_name(database), std::move(part)};
}

void DraftedMySql::create_database(const std::string& database) {
  if (std::ranges::count(engine_->databases(), database) == 0)
    try_parts({"CREATE DATABASE " + database::quoted_name(database)});
}

bool DraftedMySql::find_table(const std::string& database, const std::string& table,
                              bool needs_database_name) {
  create_database(database);
  const auto exists = [&] {
    return table.empty() ? !engine_->tables_of(database).empty()
                         : engine_->find(database, table) != nullptr;
  };
  if (exists() || !has_match(table, R"(^[\w-]*$)")) return exists();
  const auto definition = format(R"({}{}\b)", create_table, table);
  auto files = project_.find("", definition);
  std::erase_if(files, [&](const auto* file) {
    return needs_database_name && file->text.text.find(database) == std::string::npos &&
           !has_match(file->name, "(?i)target|sink|dest");
  });
  prefer(files, [](const auto* file) { return file->name.ends_with(".sql"); });
  prefer(files, [](const auto* file) {
    return !has_match(file->name, "(?i)postgres|clickhouse|flink|hive|snowflake");
  });
  for (const auto* file : files) {
    if (has_match(file->text.text, "MergeTree") && file->name.ends_with(".sql"))
      continue;  // ClickHouse's copy
    if (file->name.ends_with(".sql")) {
      const auto migrations =
          config::captured(file->name, R"(^(.*/)(?:V\d[^/]*__[^/]*|[^/]*\.up\.sql)$)");
      const auto& source = migrations.empty() ? file->name : migrations;
      if (const auto error = try_parts(in_database(database, source), exists); !error.empty())
        draft_.skipped(error);
      if (exists()) {
        draft_.found("schema: " + source);
        return true;
      }
    }
    std::vector<std::string> taken;
    try_parts(in_database(database, definitions_in(file->text.text, table, taken) + "\n"), exists);
    if (exists()) {
      table_.guesses.push_back(format("the schema of {}: CREATE TABLE statements copied from {}",
                                      table.empty() ? database : database + "." + table,
                                      file->name));
      return true;
    }
  }
  return false;
}

void DraftedMySql::invent_table(const std::string& database, const std::string& table,
                                const std::string& columns) {
  const auto defined = tables_of(database);
  if (try_parts({format("CREATE TABLE {}.{} ({})", database::quoted_name(database),
                        database::quoted_name(table), columns)})
          .empty())
    guess_columns(database + "." + table, table, defined, table_);
}

void DraftedMySql::finish() {
  DraftTable options{table_.header, {}, table_.keys, "my_cnf"};
  if (!compose_.empty()) {
    options.parts = {compose_};
  } else if (const auto files = project_.find(R"(\.cnf$)", R"(\[(mysqld|mariadb))");
             !files.empty()) {
    options.parts = {files.front()->name};
  }
  while (true) {
    auto table = table_;
    auto parts = options.parts;
    const auto text = draft_.text_of(options);
    const bool lacks_binlog = !(text && server_settings_of({.my_cnf = text->text}).binlog);
    if (needs_binlog_ && lacks_binlog) {
      parts.insert(parts.end(), {"log_bin=binlog", "binlog_format=ROW"});
      table.guesses.emplace_back(
          "a binary log as in MySQL 8: Debezium needs one, and no file enables it");
    }
    const auto last_value = [&text](std::string_view name) {
      return config::captured(text ? text->text : "", format(R"((?ms).*^\s*{}\s*=\s*(\d+))",
                                                             config::replaced(name, "_", "[-_]")));
    };
    // MySQL 8 syncs its log by default, and MariaDB does not.
    if (needs_binlog_ && (lacks_binlog || !site_.is_proven) && last_value("sync_binlog") != "1")
      assume_durable(site_, {"sync_binlog", "1", "0"}, "my_cnf", parts, table);
    constexpr auto flush = "innodb_flush_log_at_trx_commit";
    if (!site_.is_proven && has_match(last_value(flush), "[02]"))
      assume_durable(site_, {flush, "1", last_value(flush)}, "my_cnf", parts, table);
    if (!parts.empty()) table.keys.emplace_back("my_cnf", toml_list(parts));
    const auto error = draft_.add(table);
    if (!error.empty())
      draft_.skipped(format("{} {}: {}",
                            options.parts.empty() ? "database" : "the server options of database",
                            database_, error));
    if (error.empty() || options.parts.empty()) return;
    options.parts.clear();
  }
}

}  // namespace

void guess_columns(const std::string& label, const std::string& name,
                   const std::vector<std::string>& defined, DraftTable& server) {
  // After the first invented table, `defined` has names that are in no file.
  const bool is_first = server.guessed.insert(Guessed::columns).second;
  const auto meant = is_first ? nearest(name, defined) : std::nullopt;
  server.guesses.push_back(format("the columns of {}: no file has a usable CREATE TABLE{}", label,
                                  meant ? format("; did you mean \"{}\"?", *meant) : ""));
}

void assume_durable(const ServerSite& site, const DurabilitySetting& setting, std::string_view key,
                    std::vector<std::string>& lines, DraftTable& table) {
  lines.push_back(format("{}={}", setting.name, setting.safe));
  table.alternatives.push_back({format("{}/{}", key, setting.name),
                                {setting.unsafe},
                                format("{}: {} of this server is not known; {} is assumed",
                                       site.named_at, setting.name, setting.safe)});
}

std::unique_ptr<DraftedServer> draft_mysql(const Project& project, Draft& draft,
                                           const ServerSite& site, const std::string& database,
                                           bool runs_scripts) {
  return std::make_unique<DraftedMySql>(
      project, draft, site, database,
      site.deployment == nullptr ? "" : site.deployment->parts.front(), runs_scripts);
}

std::unique_ptr<DraftedServer> draft_server(const database::EngineKind& engine,
                                            const Project& project, Draft& draft,
                                            const ServerSite& site, const std::string& database,
                                            bool runs_scripts) {
  return &engine == &database::postgres_engine
             ? draft_postgres(project, draft, site, database)
             : draft_mysql(project, draft, site, database, runs_scripts);
}

}  // namespace logquake::scenario::init
