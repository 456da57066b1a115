// What Kafka keeps in ZooKeeper: paths and the JSON in them, as brokers of 2.7 to 3.7 write it.
// Source: K-CTL-1, Z-KZ-1, Z-KZ-5, Z-KZ-9.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/broker/metadata/cluster_metadata.h"
#include "models/protocol/ids.h"
#include "models/protocol/uuid_text.h"
#include "sim/base/time.h"

namespace logquake::kafka {

namespace znode {

inline constexpr std::string_view controller = "/controller";
inline constexpr std::string_view controller_epoch = "/controller_epoch";
inline constexpr std::string_view brokers = "/brokers";
inline constexpr std::string_view broker_ids = "/brokers/ids";
inline constexpr std::string_view topics = "/brokers/topics";
inline constexpr std::string_view isr_changes = "/isr_change_notification";
inline constexpr std::string_view directory_failures = "/log_dir_event_notification";
inline constexpr std::string_view deleted_topics = "/admin/delete_topics";
inline constexpr std::string_view topic_configs = "/config/topics";
inline constexpr std::string_view config_changes = "/config/changes";
inline constexpr std::string_view cluster_id = "/cluster/id";
inline constexpr std::string_view producer_id_block = "/latest_producer_id_block";

/// Paths that every broker makes sure of when it starts, parents first.
std::vector<std::string> persistent_paths();

std::string broker(BrokerId id);
std::string topic(std::string_view topic);
std::string partitions_of(std::string_view topic);
std::string partition(const TopicPartition& partition);
std::string partition_state(const TopicPartition& partition);
std::string topic_config(std::string_view topic);
/// Where the settings of "topics/orders", "brokers/1" or "brokers/<default>" are.
std::string config(std::string_view entity);
std::string config_change(std::string_view child);
std::string deleted_topic(std::string_view topic);
std::string isr_change(std::string_view child);
/// The prefix of a sequential notification.
std::string new_isr_change();
std::string new_config_change();

// Contents, written and read. Reading answers nothing where the text is not what it should be.
std::string write_broker(const BrokerEndpoint& endpoint, WallTime now);
std::optional<BrokerEndpoint> read_broker(std::string_view text);
std::string write_controller(BrokerId id, WallTime now);
std::optional<BrokerId> read_controller(std::string_view text);
std::optional<ControllerEpoch> read_controller_epoch(std::string_view text);
std::string write_topic(const TopicAssignment& assignment);
std::optional<TopicAssignment> read_topic(std::string_view text);
std::string write_state(const LeaderAndIsr& state);
/// The version is the caller's to fill in.
std::optional<LeaderAndIsr> read_state(std::string_view text);
std::string write_isr_change(const std::vector<TopicPartition>& partitions);
std::vector<TopicPartition> read_isr_change(std::string_view text);
std::string write_directory_failure(BrokerId broker);
std::optional<BrokerId> read_directory_failure(std::string_view text);
std::string write_config(const std::map<std::string, std::string>& config);
std::optional<std::map<std::string, std::string>> read_config(std::string_view text);
/// "topics/orders": whose settings have changed.
std::string write_config_change(std::string_view entity_path);
std::optional<std::string> read_config_change(std::string_view text);
std::string write_cluster_id(std::string_view id);
std::optional<std::string> read_cluster_id(std::string_view text);
std::string write_producer_ids(const ProducerIdBlock& block);
std::optional<ProducerIdBlock> read_producer_ids(std::string_view text);

using kafka::base64_of;
using kafka::uuid_of;

}  // namespace znode
}  // namespace logquake::kafka
