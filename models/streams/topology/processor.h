// The Processor API: code that is given records, with stores and punctuators. Source: S-PRO-1 to
// S-PRO-6.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "models/streams/topology/mistakes.h"
#include "models/streams/topology/record.h"
#include "models/streams/topology/state_store.h"
#include "sim/base/time.h"

namespace logquake::streams {

class Task;

enum class PunctuationType : std::uint8_t { stream_time, wall_clock_time };
using Punctuator = std::function<void(Timestamp)>;

/// What one processor may ask of its task. It lives as long as the task.
class ProcessorContext {
 public:
  ProcessorContext(Task& task, std::size_t node) : task_(&task), node_(node) {}

  /// To all children, in their order, or to the one of that name. They have done their work when
  /// this returns.
  void forward(const Record& record);
  void forward(const Record& record, std::string_view child);
  /// A failed check where the store is not connected to this processor.
  StateStore& state_store(const std::string& name);
  /// At least a millisecond.
  void schedule(Duration interval, PunctuationType type, Punctuator punctuator);
  Timestamp current_stream_time() const;
  Timestamp current_system_time() const;
  /// What an uncaught exception is in Java: nothing more is forwarded or sent (S-APP-8).
  void fail(std::string why);

  // ---- for the operators of the DSL ----
  /// Forwards what the last put() into `store` has changed: now, or when its cache is flushed.
  void forward_update(StateStore& store, Record update, bool sends_old);
  /// Counts a record as dropped by a rule.
  void drop(const Record& record, std::string_view clause, std::string_view why);
  /// The operator passes nothing on for the present record, as it is meant to: a filter, or a join without a match.
  void discard();
  /// A join with a table has found no row for the present record.
  void miss_row();
  /// Tells which two records a windowed join has paired; `unknown_time` for a missing side.
  void tell_pair(const Data& key, Timestamp left, Timestamp right);
  /// A number that operators share for the life of the task.
  Timestamp& shared(const std::string& name, Timestamp at_first);
  /// A number that is committed with the offsets; `unknown_time` at first.
  Timestamp& committed(const std::string& name);
  const TaskMistakes& mistakes() const;

 private:
  Task* task_;
  std::size_t node_;
};

/// Where users plug in. Each task makes its own.
class Processor {
 public:
  virtual ~Processor() = default;
  virtual void init(ProcessorContext& context) { static_cast<void>(context); }
  virtual void process(const Record& record, ProcessorContext& context) = 0;
  virtual void close() {}
};

using ProcessorSupplier = std::function<std::unique_ptr<Processor>()>;

/// A processor that only processes. Each task has its own copy, and so of what it has captured.
using Step = std::function<void(const Record&, ProcessorContext&)>;
ProcessorSupplier supplier_of(Step step);

}  // namespace logquake::streams
