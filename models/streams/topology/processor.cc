#include "models/streams/topology/processor.h"

#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "models/streams/topology/task.h"
#include "sim/base/check.h"
#include "sim/base/contains.h"

namespace logquake::streams {
namespace {

class StepProcessor : public Processor {
 public:
  explicit StepProcessor(Step step) : step_(std::move(step)) {}
  void process(const Record& record, ProcessorContext& context) override { step_(record, context); }

 private:
  Step step_;
};

}  // namespace

ProcessorSupplier supplier_of(Step step) {
  return [step = std::move(step)] { return std::make_unique<StepProcessor>(step); };
}

void ProcessorContext::forward(const Record& record) { task_->forward(node_, record, {}); }

void ProcessorContext::forward(const Record& record, std::string_view child) {
  task_->forward(node_, record, child);
}

StateStore& ProcessorContext::state_store(const std::string& name) {
  const auto& node = task_->topology_.nodes()[node_];
  auto& store = *task_->stores_.at(name);
  LOGQUAKE_CHECK(contains(node.stores, name) || !store.spec().global_topic.empty(),
                 "a processor uses only the stores that are connected to it");
  return store;
}

void ProcessorContext::schedule(Duration interval, PunctuationType type, Punctuator punctuator) {
  LOGQUAKE_CHECK(interval >= 1ms, "a punctuator's interval is at least a millisecond");
  const Timestamp every = interval / 1ms;
  const Timestamp due = type == PunctuationType::stream_time ? 0 : task_->now_ + every;
  task_->schedules_.push_back({type, every, due, std::move(punctuator)});
}

Timestamp ProcessorContext::current_stream_time() const { return task_->stream_time_; }

Timestamp ProcessorContext::current_system_time() const { return task_->now_; }

void ProcessorContext::fail(std::string why) {
  if (!task_->failure_) task_->failure_ = std::move(why);
}

void ProcessorContext::forward_update(StateStore& store, Record update, bool sends_old) {
  if (store.holds_back()) return store.hold_result(std::move(update), node_, sends_old);
  if (!sends_old) update.old_value.reset();
  forward(update);
}

void ProcessorContext::drop(const Record& record, std::string_view clause, std::string_view why) {
  task_->host_.dropped(task_->topology_.nodes()[node_], record, clause, why);
}

void ProcessorContext::discard() {
  ++task_->hand_overs_;
  task_->course_.discarded_by = &task_->topology_.nodes()[node_];
}

void ProcessorContext::miss_row() { task_->course_.missed_by = &task_->topology_.nodes()[node_]; }

void ProcessorContext::tell_pair(const Data& key, Timestamp left, Timestamp right) {
  task_->host_.paired(task_->topology_.nodes()[node_], key, left, right);
}

Timestamp& ProcessorContext::shared(const std::string& name, Timestamp at_first) {
  return task_->shared_.try_emplace(name, at_first).first->second;
}

Timestamp& ProcessorContext::committed(const std::string& name) {
  return task_->progress_.of_operators.try_emplace(name, unknown_time).first->second;
}

const TaskMistakes& ProcessorContext::mistakes() const { return task_->options_.mistakes; }

}  // namespace logquake::streams
