// What a Kafka Streams application states. `life` tells the lives of all tasks apart.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/protocol/ids.h"
#include "sim/base/describe.h"
#include "sim/base/format.h"
#include "sim/base/hash.h"
#include "sim/trace/fact.h"
#include "sim/trace/fact_list.h"

namespace logquake::streams {

struct StateChanged {
  static constexpr std::string_view kind = "streams.state-changed";
  static constexpr sim::Level level = sim::Level::info;
  std::string application{};
  std::string instance{};
  std::string to{};  // "RUNNING", as in S-APP-7
  std::string why{};
  LOGQUAKE_FIELDS(application, instance, to, why);
  std::string sentence() const {
    return format("{} is {} in the application {}{}", instance, to, application,
                  why.empty() ? "" : ": " + why);
  }
  sim::Subject subject() const { return {sim::Subject::Kind::program, instance}; }
  std::string state() const { return to; }
};

struct ThreadFailed {
  static constexpr std::string_view kind = "streams.thread-failed";
  static constexpr sim::Level level = sim::Level::info;
  std::string application{};
  std::string instance{};
  std::string why{};
  std::string response{};  // "replace-thread"
  LOGQUAKE_FIELDS(application, instance, why, response);
  std::string sentence() const {
    return format("a thread of {} on {} fails: {}; the exception handler returns {}", application,
                  instance, why, response);
  }
};

/// Joined topics differ in their partitions, and Kafka Streams does not look (S-ASG-5).
struct NotCopartitioned {
  static constexpr std::string_view kind = "streams.not-copartitioned";
  static constexpr sim::Level level = sim::Level::info;
  std::string application{};
  std::string topics{};  // with their partitions
  LOGQUAKE_FIELDS(application, topics);
  std::string sentence() const {
    return format("{} joins topics that are not co-partitioned, and does not notice: {}",
                  application, topics);
  }
};

struct TaskAssigned {
  static constexpr std::string_view kind = "streams.task-assigned";
  static constexpr sim::Level level = sim::Level::debug;
  std::string application{};
  std::string task{};
  std::int64_t life = 0;
  std::string instance{};
  std::string client{};  // what the ids of its thread's clients begin with
  std::vector<kafka::TopicPartition> changelogs{};
  LOGQUAKE_FIELDS(application, task, life, instance, client, changelogs);
  std::string sentence() const {
    return format("{} is assigned task {} of {}", instance, task, application);
  }
};

/// What an entry adds to the digest of a store, of the digests that Kafka's clients state.
constexpr std::uint64_t digest_of_entry(std::int64_t key, std::int64_t value) {
  return mix64(mix64(static_cast<std::uint64_t>(key)) + static_cast<std::uint64_t>(value));
}

struct StoreRestored {
  static constexpr std::string_view kind = "streams.store-restored";
  static constexpr sim::Level level = sim::Level::debug;
  std::int64_t life = 0;  // zero for a standby
  kafka::TopicPartition changelog{};
  std::int64_t to = 0;      // the next offset
  std::int64_t digest = 0;  // 1 and its entries for a key-value store, else zero
  LOGQUAKE_FIELDS(life, changelog, to, digest);
  std::string sentence() const {
    return format("{} has read {} up to offset {}", life == 0 ? "a standby" : "a task", changelog,
                  to);
  }
};

/// What the logged stores of a task hold at the time of the call.
using StoreContents = std::function<std::vector<StoreRestored>()>;

struct TaskStarted {
  static constexpr std::string_view kind = "streams.task-started";
  static constexpr sim::Level level = sim::Level::info;
  std::string application{};
  std::string task{};
  std::int64_t life = 0;
  std::string instance{};
  std::int64_t restored = 0;  // records of changelogs
  std::int64_t stream_time = 0;
  std::weak_ptr<const StoreContents> stores{};  // for checkers; expires with the task
  LOGQUAKE_FIELDS(application, task, life, instance, restored, stream_time);
  std::string sentence() const {
    return format("{} runs task {} of {}, having restored {} records", instance, task, application,
                  restored);
  }
  std::string subject() const { return format("task {} of {}", task, application); }
  std::string state() const { return instance; }
};

struct TaskClosed {
  static constexpr std::string_view kind = "streams.task-closed";
  static constexpr sim::Level level = sim::Level::info;
  std::string application{};
  std::string task{};
  std::int64_t life = 0;
  std::string instance{};
  bool is_clean = false;
  LOGQUAKE_FIELDS(application, task, life, instance, is_clean);
  std::string sentence() const {
    return format("{} closes task {} of {} {}", instance, task, application,
                  is_clean ? "after a commit" : "without a commit");
  }
};

struct RecordTaken {
  static constexpr std::string_view kind = "streams.record-taken";
  static constexpr sim::Level level = sim::Level::debug;
  std::int64_t life = 0;
  kafka::TopicPartition partition{};
  std::int64_t offset = 0;
  std::int64_t timestamp = 0;
  std::int64_t stream_time = 0;  // with this record
  std::int64_t wall_clock = 0;
  LOGQUAKE_FIELDS(life, partition, offset, timestamp, stream_time, wall_clock);
  std::string sentence() const {
    return format("a task processes offset {} of {}, with timestamp {}", offset, partition,
                  timestamp);
  }
};

struct RecordDropped {
  static constexpr std::string_view kind = "streams.record-dropped";
  static constexpr sim::Level level = sim::Level::info;
  std::string application{};
  std::int64_t life = 0;
  std::string record{};
  std::string clause{};
  std::string why{};
  LOGQUAKE_FIELDS(application, life, record, clause, why);
  std::string sentence() const {
    return format("{} drops {}: {} ({})", application, record, why, clause);
  }
};

/// An input had no effect, or a left join found no row for it.
struct RecordUnmatched {
  static constexpr std::string_view kind = "streams.record-unmatched";
  static constexpr sim::Level level = sim::Level::debug;
  std::int64_t life = 0;
  std::string node{};
  bool is_join = false;  // with a table that has to be partitioned like the input
  bool has_effect = false;
  LOGQUAKE_FIELDS(life, node, is_join, has_effect);
  std::string sentence() const { return format("the record has no match in {}", node); }
};

struct RecordEmitted {
  static constexpr std::string_view kind = "streams.record-emitted";
  static constexpr sim::Level level = sim::Level::debug;
  std::string application{};
  std::int64_t life = 0;
  std::string topic{};
  std::string record{};  // "a=1@9"
  LOGQUAKE_FIELDS(application, life, topic, record);
  std::string sentence() const { return format("{} writes {} to {}", application, record, topic); }
};

/// Of operators that promises are made about (topology/role.h).
struct OperatorSaw {
  static constexpr std::string_view kind = "streams.operator-saw";
  static constexpr sim::Level level = sim::Level::debug;
  std::int64_t life = 0;
  std::string node{};
  std::optional<std::string> key{};
  std::optional<std::string> value{};
  std::int64_t timestamp = 0;
  LOGQUAKE_FIELDS(life, node, key, value, timestamp);
  std::string sentence() const {
    return format("{} receives {}={}@{}", node, key.value_or("null"), value.value_or("null"),
                  timestamp);
  }
};

struct OperatorEmitted {
  static constexpr std::string_view kind = "streams.operator-emitted";
  static constexpr sim::Level level = sim::Level::debug;
  std::int64_t life = 0;
  std::string node{};
  std::optional<std::string> key{};
  std::optional<std::string> value{};
  LOGQUAKE_FIELDS(life, node, key, value);
  std::string sentence() const {
    return format("{} forwards {}={}", node, key.value_or("null"), value.value_or("null"));
  }
};

struct RecordsPaired {
  static constexpr std::string_view kind = "streams.records-paired";
  static constexpr sim::Level level = sim::Level::debug;
  std::int64_t life = 0;
  std::string node{};
  std::optional<std::string> key{};
  std::int64_t left = 0;   // its timestamp
  std::int64_t right = 0;  // -1 for a missing side
  LOGQUAKE_FIELDS(life, node, key, left, right);
  std::string sentence() const {
    return format("{} joins the records with key {} and timestamps {} and {}", node,
                  key.value_or("null"), left, right);
  }
};

/// Only under exactly_once_v2.
struct TasksCommitted {
  static constexpr std::string_view kind = "streams.tasks-committed";
  static constexpr sim::Level level = sim::Level::debug;
  std::string application{};
  std::string client{};  // as in TaskAssigned
  LOGQUAKE_FIELDS(application, client);
  std::string sentence() const { return format("{} has committed its tasks", client); }
};

/// Source: S-EOS-6, S-EOS-12.
struct TransactionLost {
  static constexpr std::string_view kind = "streams.transaction-lost";
  static constexpr sim::Level level = sim::Level::info;
  std::string application{};
  std::string instance{};
  std::string exception{};  // "TaskMigratedException"
  std::string why{};
  LOGQUAKE_FIELDS(application, instance, exception, why);
  std::string sentence() const {
    return format("a thread of {} on {} discards its uncommitted work after a {}: {}", application,
                  instance, exception, why);
  }
};

/// All that this file declares.
using StreamsFacts = sim::FactList<StateChanged, ThreadFailed, NotCopartitioned, TaskAssigned,
                                   StoreRestored, TaskStarted, TaskClosed, RecordTaken,
                                   RecordDropped, RecordUnmatched, RecordEmitted, OperatorSaw,
                                   OperatorEmitted, RecordsPaired, TasksCommitted, TransactionLost>;

}  // namespace logquake::streams
