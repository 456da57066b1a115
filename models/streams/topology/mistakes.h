// The switches of the defects of models/streams/defects.h that lie within a task; right as they
// stand.
#pragma once

namespace logquake::streams {

struct TaskMistakes {
  bool takes_late_records = false;
  bool keeps_final_results = false;
  bool joins_beyond_bounds = false;
  bool forgets_unmatched = false;
  bool ignores_right_updates = false;
  bool cache_stays_dirty = false;
  bool time_follows_records = false;
};

}  // namespace logquake::streams
