#include "models/broker/server/share_requests.h"

namespace logquake::kafka {
namespace {

template <class... Requests, class Handler>
void serve_all_with(RequestDispatcher& dispatcher, Handler& handler) {
  (dispatcher.serve<Requests>([&handler](const Requests& request, const RequestContext&) {
    return handler.handle(request);
  }),
   ...);
}

}  // namespace

ShareRequests::ShareRequests(sim::Node& node, const Wiring& wiring)
    : client_(node, wiring.config.broker(), wiring.metadata, wiring.creation),
      coordinator_(node, wiring.metadata, wiring.replicas),
      groups_(node, wiring.config, wiring.metadata, wiring.groups, client_),
      fetches_(node, {wiring.config, wiring.metadata, wiring.replicas, client_,
                      [&offsets = wiring.offsets](const ListOffsetsRequest& request) {
                        return offsets.handle(request);
                      }}) {}

void ShareRequests::serve(RequestDispatcher& dispatcher) {
  dispatcher.serve<ShareGroupHeartbeatRequest>(
      [this](const ShareGroupHeartbeatRequest& request, const RequestContext& context) {
        return groups_.handle(request, {context.client_id, context.client_host});
      });
  dispatcher.serve<ShareFetchRequest>(
      [this](const ShareFetchRequest& request, const RequestContext& context) {
        return fetches_.handle(request, context.connection);
      });
  serve_all_with<ShareAcknowledgeRequest>(dispatcher, fetches_);
  serve_all_with<ShareGroupDescribeRequest, DescribeShareGroupOffsetsRequest,
                 AlterShareGroupOffsetsRequest, DeleteShareGroupOffsetsRequest>(dispatcher,
                                                                                groups_);
  serve_all_with<ShareStateRequest<InitializeState>, ShareStateRequest<ReadState>,
                 ShareStateRequest<WriteState>, ShareStateRequest<DeleteState>,
                 ShareStateRequest<SummarizeState>>(dispatcher, coordinator_);
}

void ShareRequests::on_leadership(const TopicPartition& partition, LeaderEpoch epoch, bool leads) {
  coordinator_.on_leadership(partition, epoch, leads);
  if (!leads) fetches_.on_leadership_lost(partition);
}

}  // namespace logquake::kafka
