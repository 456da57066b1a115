#include "scenarios/postgres/plan/postgres_trial.h"

#include <algorithm>
#include <utility>

#include "models/cluster.h"
#include "models/database/values/engine_kind.h"
#include "models/postgres/execution/script.h"
#include "models/postgres/execution/session.h"
#include "models/postgres/server/trial.h"
#include "models/postgres/storage/backend.h"
#include "models/postgres/storage/engine.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

class PostgresTrial : public TrialServer {
 public:
  explicit PostgresTrial(const postgres::ServerSettings& settings)
      : user_(settings.users.front().name), conf_(settings.conf), server_(settings) {
    (void)server_.initialize();  // without scripts; restart() reports bad settings
  }

  Loaded create(const std::string& database, std::string_view sql) override {
    if (!catalog().find<postgres::DatabaseDefinition>({}, {}, database)) {
      const auto made = connect("postgres")(format("CREATE DATABASE \"{}\"", database));
      if (!made) return {{{0, made.error()}}};
    }
    schemas_.clear();
    server_.engine().configure(conf_);  // ALTER SYSTEM applies only after the last script
    const auto outcome = postgres::run_script(server_.engine(), sql, database, user_);
    if (outcome.error) return {{{outcome.error_offset, *outcome.error}}};
    if (const auto started = server_.restart(); !started) return {{{0, started.error()}}};
    if (outcome.skipped.empty()) return {};
    ScriptNotice notice{outcome.skipped.front().offset, "these have no effect in the model"};
    for (const auto& each : outcome.skipped)
      notice.message += (&each == outcome.skipped.data() ? ": " : "; ") + each.what;
    return {{}, notice};
  }

  Session connect(const std::string& database) override {
    schemas_.clear();
    const auto client =
        std::make_shared<Client>(server_.engine(), postgres::Login{1, user_, database});
    return [client](const std::string& statement) -> database::SqlStatus {
      const auto data = copy_data_offset(statement);
      client->copy_data = statement.substr(data);
      auto outcome = client->session.query(statement.substr(0, data));
      if (outcome.error) return *std::move(outcome.error);
      return {};
    };
  }

  std::vector<std::string> databases() override {
    std::vector<std::string> names;
    for (const auto& each : catalog().all<postgres::DatabaseDefinition>()) {
      // Every server has "postgres"; the name is left to one that uses it.
      if (each->name != "postgres" || !tables(each->name).empty()) names.push_back(each->name);
    }
    return names;
  }

  std::vector<DatabaseTrial::Account> accounts() override {
    std::vector<DatabaseTrial::Account> all;
    for (const auto& role : catalog().all<postgres::RoleDefinition>()) {
      if (role->password && !role->password->empty()) all.push_back({role->name, *role->password});
    }
    return all;
  }

  std::vector<std::string> tables(const std::string& database) override {
    std::vector<std::string> names;
    for (const auto& table : catalog().all<postgres::TableDefinition>(database)) {
      if (table->relkind == 'r') names.push_back(table->label().substr(database.size() + 1));
    }
    std::ranges::sort(names);
    return names;
  }

  const database::TableSchema* schema(const std::string& database,
                                      const std::string& table) override {
    auto& known = schemas_[database + "." + table];
    if (!known) known = server_.inspector().schema(database + "." + table);
    return known ? &*known : nullptr;
  }
  bool has_rows(const std::string& database, const std::string& table) override {
    return !server_.inspector().rows(database + "." + table).empty();
  }
  bool is_view(const std::string& database, const std::string& name) override {
    return std::ranges::any_of(
        catalog().all<postgres::TableDefinition>(database), [&](const auto& each) {
          return each->relkind != 'r' && each->label() == database + "." + name;
        });
  }
  const database::EngineKind& engine() const override { return database::postgres_engine; }
  std::string setting(const std::string& name) override {
    return server_.inspector().setting(name);
  }

 private:
  struct Client {
    Client(postgres::Engine& engine, postgres::Login login)
        : backend(engine, std::move(login)),
          session(backend, {.copy_in = [this](const postgres::CopyRequest&) {
                    return postgres::CopyInput{copy_data};
                  }}) {}
    std::string copy_data;
    postgres::Backend backend;
    postgres::Session session;
  };

  const postgres::Catalog& catalog() { return server_.engine().catalog(); }

  std::string user_;
  postgres::SettingValues conf_;
  postgres::Trial server_;
  std::map<std::string, std::optional<database::TableSchema>> schemas_;
};

}  // namespace

std::unique_ptr<TrialServer> postgres_trial(const ClusterDatabaseServer& server) {
  auto settings = postgres_settings_of({}, server);
  settings.databases.clear();
  settings.users = {{server.user, ""}};  // so that accounts() has only the scripts' passwords
  return std::make_unique<PostgresTrial>(settings);
}

}  // namespace logquake::scenario
