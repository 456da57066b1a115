#include "models/broker/controller/topic_creation.h"

#include <algorithm>
#include <set>
#include <utility>

#include "models/broker/controller/controller.h"
#include "models/broker/described_settings.h"
#include "models/broker/facts.h"
#include "models/broker/metadata/metadata_image.h"
#include "models/broker/metadata/size_limits.h"
#include "models/broker/topic_facts.h"
#include "models/protocol/uuid_text.h"
#include "sim/base/format.h"

namespace logquake::kafka {

namespace {

constexpr std::size_t longest_name = 249;  // K-API-19

bool is_legal(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '.' ||
         c == '_' || c == '-';
}

/// Names that differ in '.' and '_' alone would be one name for metrics.
std::string collision_key(std::string name) {
  std::ranges::replace(name, '.', '_');
  return name;
}

/// The broker's setting that says how many replicas a topic has that nobody spoke of.
std::string replication_setting_of(const std::string& topic) {
  if (topic == offsets_topic) return "offsets.topic.replication.factor";
  if (topic == transactions_topic) return "transaction.state.log.replication.factor";
  if (topic == share_state_topic) return "share.coordinator.state.topic.replication.factor";
  return "default.replication.factor";
}

}  // namespace

std::optional<std::string> reason_against_topic_name(std::string_view name) {
  if (name.empty()) return "Topic name is invalid: the empty string is not allowed";
  if (name == "." || name == "..")
    return format("Topic name is invalid: '{}' is not allowed", name);
  if (name.size() > longest_name) {
    return format(
        "Topic name is invalid: the length of '{}' is longer than the max allowed length {}", name,
        longest_name);
  }
  if (!std::ranges::all_of(name, is_legal)) {
    return format(
        "Topic name is invalid: '{}' contains one or more characters other than ASCII "
        "alphanumerics, '.', '_' and "
        "'-'",
        name);
  }
  return std::nullopt;
}

TopicCreation::TopicCreation(sim::Node& node, const BrokerConfig& config,
                             ControlPlane& control_plane)
    : node_(node),
      config_(config),
      control_plane_(control_plane),
      random_(node.random().split("topic-creation")) {}

CreatableTopic TopicCreation::defaults_of(const std::string& topic) const {
  CreatableTopic wanted;
  wanted.name = topic;
  if (topic == offsets_topic) {
    wanted.num_partitions = config_.offsets_topic_num_partitions;
    wanted.replication_factor = static_cast<std::int16_t>(config_.offsets_topic_replication_factor);
    wanted.configs = {{"cleanup.policy", "compact"},
                      {"compression.type", "producer"},
                      {"segment.bytes", format("{}", config_.offsets_topic_segment_bytes)}};
  } else if (topic == transactions_topic) {
    wanted.num_partitions = config_.transaction_topic_num_partitions;
    wanted.replication_factor =
        static_cast<std::int16_t>(config_.transaction_topic_replication_factor);
    wanted.configs = {{"cleanup.policy", "compact"},
                      {"compression.type", "uncompressed"},
                      {"min.insync.replicas", format("{}", config_.transaction_topic_min_isr)},
                      {"segment.bytes", format("{}", config_.transaction_topic_segment_bytes)},
                      {"unclean.leader.election.enable", "false"}};
  } else if (topic == share_state_topic) {
    wanted.num_partitions = config_.shares.state_partitions;
    wanted.replication_factor = config_.shares.state_replication_factor;
    wanted.configs = {{"cleanup.policy", "delete"},
                      {"compression.type", "producer"},
                      {"min.insync.replicas", format("{}", config_.shares.state_min_isr)},
                      {"retention.ms", "-1"}};
  }
  return wanted;
}

std::int64_t TopicCreation::partitions_of(const CreatableTopic& wanted) const {
  if (!wanted.assignments.empty()) return std::ssize(wanted.assignments);
  return wanted.num_partitions == -1 ? config_.num_partitions : wanted.num_partitions;
}

Outcome<CreatedTopic> TopicCreation::create_by_default(const std::string& topic) {
  return make(defaults_of(topic), false, true);
}

Outcome<CreatedTopic> TopicCreation::create(const CreatableTopic& wanted, bool validate_only) {
  return make(wanted, validate_only, false);
}

Outcome<TopicSettings> TopicCreation::check_settings(const CreatableTopic& wanted) const {
  TopicSettings settings;
  for (const auto& config : wanted.configs) {
    if (!config.value) {
      return Error{ErrorCode::invalid_config,
                   format("Null value not supported for topic configs: {}", config.name)};
    }
    settings[config.name] = *config.value;
  }
  const auto judged = config_.topic_defaults.with(settings);
  if (!judged) return Error{ErrorCode::invalid_config, judged.error().message};
  if (auto fits = control_plane_.check_settings_size(settings); !fits) return fits.error();
  return settings;
}

// Brokers that nobody knows are accepted, as by Kafka in ZooKeeper mode: they may come.
Outcome<TopicAssignment> TopicCreation::take_assignment(const CreatableTopic& wanted) {
  const auto invalid = [](std::string why) {
    return Error{ErrorCode::invalid_replica_assignment, std::move(why)};
  };
  TopicAssignment assignment;
  std::size_t width = wanted.assignments.front().broker_ids.size();
  // Chosen: more than a scenario has brokers. Replica lists are searched linearly.
  constexpr std::size_t most_replicas = 100;
  if (width > most_replicas)
    return invalid(format("logquake allows at most {} replicas per partition, found {}.",
                          most_replicas, width));
  for (const auto& entry : wanted.assignments) {
    const std::set<BrokerId> distinct(entry.broker_ids.begin(), entry.broker_ids.end());
    if (entry.broker_ids.empty() || distinct.size() != entry.broker_ids.size()) {
      return invalid(format("Duplicate or no brokers in the assignment of partition {}",
                            entry.partition_index));
    }
    if (entry.broker_ids.size() != width)
      return invalid("All partitions should have the same number of replicas");
    if (!assignment.partitions.emplace(entry.partition_index, entry.broker_ids).second) {
      return invalid(format("Partition {} is assigned twice", entry.partition_index));
    }
  }
  if (assignment.partitions.begin()->first != 0 ||
      assignment.partitions.rbegin()->first != std::ssize(assignment.partitions) - 1) {
    return invalid("Partitions should be a consecutive 0-based integer sequence");
  }
  return assignment;
}

Outcome<TopicAssignment> TopicCreation::assign(const CreatableTopic& wanted, const Racks& live) {
  if (auto fits = check_partitions_of_topic(partitions_of(wanted)); !fits) return fits.error();
  if (!wanted.assignments.empty()) {
    if (wanted.num_partitions != -1 || wanted.replication_factor != -1) {
      return Error{ErrorCode::invalid_request,
                   "Both numPartitions or replicationFactor and replicasAssignments were set"};
    }
    return take_assignment(wanted);
  }
  const auto partitions = static_cast<std::int32_t>(partitions_of(wanted));
  const std::int32_t replicas = wanted.replication_factor == -1 ? config_.default_replication_factor
                                                                : wanted.replication_factor;
  if (partitions <= 0) {
    return Error{ErrorCode::invalid_partitions, "Number of partitions must be larger than 0."};
  }
  if (replicas <= 0) {
    return Error{ErrorCode::invalid_replication_factor,
                 "Replication factor must be larger than 0."};
  }
  Placement placement{.partitions = partitions, .replication_factor = replicas};
  if (replicas <= std::ssize(live)) {
    placement.start = random_.below(live.size());
    placement.shift = random_.below(live.size());
  }
  const auto placed = place_replicas(live, placement);
  if (!placed) return placed.error();
  TopicAssignment assignment;
  for (std::int32_t number = 0; const auto& each : *placed) assignment.partitions[number++] = each;
  return assignment;
}

Outcome<CreatedTopic> TopicCreation::make(const CreatableTopic& wanted, bool validate_only,
                                          bool automatic) {
  auto created = try_to_make(wanted, validate_only, automatic);
  if (created || created.is(ErrorCode::topic_already_exists)) {
    refused_.erase(wanted.name);
  } else if (auto& stated = refused_[wanted.name]; stated != created.error().message) {
    stated = created.error().message;  // who needs the topic asks again and again
    const bool is_set = automatic && created.is(ErrorCode::invalid_replication_factor);
    node_.record(TopicRefused{.topic = wanted.name,
                              .automatic = automatic,
                              .message = stated,
                              .setting = is_set ? replication_setting_of(wanted.name) : ""});
  }
  return created;
}

Outcome<> TopicCreation::check_free(const std::string& name) {
  const auto presence = control_plane_.presence_of(name);
  if (!presence) return presence.error();
  if (*presence == TopicPresence::present)
    return Error{ErrorCode::topic_already_exists, format("Topic '{}' already exists.", name)};
  if (*presence == TopicPresence::being_deleted)
    return Error{ErrorCode::topic_already_exists,
                 format("Topic '{}' is marked for deletion.", name)};
  // Only a name with '.' or '_' can collide with another one; only then Kafka asks for all topics
  // (AdminZkClient.validateTopicCreate()).
  if (name.find_first_of("._") == std::string::npos) return {};
  const auto existing = control_plane_.topic_names();
  if (!existing) return existing.error();
  // Another broker may have made it since: it must not collide with itself.
  if (std::ranges::find(*existing, name) != existing->end())
    return Error{ErrorCode::topic_already_exists, format("Topic '{}' already exists.", name)};
  const auto key = collision_key(name);
  const auto twin = std::ranges::find(*existing, key, collision_key);
  if (twin == existing->end()) return {};
  return Error{ErrorCode::invalid_topic_exception,
               format("Topic '{}' collides with existing topics: {}", name, *twin)};
}

Outcome<CreatedTopic> TopicCreation::try_to_make(const CreatableTopic& wanted, bool validate_only,
                                                 bool automatic) {
  // CreateTopics tells of replicas that cannot be placed before it tells of the name.
  const auto bad_name = reason_against_topic_name(wanted.name);
  if (bad_name && automatic) return Error{ErrorCode::invalid_topic_exception, *bad_name};
  if (auto free = bad_name ? Outcome<>{} : check_free(wanted.name); !free) return free.error();
  const auto live = control_plane_.brokers_for(
      static_cast<std::size_t>(wanted.replication_factor > 0 ? wanted.replication_factor
                                                             : config_.default_replication_factor));
  if (!live) return live.error();
  auto assignment = assign(wanted, *live);
  if (!assignment) return assignment.error();
  if (bad_name) return Error{ErrorCode::invalid_topic_exception, *bad_name};
  auto settings = check_settings(wanted);
  if (!settings) return settings.error();
  const auto high = random_.next();
  const auto low = random_.next();
  assignment->topic_id = {high, low};
  if (auto fits = control_plane_.check_assignment_size(*assignment); !fits) return fits.error();
  const CreatedTopic created{.id = assignment->topic_id,
                             .partitions = static_cast<std::int32_t>(assignment->partitions.size()),
                             .replication_factor = static_cast<std::int16_t>(
                                 assignment->partitions.begin()->second.size())};
  if (validate_only) return created;

  const auto added = automatic
                         ? control_plane_.add_missing_topic(wanted.name, *assignment, *settings)
                         : control_plane_.add_topic(wanted.name, *assignment, *settings);
  if (!added) return added.error();
  if (config_.release.features.kraft) return created;  // the controller records it at the commit
  node_.record(TopicCreated{.topic = wanted.name,
                            .partitions = created.partitions,
                            .replicas = created.replication_factor,
                            .automatic = automatic,
                            .topic_id = base64_of(created.id),
                            .configs = described_settings(config_, *settings)});
  return created;
}

}  // namespace logquake::kafka
