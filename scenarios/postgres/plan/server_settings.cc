#include "scenarios/postgres/plan/server_settings.h"

#include <algorithm>

#include "models/postgres/server/server.h"
#include "models/postgres/storage/settings.h"
#include "scenarios/common/database_users.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario {
namespace {

Store store_on(const ClusterDatabaseServer& server, const KafkaPlan& plan,
               const DatabaseTrial& databases) {
  std::vector<std::string> names{"fsync", "synchronous_commit"};
  const bool is_logical = databases.setting(server.node, "wal_level") == "logical";
  if (is_logical) names.emplace_back("max_slot_wal_keep_size");
  if (std::ranges::count(plan.cluster.databases, server.node, &ClusterDatabaseServer::primary) >
      0) {
    names.emplace_back("synchronous_standby_names");
    if (is_logical && server.postgres_version >= 17)
      names.emplace_back("synchronized_standby_slots");
  }
  const postgres::Settings file{postgres_settings_of({}, server).conf};
  const auto& table = plan.option_tables.at(server.node);
  Store store{"server " + server.node};
  for (const auto& name : names) {
    const auto value = databases.setting(server.node, name);
    // A script's ALTER SYSTEM overrides the file.
    const auto place = value == file.text(name) ? SettingPlace{table, "postgresql_conf", name}
                                                : SettingPlace{table, "", "sql"};
    store.settings.push_back({name,
                              value.empty() ? "''" : value,
                              {place},
                              format("PostgreSQL {}", server.postgres_version)});
  }
  return store;
}

/// Numbers are in each parameter's own unit, as postgresql.conf reads a bare number.
std::vector<TypedSetting> typed_parameters(const ClusterDatabaseServer& server) {
  using Type = TypedSetting::Type;
  const postgres::Settings own{postgres_settings_of({}, server).conf};
  std::vector<TypedSetting> all;
  for (const auto& name : postgres::setting_names()) {
    const auto known = postgres::check_setting(name, std::nullopt, server.postgres_version);
    if (!known || known->context == postgres::SettingContext::never) continue;
    const auto unit = postgres::setting_unit(name);
    const auto bare = [&](const postgres::Settings& settings) {
      return unit.first.empty()          ? std::string(settings.text(name))
             : settings.number(name) < 0 ? "-1"
                                         : std::to_string(settings.number(name) / unit.second);
    };

    auto& setting =
        all.emplace_back(TypedSetting{.name = name, .usual = bare({}), .value = bare(own)});
    if (setting.usual == "on" || setting.usual == "off") setting.choices = {"on", "off"};
    if (name == "wal_level") setting.choices = {"logical"};
    if (!setting.choices.empty()) {
      setting.type = Type::choice;
    } else if (whole_number_value(setting.usual)) {
      setting.type = unit.first == "ms"  ? Type::milliseconds
                     : unit.first == "s" ? Type::seconds
                                         : Type::count;
    }
  }
  return all;
}

}  // namespace

void describe_postgres(const KafkaPlan& plan, const DatabaseTrial& databases, Pipeline& pipeline) {
  for (const auto& server : plan.cluster.databases) {
    if (has_wal(server) && plan.option_tables.contains(server.node))
      pipeline.hosts.insert(
          {"server " + (server.primary.empty() ? server.node : server.primary),
           {{{plan.option_tables.at(server.node), "postgresql_conf"}}, typed_parameters(server)}});
    if (!has_wal(server) || !server.primary.empty()) continue;
    const auto described = store_on(server, plan, databases);
    for (auto& [id, store] : pipeline.stores) {
      if ((id.kind == StoreId::Kind::table || id.kind == StoreId::Kind::database) &&
          server_of(plan.cluster, id.name.substr(0, id.name.find('.'))) == &server)
        store = described;
    }
  }
}

}  // namespace logquake::scenario
