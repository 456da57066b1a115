#include "scenarios/kafka/workloads/consumer_steps.h"

#include <algorithm>
#include <iterator>

#include "sim/simulation.h"

namespace logquake::scenario {

ConsumerSteps::ConsumerSteps(sim::Node& node, Progress& progress,
                             const std::shared_ptr<WorkloadConsumer>& consumer)
    : node_(node), progress_(progress), inbox_(progress.inbox.get()), consumer_(consumer) {
  if (inbox_ != nullptr) inbox_->positions = [this] { return positions(); };
}

ConsumerSteps::~ConsumerSteps() {
  if (inbox_ != nullptr) inbox_->positions = nullptr;
}

bool ConsumerSteps::perform(ClientTask& task) {
  if (task.step.verb == "commit") {
    commit(task);
  } else if (task.step.verb == "seek") {
    seek(task.positions.front().offsets);
  } else if (task.returns_unread && !inbox_->unread->empty()) {
    std::ranges::move(*inbox_->unread, std::back_inserter(task.result.records));
    inbox_->unread->clear();
  } else {
    return false;
  }
  return true;
}

bool ConsumerSteps::deliver(const std::vector<kafka::ConsumerRecord>& records, ClientTask* task) {
  constexpr Duration timeout = 5s;  // chosen: a new group gets its partitions after 3 s
  if (inbox_ == nullptr || (progress_.is_stopped && task == nullptr)) return false;
  const bool is_unread = inbox_->unread && (task == nullptr || !task->returns_unread);
  for (const auto& each : records) {
    polled_[each.partition] = {each.offset + 1, each.leader_epoch};
    const ClientRecord record{to_string(each.partition), each.offset.value(),
                              optional_text(each.record.key), optional_text(each.record.value)};
    if (task != nullptr) task->result.records.push_back(record);
    if (is_unread) inbox_->unread->push_back(record);
  }
  return task != nullptr && task->result.records.empty() &&
         node_.simulation().now() < task->began + timeout;
}

/// It commits what has been processed, so it waits for a background thread first.
void ConsumerSteps::commit(ClientTask& task) {
  while (progress_.is_processing) node_.sleep_for(10ms);
  const auto committed =
      consumer_->commit(task.positions.empty() ? kafka::Offsets() : task.positions.front().offsets);
  if (!committed) task.note_error(to_string(committed.error()));
}

void ConsumerSteps::seek(const kafka::Offsets& offsets) {
  const auto& [partition, position] = *offsets.begin();
  consumer_->seek(partition, position.offset);
  polled_[partition] = position;
  if (!inbox_->unread) return;
  const auto name = to_string(partition);
  std::erase_if(*inbox_->unread, [&name](const auto& each) { return each.partition == name; });
}

MemberPositions ConsumerSteps::positions() const {
  const auto* model = consumer_->model();
  if (model == nullptr) return {};
  MemberPositions found{model->group_metadata(), model->assignment()};
  for (const auto& partition : found.assignment) {
    if (const auto polled = polled_.find(partition); polled != polled_.end())
      found.offsets.insert(*polled);
  }
  return found;
}

}  // namespace logquake::scenario
