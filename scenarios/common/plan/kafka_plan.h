// What a Kafka scenario says, read: everything that a world is built from.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "models/cluster.h"
#include "models/connect/worker/worker_config.h"
#include "scenarios/common/plan/cluster_plan.h"
#include "scenarios/common/plan/connect_plan.h"
#include "scenarios/common/plan/database_plan.h"
#include "scenarios/common/plan/leads_to.h"
#include "sim/base/properties_text.h"

namespace logquake::scenario {

struct PostgresSupport;

struct KafkaPlan {
  ClusterSettings cluster;
  bool sends_bytes = false;  // messages of Kafka travel as the bytes of its protocol
  OperatorPlan operations;
  bool is_administered = false;  // swarms may change topics, too, where they draw deeds
  std::vector<SqlWorkload> sql;
  std::vector<ProduceWorkload> produce;
  using Group = ConsumerGroupPlan;
  std::vector<Group> consume;
  std::vector<RowRoute> routes;            // that must converge
  std::vector<std::string> folded_topics;  // that sinks must have put whole
  std::vector<CopyingSink> sinks;
  std::vector<std::string> uncompared;  // topics whose rows no promise follows to their tables
  bool awaits_sources = false;          // somebody reads what they bring, and no promise does
  int most_min_insync = 1;              // the greatest min.insync.replicas of any topic
  DurabilityProfile durability;         // that of the least durable topic
  /// Of topics that have one of their own and keep it, and as many replicas.
  std::map<std::string, int> own_min_insync{};
  std::vector<CommandWorkload> commands{};  // one for each terminal
  bool reads_in_the_end = false;            // when all has healed, somebody reads everything
  bool judges_order = false;                // order-per-key is asked for
  /// How long a sink with topics.regex may take to hear of a new topic; zero without one.
  Duration topic_discovery{};
  /// How long a log-based connector may take to notice that its server is gone, and to begin anew.
  Duration capture_delay{};
  /// For how long the work of a lost Connect worker waits for it (C-GRP-12).
  Duration lost_worker_delay{};
  std::vector<std::string> typed_connectors{};  // that curl posts
  std::set<std::string> halted{};               // that curl pauses or stops for good
  bool has_replicas = false;                    // of MariaDB
  /// How long replicas may take to notice a lost connection, to connect again and to apply.
  Duration replica_delay{};

  /// Real clients come in, and may make topics and change settings as they like.
  bool is_served = false;
  /// The scenario has `steps`: its clients act only when a step tells them to.
  bool is_stepped = false;
  std::vector<ledger::LeadsTo> leads_to{};
  /// Only the test's own steps can carry what these groups read to the target of a `leads-to`.
  std::set<std::string> groups_read_by_test{};
  std::vector<std::string> sharer_groups{};  // the share group of sharer-1, of sharer-2 and so on
  std::map<std::string, std::string>
      option_tables{};  // that have each server's settings: "database.0"

  // The readers parse the properties once. The maps have only what the user wrote.
  std::map<std::string, std::string> broker_settings{};
  std::map<std::string, std::string> worker_settings{};
  std::optional<connect::WorkerConfig> worker{};  // nothing without [connect], or if it is invalid
  PropertiesText broker_text{};
  std::map<int, PropertiesText> own_broker_texts{};  // by the broker's number
  std::map<int, std::string> broker_tables{};        // likewise: "broker.0"
  PropertiesText worker_text{};
  std::map<std::string, std::string>
      effective_worker_settings{};  // with those of Kafka's sample file

  /// Null in a kit without PostgreSQL, where a scenario that has such a server is read but refused.
  const PostgresSupport* postgres = nullptr;

  /// The shared settings, followed by that broker's own.
  PropertiesText properties_of_broker(int number) const {
    auto all = broker_text;
    if (const auto own = own_broker_texts.find(number); own != own_broker_texts.end())
      all.entries.insert(all.entries.end(), own->second.entries.begin(), own->second.entries.end());
    return all;
  }

  /// Whether curl keeps that connector from doing what the scenario has set it up for.
  bool is_taken_over(const std::string& connector) const {
    return halted.contains(connector) || operations.steered.contains(connector);
  }
  bool has_ephemeral_storage = false;  // of the brokers
  bool has_former_defaults = false;    // see stored_defaults.h
  int spare_brokers = 0;            // So many of the last brokers start only when they are added.
  std::int64_t numbered_zones = 0;  // cluster.zones
  /// The nodes of each zone.
  std::map<std::string, std::vector<std::string>> zones{};
  std::set<std::string> scripted_actions{};  // of [[fault]]
  std::set<std::string> nodes_in_assumed_zones{};
};

}  // namespace logquake::scenario
