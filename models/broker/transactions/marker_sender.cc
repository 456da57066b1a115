#include "models/broker/transactions/marker_sender.h"

#include <map>
#include <vector>

#include "models/broker/transaction_defects.h"
#include "models/broker/transaction_facts.h"
#include "models/broker/transaction_probes.h"
#include "models/protocol/by_topic.h"

namespace logquake::kafka {
namespace {

struct MarkerMistakes {
  bool ignores_errors;
};

}  // namespace

MarkerSender::MarkerSender(sim::Node& node, const BrokerConfig& config,
                           const MetadataImage& metadata)
    : node_(node),
      config_(config),
      metadata_(metadata),
      channels_(node, metadata, format("broker-{}-txn-marker-sender", config.broker_id)) {}

bool MarkerSender::send(const std::string& id, const TransactionState& state,
                        LeaderEpoch coordinator_epoch, const std::function<bool()>& is_wanted) {
  WritableTxnMarker marker{.producer_id = state.producer_id,
                           .producer_epoch = state.epoch,
                           .transaction_result = state.phase == TransactionPhase::prepare_commit,
                           .coordinator_epoch = coordinator_epoch.value()};
  if (state.is_v2) marker.transaction_version = 2;
  auto left = state.partitions;
  while (is_wanted() && send_once(id, marker, left)) {
    if (left.empty()) return true;
    node_.probe(txn_marker_retried);
    node_.sleep_for(50ms);  // chosen: Kafka retries at once, which would only add events
  }
  return false;
}

bool MarkerSender::send_once(const std::string& id, WritableTxnMarker marker,
                             std::set<TopicPartition>& left) {
  if (metadata_.topics().empty())
    return true;  // a broker that has just started cannot tell what is deleted
  std::erase_if(left, [this](const auto& each) { return metadata_.partition(each) == nullptr; });
  std::map<BrokerId, std::vector<TopicPartition>> by_leader;
  for (const auto& each : left) by_leader[metadata_.partition(each)->leader].push_back(each);

  std::vector<std::pair<Channel*, CorrelationId>> in_flight;
  for (const auto& [leader, partitions] : by_leader) {
    Channel* channel = channels_.to(leader);
    if (channel == nullptr || !channel->connect()) continue;
    marker.topics = by_topic<WritableTxnMarkerTopic>(partitions);
    if (const auto sent = channel->send(WriteTxnMarkersRequest{{marker}}))
      in_flight.emplace_back(channel, *sent);
  }
  const MarkerMistakes mistakes{.ignores_errors = node_.has(marker_error_ignored)};
  bool is_fenced = false;
  for (const auto& [channel, request] : in_flight) {
    const auto response = channel->await<WriteTxnMarkersResponse>(request, config_.request_timeout);
    if (!response) {
      node_.record(TransactionMarkerRepeated{id, marker.producer_id, marker.producer_epoch});
      continue;
    }
    for (const auto& topic : response->markers.front().topics) {
      for (const auto& [number, error] : topic.partitions) {
        if (error == ErrorCode::none || mistakes.ignores_errors) left.erase({topic.name, number});
        is_fenced = is_fenced || error == ErrorCode::invalid_producer_epoch ||
                    error == ErrorCode::transaction_coordinator_fenced;
      }
    }
  }
  return !is_fenced;
}

}  // namespace logquake::kafka
