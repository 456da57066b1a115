// What the simulated consumers of each group have fetched and processed.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "scenarios/common/plan/kafka_plan.h"
#include "sim/trace/fact.h"

namespace logquake::scenario::real {

class GroupProgress {
 public:
  /// A position that did not follow from the record before it.
  struct Jump {
    std::int64_t to = 0;
    std::string why;             // as in PositionSet
    std::int64_t committed = 0;  // the last acknowledged commit then; 0 if one may have been lost
    bool has_committed = false;
    sim::EventId fact{};
  };
  struct Reading {
    int times = 0;          // processed
    std::size_t jumps = 0;  // that came before it was fetched the second time
    sim::EventId first{};   // when it was first processed
  };
  struct Partition {
    /// By offset and value, because a truncated log has had two records at one offset.
    std::map<std::pair<std::int64_t, std::int64_t>, Reading> readings;
    std::map<std::int64_t, std::int64_t> last_fetched;  // values, by offset
    std::vector<Jump> jumps;
    std::int64_t position = 0;
    std::int64_t committed = 0;
    bool has_committed = false;
    bool has_unanswered_commit = false;  // which may take effect at any later time
    std::string reader;  // the node that has `position`; empty after it crashed or gave it up
  };

  explicit GroupProgress(const KafkaPlan& plan);
  void on_fact(const sim::TraceEvent& event);
  /// An empty one for a partition that the group has never read.
  const Partition& of(const std::string& group, const std::string& partition) const;

 private:
  std::set<std::string, std::less<>> instant_;  // nodes that process a record when they get it
  std::map<std::pair<std::string, std::string>, Partition> partitions_;
  Partition unread_;
};

}  // namespace logquake::scenario::real
