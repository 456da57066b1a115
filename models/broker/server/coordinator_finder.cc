#include "models/broker/server/coordinator_finder.h"

#include <string>

#include "models/protocol/internal_topics.h"

namespace logquake::kafka {

FindCoordinatorResponse CoordinatorFinder::handle(const FindCoordinatorRequest& request) {
  FindCoordinatorResponse response;
  const bool is_group = request.key_type == CoordinatorKeyType::group;
  const bool is_share = request.key_type == CoordinatorKeyType::share;
  if (!is_group && !is_share && request.key_type != CoordinatorKeyType::transaction) {
    response.error_code = ErrorCode::invalid_request;
    return response;
  }
  response.error_code = ErrorCode::coordinator_not_available;
  const std::string name(is_group   ? offsets_topic
                         : is_share ? share_state_topic
                                    : transactions_topic);
  const auto* topic = metadata_.topic(name);
  if (topic == nullptr) {
    // Whatever comes of it: the client asks again, and may by then find a leader.
    (void)creation_.create_by_default(name);
    return response;
  }
  const auto present = static_cast<std::int32_t>(topic->partitions.size());
  const auto count = is_group ? partition_count_.value_or(present) : present;
  const auto* partition = metadata_.partition({name, partition_of_group(request.key, count)});
  if (partition == nullptr) return response;
  const auto broker = metadata_.brokers().find(partition->leader);
  if (broker == metadata_.brokers().end()) return response;
  response.error_code = ErrorCode::none;
  response.node_id = broker->first;
  response.host = broker->second.host;
  response.port = broker->second.port;
  return response;
}

}  // namespace logquake::kafka
