// The KRaft quorum as its trace events show it.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "harness/endpoint/sight.h"
#include "harness/scenario/kit.h"
#include "harness/scenario/platform_state.h"
#include "models/kraft/facts.h"

namespace logquake::scenario {

class QuorumView {
 public:
  void on_fact(const sim::TraceEvent& event);

  /// K-INV-35, 85, 88: running nodes that lack committed metadata, and brokers that are fenced although they run, or the reverse.
  std::vector<Pending> pending(const std::set<std::string>& gone) const;
  SightTable table() const;
  std::map<std::string, PlatformState::QuorumMember> members() const;

 private:
  struct Node {
    std::string role = "Observer";
    std::int32_t epoch = 0;
    std::int64_t applied_end = 0;
    std::string registration;  // empty: it is no broker
    bool is_running = false;
  };
  std::map<kafka::BrokerId, Node> nodes_;
  std::int64_t last_change_ = -1;
};

}  // namespace logquake::scenario
