// One thread of an instance: it polls, restores, processes and commits, for the tasks that the group
// gives it. Source: S-APP-2, S-APP-8, S-ASG-3, S-ASG-4, S-ASG-6, S-EOS-1 to S-EOS-12.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "models/streams/runtime/active_task.h"
#include "models/streams/runtime/changelog_reader.h"
#include "models/streams/runtime/group_leader.h"
#include "models/streams/runtime/instance.h"

namespace logquake::streams {

class StreamThread {
 public:
  /// Makes its clients, and works until the instance ends or something fails; what has failed.
  /// Blocks.
  static std::optional<std::string> run(const std::shared_ptr<Instance>& instance,
                                        const std::string& name);

 private:
  StreamThread(const std::shared_ptr<Instance>& instance, std::string name,
               kafka::Consumer consumer, kafka::Consumer restorer, RecordCollector collector,
               kafka::Admin admin);

  void subscribe();
  void work();
  void end();
  void poll();
  void restore();
  void process();
  /// Whether all that was processed is committed now.
  bool commit();
  bool is_commit_due() const;
  void note_committed(const kafka::Offsets& offsets);
  void note_timeout(const kafka::Error& error);
  void note_failures();

  // Only for exactly_once_v2.
  bool initialize_transactions();
  bool commit_transaction(const kafka::Offsets& offsets);
  void lose_transaction(const kafka::Error& error);
  void recover();

  std::optional<TaskId> task_of(const kafka::TopicPartition& partition) const;
  void on_revoked(const std::vector<kafka::TopicPartition>& partitions);
  void follow_assignment();
  void close_task(TaskId id, bool is_clean);
  void close_tasks(bool are_clean);
  void close_standby(TaskId id);

  Instance& instance_;
  sim::Node& node_;
  std::string name_;
  RecordCollector collector_;
  ChangelogReader changelogs_;
  std::map<TaskId, std::unique_ptr<ActiveTask>> tasks_;
  std::map<TaskId, std::unique_ptr<LocalState>> standbys_;
  kafka::Consumer consumer_;
  std::set<kafka::TopicPartition> paused_;  // because their buffers are full
  ThreadAssignment assignment_;
  bool has_assignment_ = false;
  bool is_busy_ = false;  // it has records that it has not come to
  std::optional<Instant> join_again_at_;
  Instant last_commit_;
  std::optional<Instant> commits_fail_since_;
  std::optional<std::string> failure_;
  bool is_rebalancing_ = false;
  bool has_processed_ = false;  // since the last commit
  enum class Recovery : std::uint8_t { none, revive_tasks, rejoin } recovery_ = Recovery::none;
};

}  // namespace logquake::streams
