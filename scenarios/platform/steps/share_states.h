// The share groups as their coordinators and the partitions' leaders have them now.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "harness/scenario/platform_state.h"
#include "models/protocol/ids.h"
#include "sim/trace/trace.h"

namespace logquake::scenario {

class ShareStates {
 public:
  void on_fact(const sim::TraceEvent& event);
  std::map<std::string, PlatformState::ShareGroup> groups() const;

 private:
  struct Partition {
    std::pair<kafka::BrokerId, std::int64_t> leader{};  // and its load
    std::int64_t start_offset = 0;
    std::map<std::int64_t, PlatformState::ShareRecord> records{};

    void start_at(std::int64_t offset);
  };

  /// Returns null for the event of a leader that has a successor.
  template <class Fact>
  Partition* led(const Fact& fact);

  std::map<std::pair<std::string, kafka::TopicPartition>, Partition> partitions_;
  std::map<std::string, std::int64_t> members_;  // by group
  std::map<std::string, std::string> nodes_;     // by member
};

}  // namespace logquake::scenario
