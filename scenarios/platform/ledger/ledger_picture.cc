#include "scenarios/platform/ledger/ledger_picture.h"

#include "scenarios/connect/ledger/pipeline_picture.h"
#include "scenarios/kafka/ledger/group_picture.h"
#include "scenarios/kafka/ledger/replication_picture.h"
#include "scenarios/platform/workloads/operator.h"

namespace logquake::scenario::ledger {
namespace {

class LedgerPicture final : public PictureSource {
 public:
  LedgerPicture(Ledger& ledger, const ClusterView& cluster, const Obstacles& obstacles)
      : ledger_(ledger),
        replication_(cluster, ledger.topics()),
        groups_(cluster),
        pipeline_(ledger.connectors(), ledger.databases(), obstacles) {}

  void on_event(const sim::TraceEvent& event) override {
    replication_.on_event(event);
    groups_.on_event(event);
    pipeline_.on_event(event);
  }

  void draw(picture::Picture& picture) override {
    // The operator only sets the run up, and types the console's commands.
    picture.nodes.erase(std::string(operator_node));
    ledger_.inspect(picture.has_settled, [&](const ConnectorFlows& flows) {
      replication_.draw(picture, flows.end().fates);
      groups_.draw(picture, flows.end().fates, ledger_.readers().all());
      pipeline_.draw(picture, flows);
    });
  }

 private:
  Ledger& ledger_;
  ReplicationPicture replication_;
  GroupPicture groups_;
  PipelinePicture pipeline_;
};

}  // namespace

std::unique_ptr<PictureSource> ledger_picture(Ledger& ledger, const ClusterView& cluster,
                                              const Obstacles& obstacles) {
  return std::make_unique<LedgerPicture>(ledger, cluster, obstacles);
}

}  // namespace logquake::scenario::ledger
