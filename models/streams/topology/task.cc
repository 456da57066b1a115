#include "models/streams/topology/task.h"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "sim/base/describe.h"
#include "sim/base/format.h"
#include "sim/base/packing.h"

namespace logquake::streams {
namespace {

/// An update of a grouped table on its way through a topic.
struct PackedChange {
  Data value;
  Data old_value;
  LOGQUAKE_FIELDS(value, old_value);
};

}  // namespace

Task::Task(const Topology& topology, SubTopology part, Stores stores, TaskHost& host,
           TaskOptions options, Timestamp now)
    : topology_(topology),
      part_(std::move(part)),
      stores_(std::move(stores)),
      host_(host),
      options_(std::move(options)),
      progress_(options_.progress),
      stream_time_(progress_.stream_time),
      now_(now) {
  for (const auto& name : part_.stores) {
    auto& store = *stores_.at(name);
    const auto log = [this, name](const std::string& key, const Data& value, Timestamp timestamp) {
      if (!failure_) host_.log(name, {key, value, timestamp});
    };
    store.attach(store.spec().is_logged ? log : StateStore::Log(), options_.cache_bytes > 0);
  }
  for (const auto at : part_.nodes) {
    const auto& supplier = topology_.nodes()[at].supplier;
    if (!supplier) continue;
    auto& running = running_.emplace(at, Running{supplier(), {*this, at}}).first->second;
    running.processor->init(running.context);
  }
}

Task::~Task() {
  for (auto& [node, running] : running_) running.processor->close();
}

void Task::observe(Timestamp time) {
  stream_time_ = options_.mistakes.time_follows_records ? time : std::max(stream_time_, time);
}

void Task::process(const Input& input, Timestamp now) {
  now_ = now;
  observe(input.record.timestamp);
  course_ = {};
  for (const auto at : part_.nodes) {
    const auto& node = topology_.nodes()[at];
    if (node.kind != TopologyNode::Kind::source || node.topic != input.topic) continue;
    if (!node.carries_changes) {
      forward(at, input.record, {});
    } else if (const auto change = unpacked<PackedChange>(input.record.value.value_or(""))) {
      auto record = input.record.with_value(change->value);
      record.old_value = change->old_value;
      forward(at, record, {});
    } else {
      failure_ = format("a record of {} is no change of a table", input.topic);
    }
  }
  const auto own = course_;  // a cache releases the results of earlier inputs
  for (const auto& name : part_.stores) {
    auto& store = *stores_.at(name);
    if (store.spec().is_cached && store.held_bytes() > options_.cache_bytes) flush(store);
  }
  course_ = own;
}

void Task::forward(std::size_t from, const Record& record, std::string_view only) {
  if (failure_) return;
  const auto& node = topology_.nodes()[from];
  if (node.role.kind != Role::Kind::none) host_.emitted(node, record);
  bool is_known = only.empty();
  for (const auto child : node.children) {
    if (!only.empty() && topology_.nodes()[child].name != only) continue;
    is_known = true;
    enter(child, record);
  }
  if (!is_known) {
    failure_ = format(
        "Unknown downstream node: {} either does not exist or is not connected to this processor.",
        only);
  }
}

void Task::enter(std::size_t at, const Record& record) {
  if (failure_) return;
  const auto& node = topology_.nodes()[at];
  const auto hand_overs = ++hand_overs_;
  if (record.timestamp < 0) {
    failure_ = format("Malformed Record: Timestamp cannot be negative. Got: {}", record.timestamp);
  } else if (node.kind == TopologyNode::Kind::sink) {
    host_.send(node.topic,
               record.with_value(node.carries_changes
                                     ? packed(PackedChange{record.value, record.old_value})
                                     : record.value));
  } else {
    if (node.role.kind != Role::Kind::none) host_.saw(node, record);
    auto& running = running_.at(at);
    running.processor->process(record, running.context);
  }
  course_.has_effect |=
      hand_overs_ == hand_overs || (!node.stores.empty() && !node.only_reads_stores);
}

bool Task::punctuate(PunctuationType type, Timestamp now) {
  now_ = now;
  const Timestamp time = type == PunctuationType::stream_time ? stream_time_ : now;
  bool has_fired = false;
  for (std::size_t at = 0, count = schedules_.size(); at < count && !failure_; ++at) {
    auto& schedule = schedules_[at];
    if (schedule.type != type || schedule.due > time) continue;
    schedule.due += ((time - schedule.due) / schedule.every + 1) * schedule.every;
    schedule.punctuator(time);
    has_fired = true;
  }
  return has_fired;
}

void Task::flush() {
  for (const auto& update : still_dirty_) forward(update.node, *update.result, {});
  still_dirty_.clear();
  for (const auto& name : part_.stores) flush(*stores_.at(name));
}

void Task::flush(StateStore& store) {
  while (auto update = store.release()) {
    if (!update->result) continue;
    update->result->old_value = update->sends_old ? update->prior : std::nullopt;
    forward(update->node, *update->result, {});
    if (options_.mistakes.cache_stays_dirty) still_dirty_.push_back(std::move(*update));
  }
}

}  // namespace logquake::streams
