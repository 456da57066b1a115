#include "scenarios/common/database_users.h"

namespace logquake::scenario {

void DatabaseUsers::admit(ClusterDatabaseServer& server, const std::string& user,
                          const std::string& password) {
  if (user.empty() || !passwords_.try_emplace({server.node, user}, password).second) return;
  if (user == server.user) {
    server.password = password;
  } else {
    server.accounts.push_back({user, password});
  }
}

std::optional<std::string> DatabaseUsers::password(const std::string& node,
                                                   const std::string& user) const {
  const auto found = passwords_.find({node, user});
  if (found == passwords_.end()) return std::nullopt;
  return found->second;
}

ClusterDatabaseServer* server_of(ClusterSettings& cluster, std::string_view database) {
  for (auto& server : cluster.databases) {
    for (const auto& each : server.databases) {
      if (each.name == database) return &server;
    }
  }
  return nullptr;
}

}  // namespace logquake::scenario
