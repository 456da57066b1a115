// A PostgreSQL server of a drafted scenario, with its standbys.
#include <algorithm>
#include <functional>

#include "app/init/database.h"
#include "app/init/postgres_rows.h"
#include "harness/document/patterns.h"
#include "importers/deployment/postgres_image.h"
#include "models/connect/cdc/cdc_settings.h"
#include "models/postgres/execution/script.h"
#include "models/postgres/server/trial.h"
#include "models/postgres/values/text_format.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::init {
namespace {

using config::has_match;
using postgres::quote_identifier;

constexpr std::string_view schema_statements =
    R"(CREATE\s+(?:SCHEMA|TYPE|DOMAIN|SEQUENCE|(?:UNLOGGED\s+)?TABLE|UNIQUE\s+INDEX|PUBLICATION)|ALTER\s+(?:TABLE|TYPE|PUBLICATION)|(?m:^)\s*SET\s+search_path)";

/// The statements that begin so, in SQL, a document or a program's string literals.
std::vector<std::string> statements_starting(const std::string& text, std::string_view start) {
  std::vector<std::string> statements;
  for (
      const auto& match : config::all_matches(
          text,
          format(
              R"re((?i)(?:--\s.*|(?s:/\*\s.*?\*/))(*SKIP)(*F)|(?:{})\b(?:--.*|"[\w -]+"|'(?!'')[^'\n]*'|[^;"'`\\])*+)re",
              start)))
    statements.push_back(match.groups[0]);
  return statements;
}

class DraftedPostgres : public DraftedServer {
 public:
  DraftedPostgres(const Project& project, Draft& draft, ServerSite site,
                  const std::string& database)
      : project_(project),
        draft_(draft),
        site_(std::move(site)),
        home_(site_.service == nullptr ? database : config::PostgresImage(*site_.service).database),
        table_{"[[database]]",
               {},
               {{"engine", toml_text("postgres")},
                {"name", toml_text(home_)},
                {"server", toml_text(site_.host)}},
               "sql"} {
    table_.part = "server " + site_.host;
    trial_ = std::move(started(table_)).value();
    if (site_.service == nullptr) return;
    table_.variables = site_.deployment->variables;
    draft.found(format("database: service {} in {}", site_.host, site_.deployment->name));
    if (const auto error = try_part(home_, site_.deployment->parts.front()); !error.empty())
      draft.skipped(format("the init scripts of service {}: {}", site_.host, error));
  }

  bool find_table(const std::string& database, const std::string& table,
                  bool needs_database_name) override {
    create_database(database);
    const auto wanted = postgres_table_named(database, table);
    // Debezium's include lists ignore case.
    const std::function<bool()> exists = [&] {
      return std::ranges::any_of(tables_of(database), [&](const std::string& each) {
        const auto found = postgres_table_named(database, each);
        return table.empty() ||
               (lower_case(found.schema) == lower_case(wanted.schema) &&
                (wanted.name.empty() || lower_case(found.name) == lower_case(wanted.name)));
      });
    };
    if (exists() || !has_match(table, R"(^[\w.-]*$)")) return exists();
    for (const auto* file : files_defining(wanted, needs_database_name)) {
      if (run_file(*file, wanted, exists)) return true;
      copy_statements(*file, wanted, schema_statements,
                      "the schema of " + (wanted.name.empty() ? database : wanted.label()), exists);
      if (exists()) return true;
    }
    create_schema(wanted);
    return false;
  }

  void invent_table(const std::string& database, const std::string& table,
                    const std::string& columns) override {
    const auto wanted = postgres_table_named(database, table);
    create_schema(wanted);
    std::vector<std::string> defined;
    for (const auto& each : tables_of(database)) {
      if (const auto found = postgres_table_named(database, each); found.schema == wanted.schema)
        defined.push_back(found.name);
    }
    if (try_part(database, format("CREATE TABLE {} ({})", postgres_table_sql(wanted), columns))
            .empty())
      guess_columns(wanted.label(), wanted.name, defined, table_);
  }

  void create_database(const std::string& database) override {
    if (database == "postgres") {
      uses_default_database_ = true;
    } else if (!contains(databases(), database)) {
      try_part(home_, "CREATE DATABASE " + quote_identifier(database));
    }
  }

  void prepare_capture(const connect::CdcSettings& capture) override {
    const auto& own = capture.postgres;
    is_captured_ = true;
    needs_decoderbufs_ |= own.plugin == "decoderbufs";
    if (const auto beat =
            config::captured(own.heartbeat_query, R"((?i)(?:INTO|UPDATE)\s+([\w.]+))");
        !beat.empty())
      find_table(own.database, beat, false);
    std::vector<std::string> captured;
    for (const auto& table : tables_of(own.database)) {
      if (!capture.captures(own.database, table)) continue;
      const auto name = postgres_table_named(own.database, table);
      captured.push_back(postgres_table_sql(name));
      find_manual_step(name,
                       R"(ALTER\s+TABLE\s+(?:ONLY\s+)?(?:\S+\.)?"?NAME"?\s+REPLICA\s+IDENTITY)",
                       "the replica identity of " + name.label(),
                       [&] { return definition_of(name)->replica_identity != 'd'; });
    }
    const auto is_published = [&] {
      return catalog().find<postgres::PublicationDefinition>(own.database, "", own.publication) !=
             nullptr;
    };
    find_manual_step(postgres_table_named(own.database, own.publication),
                     R"(CREATE\s+PUBLICATION\s+"?NAME)", "publication " + own.publication,
                     is_published);
    if (own.publication_mode != "disabled" || is_published()) return;
    try_part(own.database, format("CREATE PUBLICATION {} FOR TABLE {}",
                                  quote_identifier(own.publication), joined(captured)));
    table_.guesses.push_back(
        format("publication {} has the captured tables: no file creates it", own.publication));
  }

  void finish() override {
    std::vector<std::string> conf;
    if (site_.service != nullptr) {
      conf = {site_.deployment->parts.front()};
    } else if (const auto files = project_.find(R"(postgres[^/]*\.conf$)");
               !files.empty() && is_captured_) {
      conf = {files.front()->name};
    }
    if (needs_decoderbufs_ && site_.service == nullptr) {
      table_.keys.emplace_back("decoderbufs", "true");
      table_.guesses.push_back(
          format("{} has the plugin decoderbufs: a connector uses it", site_.host));
    }
    auto error = add_with(conf);
    if (!error.empty() && !conf.empty()) {
      draft_.skipped(format("the server options of {}: {}", site_.host, error));
      error = add_with({});
    }
    if (!error.empty()) return draft_.skipped(format("database {}: {}", home_, error));
    if (uses_default_database_ && home_ != "postgres")
      draft_.add({.header = "[[database]]",
                  .keys = {{"engine", toml_text("postgres")},
                           {"name", toml_text("postgres")},
                           {"server", toml_text(site_.host)}}});
    if (site_.service != nullptr) add_standbys();
  }

  std::vector<std::string> databases() const override {
    std::vector<std::string> names;
    for (const auto& each : catalog().all<postgres::DatabaseDefinition>()) {
      if (each->name != "postgres" || uses_default_database_ || each->name == home_)
        names.push_back(each->name);
    }
    return names;
  }

  std::vector<std::string> tables_of(const std::string& database) const override {
    std::vector<std::string> names;
    for (const auto& each : catalog().all<postgres::TableDefinition>(database)) {
      if (each->relkind == 'r')
        names.push_back(connect::CdcSettings::table_in(each->schema, each->name));
    }
    return names;
  }

  Result<std::vector<std::string>> changes(const std::string& database, const std::string& table,
                                           WantedChanges wanted) override {
    // A rollback does not rewind sequences, so each table starts from a fresh server.
    if (auto fresh = started(table_)) trial_ = std::move(fresh).value();
    const auto definition = definition_of(postgres_table_named(database, table));
    if (definition == nullptr) return Error{ErrorCode::not_found, "a later script drops the table"};
    return postgres_row_changes(trial_->engine(), *definition, wanted);
  }

 private:
  const postgres::Catalog& catalog() const { return trial_->engine().catalog(); }
  postgres::TablePointer definition_of(const postgres::CatalogObject& name) const {
    return catalog().find<postgres::TableDefinition>(name.database, name.schema, name.name);
  }

  Result<std::unique_ptr<postgres::Trial>> started(
      const DraftTable& table, const std::string& conf = "wal_level=logical") const {
    const auto sql = draft_.text_of(table);
    if (!sql) return sql.error();
    postgres::ServerSettings settings{.databases = {{home_, sql->text}}, .has_decoderbufs = true};
    if (site_.service != nullptr) settings.users = {{config::PostgresImage(*site_.service).user}};
    read_postgresql_conf(conf, settings);
    auto trial = std::make_unique<postgres::Trial>(settings);
    const auto done = trial->initialize();
    if (done || table.parts.empty()) return trial;
    const auto at = config::location_in(*sql, sql->offset_of(done.error().line, 1));
    const auto& message = done.error().message;
    return Error{ErrorCode::invalid_argument,
                 at.file.empty() ? message : draft_.described({at.file, at.place, message})};
  }

  /// Keeps the part if the script still runs with it and `is_enough` holds. Returns the error.
  std::string try_part(
      const std::string& database, const std::string& part,
      const std::function<bool()>& is_enough = [] { return true; },
      const std::string& prelude = {}) {
    auto longer = table_;
    // An earlier file may have changed the database or the search_path.
    if (database != home_ || longer.parts.size() > (site_.service == nullptr ? 0U : 1U))
      longer.parts.push_back(config::replaced(config::psql_connect(database), "\n", ""));
    if (!prelude.empty()) longer.parts.push_back(prelude);
    longer.parts.push_back(part);
    auto trial = started(longer);
    if (!trial) return trial.error().message;
    std::swap(*trial, trial_);
    if (is_enough()) {
      table_ = longer;
    } else {
      std::swap(*trial, trial_);
    }
    return {};
  }

  void create_schema(const postgres::CatalogObject& table) {
    const auto schemas = catalog().all<postgres::SchemaDefinition>(table.database);
    if (table.schema == "public" ||
        std::ranges::any_of(schemas, [&](const auto& each) { return each->name == table.schema; }))
      return;
    try_part(table.database, "CREATE SCHEMA " + quote_identifier(table.schema));
    table_.guesses.push_back(format("the schema {} exists in {}", table.schema, table.database));
  }

  /// Migration tools create their default schema, and put it on the search_path.
  static std::string schema_prelude(const postgres::CatalogObject& table) {
    if (table.schema == "public") return {};
    return format("CREATE SCHEMA IF NOT EXISTS {0}; SET search_path = {0}, public",
                  quote_identifier(table.schema));
  }

  std::vector<const ProjectFile*> files_defining(const postgres::CatalogObject& table,
                                                 bool needs_database_name) const {
    auto files = project_.find(
        "",
        format(R"((?i)CREATE\s+TABLE\s+(?:IF\s+NOT\s+EXISTS\s+)?(?:\S+\.)?"?{}\b)", table.name));
    std::erase_if(files, [&](const auto* file) {
      return (needs_database_name && !has_match(file->name, "(?i)target|sink|dest")) ||
             (table.name.empty() && table.schema != "public" && !file->name.ends_with(".sql") &&
              file->text.text.find(table.schema) == std::string::npos) ||
             (file->name.ends_with(".sql") &&
              has_match(file->text.text, R"((?i)ENGINE\s*=|'connector'\s*=)"));
    });
    // Services of one project often have tables of the same name.
    prefer(files, [&](const auto* file) {
      return site_.service == nullptr &&
             file->text.text.find(site_.host + "-") != std::string::npos;
    });
    for (const auto& name : {site_.host, table.database}) {
      const auto word =
          config::captured(name, "^(?:postgres|db|pg)?[-_]?([a-z]{4,}?)(?:s?_?db|[-_]|$)");
      prefer(files, [&](const auto* file) {
        return lower_case(file->name).find(word) != std::string::npos;
      });
    }
    prefer(files, [](const auto* file) {
      return file->name.ends_with(".sql") && !is_test_file(file->name);
    });
    prefer(files, [](const auto* file) {
      return !has_match(file->name, "(?i)mysql|mssql|oracle|clickhouse|flink|hive|snowflake|ksql");
    });
    return files;
  }

  /// Runs an SQL file as it is; a numbered one with its whole folder.
  bool run_file(const ProjectFile& file, const postgres::CatalogObject& wanted,
                const std::function<bool()>& exists) {
    if (!file.name.ends_with(".sql")) return false;
    // Prisma and Diesel have a folder for each migration.
    constexpr auto nested = R"(^(.*/)\d[^/]*/(?:migration|up)\.sql$)";
    if (const auto root = config::captured(file.name, nested); !root.empty()) {
      auto steps = project_.find(nested);
      std::ranges::sort(steps, {}, &ProjectFile::name);
      for (const auto* step : steps) {
        if (!step->name.starts_with(root) || contains(table_.parts, step->name)) continue;
        if (const auto error = try_part(wanted.database, step->name); !error.empty())
          draft_.skipped(error);
      }
      draft_.found("schema: " + root);
      return exists();
    }
    for (const auto& source :
         {config::captured(file.name, R"(^(.*/)(?:V?\d[^/]*|[^/]*\.up\.sql)$)"), file.name}) {
      if (source.empty()) continue;
      const auto error = try_part(wanted.database, source, exists);
      if (!exists() && wanted.schema != "public")
        try_part(wanted.database, source, exists, schema_prelude(wanted));
      if (exists()) {
        draft_.found("schema: " + source);
        return true;
      }
      if (!error.empty()) draft_.skipped(error);
    }
    return false;
  }

  /// Copies those statements of the file that begin with `start` and work.
  void copy_statements(const ProjectFile& file, const postgres::CatalogObject& wanted,
                       std::string_view start, const std::string& what,
                       const std::function<bool()>& is_enough) {
    const auto scratch = started(table_);
    if (!scratch) return;
    auto prelude = schema_prelude(wanted);
    // A file that names the schema needs no search_path.
    if (file.text.text.find(wanted.schema + ".") != std::string::npos)
      prelude = prelude.substr(0, prelude.find(';'));
    std::string session = prelude + ";\n";
    std::string sql;
    for (const auto& statement : statements_starting(file.text.text, start)) {
      if (run_script((*scratch)->engine(), session + statement, wanted.database, "postgres").error)
        continue;
      sql += statement + ";\n";
      if (has_match(statement, R"((?i)^\s*SET)")) session = statement + ";\n";
    }
    if (!sql.empty()) try_part(wanted.database, sql, is_enough, prelude);
    if (is_enough()) table_.guesses.push_back(format("{}: copied from {}", what, file.name));
  }

  /// For a statement that a README or a set-up script runs after the first start.
  void find_manual_step(const postgres::CatalogObject& object, std::string_view pattern,
                        const std::string& what, const std::function<bool()>& is_done) {
    if (is_done() || !has_match(object.name, R"(^[\w-]+$)")) return;
    const auto start = config::replaced(pattern, "NAME", object.name);
    for (const auto* file : project_.find("", "(?i)" + start)) {
      if (!is_done() && !is_test_file(file->name))
        copy_statements(*file, object, start, what, is_done);
    }
  }

  std::string add_with(std::vector<std::string> conf) {
    auto table = table_;
    DraftTable options{table.header, {}, table.keys, "postgresql_conf", conf};
    options.variables = table.variables;
    const auto text = draft_.text_of(options);
    const auto server = started(table, text ? text->text : "");
    if (is_captured_ &&
        !(server && (*server)->engine().settings().text("wal_level") == "logical")) {
      conf.emplace_back("wal_level=logical");
      table.guesses.emplace_back(
          "wal_level=logical: Debezium needs it, and the server's files do not set it");
    }
    for (const auto* name : {"fsync", "synchronous_commit"}) {
      if (!site_.is_proven && server && (*server)->engine().settings().text(name) == "off")
        assume_durable(site_, {name, "on", "off"}, "postgresql_conf", conf, table);
    }
    if (!conf.empty()) table.keys.emplace_back("postgresql_conf", toml_list(conf));
    return draft_.add(table);
  }

  void add_standbys() {
    for (const auto& each : with_role(site_.deployment->file.services, config::Role::postgres)) {
      if (!contains(site_.service->hosts, config::PostgresImage(each).primary)) continue;
      const auto error =
          draft_.add({.header = "[[replica]]",
                      .keys = {{"of", toml_text(site_.host)}, {"server", toml_text(each.name)}},
                      .text_key = "postgresql_conf",
                      .parts = {site_.deployment->parts.front()},
                      .variables = table_.variables});
      if (error.empty()) {
        draft_.found(format("standby: service {} in {}", each.name, site_.deployment->name));
      } else {
        draft_.skipped(format("standby {}: {}", each.name, error));
      }
    }
  }

  const Project& project_;
  Draft& draft_;
  ServerSite site_;
  std::string home_;  // the database in which the scripts start
  DraftTable table_;
  std::unique_ptr<postgres::Trial> trial_;
  bool is_captured_ = false;
  bool needs_decoderbufs_ = false;
  bool uses_default_database_ = false;
};

}  // namespace

std::unique_ptr<DraftedServer> draft_postgres(const Project& project, Draft& draft,
                                              const ServerSite& site, const std::string& database) {
  return std::make_unique<DraftedPostgres>(project, draft, site, database);
}

}  // namespace logquake::scenario::init
