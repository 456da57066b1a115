// How client libraries differ beyond the values of their settings. conformance/libraries compares
// each row with the real library.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "models/protocol/errors.h"
#include "sim/base/time.h"

namespace logquake::kafka {

struct LibraryBehaviour {
  enum class Liveness : std::uint8_t {
    polling,     // a member that does not poll within max.poll.interval.ms leaves its group
    heartbeats,  // a slow member stays, and that interval only limits a rebalance
    heartbeats_between_records  // no heartbeat is sent while the handler runs
  };
  /// The broker that gets a request which any broker can answer, such as Metadata.
  enum class BrokerChoice : std::uint8_t { least_loaded, idle_or_any, any };
  /// What a member does when its heartbeat gets UNKNOWN_MEMBER_ID.
  enum class OnUnknownMember : std::uint8_t {
    join_as_new,        // It loses its partitions and its id.
    commit_and_rejoin,  // It tries to commit, and then to join under the same id.
    lose_and_rejoin     // It loses its partitions, and tries to join under the same id.
  };

  std::string_view name;  // the value of the setting `internal.library`
  bool is_java = false;
  bool asks_api_versions = true;  // on every connection
  bool refreshes_metadata_on_disconnect = true;
  /// After a request has timed out, it asks for metadata within this time, or never.
  std::optional<Duration> refresh_after_timeout = Duration::zero();
  Duration metadata_min_age{};
  /// Each periodic refresh comes earlier by a drawn time of up to this.
  Duration metadata_age_spread{};
  BrokerChoice broker_choice = BrokerChoice::least_loaded;
  bool has_coordinator_connection = true;
  /// With acks=0 it never reads, so it writes one more request to a connection that has closed.
  bool misses_closed_connections = false;
  /// With acks=0 a request stays in the client's buffer until the connection gets another request.
  bool buffers_unanswered_requests = false;

  /// A failed attempt to connect uses up a retry of the waiting batches.
  bool counts_failed_connects = false;
  /// A broken connection also uses up a retry of the batches that it had not sent yet.
  bool counts_broken_connections = false;
  /// An error that says that the leader has changed uses up no retry.
  bool retries_stale_leader_freely = false;
  /// After an error that asks for new metadata, that broker gets nothing until the metadata has come.
  bool awaits_metadata_after_error = false;
  /// Every retriable error of a Produce response asks for new metadata, except a timeout.
  bool doubts_metadata_after_errors = false;
  /// Without idempotence, a request has all of a partition's waiting records, also retried ones.
  bool rebatches_retries = false;
  /// A batch takes no more records after linger.ms, although it has not been sent.
  bool closes_batches_after_linger = false;
  /// A batch that waits for its retry does not hold back later ones.
  bool retries_independently = false;
  /// An idempotent producer sends one request at a time. A failed one gives its sequence numbers
  /// back, and the next request gets them, whichever records it has.
  bool numbers_each_attempt = false;
  /// Batches that failed together are retried in their order, even without idempotence.
  bool retries_in_order = false;
  /// A batch that awaits a response does not expire by itself. Its request times out within a
  /// second of that moment, and closes the connection.
  bool ends_requests_at_expiry = false;
  /// A partition's batches expire together, and only while none of them awaits a response.
  bool expires_whole_partitions = false;
  /// A batch expires only when its attempt fails without idempotence, or while it has no leader.
  bool expires_on_failure_only = false;
  bool skips_backoff_for_new_leader = false;  // KIP-951
  bool asks_partitioner_twice = false;        // KAFKA-9965

  Liveness liveness = Liveness::polling;
  /// Commits include the positions of partitions that have not delivered a record yet.
  bool commits_unread_partitions = true;
  /// The auto-commit timer runs by itself. Otherwise each assignment restarts it, and it is read
  /// only when a poll begins.
  bool has_free_commit_timer = false;
  /// The fetcher of the last generation can deliver one more record, which then comes again.
  bool may_repeat_after_rebalance = false;
  /// With auto-commit, close() also commits the records of the last poll.
  bool commits_last_poll_at_close = true;
  bool rejoins_after_failed_handler = false;
  bool resets_by_duration = false;  // KIP-1106
  /// After more failed heartbeats in a row the member joins again; until then it calls the same
  /// coordinator. Without a limit it looks for the coordinator after each failure, and after a
  /// session timeout without a response.
  std::optional<int> tolerated_heartbeat_failures{};
  OnUnknownMember on_unknown_member = OnUnknownMember::join_as_new;
  /// Only a join looks for the coordinator. The member joins after NOT_COORDINATOR. After other
  /// errors of a commit or a heartbeat it backs off, and after too many it restarts as a new member.
  bool keeps_coordinator = false;
  /// After a failed join the member forgets its id, and waits this long.
  std::optional<Duration> pause_after_failed_join{};

  bool refreshes_metadata_after(ErrorCode produce_error) const;
};

/// Returns null for an unknown name.
const LibraryBehaviour* find_library_behaviour(std::string_view name);

}  // namespace logquake::kafka
