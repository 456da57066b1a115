// The end of what can be judged: an ensemble whose disks were taken from it may begin anew with
// less than it had.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "harness/scenario/checker.h"
#include "models/zookeeper/wire/ids.h"
#include "scenarios/zookeeper/views/horizon.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {

/// Z-ST-7: where a disk was lost, voters may elect somebody without what was committed, or in an
/// epoch that there was before. From then on two histories have the same numbers. So they have
/// where a standalone server begins again below the horizon.
class LostHistory {
 public:
  static constexpr bool is_selective = true;

  /// Whether the fact says that this has happened, now or before.
  bool on_fact(const sim::TraceEvent& event);
  bool is_lost() const { return is_lost_; }

 private:
  sim::SharedView<Horizon> horizon_;
  bool disk_was_lost_ = false;
  bool is_lost_ = false;
  zookeeper::Zxid committed_;
  std::map<std::int64_t, std::string> leaders_;  // by epoch
};

/// Judges as `factory` does until the history is lost. The fact that says so belongs to those who
/// `judge_the_loss`: whether the disks explain it.
CheckerFactory until_history_is_lost(CheckerFactory factory, bool judges_the_loss = false);

}  // namespace logquake::scenario
