// CreateTopics, DeleteTopics. Source: K-API-19, K-API-20.
#pragma once

#include "models/broker/config.h"
#include "models/broker/controller/topic_creation.h"
#include "models/broker/metadata/control_plane.h"
#include "models/broker/metadata/local_controller.h"
#include "models/broker/metadata/metadata_image.h"
#include "models/protocol/admin.h"
#include "sim/schedule/sync.h"

namespace logquake::kafka {

class AdminHandler {
 public:
  AdminHandler(const BrokerConfig& config, const MetadataImage& metadata,
               sim::Signal& metadata_changed, const LocalController& controller,
               TopicCreation& creation, ControlPlane& control_plane);

  /// Only the controller creates and deletes. Blocks until this broker has heard of the outcome,
  /// for at most the request's timeout.
  CreateTopicsResponse handle(const CreateTopicsRequest& request);
  DeleteTopicsResponse handle(const DeleteTopicsRequest& request);
  /// As ConfigHandler, without anything that was set while the broker runs.
  DescribeConfigsResponse handle(const DescribeConfigsRequest& request);

 private:
  std::vector<CreatedTopicConfig> settings_of(const CreatableTopic& topic) const;
  bool is_announced(const CreatableTopicResult& topic) const;

  const BrokerConfig& config_;
  const MetadataImage& metadata_;
  sim::Signal& metadata_changed_;
  const LocalController& controller_;
  TopicCreation& creation_;
  ControlPlane& control_plane_;
};

}  // namespace logquake::kafka
