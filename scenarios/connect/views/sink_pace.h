// When a sink last put a record that it had never put before.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "models/connect/facts.h"
#include "models/protocol/ids.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

class SinkPace {
 public:
  static constexpr bool is_selective = true;

  void on_fact(const sim::TraceEvent& event) {
    event.subscribe_to<connect::SinkPutCompleted>();
    const auto* put = event.as<connect::SinkPutCompleted>();
    if (put == nullptr) return;
    auto& end = ends_[{put->connector, put->partition}];
    if (put->last >= end) advanced_ = event.at;
    end = std::max(end, put->last + 1);
  }

  bool has_advanced_since(Instant time) const { return advanced_ && *advanced_ >= time; }

 private:
  std::map<std::pair<std::string, kafka::TopicPartition>, std::int64_t>
      ends_;  // by connector and partition
  std::optional<Instant> advanced_;
};

}  // namespace logquake::scenario
