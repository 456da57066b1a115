// Groups partitions by topic, as requests list them.
#pragma once

#include <string>
#include <vector>

#include "models/protocol/ids.h"

namespace logquake::kafka {

/// `Topic` begins with a name and a list of partition numbers. `partitions` are sorted.
template <class Topic, class Partitions>
std::vector<Topic> by_topic(const Partitions& partitions) {
  std::vector<Topic> topics;
  for (auto each = partitions.begin(); each != partitions.end();) {
    const std::string& name = each->topic;
    std::vector<std::int32_t> numbers;
    for (; each != partitions.end() && each->topic == name; ++each)
      numbers.push_back(each->partition);
    topics.push_back({name, std::move(numbers)});
  }
  return topics;
}

}  // namespace logquake::kafka
