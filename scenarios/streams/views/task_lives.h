// The lives of all tasks, and what has come between them.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "models/protocol/ids.h"
#include "scenarios/common/nodes.h"
#include "scenarios/kafka/views/kafka_losses.h"
#include "scenarios/kafka/views/redeliveries.h"
#include "scenarios/streams/views/committed_work.h"
#include "scenarios/streams/views/watched_applications.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

class TaskLives {
 public:
  enum class History : std::uint8_t {
    clean,    // each life ended with a commit, or its transaction was aborted
    crashed,  // records may have been processed again
    zombie,   // an earlier life may have written after a later one began (S-EOS-9)
  };

  struct Life {
    std::string application{};
    std::string task{};  // "0_1 of counter"
    std::string instance{};
    std::string producer{};
    bool is_first = false;  // of its task
    bool has_worked = false;
    enum class End : std::uint8_t { open, clean, unclean } end = End::open;
    std::string input{};  // the record that it is at
    std::int64_t wall_clock = 0;
  };

  explicit TaskLives(Watched watched) : watched_(std::move(watched)) {}

  void on_fact(const sim::TraceEvent& event);

  const Life& life(std::int64_t id) const { return lives_.at(id); }
  const WatchedApplication& application(const std::string& id) const { return watched_->at(id); }
  /// Null where the node has no role of that kind.
  const WatchedOperator* operator_of(std::int64_t life, const std::string& node,
                                     streams::Role::Kind kind) const;
  History history(const std::string& task) const;
  History worst_history(const std::string& application) const;
  /// Records that the producer was given and has neither an answer for nor given up.
  std::int64_t unanswered(const std::string& producer) const;

  /// The application's group, and the topics that it reads.
  std::vector<std::string> scopes_of(const std::string& application) const;
  const KafkaLosses& losses() const { return losses_; }
  const CommittedWork& work() const { return *work_; }
  /// Why Kafka may have lost a part of what the application has committed.
  Grant grant(const std::string& application) const;
  /// The same for an exactly-once application; nothing for any other.
  Grant why_inexact(const std::string& id) const {
    return application(id).is_exactly_once ? grant(id) : Grant{};
  }
  /// Whether the application read records again below an offset that it had committed.
  bool has_reread(const std::string& application) const {
    return redeliveries_->has_any(application);
  }
  /// A result is wrong that rests on all topics of the application.
  void accuse(Findings& findings, const std::string& application, std::string clause,
              Phrase message, std::vector<sim::EventId> facts = {}) const;

 private:
  struct Task {
    std::string application{};
    std::vector<std::int64_t> lives{};
    History history = History::clean;
  };

  void note_overlap(Task& task);

  Watched watched_;
  KafkaLosses losses_;
  sim::SharedView<CommittedWork> work_;
  sim::EventId latest_;
  sim::SharedView<Redeliveries> redeliveries_;
  std::map<std::int64_t, Life> lives_;
  std::map<std::string, Task> tasks_;
  std::map<std::string, std::map<std::int64_t, std::int64_t>>
      unanswered_;  // by producer and session
  std::set<std::pair<std::string, kafka::TopicPartition>>
      read_partitions_;                        // application and partition
  std::map<std::string, sim::EventId> skips_;  // by application: it skipped what it had read
  bool has_had_delays_ = false;                // what a dead process has sent may come late
};

}  // namespace logquake::scenario
