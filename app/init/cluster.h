// The [cluster] and [connect] tables of a drafted scenario.
#pragma once

#include <map>
#include <string>

#include "app/init/project.h"

namespace logquake::scenario::init {

struct DraftedCluster {
  int brokers = 3;
  bool creates_topics = true;  // auto.create.topics.enable
  bool is_assumed = false;     // no file describes production's cluster
  /// A compose file or a selected development cluster: the project's local scripts, workers and
  /// connectors are meant for it, so their replication factors count.
  bool is_local = false;
  std::string source{};  // the file that was found, also if it is only for development
  const Deployment* deployment = nullptr;  // null unless it gives the number of brokers

  int safe_replicas() const { return std::min(brokers, 3); }
};

DraftedCluster add_cluster(const Project& project, Draft& draft);
/// Whether a listener asks for a SASL password, and the settings name no user for it.
bool lacks_sasl_users(const Draft& draft);
/// Gives those listeners these passwords, by user. Returns the error.
std::string add_sasl_users(const std::map<std::string, std::string>& passwords, Draft& draft);
/// A connector that is written for a laptop's broker asks for topics with one replica.
void assume_replicated_topics(DraftTable& connector, const DraftedCluster& cluster,
                              const Draft& draft);
void add_workers(const Project& project, const DraftedCluster& cluster, Draft& draft);

}  // namespace logquake::scenario::init
