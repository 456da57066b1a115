// Aggregates in tumbling, hopping, sliding and session windows.
#include <algorithm>
#include <limits>
#include <optional>
#include <set>
#include <utility>

#include "models/streams/operators/aggregation.h"
#include "models/streams/topology/timed_store.h"

namespace logquake::streams {
namespace {

/// What an operator knows in one life.
struct WindowClock {
  Timestamp observed = unknown_time;
  Timestamp next_look = 0;  // for final results, by the wall clock

  Timestamp close_time(const Record& record, Timestamp grace) {
    observed = std::max(observed, record.timestamp);
    return observed - grace;
  }

  /// Whether closed windows are looked for now; `last` is the close time of the last look.
  bool looks(const Aggregation& how, Timestamp close, ProcessorContext& context) {
    if (how.emit != EmitStrategy::on_window_close || context.current_system_time() < next_look)
      return false;
    next_look = context.current_system_time() + emit_interval;
    const auto last = context.committed(how.store);
    return last == unknown_time || last < close;
  }
};

/// One record at one window store.
class WindowWork {
 public:
  WindowWork(const Aggregation& how, const Record& record, ProcessorContext& context)
      : how_(how),
        record_(record),
        context_(context),
        state_(context.state_store(how.store)),
        store_(state_) {}

  TimedStore& store() { return store_; }

  void set(Timestamp start, Timestamp size, const Data& before, const Data& after, Timestamp time) {
    store_.put(*record_.key, start, 0, after, time);
    tell({*record_.key, start, start + size}, before, after, time, record_.headers);
  }

  void tell(const Windowed& key, const Data& before, const Data& after, Timestamp time,
            const Headers& headers) {
    if (how_.emit == EmitStrategy::on_window_close) return;
    context_.forward_update(state_, {to_string(key), after, time, headers, before},
                            how_.needs->sends_old);
  }

  void drop_as_late() { context_.drop(record_, "S-WIN-3", "its window has closed"); }

  /// Those that the store has at `from` to `to`; a size of nothing stands for sessions.
  void emit_closed(Timestamp from, Timestamp to, std::optional<Timestamp> size, Timestamp close) {
    for (const auto& entry : store_.fetch_all(from, to)) {
      const auto key = size ? Windowed{entry.key, entry.time, entry.time + *size}
                            : Windowed{entry.key, entry.second, entry.time};
      context_.forward(
          {to_string(key), entry.content.value, entry.content.timestamp, record_.headers});
    }
    context_.committed(how_.store) = close;
  }

 private:
  const Aggregation& how_;
  const Record& record_;
  ProcessorContext& context_;
  StateStore& state_;
  TimedStore store_;
};

/// Sliding windows exist only where records make them differ: one ends at each record, and one
/// begins just after it if that has any.
class SlidingWork {
 public:
  SlidingWork(const Aggregation& how, const Record& record, WindowWork& work, Timestamp size,
              Timestamp close)
      : how_(how),
        record_(record),
        work_(work),
        time_(record.timestamp),
        size_(size),
        close_(close) {}

  void apply() {
    const auto near = work_.store().fetch(*record_.key, time_ - 2 * size_, time_ + 1);
    for (auto window = near.rbegin(); window != near.rend(); ++window) {
      starts_.insert(window->time);
      const Timestamp end = window->time + size_;
      if (window->time > time_) continue;
      if (end > time_) {
        if (!later_) later_ = window->content;
        add(window->time, window->content);
        continue;
      }
      if (end == time_) add(window->time, window->content);
      if (end == time_ && window->content.timestamp >= time_) return;  // this time is not new
      previous_ = window->content.timestamp;
      if (end == time_) continue;
      earlier_ = window->content;
      break;
    }
    if (previous_ && *previous_ + 1 + size_ >= time_) open_after_previous();
    if (!starts_.contains(time_ - size_)) {
      const bool inherits = earlier_ && *previous_ >= time_ - size_;
      add(time_ - size_, inherits ? std::optional(Stamped{earlier_->value, time_}) : std::nullopt);
    }
    open_after_record();
  }

  /// No window begins before zero: the first one stands for all that would.
  void apply_early() {
    std::optional<Stamped> first;
    for (const auto& window : work_.store().fetch(*record_.key, 0, time_ + 1)) {
      starts_.insert(window.time);
      if (window.time == 0) {
        first = window.content;
        if (first->timestamp < time_) previous_ = first->timestamp;
      } else if (window.time <= time_) {
        later_ = window.content;
        add(window.time, window.content);
      }
    }
    if (!later_) later_ = first;
    open_after_record();
    if (previous_) open_after_previous();
    add(0, first);
  }

 private:
  void add(Timestamp start, const std::optional<Stamped>& old) {
    if (start + size_ < close_) return work_.drop_as_late();
    const Data before = old ? old->value : how_.initial;
    work_.set(start, size_, before, how_.add(record_.key, record_.value, before),
              std::max(time_, old ? old->timestamp : 0));
  }

  void open_after_previous() {
    if (!starts_.contains(*previous_ + 1)) add(*previous_ + 1, std::nullopt);
  }

  void open_after_record() {
    if (!starts_.contains(time_ + 1) && later_ && later_->timestamp > time_)
      work_.set(time_ + 1, size_, std::nullopt, later_->value, later_->timestamp);
  }

  const Aggregation& how_;
  const Record& record_;
  WindowWork& work_;
  Timestamp time_;
  Timestamp size_;
  Timestamp close_;
  std::set<Timestamp> starts_;
  std::optional<Stamped> earlier_;     // the last window that ends before the record
  std::optional<Stamped> later_;       // the last one that has it and goes on
  std::optional<Timestamp> previous_;  // the record before it
};

}  // namespace

Step aggregate_windows(Aggregation aggregation, TimeWindows windows) {
  return [how = std::move(aggregation), windows, clock = WindowClock()](
             const Record& record, ProcessorContext& context) mutable {
    if (!record.key) return context.drop(record, "S-AGG-1", "its key is null");
    const auto close = clock.close_time(record, windows.grace);
    WindowWork work(how, record, context);
    for (auto start = windows.first_start(record.timestamp); start <= record.timestamp;
         start += windows.advance) {
      if (start + windows.size <= close && !context.mistakes().takes_late_records) {
        work.drop_as_late();
        continue;
      }
      const auto old = work.store().fetch(*record.key, start, start);
      const Data before = old.empty() ? how.initial : old.front().content.value;
      work.set(start, windows.size, before, how.add(record.key, record.value, before),
               std::max(record.timestamp, old.empty() ? 0 : old.front().content.timestamp));
    }
    const auto to = close - windows.size;
    if (!clock.looks(how, close, context) || to < 0) return;
    const auto last = context.committed(how.store);
    if (last == unknown_time) return work.emit_closed(0, to, windows.size, close);
    const auto done = std::max<Timestamp>(0, last - windows.size);
    const bool has_moved = windows.first_start(to) != windows.first_start(done) ||
                           to / windows.advance != done / windows.advance;
    if (has_moved) work.emit_closed(done + 1, to, windows.size, close);
  };
}

Step aggregate_windows(Aggregation aggregation, SlidingWindows windows) {
  return [how = std::move(aggregation), windows, clock = WindowClock()](
             const Record& record, ProcessorContext& context) mutable {
    if (!record.key || !record.value)
      return context.drop(record, "S-AGG-1", "its key or its value is null");
    const auto close = clock.close_time(record, windows.grace);
    const auto size = windows.difference;
    WindowWork work(how, record, context);
    if (record.timestamp + size < close) return work.drop_as_late();
    SlidingWork sliding(how, record, work, size, close);
    if (record.timestamp < size) return sliding.apply_early();
    sliding.apply();
    if (clock.looks(how, close, context) && close - size > 0)
      work.emit_closed(context.committed(how.store) - size, close - size - 1, size, close);
  };
}

Step aggregate_windows(Aggregation aggregation, SessionWindows windows) {
  return [how = std::move(aggregation), windows, clock = WindowClock()](
             const Record& record, ProcessorContext& context) mutable {
    if (!record.key) return context.drop(record, "S-AGG-1", "its key is null");
    const auto close = clock.close_time(record, windows.grace + windows.gap);
    const auto time = record.timestamp;
    WindowWork work(how, record, context);
    auto touched =
        work.store().fetch(*record.key, time - windows.gap, std::numeric_limits<Timestamp>::max());
    std::erase_if(touched, [&](const auto& each) { return each.second > time + windows.gap; });
    Windowed merged{*record.key, time, time};
    Data aggregate = how.initial;
    for (const auto& session : touched) {
      aggregate = how.merge(record.key, session.content.value, aggregate);
      merged.start = std::min(merged.start, session.second);
      merged.end = std::max(merged.end, session.time);
    }
    if (merged.end < close) {
      work.drop_as_late();
    } else {
      if (merged.start == merged.end) touched.clear();  // it is replaced where it stands
      for (const auto& session : touched) {
        work.store().put(session.key, session.time, session.second, std::nullopt, session.time);
        work.tell({session.key, session.second, session.time}, session.content.value, std::nullopt,
                  session.time, {});
      }
      aggregate = how.add(record.key, record.value, aggregate);
      work.store().put(merged.key, merged.end, merged.start, aggregate, merged.end);
      work.tell(merged, std::nullopt, aggregate, merged.end, {});
    }
    if (clock.looks(how, close, context) && close > 0)
      work.emit_closed(context.committed(how.store), close - 1, std::nullopt, close);
  };
}

}  // namespace logquake::streams
