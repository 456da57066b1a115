// What each Kafka release changes. conformance/kafka/record-releases asks a real broker of each one,
// and releases_test.cc there compares this table with the answers.
#include <algorithm>

#include "models/broker/release.h"
#include "sim/base/check.h"

namespace logquake::kafka {
namespace {

struct ReleaseRow {
  std::string_view name;
  int metadata_version = 0;
  std::vector<Release::Api> apis{};  // those that are new, or have other versions than before
  void (*change)(Release&) = nullptr;
};

void change_to_4_0(Release& release) {
  release.features.pre_vote = true;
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
}

void change_to_4_1(Release& release) { release.features.eligible_leader_replicas = true; }

void change_to_4_2(Release& release) { release.features.share_groups = true; }

std::vector<ReleaseRow> release_rows() {
  return {
      {"3.7",
       19,
       {{ApiKey::produce, 0, 10},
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
        {ApiKey::list_transactions, 0, 0}}},
      {"3.8",
       20,
       {{ApiKey::produce, 0, 11},
        {ApiKey::find_coordinator, 0, 5},
        {ApiKey::list_groups, 0, 5},
        {ApiKey::init_producer_id, 0, 5},
        {ApiKey::add_partitions_to_txn, 0, 5},
        {ApiKey::add_offsets_to_txn, 0, 4},
        {ApiKey::end_txn, 0, 4},
        {ApiKey::txn_offset_commit, 0, 4},
        {ApiKey::list_transactions, 0, 1},
        {ApiKey::describe_topic_partitions, 0, 0}}},
      {"3.9",
       21,
       {{ApiKey::fetch, 0, 17},
        {ApiKey::list_offsets, 0, 9},
        {ApiKey::find_coordinator, 0, 6},
        {ApiKey::api_versions, 0, 4},
        {ApiKey::describe_quorum, 0, 2},
        {ApiKey::add_raft_voter, 0, 0},
        {ApiKey::remove_raft_voter, 0, 0}}},
      // Produce 0 to 2 are still advertised, but they close the connection (K-API-0i).
      {"4.0",
       25,
       {{ApiKey::produce, 3, 12},
        {ApiKey::fetch, 4, 17},
        {ApiKey::list_offsets, 1, 10},
        {ApiKey::metadata, 0, 13},
        {ApiKey::offset_commit, 2, 9},
        {ApiKey::offset_fetch, 1, 9},
        {ApiKey::describe_groups, 0, 6},
        {ApiKey::create_topics, 2, 7},
        {ApiKey::delete_topics, 1, 6},
        {ApiKey::offset_for_leader_epoch, 2, 4},
        {ApiKey::end_txn, 0, 5},
        {ApiKey::write_txn_markers, 1, 1},
        {ApiKey::txn_offset_commit, 0, 5},
        {ApiKey::describe_configs, 1, 4},
        {ApiKey::describe_log_dirs, 1, 4},
        {ApiKey::describe_cluster, 0, 2},
        {ApiKey::consumer_group_heartbeat, 0, 1},
        {ApiKey::consumer_group_describe, 0, 1}},
       change_to_4_0},
      {"4.1",
       27,
       {{ApiKey::produce, 3, 13},
        {ApiKey::fetch, 4, 18},
        {ApiKey::alter_partition_reassignments, 0, 1},
        {ApiKey::list_transactions, 0, 2}},
       change_to_4_1},
      {"4.2",
       29,
       {{ApiKey::list_offsets, 1, 11},
        {ApiKey::offset_commit, 2, 10},
        {ApiKey::offset_fetch, 1, 10},
        {ApiKey::write_txn_markers, 1, 2},
        {ApiKey::add_raft_voter, 0, 1},
        {ApiKey::share_group_heartbeat, 1, 1},
        {ApiKey::share_group_describe, 1, 1},
        {ApiKey::share_fetch, 1, 2},
        {ApiKey::share_acknowledge, 1, 2},
        {ApiKey::initialize_share_group_state, 0, 0},
        {ApiKey::read_share_group_state, 0, 0},
        {ApiKey::write_share_group_state, 0, 1},
        {ApiKey::delete_share_group_state, 0, 0},
        {ApiKey::read_share_group_state_summary, 0, 1},
        {ApiKey::describe_share_group_offsets, 0, 1},
        {ApiKey::alter_share_group_offsets, 0, 0},
        {ApiKey::delete_share_group_offsets, 0, 0}},
       change_to_4_2},
      {"4.3", 30, {{ApiKey::describe_log_dirs, 1, 5}}},
      // ApiVersions 5, TxnOffsetCommit 6 and DeleteGroups 3 have no codecs, so they are not offered.
      {"4.4", 33}};
}

void set_api(Release& release, const Release::Api& api) {
  const auto place = std::ranges::lower_bound(release.apis, api.key, {}, &Release::Api::key);
  if (place != release.apis.end() && place->key == api.key) {
    *place = api;
  } else {
    release.apis.insert(place, api);
  }
}

bool is_of_zookeeper_mode(ApiKey key) {
  const auto* range = range_of(key);
  return range != nullptr && !range->advertised;
}

bool is_only_of_kraft(ApiKey key) {
  return key == ApiKey::describe_quorum || key == ApiKey::describe_topic_partitions ||
         key == ApiKey::add_raft_voter || key == ApiKey::remove_raft_voter;
}

}  // namespace

std::vector<std::string> release_names() {
  std::vector<std::string> names;
  for (const auto& row : release_rows()) names.emplace_back(row.name);
  return names;
}

Release release_named(std::string_view name, bool is_kraft) {
  Release release{.apis = {{ApiKey::describe_quorum, 0, 1}},
                  .features = {.truncates_by_fetch = true,
                               .alters_through_controller = true,
                               .stores_topic_ids = true,
                               .kraft = is_kraft}};
  for (const auto& row : release_rows()) {
    if (row.name > name) break;
    release.name = row.name;
    release.metadata_version = row.metadata_version;
    for (const auto& api : row.apis) set_api(release, api);
    if (row.change != nullptr) row.change(release);
  }
  LOGQUAKE_CHECK(release.name == name && (is_kraft || !release.is_kafka_4()), "the release exists");
  std::erase_if(release.apis, [is_kraft](const Release::Api& api) {
    return is_kraft ? is_of_zookeeper_mode(api.key) : is_only_of_kraft(api.key);
  });
  return release;
}

}  // namespace logquake::kafka
