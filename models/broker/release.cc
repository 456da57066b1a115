#include "models/broker/release.h"

#include <algorithm>

#include "sim/base/hot.h"

namespace logquake::kafka {

const Release::Api* Release::api(ApiKey key) const {
  // The frequent keys come first, without a gap.
  if (const auto at = static_cast<std::size_t>(key); at < apis.size() && apis[at].key == key)
    return &apis[at];
  const auto found = std::ranges::find(apis, key, &Api::key);
  return found == apis.end() ? nullptr : &*found;
}

LOGQUAKE_HOT std::optional<ApiRange> Release::handled_versions(ApiKey key) const {
  const Api* offered = api(key);
  const ApiRange* implemented = range_of(key);
  if (offered == nullptr || implemented == nullptr) return std::nullopt;
  ApiRange range = *implemented;
  range.min = std::clamp(offered->oldest, implemented->min, implemented->max);
  range.max = std::clamp(offered->newest, implemented->min, implemented->max);
  return range;
}

Release::Features Release::features_at(ProtocolLevel level) const {
  Features enabled = features;
  if (features.kraft) return enabled;  // metadata.version takes the place of that setting
  enabled.truncates_by_fetch &= level.truncates_by_fetch();
  enabled.alters_through_controller &= level.alters_through_controller();
  enabled.stores_topic_ids &= level.stores_topic_ids();
  return enabled;
}

Release kafka_3_7() {
  return {
      .apis = {{ApiKey::produce, 0, 10},
               {ApiKey::fetch, 0, 16},
               {ApiKey::list_offsets, 0, 8},
               {ApiKey::metadata, 0, 12},
               {ApiKey::leader_and_isr, 0, 7},
               {ApiKey::stop_replica, 0, 4},
               {ApiKey::update_metadata, 0, 8},
               {ApiKey::controlled_shutdown, 0, 3},
               {ApiKey::offset_commit, 0, 9},
               {ApiKey::offset_fetch, 0, 9},
               {ApiKey::find_coordinator, 0, 4},
               {ApiKey::join_group, 0, 9},
               {ApiKey::heartbeat, 0, 4},
               {ApiKey::leave_group, 0, 5},
               {ApiKey::sync_group, 0, 5},
               {ApiKey::describe_groups, 0, 5},
               {ApiKey::list_groups, 0, 4},
               {ApiKey::api_versions, 0, 3},
               {ApiKey::create_topics, 0, 7},
               {ApiKey::delete_topics, 0, 6},
               {ApiKey::delete_records, 0, 2},
               {ApiKey::init_producer_id, 0, 4},
               {ApiKey::offset_for_leader_epoch, 0, 4},
               {ApiKey::add_partitions_to_txn, 0, 4},
               {ApiKey::add_offsets_to_txn, 0, 3},
               {ApiKey::end_txn, 0, 3},
               {ApiKey::write_txn_markers, 0, 1},
               {ApiKey::txn_offset_commit, 0, 3},
               {ApiKey::describe_configs, 0, 4},
               {ApiKey::alter_configs, 0, 2},
               {ApiKey::describe_log_dirs, 0, 4},
               {ApiKey::create_partitions, 0, 3},
               {ApiKey::delete_groups, 0, 2},
               {ApiKey::elect_leaders, 0, 2},
               {ApiKey::incremental_alter_configs, 0, 1},
               {ApiKey::alter_partition_reassignments, 0, 0},
               {ApiKey::list_partition_reassignments, 0, 0},
               {ApiKey::offset_delete, 0, 0},
               {ApiKey::alter_partition, 0, 3},
               {ApiKey::describe_cluster, 0, 1},
               {ApiKey::describe_producers, 0, 0},
               {ApiKey::describe_transactions, 0, 0},
               {ApiKey::list_transactions, 0, 0}},
      .features = {
          .truncates_by_fetch = true, .alters_through_controller = true, .stores_topic_ids = true}};
}

Release kafka_3_7_kraft() {
  Release release = kafka_3_7();
  release.features.kraft = true;
  auto& apis = release.apis;
  std::erase_if(apis, [](const Release::Api& api) { return !range_of(api.key)->advertised; });
  apis.insert(std::ranges::lower_bound(apis, ApiKey::describe_quorum, {}, &Release::Api::key),
              {ApiKey::describe_quorum, 0, 1});
  return release;
}

Release kafka_4_3() {
  Release release = kafka_3_7_kraft();
  release.name = "4.3";
  release.apis = {{ApiKey::produce, 3, 13},
                  {ApiKey::fetch, 4, 18},
                  {ApiKey::list_offsets, 1, 11},
                  {ApiKey::metadata, 0, 13},
                  {ApiKey::offset_commit, 2, 10},
                  {ApiKey::offset_fetch, 1, 10},
                  {ApiKey::find_coordinator, 0, 6},
                  {ApiKey::join_group, 0, 9},
                  {ApiKey::heartbeat, 0, 4},
                  {ApiKey::leave_group, 0, 5},
                  {ApiKey::sync_group, 0, 5},
                  {ApiKey::describe_groups, 0, 6},
                  {ApiKey::list_groups, 0, 5},
                  {ApiKey::api_versions, 0, 4},
                  {ApiKey::create_topics, 2, 7},
                  {ApiKey::delete_topics, 1, 6},
                  {ApiKey::delete_records, 0, 2},
                  {ApiKey::init_producer_id, 0, 5},
                  {ApiKey::offset_for_leader_epoch, 2, 4},
                  {ApiKey::add_partitions_to_txn, 0, 5},
                  {ApiKey::add_offsets_to_txn, 0, 4},
                  {ApiKey::end_txn, 0, 5},
                  {ApiKey::write_txn_markers, 1, 2},
                  {ApiKey::txn_offset_commit, 0, 5},
                  {ApiKey::describe_configs, 1, 4},
                  {ApiKey::alter_configs, 0, 2},
                  {ApiKey::describe_log_dirs, 1, 5},
                  {ApiKey::create_partitions, 0, 3},
                  {ApiKey::delete_groups, 0, 2},
                  {ApiKey::elect_leaders, 0, 2},
                  {ApiKey::incremental_alter_configs, 0, 1},
                  {ApiKey::alter_partition_reassignments, 0, 1},
                  {ApiKey::list_partition_reassignments, 0, 0},
                  {ApiKey::offset_delete, 0, 0},
                  {ApiKey::describe_quorum, 0, 2},
                  {ApiKey::describe_cluster, 0, 2},
                  {ApiKey::describe_producers, 0, 0},
                  {ApiKey::describe_transactions, 0, 0},
                  {ApiKey::list_transactions, 0, 2},
                  {ApiKey::consumer_group_heartbeat, 0, 1},
                  {ApiKey::consumer_group_describe, 0, 1},
                  {ApiKey::describe_topic_partitions, 0, 0},
                  {ApiKey::add_raft_voter, 0, 1},
                  {ApiKey::remove_raft_voter, 0, 0}};
  release.features.pre_vote = true;
  release.features.eligible_leader_replicas = true;
  release.features.consumer_groups = true;
  release.features.transaction_version = 2;
  release.defaults = {{"log.message.timestamp.after.max.ms", "3600000"}};
  release.consumer_defaults = {{"internal.library", "java-4"},
                               {"metadata.recovery.strategy", "rebootstrap"}};
  release.producer_defaults = release.consumer_defaults;
  release.producer_defaults["linger.ms"] = "5";
  release.removed_settings = {"zookeeper.",
                              "inter.broker.protocol.version",
                              "log.message.format.version",
                              "log.message.downconversion.enable",
                              "log.message.timestamp.difference.max.ms",
                              "offsets.commit.required.acks",
                              "leader.imbalance.per.broker.percentage",
                              "controlled.shutdown.max.retries",
                              "controlled.shutdown.retry.backoff.ms",
                              "control.plane.listener.name",
                              "broker.id.generation.enable"};
  return release;
}

bool Release::has_removed(std::string_view setting) const {
  return std::ranges::any_of(removed_settings, [setting](const std::string& removed) {
    return removed.ends_with('.') ? setting.starts_with(removed) : setting == removed;
  });
}

}  // namespace logquake::kafka
