#include "models/zookeeper/server_settings.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "models/zookeeper/ensemble_lines.h"
#include "models/zookeeper/zoo_cfg.h"
#include "sim/base/format.h"
#include "sim/base/setting_binder.h"
#include "sim/base/setting_values.h"

namespace logquake::zookeeper {

const EnsembleServer* ServerSettings::server_at(std::string_view host) const {
  const auto found = std::find_if(servers.begin(), servers.end(),
                                  [&](const auto& server) { return server.host == host; });
  return found == servers.end() ? nullptr : &*found;
}

const EnsembleServer* ServerSettings::server(ServerId id) const {
  const auto found = std::find_if(servers.begin(), servers.end(),
                                  [&](const auto& server) { return server.id == id; });
  return found == servers.end() ? nullptr : &*found;
}

Duration ServerSettings::negotiated(Duration requested) const {
  return std::clamp(requested, min_timeout(), std::max(min_timeout(), max_timeout()));
}

QuorumVerifier verifier_of(const ServerSettings& settings) {
  std::set<ServerId> voters;
  std::map<std::int64_t, QuorumVerifier::Weights> groups;
  for (const auto& server : settings.servers) {
    if (server.is_observer) continue;
    voters.insert(server.id);
    if (server.group != 0) groups[server.group][server.id] = server.weight;
  }
  if (groups.empty()) return QuorumVerifier::majority_of(voters);
  std::vector<QuorumVerifier::Weights> weights;
  for (auto& [group, members] : groups) weights.push_back(std::move(members));
  return QuorumVerifier::hierarchical(std::move(weights));
}

logquake::Result<ServerSettings> parse_zoo_cfg(std::string_view text) {
  const auto lines = read_properties(text);
  if (const auto report = check_zoo_cfg(lines); !report.ok()) {
    const auto& problem = report.problems.front();
    return logquake::Error{
        logquake::ErrorCode::invalid_argument,
        format("zoo.cfg{}: {}",
               problem.place.line > 0 ? format(" line {}", problem.place.line) : std::string(),
               to_string(problem))};
  }
  ServerSettings settings;
  const SettingBinder io(lines);
  io("clientPort", settings.client_port);
  io("dataDir", settings.data_dir);
  io("tickTime", settings.tick_time);
  io("minSessionTimeout", settings.min_session_timeout);
  io("maxSessionTimeout", settings.max_session_timeout);
  io("initLimit", settings.init_limit);
  io("syncLimit", settings.sync_limit);
  io("maxClientCnxns", settings.max_client_connections);
  io("snapCount", settings.snap_count);
  io("fastleader.maxNotificationInterval", settings.max_notification_interval);
  io("readonlymode.enabled", settings.read_only_mode);
  io("snapshot.trust.empty", settings.trust_empty_snapshot);
  io("simulation.counterLimit", settings.counter_limit);
  // The second is the name of the Java property that the first turns into.
  io("extendedTypesEnabled", settings.extended_types);
  io("zookeeper.extendedTypesEnabled", settings.extended_types);
  if (const auto* entry = lines.find("forceSync"); entry != nullptr)
    settings.force_sync = trimmed_value(entry->value) == "yes";
  if (const auto* entry = lines.find("4lw.commands.whitelist"); entry != nullptr) {
    const auto words = list_value(entry->value);
    settings.four_letter_words = {words.begin(), words.end()};
  }
  if (io.is_set("autopurge.snapRetainCount")) {
    io("autopurge.snapRetainCount", settings.snapshots_to_keep);
    settings.snapshots_to_keep = std::max(settings.snapshots_to_keep, 3);  // as the real server
  }
  settings.servers = EnsembleLines(lines).servers();
  return settings;
}

}  // namespace logquake::zookeeper
