// Follows each Debezium source until it streams and has stored an offset. Before that, a restart
// repeats the snapshot and skips the changes in between.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "harness/scenario/kit.h"

namespace logquake::scenario {

class FirstOffsets {
 public:
  /// A source that does not stream has snapshot.mode=initial_only.
  void add(const std::string& connector, bool streams) { sources_[connector].streams = streams; }
  void on_fact(const sim::TraceEvent& event);

  /// From now on the sources store their first offsets without waiting for the flush interval.
  void hurry();
  /// The value for ClusterSettings::new_sources.
  std::shared_ptr<const std::set<std::string>> hurried() const { return hurried_; }

  /// A source that has nothing to send is not waited for.
  std::vector<Pending> pending() const;
  /// Whether a source streams, and has had no record whose offset it could store.
  bool needs_write() const;

 private:
  struct Source {
    bool streams = true;
    bool has_started = false;
    std::int64_t in_flight = 0;
    std::string produced{};
    std::string stored{};

    bool is_idle() const { return has_started && in_flight == 0 && stored == produced; }
  };

  std::map<std::string, Source> sources_;  // those without their first offset
  std::shared_ptr<std::set<std::string>> hurried_ = std::make_shared<std::set<std::string>>();
};

}  // namespace logquake::scenario
