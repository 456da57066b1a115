#include "models/client/library_behaviour.h"

#include <algorithm>

#include "models/client/config.h"

namespace logquake::kafka {
namespace {

using Liveness = LibraryBehaviour::Liveness;

constexpr LibraryBehaviour library_behaviours[] = {
    {.name = "java-3",
     .is_java = true,
     .skips_backoff_for_new_leader = true,
     .asks_partitioner_twice = true},
    {.name = "java-4",
     .is_java = true,
     .skips_backoff_for_new_leader = true,
     .resets_by_duration = true},
    {.name = "librdkafka",
     .retries_in_order = true,
     .ends_requests_at_expiry = true,
     .commits_unread_partitions = false},
    {.name = "kafka-python"},
    {.name = "kafka-python-2.0", .asks_api_versions = false},
    {.name = "aiokafka", .retries_in_order = true},
    // async_producer.go and consumer_group_session.go.
    {.name = "sarama",
     .counts_failed_connects = true,
     .retries_in_order = true,
     .liveness = Liveness::heartbeats,
     .commits_unread_partitions = false,
     .has_free_commit_timer = true,
     .tolerated_heartbeat_failures = 3,
     .rejoins_with_unknown_id = true},
    // writer.go, transport.go and consumergroup.go.
    {.name = "kafka-go",
     .refreshes_metadata_on_disconnect = false,
     .misses_closed_connections = true,
     .counts_failed_connects = true,
     .closes_batches_after_linger = true,
     .retries_in_order = true,
     .liveness = Liveness::heartbeats,
     .commits_unread_partitions = false,
     .may_repeat_after_rebalance = true,
     .tolerated_heartbeat_failures = 0,
     .rejoins_with_unknown_id = true,
     .pause_after_failed_join = 5s},
    // config.go and sink.go.
    {.name = "franz-go",
     .refreshes_metadata_on_disconnect = false,
     .metadata_min_age = 5s,
     .asks_least_loaded_broker = false,
     .retries_in_order = true,
     .expires_whole_partitions = true,
     .liveness = Liveness::heartbeats,
     .commits_unread_partitions = false,
     .has_free_commit_timer = true,
     .rejoins_with_unknown_id = true},
    // producer/sendMessages.js and consumer/runner.js.
    {.name = "kafkajs",
     .asks_api_versions = false,
     .refreshes_metadata_on_disconnect = false,
     .counts_failed_connects = true,
     .closes_batches_after_linger = true,
     .retries_independently = true,
     .liveness = Liveness::heartbeats_between_records,
     .commits_unread_partitions = false,
     .tolerated_heartbeat_failures = 0,
     .rejoins_after_failed_commit = true,
     .pause_after_failed_join = 300ms}};

}  // namespace

const LibraryBehaviour* find_library_behaviour(std::string_view name) {
  const auto* found = std::ranges::find(library_behaviours, name, &LibraryBehaviour::name);
  return found == std::end(library_behaviours) ? nullptr : found;
}

const LibraryBehaviour* default_library() { return &library_behaviours[0]; }

}  // namespace logquake::kafka
