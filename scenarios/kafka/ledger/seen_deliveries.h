// The deliveries of one record that a real leader's responses have shown. A response waits until its
// request's acknowledgements are stored, so its locks can expire first, and a later delivery overtakes it.
#pragma once

#include <cstdint>
#include <set>

namespace logquake::scenario::ledger {

class SeenDeliveries {
 public:
  /// Returns whether the same leader has shown a later delivery, but not yet this one.
  bool add_overtaken(std::int64_t leader_epoch, std::int32_t count) {
    if (leader_epoch != leader_epoch_) counts_.clear();
    leader_epoch_ = leader_epoch;
    return counts_.insert(count).second && count < *counts_.rbegin();
  }

 private:
  std::int64_t leader_epoch_ = 0;
  std::set<std::int32_t> counts_;
};

}  // namespace logquake::scenario::ledger
