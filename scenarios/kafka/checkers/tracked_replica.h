// A broker's replicas as its trace events and requests imply them: the reference state of
// replica-steps-are-valid.
#pragma once

#include <array>
#include <map>
#include <string>
#include <vector>

#include "harness/scenario/checker.h"
#include "models/broker/log/leader_epochs.h"
#include "models/broker/replication/steps.h"
#include "sim/base/cached_map.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::kafka::checks {

using scenario::Findings;

struct TrackedReplica {
  /// What one follower has asked for in one leader epoch.
  struct Fetches {
    BrokerId follower;
    LeaderEpoch epoch;
    Offset highest{};
    Instant last_taken{};
    Offset end_at_last_response{INT64_MAX};
    std::array<Instant, 2> caught_up{Instant::min(), Instant::min()};  // the newest first
  };
  enum class Role : std::uint8_t { none, leader, follower };

  kafka::TopicPartition name;
  BrokerId broker;
  std::string folder;                 // empty while it has no log
  const Partition* hosted = nullptr;  // only to ask for min.insync.replicas

  Role role = Role::none;
  LeaderEpoch epoch = no_leader_epoch;
  std::vector<BrokerId> isr;
  Offset epoch_start;
  bool is_role_checked = false;  // by the rules that hold until the role or the ISR changes

  Offset start;
  Offset high_watermark;
  Offset end;
  std::vector<EpochStart> epochs;
  bool is_truncated = false;  // and the disk has not been compared since
  Offset deleted_below;

  // A handler blocks, so a response is compared only with what has not changed since its request.
  sim::EventId role_changed;
  sim::EventId start_changed;
  sim::EventId high_watermark_changed;
  sim::EventId end_changed;

  std::vector<Fetches> fetches;
  std::vector<std::pair<std::int32_t, FetchPartition>> sessions;  // by session id

  bool leads() const { return role == Role::leader; }

  /// Reports that the broker does `what`, unless the precondition holds.
  void require(bool holds, const char* clause, const char* what, Findings& findings) const {
    if (!holds) [[unlikely]]
      report(clause, what, findings);
  }
  [[gnu::cold]] void report(const char* clause, std::string_view what, Findings& findings) const {
    constexpr std::array roles{"no role", "leader", "follower"};
    findings.violation(
        clause,
        Phrase("{}: broker {} {} ({}, epoch {}, log start {}, high watermark {}, log end {})", name,
               broker, what, roles.at(static_cast<std::size_t>(role)), epoch, start, high_watermark,
               end));
  }
};

/// One life of a broker's process.
class TrackedBroker {
 public:
  TrackedReplica& replica(const kafka::TopicPartition& name) {
    auto& known = replicas[name];
    if (known.name.empty()) known.name = name;
    known.broker = id;
    return known;
  }
  TrackedReplica& replica(const std::string& topic, std::int32_t index) {
    auto*& known = by_index_.of(topic, index);
    if (known == nullptr) known = &replica({topic, index});
    return *known;
  }

  BrokerId id;
  CachedMap<kafka::TopicPartition, TrackedReplica> replicas;  // never erased
  Duration lag_time_max{};
  std::map<std::string, sim::EventId> failed_directories;
  // The highest that it has accepted, and since when.
  std::pair<ControllerEpoch, sim::EventId> controller_epoch;
  std::pair<BrokerEpoch, sim::EventId> broker_epoch;

 private:
  CachedMap<std::pair<std::string, std::int32_t>, TrackedReplica*> by_index_;
};

}  // namespace logquake::kafka::checks
