#include "models/streams/topology/partition_group.h"

#include <deque>
#include <string>
#include <utility>

namespace logquake::streams {
namespace {

bool is_earlier(const std::deque<Input>* left, const std::deque<Input>* right) {
  return left->front().record.timestamp < right->front().record.timestamp;
}

}  // namespace

void PartitionGroup::add(Input input) {
  auto& queue = queues_[input.topic];
  queue.push_back(std::move(input));
  if (queue.size() == 1) offer(queue);
}

void PartitionGroup::offer(Queue& queue) {
  by_time_.push_back(&queue);
  for (auto at = by_time_.size() - 1; at > 0 && is_earlier(by_time_[at], by_time_[(at - 1) / 2]);
       at = (at - 1) / 2)
    std::swap(by_time_[at], by_time_[(at - 1) / 2]);
}

Input PartitionGroup::take() {
  auto& queue = *by_time_.front();
  by_time_.front() = by_time_.back();
  by_time_.pop_back();
  for (std::size_t at = 0, child = 1; child < by_time_.size(); at = child, child = 2 * at + 1) {
    if (child + 1 < by_time_.size() && is_earlier(by_time_[child + 1], by_time_[child])) ++child;
    if (!is_earlier(by_time_[child], by_time_[at])) break;
    std::swap(by_time_[at], by_time_[child]);
  }
  auto input = std::move(queue.front());
  queue.pop_front();
  if (!queue.empty()) offer(queue);
  return input;
}

std::size_t PartitionGroup::buffered(const std::string& topic) const {
  const auto found = queues_.find(topic);
  return found == queues_.end() ? 0 : found->second.size();
}

}  // namespace logquake::streams
