// What a scenario says about brokers, topics, producers and consumer groups.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "models/client/config.h"
#include "models/cluster.h"
#include "scenarios/common/operator_plan.h"

namespace logquake::scenario {

/// What the cluster's settings promise.
struct DurabilityProfile {
  int replicas = 1;
  int min_insync_replicas = 1;
  bool unclean_leader_election = false;
  /// Profile SAFE (kafka.md 8.0): replication factor 3, min.insync.replicas 2, no unclean election.
  bool is_safe() const {
    return replicas >= 3 && min_insync_replicas >= 2 && !unclean_leader_election;
  }
};

/// The real library of a workload with runtime = "real".
struct RealLibrary {
  std::string name;        // empty: the Java client
  kafka::Config settings;  // as the user has written them
};

struct ProduceWorkload {
  kafka::Config config;  // of the producer, bootstrap servers included
  std::string topic;
  Duration after{};
  Duration every = 10ms;
  std::int64_t count = 0;  // zero: until told to stop
  std::int64_t keys = 10;  // "key-1" .. "key-N" in turn; zero: records without a key
  /// Instead of values of its own: what each round sends, all under `key`; {n} is the round's
  /// number, and "null" a tombstone.
  std::vector<std::string> values{};
  std::string key{};
  std::int64_t value_bytes = 0;  // at least so many: values are padded
  /// After so many rounds the application rests for `pause`, so that nothing of its own wakes what
  /// was forgotten; zero: never.
  std::int64_t burst = 0;
  Duration pause = 3s;
  /// Then it closes its producer, whatever is under way, and goes on with a new one; zero: never.
  Duration life{};
  bool awaits_sends = false;  // A round begins only when all earlier sends have a result.
  // With a transactional.id.
  std::int64_t per_transaction = 5;  // rounds
  std::int64_t abort_every = 0;      // transactions; zero: none is aborted on purpose
  std::string table{};               // in the scenario: "workload.0"
  std::string library{};             // empty: the Java client
  std::vector<std::pair<std::string, std::string>> headers{};  // of every record; {n} as above
  std::string avro_schema{};  // if not empty, `values` are JSON and are sent as Avro
  std::optional<RealLibrary> real{};
};

struct ConsumeWorkload {
  kafka::Config config;  // of the consumer: bootstrap servers, group.id ...
  std::vector<std::string> topics;
  Duration processing{};                 // of what a poll returned, together
  bool commits_after_each_poll = false;  // commit_sync() where auto-commit is off
  /// How long a member stays before it leaves and a new one comes; zero: for ever. Each member of a
  /// group has its own turn, and one in three vanishes without a word.
  Duration stay{};
  /// A thread of its own does the processing, and the consumer polls on meanwhile: what it commits may
  /// not be done yet.
  bool in_background = false;
  bool per_record = false;   // `processing` is the time for each record of a poll
  std::string to{};          // the topic that each record is copied to; empty: none
  kafka::Config producer{};  // of the copies
  std::string library{};     // empty: the Java client
  /// At this interval the library commits also the record that is being processed.
  std::optional<Duration> commits_received{};
  /// `commits_after_each_poll` waits until all records of a fetch are processed.
  bool commits_whole_fetches = false;
  /// The handler throws once in this many calls. Zero means never.
  std::int64_t fails_every = 0;
  enum class AfterFailure : std::uint8_t {
    retry,            // The library delivers the record again.
    close,            // The application closes its consumer, and starts a new one.
    commit_and_close  // The library also commits all records of the last poll when it is closed.
  };
  AfterFailure after_failure = AfterFailure::close;
  std::optional<RealLibrary> real{};
};

struct ConsumerGroupPlan {
  ConsumeWorkload workload;
  int members = 1;
  bool is_awaited = true;  // healed, it must read everything
  std::string table{};     // in the scenario: "workload.1"
  bool is_new = false;     // it gets no offsets while the platform settles
};

}  // namespace logquake::scenario
