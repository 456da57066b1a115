// Where the members of simulated consumer groups really are, as opposed to how far the group has
// ever read. A run must go on while a member has yet to rejoin, rewind or read again.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "models/protocol/ids.h"
#include "scenarios/kafka/views/clean_history.h"
#include "scenarios/kafka/views/cluster_view.h"
#include "sim/base/cached_map.h"

namespace logquake::scenario {

class ReaderPositions {
 public:
  static constexpr bool is_selective = true;

  void on_fact(const sim::TraceEvent& event);
  /// The run does not wait for this group.
  void ignore(const std::string& group) { ignored_.insert(group); }
  /// The nodes of `gone` never return.
  void healed(const std::set<std::string>& gone, Instant now);

  /// Whether some group may still process a record.
  bool may_read_more(const ClusterView& view, const CleanHistory& history, Instant now) const;

 private:
  struct Reader {
    std::string node;  // of the present or the last owner
    std::string member;
    bool is_owned = false;
    bool is_node_awaited = false;  // it has lost the partition, and has not rejoined yet
    std::optional<kafka::Offset> position;
    std::optional<kafka::Offset> committed;
    Instant changed{};
  };
  struct Group {
    bool is_rebalancing = false;
    bool has_read = false;
    bool has_changed_members = false;  // since it first read
  };

  void on_coordinator_fact(const sim::TraceEvent& event);
  bool may_read_more(const Reader& reader, const Group& group, bool is_at_end, bool is_committed,
                     Instant now) const;

  CachedMap<std::pair<std::string, kafka::TopicPartition>, Reader>
      readers_;  // by group and partition
  std::map<std::string, Group> groups_;
  std::set<std::string> ignored_;
  std::set<std::string> gone_;
  Instant healed_{};
  bool has_had_faults_ = false;
};

}  // namespace logquake::scenario
