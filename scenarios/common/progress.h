// How far a workload has come; shared between its program and the world that waits for it.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "reports/timing.h"
#include "sim/base/phrase.h"
#include "sim/node.h"

namespace logquake::scenario {

class ClientInbox;

/// One of the things that a load does in turn.
struct LoadPart {
  std::int64_t done = 0;
  std::int64_t failed = 0;
  Phrase trouble;  // what was said against it when it failed last
};

struct Progress {
  std::int64_t done_so_far = 0;             // statements executed, records acknowledged or read
  std::int64_t failed = 0;                  // given up, or refused for good
  bool is_stopped = false;                  // set from outside: begin nothing more
  bool is_finished = false;                 // nothing more will come
  bool is_processing = false;               // of a consumer: at work on what a poll has returned
  Phrase trouble{};                         // what was said against what failed last
  std::map<std::string, LoadPart> parts{};  // by what they are: the texts of statements
  report::TimingMeter writes{};             // of clients whose attempts leave no trace event

  std::string transactional_id{};        // of its producer
  LoadPart unserved{};                   // statements that a healthy server would have executed
  std::shared_ptr<ClientInbox> inbox{};  // null unless the run is stepped
  bool is_held =
      false;  // set from outside: the client waits after its first round, or before `after`

  /// A running producer sets it. It flushes for at most so long, and ends its process.
  std::function<void(Duration flush)> exit{};

  void count(const std::string& part, bool is_done) {
    auto& tally = parts[part];
    ++(is_done ? done_so_far : failed);
    ++(is_done ? tally.done : tally.failed);
    if (!is_done) tally.trouble = trouble;
  }
};

/// Sleeps so long, but no longer than some seconds after the load was told to stop: whoever waits for
/// its end would take a client that rests for one that is stuck.
inline void rest(sim::Node& node, const Progress& progress, Duration length) {
  constexpr Duration patience = 60s;  // the default of `settle`
  constexpr Duration step = 5s;       // chosen: few events, and little to wait for
  if (length <= patience) return node.sleep_for(length);
  const auto end = node.now() + length;
  while (node.now() < end && !progress.is_stopped)
    node.sleep_for(std::min<Duration>(step, end - node.now()));
}

}  // namespace logquake::scenario
