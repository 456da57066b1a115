// The lines of a zoo.cfg that name the members of an ensemble: server.N, group.G and weight.N.
// Source: Z-TM-1, Z-QV-2; QuorumPeer.QuorumServer and QuorumHierarchical of ZooKeeper 3.8.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "models/zookeeper/server_settings.h"
#include "sim/base/setting_table.h"

namespace logquake::zookeeper {

class EnsembleLines {
 public:
  explicit EnsembleLines(const PropertiesText& text);

  /// What is wrong with each line, and with all of them together.
  const std::vector<SettingRemark>& problems() const { return problems_; }
  /// In the order of their ids; of use where there are no problems.
  const std::vector<EnsembleServer>& servers() const { return servers_; }

 private:
  void read(const PropertyEntry& entry);
  void read_server(const PropertyEntry& entry, ServerId id);
  void read_group(const PropertyEntry& entry, std::int64_t group);
  void settle(const PropertiesText& text);
  void fail(const PropertyEntry& entry, std::string message);

  std::vector<SettingRemark> problems_;
  std::vector<EnsembleServer> servers_;
  std::map<ServerId, EnsembleServer> by_id_;
  std::map<ServerId, std::int64_t> groups_;
  std::map<ServerId, std::int64_t> weights_;
};

}  // namespace logquake::zookeeper
