#include "models/client/library_behaviour.h"

#include <algorithm>

#include "models/client/config.h"

namespace logquake::kafka {
namespace {

using BrokerChoice = LibraryBehaviour::BrokerChoice;
using Liveness = LibraryBehaviour::Liveness;
using OnUnknownMember = LibraryBehaviour::OnUnknownMember;

constexpr LibraryBehaviour library_behaviours[] = {
    {.name = "java-3",
     .is_java = true,
     .skips_backoff_for_new_leader = true,
     .asks_partitioner_twice = true},
    {.name = "java-4",
     .is_java = true,
     .skips_backoff_for_new_leader = true,
     .resets_by_duration = true},
    // KafkaThrottledLatestProcessedCommit.java. It pauses its partitions, and goes on polling.
    {.name = "smallrye",
     .is_java = true,
     .liveness = Liveness::heartbeats,
     .commits_unread_partitions = false,
     .has_free_commit_timer = true,
     .commits_last_poll_at_close = false,
     .resets_by_duration = true},
    // rdkafka_broker.c and rd_kafka_handle_Produce_error().
    {.name = "librdkafka",
     .refresh_after_timeout = 1s,
     .retries_stale_leader_freely = true,
     .rebatches_retries = true,
     .retries_in_order = true,
     .ends_requests_at_expiry = true,
     .commits_unread_partitions = false,
     .has_free_commit_timer = true,
     .commits_last_poll_at_close = false},
    // client_async.py. docs/real-bugs.md has the bug of acks=0.
    {.name = "kafka-python"},
    {.name = "kafka-python-2.1",
     .broker_choice = BrokerChoice::idle_or_any,
     .buffers_unanswered_requests = true},
    {.name = "kafka-python-2.0.4",
     .asks_api_versions = false,
     .broker_choice = BrokerChoice::idle_or_any,
     .buffers_unanswered_requests = true},
    {.name = "kafka-python-2.0",
     .asks_api_versions = false,
     .broker_choice = BrokerChoice::idle_or_any},
    // client.py, producer/sender.py and consumer/group_coordinator.py.
    {.name = "aiokafka",
     .broker_choice = BrokerChoice::any,
     .counts_failed_connects = true,
     .awaits_metadata_after_error = true,
     .retries_in_order = true,
     .expires_on_failure_only = true,
     .has_free_commit_timer = true},
    // async_producer.go and consumer_group_session.go.
    {.name = "sarama",
     .broker_choice = BrokerChoice::any,
     .has_coordinator_connection = false,
     .misses_closed_connections = true,
     .counts_failed_connects = true,
     .counts_broken_connections = true,
     .awaits_metadata_after_error = true,
     .retries_in_order = true,
     .liveness = Liveness::heartbeats,
     .commits_unread_partitions = false,
     .has_free_commit_timer = true,
     .rejoins_after_failed_handler = true,
     .tolerated_heartbeat_failures = 3,
     .on_unknown_member = OnUnknownMember::commit_and_rejoin},
    // writer.go, transport.go and consumergroup.go.
    {.name = "kafka-go",
     .refreshes_metadata_on_disconnect = false,
     .refresh_after_timeout = std::nullopt,
     .metadata_age_spread = 6s,
     .misses_closed_connections = true,
     .counts_failed_connects = true,
     .closes_batches_after_linger = true,
     .retries_in_order = true,
     .liveness = Liveness::heartbeats,
     .commits_unread_partitions = false,
     .may_repeat_after_rebalance = true,
     .tolerated_heartbeat_failures = 0,
     .on_unknown_member = OnUnknownMember::commit_and_rejoin,
     .pause_after_failed_join = 5s},
    // config.go, sink.go and consumer_group.go.
    {.name = "franz-go",
     .refreshes_metadata_on_disconnect = false,
     .metadata_min_age = 5s,
     .broker_choice = BrokerChoice::any,
     .awaits_metadata_after_error = true,
     .doubts_metadata_after_errors = true,
     .retries_in_order = true,
     .expires_whole_partitions = true,
     .liveness = Liveness::heartbeats,
     .commits_unread_partitions = false,
     .has_free_commit_timer = true,
     .commits_last_poll_at_close = false,
     .on_unknown_member = OnUnknownMember::lose_and_rejoin},
    // producer/sendMessages.js and consumer/runner.js.
    {.name = "kafkajs",
     .asks_api_versions = false,
     .refreshes_metadata_on_disconnect = false,
     .refresh_after_timeout = std::nullopt,
     .counts_failed_connects = true,
     .closes_batches_after_linger = true,
     .retries_independently = true,
     .numbers_each_attempt = true,
     .liveness = Liveness::heartbeats_between_records,
     .commits_unread_partitions = false,
     .tolerated_heartbeat_failures = 5,
     .keeps_coordinator = true,
     .pause_after_failed_join = 300ms}};

}  // namespace

bool LibraryBehaviour::refreshes_metadata_after(ErrorCode produce_error) const {
  return refreshes_metadata(produce_error) ||
         (doubts_metadata_after_errors && is_retriable(produce_error) &&
          produce_error != ErrorCode::request_timed_out);
}

const LibraryBehaviour* find_library_behaviour(std::string_view name) {
  const auto* found = std::ranges::find(library_behaviours, name, &LibraryBehaviour::name);
  return found == std::end(library_behaviours) ? nullptr : found;
}

const LibraryBehaviour* default_library() { return &library_behaviours[0]; }

}  // namespace logquake::kafka
