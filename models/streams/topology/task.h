// One life of the operators of a sub-topology on one partition. It knows no cluster: the test driver
// and the stream threads carry it. Source: S-TIM-1, S-TIM-2, S-PRO-2 to S-PRO-5, S-STO-5.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/streams/topology/mistakes.h"
#include "models/streams/topology/partition_group.h"
#include "models/streams/topology/processor.h"
#include "models/streams/topology/topology.h"
#include "sim/base/describe.h"

namespace logquake::streams {

/// Whoever carries a task. Only send() and log() may block.
class TaskHost {
 public:
  virtual ~TaskHost() = default;
  virtual void send(const std::string& topic, const Record& record) = 0;
  virtual void log(const std::string& store, const Record& change) = 0;
  virtual void dropped(const TopologyNode& node, const Record& record, std::string_view clause,
                       std::string_view why) = 0;
  /// Of nodes that have a role.
  virtual void saw(const TopologyNode& /*node*/, const Record& /*record*/) {}
  virtual void emitted(const TopologyNode& /*node*/, const Record& /*record*/) {}
  virtual void paired(const TopologyNode& /*node*/, const Data& /*key*/, Timestamp /*left*/,
                      Timestamp /*right*/) {}
};

/// What is committed beside the offsets.
struct TaskProgress {
  Timestamp stream_time = unknown_time;
  std::map<std::string, Timestamp> of_operators{};
  LOGQUAKE_FIELDS(stream_time, of_operators);
};

struct TaskOptions {
  std::int64_t cache_bytes = 0;
  TaskProgress progress{};
  TaskMistakes mistakes{};
};

/// What became of one input.
struct InputCourse {
  bool has_effect = false;  // it reached a sink, a store, or code that keeps it
  const TopologyNode* discarded_by = nullptr;
  const TopologyNode* missed_by = nullptr;
};

/// By name; the global ones among them.
using Stores = std::map<std::string, StateStore*>;

/// Topology, host and stores must outlive it. `now` is always the wall clock.
class Task {
 public:
  Task(const Topology& topology, SubTopology part, Stores stores, TaskHost& host,
       TaskOptions options, Timestamp now);
  Task(const Task&) = delete;
  Task& operator=(const Task&) = delete;
  ~Task();

  PartitionGroup& inputs() { return inputs_; }
  /// Moves stream time for a record that is about to be processed.
  void observe(Timestamp time);
  /// Runs the record through the operators.
  void process(const Input& input, Timestamp now);
  /// Of the last process().
  const InputCourse& course() const { return course_; }
  /// Calls those that are due; whether any was.
  bool punctuate(PunctuationType type, Timestamp now);
  /// Lets go what the caches hold back.
  void flush();

  Timestamp stream_time() const { return stream_time_; }
  TaskProgress progress() const { return {stream_time_, progress_.of_operators}; }
  /// What a processor has failed with; the task is of no use then.
  const std::optional<std::string>& failure() const { return failure_; }

 private:
  friend class ProcessorContext;

  struct Running {
    std::unique_ptr<Processor> processor;
    ProcessorContext context;
  };
  struct Schedule {
    PunctuationType type{};
    Timestamp every = 0;
    Timestamp due = 0;
    Punctuator punctuator;
  };

  void forward(std::size_t from, const Record& record, std::string_view only);
  void enter(std::size_t node, const Record& record);
  void flush(StateStore& store);

  const Topology& topology_;
  SubTopology part_;
  Stores stores_;
  TaskHost& host_;
  TaskOptions options_;
  TaskProgress progress_;
  PartitionGroup inputs_;
  std::map<std::size_t, Running> running_;
  std::deque<Schedule> schedules_;  // a punctuator may add one
  std::map<std::string, Timestamp> shared_;
  std::vector<StateStore::Update> still_dirty_;  // a mistake
  Timestamp stream_time_;
  Timestamp now_;
  InputCourse course_;
  std::int64_t hand_overs_ = 0;  // records that operators have forwarded or discarded
  std::optional<std::string> failure_;
};

}  // namespace logquake::streams
