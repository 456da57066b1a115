// The records that a task has been given and not yet taken, and which of them is next. Source:
// S-TIM-3, S-TIM-5.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <vector>

#include "models/streams/topology/record.h"

namespace logquake::streams {

struct Input {
  std::string topic{};
  std::int64_t offset = 0;
  Record record{};
};

class PartitionGroup {
 public:
  void add(Input input);
  /// The head with the smallest timestamp. There must be one.
  Input take();
  bool is_empty() const { return by_time_.empty(); }
  std::size_t buffered(const std::string& topic) const;

 private:
  using Queue = std::deque<Input>;

  void offer(Queue& queue);

  std::map<std::string, Queue> queues_;
  // A binary heap of those that have records. It is our own because equal timestamps have to come
  // out as they do of Java's PriorityQueue, and the standard library promises no order for them.
  std::vector<Queue*> by_time_;
};

}  // namespace logquake::streams
