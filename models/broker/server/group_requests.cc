#include "models/broker/server/group_requests.h"

namespace logquake::kafka {

void serve_groups(RequestDispatcher& dispatcher, CoordinatorFinder& finder,
                  GroupCoordinator& coordinator) {
  dispatcher.serve<FindCoordinatorRequest>(
      [&finder](const FindCoordinatorRequest& request, const RequestContext&) {
        return finder.handle(request);
      });
  dispatcher.serve<JoinGroupRequest>(
      [&coordinator](const JoinGroupRequest& request, const RequestContext& context) {
        return coordinator.join(
            request, {.client_id = context.client_id,
                      .host = context.client_host,
                      .joins_twice = context.api_version < 0 || context.api_version >= 4});
      });
  dispatcher.serve<SyncGroupRequest>(
      [&coordinator](const SyncGroupRequest& request, const RequestContext& context) {
        return coordinator.sync(request, context.api_version < 0 || context.api_version >= 5);
      });
  dispatcher.serve<HeartbeatRequest>(
      [&coordinator](const HeartbeatRequest& request, const RequestContext&) {
        return coordinator.heartbeat(request);
      });
  dispatcher.serve<LeaveGroupRequest>(
      [&coordinator](const LeaveGroupRequest& request, const RequestContext&) {
        return coordinator.leave(request);
      });
  dispatcher.serve<OffsetCommitRequest>(
      [&coordinator](const OffsetCommitRequest& request, const RequestContext& context) {
        return coordinator.commit(request, context.api_version < 0 || context.api_version >= 9);
      });
  dispatcher.serve<OffsetFetchRequest>(
      [&coordinator](const OffsetFetchRequest& request, const RequestContext&) {
        return coordinator.fetch(request);
      });
  dispatcher.serve<DeleteGroupsRequest>(
      [&coordinator](const DeleteGroupsRequest& request, const RequestContext&) {
        return coordinator.remove(request);
      });
  dispatcher.serve<OffsetDeleteRequest>(
      [&coordinator](const OffsetDeleteRequest& request, const RequestContext&) {
        return coordinator.remove(request);
      });
  dispatcher.serve<DescribeGroupsRequest>(
      [&coordinator](const DescribeGroupsRequest& request, const RequestContext& context) {
        return coordinator.describe(request, context.api_version >= 6);
      });
  dispatcher.serve<ListGroupsRequest>(
      [&coordinator](const ListGroupsRequest& request, const RequestContext&) {
        return coordinator.list(request);
      });
  dispatcher.serve<ConsumerGroupHeartbeatRequest>(
      [&coordinator](const ConsumerGroupHeartbeatRequest& request, const RequestContext& context) {
        return coordinator.consumer_heartbeat(request, {context.client_id, context.client_host},
                                              context.api_version == 0);
      });
  dispatcher.serve<ConsumerGroupDescribeRequest>(
      [&coordinator](const ConsumerGroupDescribeRequest& request, const RequestContext&) {
        return coordinator.describe_consumers(request);
      });
}

}  // namespace logquake::kafka
