// Draws each consumer group: its members, how far it has come, and what it has skipped or repeated.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "harness/picture/picture_source.h"
#include "scenarios/kafka/ledger/readers.h"
#include "scenarios/kafka/views/committed_offsets.h"

namespace logquake::scenario::ledger {

class GroupPicture {
 public:
  /// The view must outlive this.
  explicit GroupPicture(const ClusterView& cluster) : cluster_(cluster) {}

  void on_event(const sim::TraceEvent& event);
  /// The picture must have its partitions already.
  void draw(picture::Picture& picture, const std::vector<RecordFates>& fates,
            const std::deque<TopicReader>& readers) const;

 private:
  struct Group {
    bool is_rebalancing = false;
    std::int32_t generation = 0;
    std::map<std::string, std::vector<kafka::TopicPartition>> shares;  // by member id
    std::map<std::string, std::string> nodes;                          // likewise
    std::map<kafka::TopicPartition, std::int64_t> positions;
    std::map<kafka::TopicPartition, std::int64_t> lowest_positions;
  };

  void on_coordinator_event(const sim::TraceEvent& event);
  picture::Group group_of(const std::string& name, const picture::Picture& picture) const;

  const ClusterView& cluster_;
  CommittedOffsets committed_;
  std::map<std::string, Group> groups_;
};

}  // namespace logquake::scenario::ledger
