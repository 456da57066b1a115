#include "models/broker/release.h"

#include <algorithm>

namespace logquake::kafka {

const Release::Api* Release::api(ApiKey key) const {
  const auto found = std::ranges::find(apis, key, &Api::key);
  return found == apis.end() ? nullptr : &*found;
}

std::optional<ApiRange> Release::handled_versions(ApiKey key) const {
  const Api* offered = api(key);
  const ApiRange* implemented = range_of(key);
  if (offered == nullptr || implemented == nullptr) return std::nullopt;
  ApiRange range = *implemented;
  range.min = std::clamp(offered->oldest, implemented->min, implemented->max);
  range.max = std::clamp(offered->newest, implemented->min, implemented->max);
  return range;
}

Release::Features Release::features_at(ProtocolLevel level) const {
  return {.truncates_by_fetch = features.truncates_by_fetch && level.truncates_by_fetch(),
          .alters_through_controller =
              features.alters_through_controller && level.alters_through_controller(),
          .stores_topic_ids = features.stores_topic_ids && level.stores_topic_ids()};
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
               {ApiKey::describe_configs, 0, 4},
               {ApiKey::alter_configs, 0, 2},
               {ApiKey::create_partitions, 0, 3},
               {ApiKey::delete_groups, 0, 2},
               {ApiKey::elect_leaders, 0, 2},
               {ApiKey::incremental_alter_configs, 0, 1},
               {ApiKey::alter_partition_reassignments, 0, 0},
               {ApiKey::list_partition_reassignments, 0, 0},
               {ApiKey::offset_delete, 0, 0},
               {ApiKey::alter_partition, 0, 3},
               {ApiKey::describe_cluster, 0, 1}},
      .features = {
          .truncates_by_fetch = true, .alters_through_controller = true, .stores_topic_ids = true}};
}

}  // namespace logquake::kafka
