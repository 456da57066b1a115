// The trace: the run's only witness. It numbers, digests and passes on; it retains nothing.
#pragma once

#include <any>
#include <functional>
#include <string>
#include <vector>

#include "sim/trace/event_log.h"
#include "sim/trace/fact.h"
#include "sim/trace/readers_by_kind.h"

namespace logquake::sim {

/// A fact with everything copied out of it: what a recorder keeps and reports read.
struct RecordedFact {
  EventId id;
  EventId cause;
  Instant at;
  std::string node;  // empty for the world outside the nodes
  std::string kind;
  Level level{};
  std::string sentence;
  std::string subject;
  std::string state;
  std::string fields_json;  // one JSON object
  std::string fields_line;  // "partition=orders-0 isr=[1 2]"
  Subject about{};          // what `subject` is the text of
};
RecordedFact record_of(const TraceEvent& event);

class Trace {
 public:
  using Listener = std::function<void(const TraceEvent&)>;

  /// Calls `listener` for every fact stated from now on, in the order of subscription. Listeners
  /// look; they never block, draw or state facts of their own.
  void subscribe(Listener listener) { add({std::move(listener), false}); }
  /// As subscribe(), but only for the kinds that the listener names in TraceEvent::subscribe_to(), and those for which an `event.as<T>()` matches the first time.
  void subscribe_selective(Listener listener) { add({std::move(listener), true}); }

  /// Counts and digests a kernel event (a wake-up, a delivery).
  EventId count_event(Instant at, std::uint64_t subject_hash, std::uint64_t event_kind) {
    digest_.fold(static_cast<std::uint64_t>(at.time_since_epoch().count()));
    digest_.fold(subject_hash + event_kind);
    ++last_;
    if (event_log_ != nullptr) [[unlikely]]
      log_event(at, subject_hash, event_kind);
    return EventId(last_);
  }
  EventId count_event(Instant at, std::uint64_t subject_hash, EventLog::Kind kind) {
    return count_event(at, subject_hash, static_cast<std::uint64_t>(kind));
  }
  /// Keeps every kernel event from now on in `log`, which must live as long as the run, or passes
  /// it to the log's listener before it takes effect.
  void keep_events(EventLog& log) { event_log_ = &log; }
  EventLog* event_log() const { return event_log_; }
  /// Counts, digests and passes on a fact; gives it its id.
  EventId state(TraceEvent& event);

  std::uint64_t fingerprint() const { return digest_.value(); }
  /// Events and facts so far.
  std::int64_t events() const { return last_; }
  std::int64_t facts() const { return facts_; }

 private:
  template <class View>
  friend class SharedView;

  struct Subscription {
    Listener listener;
    bool is_selective;
  };

  void add(Subscription subscription);
  void log_event(Instant at, std::uint64_t subject_hash, std::uint64_t event_kind);
  EventLog* event_log_ = nullptr;
  Fingerprint digest_;
  std::int64_t last_ = 0;
  std::int64_t facts_ = 0;
  std::vector<Subscription> listeners_;
  ReadersByKind<Subscription> readers_;
  std::vector<std::any> views_;  // that its listeners share
};

}  // namespace logquake::sim
