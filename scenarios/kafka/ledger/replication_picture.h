// Draws each partition: its replicas' logs, and the fate of each record as the ledger counts it.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "harness/picture/picture_source.h"
#include "scenarios/kafka/ledger/record_fates.h"
#include "scenarios/kafka/views/cluster_view.h"

namespace logquake::scenario::ledger {

class ReplicationPicture {
 public:
  /// Both must outlive this.
  ReplicationPicture(const ClusterView& cluster, const Topics& topics)
      : cluster_(cluster), topics_(topics) {}

  void on_event(const sim::TraceEvent& event);
  void draw(picture::Picture& picture, const std::vector<RecordFates>& fates) const;

 private:
  /// What the logs do not show.
  struct Known {
    std::map<kafka::BrokerId, picture::Replica> replicas;
    std::vector<kafka::BrokerId> assigned;
    std::vector<kafka::BrokerId> elr;
  };

  void draw_replicas(const kafka::TopicPartition& name, picture::Partition& shown) const;
  void draw_markers(const PartitionRecords& records, picture::Partition& shown) const;

  const ClusterView& cluster_;
  const Topics& topics_;
  std::map<kafka::TopicPartition, Known> known_;
};

}  // namespace logquake::scenario::ledger
