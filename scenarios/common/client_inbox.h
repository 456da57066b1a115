// How the steps of a stepped run reach a workload's client, and when that client acts.
#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "harness/scenario/step.h"
#include "harness/scenario/step_result.h"
#include "models/client/consumer.h"
#include "scenarios/common/progress.h"
#include "sim/base/bytes.h"
#include "sim/schedule/sync.h"

namespace logquake::scenario {

inline std::optional<std::string> optional_text(const std::optional<Bytes>& bytes) {
  return bytes ? std::optional<std::string>(text_of(*bytes)) : std::nullopt;
}

/// What a member of a group has read.
struct MemberPositions {
  kafka::ConsumerGroupMetadata membership{};
  std::vector<kafka::TopicPartition> assignment{};
  kafka::Offsets offsets{};  // after the last polled record of each assigned partition
};

/// One step on its way through the clients. It is done when all its parts are: each client that
/// takes it is one, and so is each record that awaits its acknowledgement.
class ClientTask {
 public:
  ClientTask(ClientCall of, Instant now) : step(std::move(of)), began(now) {}

  void add_part() { ++open_parts_; }
  void end_part();
  /// The first error becomes the result's message.
  void note_error(const std::string& error);

  /// The client's process has died. Only a step that returns records waits for the other clients.
  void abandon(const std::string& client);

  const ClientCall step;
  const Instant began;
  /// The offsets that the step commits, sends or seeks to. They are read when the step begins.
  std::vector<MemberPositions> positions{};
  bool returns_unread = false;  // see ClientInbox::unread
  StepResult result{.status = StepStatus::pending};

 private:
  int open_parts_ = 0;
};

/// It outlives the client's process. Only ClientTurns runs inside a task.
class ClientInbox {
 public:
  void add(std::shared_ptr<ClientTask> task);
  void set_working(bool is_working);
  /// After Progress::is_stopped has changed.
  void wake();
  /// Whether the client was ever asked to do anything.
  bool was_used() const { return was_used_; }

  /// The test reads this consumer's group, so the consumer polls only in `consume` steps.
  bool is_read_by_test = false;
  /// Holds the records that the consumer has polled outside `consume`. The next one returns them.
  std::optional<std::vector<ClientRecord>> unread{};
  /// A running consumer sets it.
  std::function<MemberPositions()> positions{};
  /// A running member of a share group sets it: whether the test has yet to acknowledge that record.
  std::function<bool(const kafka::TopicPartition&, std::int64_t offset)> holds{};

 private:
  friend class ClientTurns;
  std::deque<std::shared_ptr<ClientTask>> tasks_;
  sim::Signal* signal_ = nullptr;  // while the process runs
  bool is_working_ = false;
  bool was_used_ = false;
};

/// The rounds of one client process. Without an inbox they follow each other at the workload's pace.
/// With one, a round is a step's task, or one of the client's own during `work`.
class ClientTurns {
 public:
  struct Pace {
    Duration after{};
    Duration every{};
    std::int64_t count = 0;  // zero: no limit
  };

  ClientTurns(sim::Node& node, Progress& progress, Pace pace);
  ClientTurns(const ClientTurns&) = delete;
  ClientTurns& operator=(const ClientTurns&) = delete;
  ~ClientTurns();  // the tasks of a process that dies fail

  /// Blocks for `after`.
  void begin();
  /// Blocks until the next round; false once the workload is over. `on_idle` is called before a wait
  /// that has no end in sight.
  bool next(const std::function<void()>& on_idle = {});
  /// Null in a round of the client's own.
  const std::shared_ptr<ClientTask>& task() const { return task_; }
  /// Ends this client's part of the task, or blocks for `every`.
  void end_round();

 private:
  void await_release();
  bool has_rounds_left() const { return pace_.count == 0 || own_rounds_ < pace_.count; }

  sim::Node& node_;
  Progress& progress_;
  ClientInbox* inbox_;
  Pace pace_;
  sim::Signal signal_;
  std::shared_ptr<ClientTask> task_;
  std::int64_t own_rounds_ = 0;
  Instant next_due_{};
};

}  // namespace logquake::scenario
