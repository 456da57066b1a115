// The stores of one task on one machine, and how far they have read their changelogs. What a crash
// leaves of them is the last checkpoint. Source: S-STO-4, S-EOS-1.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "models/client/consumer.h"
#include "models/streams/facts.h"
#include "models/streams/runtime/instance.h"

namespace logquake::streams {

class LocalState {
 public:
  /// Begins with the checkpoint, where there is one.
  LocalState(Instance& instance, TaskId task);

  /// The offset sums of all tasks that have a checkpoint on this machine.
  static std::map<TaskId, std::int64_t> on_disk(Instance& instance);

  /// With the global ones.
  Stores stores();
  /// The next offset of each changelog; acknowledgements move it, also after the task is gone.
  using Offsets = std::map<std::string, std::int64_t>;
  const std::shared_ptr<Offsets>& offsets() const { return offsets_; }
  std::int64_t offset_sum() const;
  TaskId task() const { return task_; }

  void restore(const std::string& store, const kafka::ConsumerRecord& record, bool skips);
  std::int64_t restored() const { return restored_; }
  /// States how far each store is, and what it holds.
  void tell(std::int64_t life) const;
  std::vector<StoreRestored> contents(std::int64_t life) const;
  void wipe();

  /// Blocks for the disk. Unless `always`, only after ten thousand records. A failure leaves the
  /// older one.
  void checkpoint(bool always);
  /// Until the next checkpoint, a new task on this machine restores everything (S-EOS-4).
  void delete_checkpoint();

 private:
  Instance& instance_;
  TaskId task_;
  std::map<std::string, StateStore> stores_;
  std::shared_ptr<Offsets> offsets_ = std::make_shared<Offsets>();
  std::int64_t restored_ = 0;
  std::int64_t checkpointed_ = 0;  // the offset sum
};

}  // namespace logquake::streams
