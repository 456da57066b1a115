#include "scenarios/common/zookeeper_settings.h"

#include "models/zookeeper/zoo_cfg.h"
#include "sim/base/format.h"

namespace logquake::scenario {

std::vector<TypedSetting> typed_zoo_cfg(const zookeeper::ServerSettings& server) {
  const std::map<std::string, Duration> times{
      {"tickTime", server.tick_time},
      {"minSessionTimeout", server.min_timeout()},
      {"maxSessionTimeout", server.max_timeout()},
      {"fastleader.maxNotificationInterval", server.max_notification_interval}};
  const std::map<std::string, std::string> others{
      {"initLimit", std::to_string(server.init_limit)},
      {"syncLimit", std::to_string(server.sync_limit)},
      {"maxClientCnxns", std::to_string(server.max_client_connections)},
      {"snapCount", std::to_string(server.snap_count)},
      {"forceSync", server.force_sync ? "yes" : "no"},
      {"readonlymode.enabled", format("{}", server.read_only_mode)},
      {"extendedTypesEnabled", format("{}", server.extended_types)}};

  auto all = with_values(typed_settings(zookeeper::zoo_cfg_settings()), others);
  for (auto& each : all) {
    if (!times.contains(each.name)) continue;
    each.type = TypedSetting::Type::milliseconds;
    each.value = std::to_string(times.at(each.name) / 1ms);
  }
  // The rest describe the deployment: ports, folders and members.
  std::erase_if(all, [](const TypedSetting& each) { return each.value.empty(); });
  return all;
}

}  // namespace logquake::scenario
