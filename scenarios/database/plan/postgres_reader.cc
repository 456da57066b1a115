#include "scenarios/database/plan/postgres_reader.h"

#include "models/database/values/engine_kind.h"
#include "scenarios/common/database_users.h"
#include "scenarios/common/settings_text.h"
#include "scenarios/database/plan/postgres_support.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario {

std::int64_t disk_size_in(const std::string& text) {
  const auto digits = std::min(text.find_first_not_of("0123456789"), text.size());
  const auto unit = lower_case(trimmed_value(text.substr(digits)));
  auto bytes = digits > 6 ? 0 : parse_number<std::int64_t>(text.substr(0, digits)).value_or(0);
  for (const std::string letter : {"k", "m", "g", "t"}) {
    bytes *= 1024;
    if (unit == letter || unit == letter + "b" || unit == letter + "i" || unit == letter + "ib")
      return bytes;
  }
  return 0;
}

void read_engine(TableReader& table, ClusterDatabaseServer& server, const KafkaPlan& plan,
                 bool is_first) {
  const auto* engine =
      database::engine_named(lower_case(table.text("engine", std::string(server.engine->name))));
  if (engine == nullptr) {
    table.fail_expected("engine", Phrase("\"mariadb\" or \"postgres\""));
  } else if (!is_first && engine != server.engine) {
    table.fail(
        "engine",
        Phrase("{} has another engine in an earlier [[database]]: expected a different `server`",
               server.node));
  } else if (is_first && engine == &database::postgres_engine) {
    if (plan.postgres == nullptr)
      table.fail("engine", Phrase("this kit has no PostgreSQL: expected \"mariadb\""));
    server.engine = engine;
    server.port = engine->port;
    server.user = table.text("user", std::string(engine->admin_user));
  }
  server.postgres_version =
      static_cast<int>(table.integer("version", server.postgres_version, 10, 18));
  server.has_decoderbufs = table.boolean("decoderbufs", server.has_decoderbufs);
}

void read_postgres_keys(TableReader& table, ClusterDatabaseServer& server, const KafkaPlan& plan,
                        bool is_real) {
  const auto conf = table.placed_text("postgresql_conf");
  const auto size = table.optional_text("disk_size");
  if (server.engine != &database::postgres_engine) {
    for (const auto* key : {"postgresql_conf", "disk_size", "version", "decoderbufs"}) {
      if (table.has(key))
        table.fail(key,
                   Phrase("{} is MariaDB, and this key needs engine = \"postgres\"", server.node));
    }
    return;
  }
  if (table.value("my_cnf") != nullptr)
    table.fail("my_cnf", Phrase("{} is PostgreSQL: expected `postgresql_conf`", server.node));
  if (size) server.disk_size = disk_size_in(*size);
  if (size && server.disk_size == 0)
    table.fail_expected("disk_size", Phrase("a size such as \"512MB\""));
  if (conf.text.empty()) return;
  if (!server.postgresql_conf.empty())
    table.fail("postgresql_conf",
               Phrase("{} already has one from an earlier [[database]]: expected one per `server`",
                      server.node));
  server.postgresql_conf = conf.text;
  if (is_real || plan.postgres == nullptr) return;
  tell_settings(plan.postgres->check_conf(server), conf, format("{}.postgresql_conf", table.path()),
                UnknownSetting::fails, table.problems());
}

void read_standby(TableReader& table, ClusterDatabaseServer& standby, const KafkaPlan& plan) {
  const auto& primary = *server_named(plan.cluster, standby.primary);
  if (server_named(plan.cluster, standby.node) != nullptr)
    table.fail("server", Phrase("server \"{}\" is already defined", standby.node));
  if (!primary.primary.empty())
    table.fail("of",
               Phrase("cascading standbys are not modelled: expected \"{}\"", primary.primary));
  standby.engine = primary.engine;
  standby.port = primary.port;
  standby.user = primary.user;
  standby.password = primary.password;
  standby.postgres_version = primary.postgres_version;
  standby.has_decoderbufs = primary.has_decoderbufs;
  read_postgres_keys(table, standby, plan);
  if (plan.postgres != nullptr &&
      plan.postgres->configured(plan.cluster, primary, "wal_level") == "minimal")
    table.fail("of", Phrase("{} has wal_level=minimal: expected replica or logical", primary.node));
}

}  // namespace logquake::scenario
