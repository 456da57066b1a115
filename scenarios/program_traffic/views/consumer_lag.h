// How far users' programs are behind in the partitions that they read.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/protocol/ids.h"
#include "scenarios/kafka/views/cluster_view.h"
#include "scenarios/platform/views/awaited_outputs.h"
#include "scenarios/platform/views/processes.h"
#include "sim/base/phrase.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario::traffic {

struct Lag {
  std::string program;
  std::string group;  // empty without one
  kafka::TopicPartition partition;
  std::int64_t offset = 0;  // committed; of a program that never commits, fetched
  std::int64_t end = 0;

  bool operator==(const Lag&) const = default;
  Phrase line() const;
};

/// Share it with SharedView.
class ConsumerLag {
 public:
  void on_fact(const sim::TraceEvent& event);

  /// Where a program has not consumed a record that was appended up to that instant.
  std::vector<Lag> behind(Instant until = Instant::max()) const;
  /// Without the lag that only says that a commit is missing: the program still runs and has fetched
  /// everything, and `leads-to` has found all outputs.
  std::vector<Lag> behind(Instant until, const MissingOutputs& outputs) const;

  /// Why the program cannot be merely late with its commit; empty if it can.
  Phrase why_stuck(const Lag& lag) const;

 private:
  struct Subscription {
    std::set<std::string> topics;
    std::set<kafka::TopicPartition> partitions;  // that it has fetched or committed
    bool commits = false;

    bool covers(const kafka::TopicPartition& partition) const;
  };

  std::int64_t consumed(const Lag& lag, bool commits) const;
  bool has_only_restored(const std::string& program, const kafka::TopicPartition& partition) const;

  sim::SharedView<Processes> processes_;
  ClusterView cluster_;
  /// By program and group. Fetches name no group, so they are all under the empty name.
  std::map<std::string, std::map<std::string, Subscription>> subscriptions_;
  std::map<kafka::TopicPartition, std::map<std::int64_t, Instant>>
      appended_;                                // by partition and last offset
  std::map<std::string, Instant> empty_since_;  // groups without a member
  Instant now_{};
  std::set<std::pair<std::string, std::string>> written_;  // program and topic
  /// The connections on which each process has fetched it, by partition.
  std::map<kafka::TopicPartition, std::map<std::size_t, std::vector<std::weak_ptr<const void>>>>
      fetchers_;
  /// The offset of a commit that got the injected error, by process and partition.
  std::map<std::pair<std::size_t, kafka::TopicPartition>, std::int64_t> rejected_;
};

}  // namespace logquake::scenario::traffic
