// How a broker asks the share coordinator, which Kafka calls the persister. Source: K-SHR-10.
#pragma once

#include <utility>

#include "models/broker/controller/topic_creation.h"
#include "models/broker/share/share_key.h"
#include "models/broker/transactions/broker_channels.h"
#include "models/protocol/share_state_messages.h"

namespace logquake::kafka {

class ShareStateClient {
 public:
  ShareStateClient(sim::Node& node, const BrokerConfig& config, const MetadataImage& metadata,
                   TopicCreation& creation)
      : node_(node),
        config_(config),
        metadata_(metadata),
        creation_(creation),
        channels_(node, metadata, format("broker-{}-persister", config.broker_id)) {}

  /// Blocks for up to five attempts, and returns the error of the last one.
  template <class Operation>
  Outcome<typename Operation::Result> call(const ShareKey& key, Operation operation) {
    operation.partition = key.id.partition;
    const ShareStateRequest<Operation> request{key.group, {{key.id.topic, {std::move(operation)}}}};
    for (Duration backoff = 1s;; backoff *= 2) {
      auto error = ErrorCode::coordinator_not_available;
      if (auto* channel = coordinator_of(key)) {
        auto response = channel->call(request, config_.request_timeout);
        auto* result = response ? &response->results.at(0).partitions.at(0) : nullptr;
        error = result != nullptr ? result->error_code : ErrorCode::network_exception;
        if (error == ErrorCode::none) return std::move(*result);
      }
      if (backoff > 8s || !is_worth_a_retry(error)) return Error{error};
      node_.sleep_for(backoff);
    }
  }

  /// Returns null unless the broker is known to be alive.
  Channel* to(BrokerId broker) { return channels_.to(broker); }

 private:
  static bool is_worth_a_retry(ErrorCode error) {
    return is_retriable(error) && error != ErrorCode::fenced_leader_epoch;
  }

  Channel* coordinator_of(const ShareKey& key) {
    const auto home = key.home_in(metadata_);
    if (home) return channels_.to(metadata_.partition(*home)->leader);
    (void)creation_.create_by_default(std::string(share_state_topic));
    return nullptr;
  }

  sim::Node& node_;
  const BrokerConfig& config_;
  const MetadataImage& metadata_;
  TopicCreation& creation_;
  BrokerChannels channels_;
};

}  // namespace logquake::kafka
