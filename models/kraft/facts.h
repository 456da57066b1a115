// Trace events of the KRaft quorum and its controller.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "models/protocol/ids.h"
#include "sim/base/format.h"
#include "sim/trace/fact.h"
#include "sim/trace/fact_list.h"

namespace logquake::kafka::kraft {

struct MetadataState;

/// Of a voter, once its disk has it.
struct RoleChanged {
  static constexpr std::string_view kind = "kraft.role-changed";
  static constexpr sim::Level level = sim::Level::info;
  BrokerId id{};
  std::string role{};  // "Follower"
  std::int32_t epoch = 0;
  BrokerId leader{};
  BrokerId voted{};
  std::int64_t log_end = 0;
  LOGQUAKE_FIELDS(id, role, epoch, leader, voted, log_end);
  std::string sentence() const {
    return format("is {} in epoch {} of the KRaft quorum", role, epoch);
  }
  std::string state() const { return format("{}, epoch {}", role, epoch); }
  std::string subject() const { return format("KRaft voter {}", id); }
};

/// When the leader appends the VotersRecord.
struct VotersChanged {
  static constexpr std::string_view kind = "kraft.voters-changed";
  static constexpr sim::Level level = sim::Level::info;
  BrokerId id{};
  bool added = false;
  std::int32_t epoch = 0;
  std::int64_t offset = 0;
  LOGQUAKE_FIELDS(id, added, epoch, offset);
  std::string sentence() const {
    return format("the KRaft leader {} voter {}", added ? "adds" : "removes", id);
  }
};

/// At each timer of a leader from which no majority has fetched for the fetch timeout.
struct MajoritySilent {
  static constexpr std::string_view kind = "kraft.majority-silent";
  static constexpr sim::Level level = sim::Level::debug;
  BrokerId id{};
  std::int32_t epoch = 0;
  std::int64_t voters = 0;
  std::int64_t silent_ms = 0;  // by its own clock
  LOGQUAKE_FIELDS(id, epoch, voters, silent_ms);
  std::string sentence() const {
    return format("no majority has fetched from KRaft leader {} for {} ms", id, silent_ms);
  }
};

struct EntryCommitted {
  static constexpr std::string_view kind = "kraft.entry-committed";
  static constexpr sim::Level level = sim::Level::trace;
  BrokerId id{};
  std::int64_t offset = 0;
  std::int32_t epoch = 0;
  std::uint32_t digest = 0;
  LOGQUAKE_FIELDS(id, offset, epoch, digest);
  std::string sentence() const {
    return format("node {} applies offset {} of the metadata log", id, offset);
  }
};

struct SnapshotLoaded {
  static constexpr std::string_view kind = "kraft.snapshot-loaded";
  static constexpr sim::Level level = sim::Level::debug;
  BrokerId id{};
  std::int64_t end = 0;
  LOGQUAKE_FIELDS(id, end);
  std::string sentence() const {
    return format("node {} loads a metadata snapshot that ends at offset {}", id, end);
  }
};

struct BrokerStateChanged {
  static constexpr std::string_view kind = "kraft.broker-state-changed";
  static constexpr sim::Level level = sim::Level::info;
  BrokerId broker{};
  BrokerEpoch epoch{};
  std::string
      to{};  // "registered", "registered after an unclean shutdown", "unfenced", "fenced", "shutting down"
  LOGQUAKE_FIELDS(broker, epoch, to);
  std::string sentence() const {
    return format("the controller marks broker {} as {}", broker, to);
  }
};

struct ElrChanged {
  static constexpr std::string_view kind = "kraft.elr-changed";
  static constexpr sim::Level level = sim::Level::info;
  TopicPartition partition{};
  std::vector<BrokerId> elr{};
  LOGQUAKE_FIELDS(partition, elr);
  std::string sentence() const {
    return format("eligible leader replicas of {} outside its ISR: {}", partition, elr.size());
  }
};

/// Once for each batch that changes anything.
struct MetadataChanged {
  static constexpr std::string_view kind = "kraft.metadata-changed";
  static constexpr sim::Level level = sim::Level::trace;
  std::int64_t offset = 0;
  // For checkers; valid during the event.
  const MetadataState* before = nullptr;
  const MetadataState* after = nullptr;
  LOGQUAKE_FIELDS(offset);
  std::string sentence() const {
    return format("offset {} of the metadata log is committed", offset);
  }
};

using KraftFacts = sim::FactList<RoleChanged, EntryCommitted, SnapshotLoaded, BrokerStateChanged,
                                 ElrChanged, VotersChanged, MetadataChanged, MajoritySilent>;

}  // namespace logquake::kafka::kraft
