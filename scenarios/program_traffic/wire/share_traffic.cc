#include "scenarios/program_traffic/wire/share_traffic.h"

#include <utility>

#include "models/protocol/share_group_messages.h"
#include "scenarios/program_traffic/facts.h"

namespace logquake::scenario::traffic {
namespace {

template <class Request>
void record_acknowledgements(const Request& request, Passage& passage) {
  for (const auto& topic : request.topics) {
    for (const auto& each : topic.partitions) {
      if (each.acknowledgement_batches.empty() || request.is_renew_ack) continue;
      Observer::record(passage,
                       AcknowledgementSent{{},
                                           kafka::TopicPartition{topic.topic, each.partition_index},
                                           std::string(name_of(Request::api_key))});
    }
  }
}

}  // namespace

void ShareTraffic::on_request(const sim::Payload& body, Passage& passage) {
  if (const auto* fetch = body.as<kafka::ShareFetchRequest>()) {
    for (const auto& topic : fetch->topics) {
      topics_[topic.topic_id] = topic.topic;
      for (const auto& each : topic.partitions)
        requested_.insert(kafka::TopicPartition{topic.topic, each.partition_index});
    }
    record_acknowledgements(*fetch, passage);
  } else if (const auto* acknowledge = body.as<kafka::ShareAcknowledgeRequest>()) {
    record_acknowledgements(*acknowledge, passage);
  } else if (const auto* beat = body.as<kafka::ShareGroupHeartbeatRequest>()) {
    if (beat->subscribed_topic_names && beat->member_epoch >= 0)
      Observer::record(passage, ShareJoining{{}, beat->group_id, *beat->subscribed_topic_names});
  }
}

void ShareTraffic::on_response(const sim::Payload& body, Passage& passage) {
  const auto* response = body.as<kafka::ShareFetchResponse>();
  if (response == nullptr || response->error_code != kafka::ErrorCode::none) return;
  // A response leaves out the partitions that have neither records nor an error.
  auto served = std::exchange(requested_, {});
  for (const auto& topic : response->responses) {
    for (const auto& each : topic.partitions) {
      const kafka::TopicPartition name{topics_[topic.topic_id], each.partition_index};
      if (each.error_code != kafka::ErrorCode::none && served.erase(name) > 0)
        requested_.insert(name);
      for (const auto& range : each.acquired_records)
        Observer::record(passage, Fetched{{}, name, range.first_offset, range.last_offset});
    }
  }
  for (const auto& name : served) {
    if (started_.insert(name).second) Observer::record(passage, ShareFetchStarted{{}, name});
  }
}

}  // namespace logquake::scenario::traffic
