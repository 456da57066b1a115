// How a worker steers a task that runs, and hears of it. Source: C-TSK-1, 3, 5.
#pragma once

#include <functional>

#include "models/connect/api/connector.h"

namespace logquake::connect {

/// Lent for the task's life.
struct Control {
  StopFlag& stop;
  const bool& paused;
  const bool& cancelled;  // no more offsets, no more status (C-TSK-3)
  std::function<void()> on_started;
  std::function<void(bool paused)> on_pause_or_resume;       // when the task itself has come to it
  std::function<void(const std::string& topic)> on_topic{};  // of each record; may be null

  /// A task that is paused is not started before it is resumed (C-TSK-1). Blocks; looks every
  /// `interval`. Whether it is to start: a stop may come first.
  bool wait_to_start(Duration interval) const {
    if (paused) on_pause_or_resume(true);
    while (paused) {
      if (!stop.sleep(interval)) return false;
    }
    return true;
  }
};
/// What it is called where it is not a member of the classes that run tasks.
using TaskControl = Control;

}  // namespace logquake::connect
