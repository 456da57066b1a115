// The numbers of Kafka's requests and the versions of them that simulated brokers advertise.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace logquake::kafka {

/// Source: K-API 4.0 (version table). Only those that some message here belongs to.
enum class ApiKey : std::int16_t {
  produce = 0,
  fetch = 1,
  list_offsets = 2,
  metadata = 3,
  leader_and_isr = 4,
  stop_replica = 5,
  update_metadata = 6,
  controlled_shutdown = 7,
  offset_commit = 8,
  offset_fetch = 9,
  find_coordinator = 10,
  join_group = 11,
  heartbeat = 12,
  leave_group = 13,
  sync_group = 14,
  describe_groups = 15,
  list_groups = 16,
  api_versions = 18,
  create_topics = 19,
  delete_topics = 20,
  delete_records = 21,
  init_producer_id = 22,
  offset_for_leader_epoch = 23,
  add_partitions_to_txn = 24,
  add_offsets_to_txn = 25,
  end_txn = 26,
  write_txn_markers = 27,
  txn_offset_commit = 28,
  describe_configs = 32,
  alter_configs = 33,
  describe_log_dirs = 35,
  create_partitions = 37,
  delete_groups = 42,
  elect_leaders = 43,
  incremental_alter_configs = 44,
  alter_partition_reassignments = 45,
  list_partition_reassignments = 46,
  offset_delete = 47,
  describe_quorum = 55,
  alter_partition = 56,
  describe_cluster = 60,
  describe_producers = 61,
  describe_transactions = 65,
  list_transactions = 66,
  allocate_producer_ids = 67,
  consumer_group_heartbeat = 68,
  consumer_group_describe = 69,
  describe_topic_partitions = 75,
  share_group_heartbeat = 76,
  share_group_describe = 77,
  share_fetch = 78,
  share_acknowledge = 79,
  add_raft_voter = 80,
  remove_raft_voter = 81,
  initialize_share_group_state = 83,
  read_share_group_state = 84,
  write_share_group_state = 85,
  delete_share_group_state = 86,
  read_share_group_state_summary = 87,
  describe_share_group_offsets = 90,
  alter_share_group_offsets = 91,
  delete_share_group_offsets = 92,
};

/// "Produce", as Kafka's documents spell it.
std::string_view name_of(ApiKey key);

/// The versions of one request. `flexible` is the first with compact forms and tag buffers.
struct ApiRange {
  ApiKey key{};
  std::int16_t min = 0;
  std::int16_t max = 0;
  std::int16_t flexible = 0;
  bool advertised = true;  // false: between brokers only
};

/// The versions that handlers implement; a Release says which of them a broker offers.
/// Sorted by key. Source: column "Adv" of K-API 4.0, without the versions whose form simulated
/// clients and brokers do not use: ListOffsets 0, OffsetFetch 8, FindCoordinator 4, LeaveGroup 0 to
/// 2, and lookups by topic id (Metadata 12, DeleteTopics 6). Inter-broker ones: newest only. What
/// the bytes of all versions are: wire/api.h.
inline constexpr std::array api_ranges{
    ApiRange{ApiKey::produce, 0, 12, 9},
    ApiRange{ApiKey::fetch, 0, 12, 12},
    ApiRange{ApiKey::list_offsets, 1, 7, 6},
    ApiRange{ApiKey::metadata, 0, 11, 9},
    ApiRange{ApiKey::leader_and_isr, 7, 7, 4, false},
    ApiRange{ApiKey::stop_replica, 4, 4, 2, false},
    ApiRange{ApiKey::update_metadata, 8, 8, 6, false},
    ApiRange{ApiKey::controlled_shutdown, 3, 3, 3, false},
    ApiRange{ApiKey::offset_commit, 0, 9, 8},
    ApiRange{ApiKey::offset_fetch, 0, 7, 6},
    ApiRange{ApiKey::find_coordinator, 0, 3, 3},
    ApiRange{ApiKey::join_group, 0, 9, 6},
    ApiRange{ApiKey::heartbeat, 0, 4, 4},
    ApiRange{ApiKey::leave_group, 3, 5, 4},
    ApiRange{ApiKey::sync_group, 0, 5, 4},
    ApiRange{ApiKey::describe_groups, 0, 6, 5},
    ApiRange{ApiKey::list_groups, 0, 5, 3},
    ApiRange{ApiKey::api_versions, 0, 3, 3},
    ApiRange{ApiKey::create_topics, 0, 7, 5},
    ApiRange{ApiKey::delete_topics, 0, 5, 4},
    ApiRange{ApiKey::delete_records, 0, 2, 2},
    ApiRange{ApiKey::init_producer_id, 0, 5, 2},
    ApiRange{ApiKey::offset_for_leader_epoch, 0, 4, 4},
    ApiRange{ApiKey::add_partitions_to_txn, 0, 5, 3},
    ApiRange{ApiKey::add_offsets_to_txn, 0, 4, 3},
    ApiRange{ApiKey::end_txn, 0, 5, 3},
    ApiRange{ApiKey::write_txn_markers, 0, 2, 1},
    ApiRange{ApiKey::txn_offset_commit, 0, 5, 3},
    ApiRange{ApiKey::describe_configs, 0, 4, 4},
    ApiRange{ApiKey::alter_configs, 0, 2, 2},
    ApiRange{ApiKey::describe_log_dirs, 0, 5, 2},
    ApiRange{ApiKey::create_partitions, 0, 3, 2},
    ApiRange{ApiKey::delete_groups, 0, 2, 2},
    ApiRange{ApiKey::elect_leaders, 0, 2, 2},
    ApiRange{ApiKey::incremental_alter_configs, 0, 1, 1},
    ApiRange{ApiKey::alter_partition_reassignments, 0, 1, 0},
    ApiRange{ApiKey::list_partition_reassignments, 0, 0, 0},
    ApiRange{ApiKey::offset_delete, 0, 0, 1},
    ApiRange{ApiKey::describe_quorum, 0, 2, 0},
    ApiRange{ApiKey::alter_partition, 3, 3, 0, false},
    ApiRange{ApiKey::describe_cluster, 0, 2, 0},
    ApiRange{ApiKey::describe_producers, 0, 0, 0},
    ApiRange{ApiKey::describe_transactions, 0, 0, 0},
    ApiRange{ApiKey::list_transactions, 0, 2, 0},
    ApiRange{ApiKey::consumer_group_heartbeat, 0, 1, 0},
    ApiRange{ApiKey::consumer_group_describe, 0, 1, 0},
    ApiRange{ApiKey::describe_topic_partitions, 0, 0, 0},
    ApiRange{ApiKey::share_group_heartbeat, 1, 1, 0},
    ApiRange{ApiKey::share_group_describe, 1, 1, 0},
    ApiRange{ApiKey::share_fetch, 1, 2, 0},
    ApiRange{ApiKey::share_acknowledge, 1, 2, 0},
    ApiRange{ApiKey::add_raft_voter, 0, 1, 0},
    ApiRange{ApiKey::remove_raft_voter, 0, 0, 0},
    ApiRange{ApiKey::initialize_share_group_state, 0, 0, 0},
    ApiRange{ApiKey::read_share_group_state, 0, 0, 0},
    ApiRange{ApiKey::write_share_group_state, 0, 1, 0},
    ApiRange{ApiKey::delete_share_group_state, 0, 0, 0},
    ApiRange{ApiKey::read_share_group_state_summary, 0, 1, 0},
    ApiRange{ApiKey::describe_share_group_offsets, 0, 1, 0},
    ApiRange{ApiKey::alter_share_group_offsets, 0, 0, 0},
    ApiRange{ApiKey::delete_share_group_offsets, 0, 0, 0},
};

/// Null for a key that nobody here speaks.
const ApiRange* range_of(ApiKey key);

}  // namespace logquake::kafka
