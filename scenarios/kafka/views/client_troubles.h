// The failed sends and fatal errors of simulated Kafka clients, each with the evidence for its cause.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "harness/scenario/kit.h"
#include "models/client/facts.h"
#include "models/protocol/ids.h"
#include "scenarios/common/cause.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

class ClientTroubles {
 public:
  static constexpr bool is_selective = true;

  struct Cause {
    AllowedBy allowed_by;  // the setting, or else the fault or the error
    Phrase why;
    sim::EventId fact{};
  };
  struct Tally {
    std::int64_t count = 0;
    Cause cause;
  };

  void on_fact(const sim::TraceEvent& event);

  /// By topic, error and Cause::allowed_by.
  const auto& failed_sends() const { return failed_sends_; }
  /// By node and Cause::allowed_by.
  const auto& fatal_errors() const { return fatal_errors_; }

  /// "; connect-1 exits: why", or nothing.
  const Phrase& last_worker_exit() const { return last_worker_exit_; }

  /// Times in which a group had no coordinator, because its offsets partition had no leader.
  struct OfflineGroup {
    std::string group;
    Duration length;
    Cause cause;
  };
  std::vector<OfflineGroup> offline_groups() const;
  std::vector<std::string> transactional_ids_of(const std::vector<std::string>& nodes) const;
  /// The open transaction that `pending` waits for, if its producer times out again and again.
  std::optional<DeadEnd> transaction_loop(const Pending& pending) const;

  /// Why the topic accepted no writes during that time; empty if the run does not show it.
  Cause why_unwritable(const std::string& topic, Instant from, Instant to) const;
  /// A transaction that timed out at the coordinator during that time.
  std::optional<Cause> transaction_timeout(Instant from, Instant to) const;

  /// Why the group can never commit, as a dead end for `pending`; nothing without evidence.
  std::optional<DeadEnd> commit_loop(const std::string& group, const Pending& pending,
                                     const std::vector<std::string>& transactional_ids = {}) const;

 private:
  void on_partition_fact(const sim::TraceEvent& event);
  void note_processing(const std::string& group, const sim::TraceEvent& event);
  void on_transaction_fact(const sim::TraceEvent& event);
  void note_failure(const kafka::client::RecordFailed& failed, const sim::TraceEvent& event);
  std::optional<Cause> why_fenced(const std::string& node) const;

  std::map<std::tuple<std::string, std::string, std::string>, Tally> failed_sends_;
  std::map<std::pair<std::string, std::string>, Tally> fatal_errors_;
  bool may_have_lost_state_ = false;  // a coordinator, to a crash or a disk fault
  std::map<std::string, std::map<Instant, sim::EventId>> too_few_replicas_;  // by topic
  std::set<std::string> clients_;                                            // nodes
  std::map<std::string, std::string> ids_;  // transactional, by node
  std::map<std::string, Cause> fencings_;   // the last, by transactional id
  std::map<Instant, Cause> timeouts_;
  struct Offline {
    kafka::TopicPartition partition;
    Instant from;
    Instant to = Instant::max();
    bool has_one_replica = false;
    sim::EventId fact;
  };
  std::vector<Offline> offline_;
  std::set<std::string> groups_;
  std::int32_t offsets_partitions_ = 0;
  Phrase last_worker_exit_;
  std::set<sim::NodeId> overdue_;  // exceeded max.poll.interval.ms, and has not polled since
  // Timeouts since the last fault and the last commit that advanced.
  std::map<std::string, int> poll_timeouts_;         // by group
  std::map<std::string, int> transaction_timeouts_;  // by transactional id
  std::map<std::pair<std::string, kafka::TopicPartition>, kafka::Offset> committed_;
};

}  // namespace logquake::scenario
