#include "models/cluster_postgres.h"

#include "models/postgres/server/server.h"
#include "sim/base/format.h"

namespace logquake {

postgres::ServerSettings postgres_settings_of(const ClusterSettings& cluster,
                                              const ClusterDatabaseServer& server) {
  postgres::ServerSettings settings{.port = server.port,
                                    .major_version = server.postgres_version,
                                    .disk_size = server.disk_size,
                                    .has_decoderbufs = server.has_decoderbufs};
  settings.users = {{server.user, server.password}};
  for (const auto& account : server.accounts)
    settings.users.push_back({account.user, account.password});
  for (const auto& database : server.databases)
    settings.databases.push_back({database.name, database.sql});
  for (const auto& other : cluster.databases) {
    if (other.primary == server.node) {
      auto standby = postgres_settings_of({}, other);
      const auto& slot = standby.conf["primary_slot_name"];
      if (!slot.empty()) settings.physical_slots.push_back(slot);
    } else if (other.node == server.primary) {
      // pg_basebackup copies the settings. A failover manager clears those that name standbys.
      settings.conf = postgres_settings_of({}, other).conf;
      settings.conf.erase("synchronous_standby_names");
      settings.conf.erase("synchronized_standby_slots");
      settings.primary = {{other.node, other.port}, {other.user, other.password}};
    }
  }
  settings.is_warming_up = cluster.is_warming_up;
  if (server.delay > Duration::zero())
    postgres::read_postgresql_conf(format("recovery_min_apply_delay={}", server.delay / 1ms),
                                   settings);
  postgres::read_postgresql_conf(server.postgresql_conf, settings);
  return settings;
}

sim::Program postgres_program_of(const ClusterSettings& cluster,
                                 const ClusterDatabaseServer& server) {
  return [settings = postgres_settings_of(cluster, server),
          fenced = cluster.fenced_servers](sim::Node& self) {
    while (fenced && fenced->contains(self.name())) self.sleep_for(1h);
    postgres::run_postgres(self, settings);
  };
}

void Cluster::place(sim::Simulation& simulation) const {
  place_with(simulation, postgres_program_of);
}

}  // namespace logquake
