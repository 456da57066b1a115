// The records below the high watermarks of the user's topics, with which drivers' reports are compared.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "models/broker/storage_facts.h"
#include "models/protocol/ids.h"
#include "sim/base/phrase.h"
#include "sim/trace/trace.h"

namespace logquake::scenario::traffic {

struct LoggedRecord {
  enum class State : std::uint8_t { visible, open, aborted };

  std::string id;  // its value, up to the first blank
  kafka::TopicPartition partition;
  std::int64_t offset = 0;
  State state = State::visible;
  sim::EventId fact{};
  Instant at{};
};

class CommittedLogs {
 public:
  using Log = std::map<std::int64_t, LoggedRecord>;

  /// What one event did. The pointers stay valid.
  struct Changes {
    std::vector<const LoggedRecord*> added;
    std::vector<const LoggedRecord*> decided;  // they are visible or aborted now
    /// The first record of a producer that a leader accepted although its sequence was not 0.
    std::string after_sequence_gap;
  };

  Changes on_fact(const sim::TraceEvent& event);

  const std::map<kafka::TopicPartition, Log>& all() const { return logs_; }
  const LoggedRecord* find(const kafka::TopicPartition& partition, std::int64_t offset) const;
  /// The first at or after `offset` that is not aborted, or null.
  const LoggedRecord* next(const kafka::TopicPartition& partition, std::int64_t offset) const;
  /// Why the brokers no longer have all these records; empty if they do.
  const Phrase& damage() const { return damage_; }

 private:
  struct Batch {
    Bytes bytes;
    sim::EventId fact;
  };
  struct Partition {
    std::map<kafka::BrokerId, std::map<kafka::Offset, Batch>> uncommitted;
    kafka::Offset end{};
    kafka::LeaderEpoch epoch{-1};
    std::set<kafka::ProducerId> producers;  // of committed batches
    std::map<kafka::ProducerId, std::vector<LoggedRecord*>> open;
  };

  Changes advance(const kafka::TopicPartition& name, kafka::BrokerId leader, kafka::Offset end,
                  Instant now);
  Changes append(const kafka::BatchAppended& fact, sim::EventId id);

  std::map<kafka::TopicPartition, Partition> partitions_;
  std::map<kafka::TopicPartition, Log> logs_;
  Phrase damage_;
};

}  // namespace logquake::scenario::traffic
