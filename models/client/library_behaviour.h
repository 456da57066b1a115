// How client libraries differ beyond the values of their settings. conformance/libraries compares
// each row with the real library.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "sim/base/time.h"

namespace logquake::kafka {

struct LibraryBehaviour {
  enum class Liveness : std::uint8_t {
    polling,     // a member that does not poll within max.poll.interval.ms leaves its group
    heartbeats,  // a slow member stays, and that interval only limits a rebalance
    heartbeats_between_records  // no heartbeat is sent while the handler runs
  };

  std::string_view name;  // the value of the setting `internal.library`
  bool is_java = false;
  bool asks_api_versions = true;  // on every connection
  bool refreshes_metadata_on_disconnect = true;
  Duration metadata_min_age{};
  bool asks_least_loaded_broker = true;  // for metadata; otherwise it asks any
  /// With acks=0 it never reads, so it writes one more request to a connection that has closed.
  bool misses_closed_connections = false;

  /// A failed attempt to connect uses up a retry of the waiting batches.
  bool counts_failed_connects = false;
  /// A batch takes no more records after linger.ms, although it has not been sent.
  bool closes_batches_after_linger = false;
  /// A batch that waits for its retry does not hold back later ones.
  bool retries_independently = false;
  /// Batches that failed together are retried in their order, even without idempotence.
  bool retries_in_order = false;
  /// A batch that awaits a response does not expire by itself. Its request times out within a
  /// second of that moment, and closes the connection.
  bool ends_requests_at_expiry = false;
  /// A partition's batches expire together, and only while none of them awaits a response.
  bool expires_whole_partitions = false;
  bool skips_backoff_for_new_leader = false;  // KIP-951
  bool asks_partitioner_twice = false;        // KAFKA-9965

  Liveness liveness = Liveness::polling;
  /// Commits include the positions of partitions that have not delivered a record yet.
  bool commits_unread_partitions = true;
  /// The auto-commit timer runs beside the group. Otherwise each assignment restarts it.
  bool has_free_commit_timer = false;
  /// The fetcher of the last generation can deliver one more record, which then comes again.
  bool may_repeat_after_rebalance = false;
  bool resets_by_duration = false;  // KIP-1106
  /// After more failed heartbeats in a row the member joins again; until then it calls the same
  /// coordinator. Without a limit it looks for the coordinator after each failure, and after a
  /// session timeout without a response.
  std::optional<int> tolerated_heartbeat_failures{};
  /// After UNKNOWN_MEMBER_ID for a heartbeat, the member first tries to join under the same id.
  bool rejoins_with_unknown_id = false;
  /// The member joins again after a commit that failed, and commits nothing before a rebalance.
  bool rejoins_after_failed_commit = false;
  /// After a failed join the member forgets its id, and waits this long.
  std::optional<Duration> pause_after_failed_join{};
};

/// Returns null for an unknown name.
const LibraryBehaviour* find_library_behaviour(std::string_view name);

}  // namespace logquake::kafka
