// What the checkers of request_checkers.h use to state a precondition.
#pragma once

#include <algorithm>
#include <concepts>
#include <string>
#include <string_view>

#include "harness/scenario/checker.h"
#include "models/protocol/errors.h"
#include "models/protocol/ids.h"
#include "sim/base/phrase.h"
#include "sim/node.h"

namespace logquake::scenario {

/// Refers to a name or a partition, which becomes text only if a precondition fails.
class LazyName {
 public:
  LazyName() = default;
  template <std::convertible_to<std::string_view> Text>
  LazyName(const Text& text) : text_(text) {}  // NOLINT(*-explicit-*)
  LazyName(const kafka::TopicPartition& partition)
      : partition_(&partition) {}  // NOLINT(*-explicit-*)

  std::string text() const {
    return partition_ != nullptr ? to_string(*partition_) : std::string(text_);
  }

 private:
  std::string_view text_;
  const kafka::TopicPartition* partition_ = nullptr;
};

/// One step of one group, transactional id, partition or client.
struct Preconditions {
  const sim::TraceEvent& event;
  Findings& findings;
  std::string_view noun;  // "group"
  LazyName name;

  /// On the machine's monotonic clock, which its timeouts use.
  Instant now() const { return event.machine != nullptr ? event.machine->now() : event.at; }

  void require(bool holds, const char* clause, const char* otherwise, LazyName detail = {}) const {
    if (!holds) fail(clause, otherwise, detail);
  }
  [[gnu::noinline]] void fail(const char* clause, const char* what, LazyName detail) const {
    findings.violation(clause, Phrase("{} {} on {}: {}{}{}", noun, name.text(), event.node_name,
                                      what, detail.text().empty() ? "" : ": ", detail.text()));
  }
};

/// Tells a timer that never fires from one that is late. A paused or slow server may handle requests
/// before its timers, but not in each of several seconds. So this holds during faults too.
class MissedTimer {
 public:
  bool is_missed(bool is_overdue, Instant now) {
    constexpr int most_sightings = 5;  // chosen
    if (!is_overdue) {
      sightings_ = 0;
    } else if (now - last_ >= 1s) {
      ++sightings_;
      last_ = now;
    }
    return sightings_ > most_sightings;
  }

 private:
  int sightings_ = 0;
  Instant last_{};
};

/// Whether a partition of a response has that error, which may be NONE.
template <class Topics>
bool any_partition_has(const Topics& topics, kafka::ErrorCode error) {
  for (const auto& topic : topics) {
    for (const auto& each : topic.partitions) {
      if (each.error_code == error) return true;
    }
  }
  return false;
}

}  // namespace logquake::scenario
