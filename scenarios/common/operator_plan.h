// What the simulated operator has to set up, and the state that it shares with the worlds.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "models/client/admin.h"
#include "models/client/config.h"
#include "models/cluster.h"
#include "models/database/client/database_client.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/network/connection.h"
#include "sim/node.h"

namespace logquake::scenario {

/// The operator's node.
inline constexpr std::string_view operator_node = "operator-1";

/// The Pending::kind of what the operator has yet to set up.
inline constexpr std::string_view pending_setup = "setup";

/// How the operator connects to the server.
inline database::ConnectionSettings as_operator(const ClusterDatabaseServer& server) {
  constexpr Duration statement_patience = 30s;  // chosen: a person at the keyboard
  return {.address = {server.node, server.port},
          .user = server.user,
          .password = server.password,
          .socket_timeout = statement_patience};
}

struct OperatorPlan {
  kafka::Config admin;  // of the admin client
  int brokers = 0;      // to wait for before anything else
  std::vector<kafka::NewTopic> topics;
  sim::Address connect;                 // the worker's REST port; only used with connectors
  std::vector<std::string> connectors;  // JSON, as posted
  std::vector<std::string> names;       // of the connectors, in the same order
  bool restarts_failed = true;
  std::set<std::string> steered{};  // connectors that somebody else changes or deletes
  /// The groups that have committed offsets before the run starts, with their topics.
  std::map<std::string, std::set<std::string>> known_groups{};
};

struct OperatorProgress {
  bool is_ready = false;  // everything was created
  bool has_created_topics = false;
  Phrase refused;             // what the cluster refused for good, in its words
  std::string refused_topic;  // if that was a topic's creation
  Phrase task;                // what the operator is at until all is ready: "creates topic orders"
  Phrase trouble;             // what was said when that failed last; empty where it has not
  bool restarts_now = false;  // set from outside when all has healed
  /// Likewise: the connectors for which rows wait in vain, and that say nothing.
  std::function<std::vector<std::string>()> silent_connectors{};
  /// Whether the worker's log says that the connector's tasks are incomplete. Its status need not:
  /// a worker that died has left RUNNING there.
  std::function<bool(const std::string& connector)> lacks_tasks{};
  /// Whether replicas have what their primaries began with; null without any.
  std::function<bool()> are_replicas_ready{};
  struct DeadSession {
    database::ConnectionSettings server;
    std::uint32_t connection = 0;
  };
  /// Likewise: those that hold what others wait for, though their clients are gone.
  std::function<std::vector<DeadSession>()> dead_sessions{};
  /// Likewise, when all has healed: restarts the brokers and workers that need it.
  std::function<void(sim::Node&)> treat_machines{};
};

/// The operator has done, or tried to do, what a plan's `invoke` asked for.
struct OperatorActed {
  static constexpr std::string_view kind = "operator.acted";
  static constexpr sim::Level level = sim::Level::info;
  std::string action;
  std::string argument;
  std::string outcome;  // "done", or why not
  LOGQUAKE_FIELDS(action, argument, outcome);
  std::string sentence() const { return format("{} {}: {}", action, argument, outcome); }
};

}  // namespace logquake::scenario
