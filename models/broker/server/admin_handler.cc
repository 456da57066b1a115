#include "models/broker/server/admin_handler.h"

#include <algorithm>
#include <map>
#include <utility>

#include "models/broker/metadata/size_limits.h"
#include "models/broker/server/config_handler.h"
#include "sim/base/format.h"

namespace logquake::kafka {

AdminHandler::AdminHandler(const BrokerConfig& config, const MetadataImage& metadata,
                           sim::Signal& metadata_changed, const LocalController& controller,
                           TopicCreation& creation, ControlPlane& control_plane)
    : config_(config),
      metadata_(metadata),
      metadata_changed_(metadata_changed),
      controller_(controller),
      creation_(creation),
      control_plane_(control_plane) {}

bool AdminHandler::is_announced(const CreatableTopicResult& topic) const {
  const auto* known = metadata_.topic(topic.name);
  if (known == nullptr || known->id != topic.topic_id) return false;
  if (static_cast<std::int32_t>(known->partitions.size()) < topic.num_partitions) return false;
  return std::ranges::all_of(known->partitions,
                             [](const auto& entry) { return entry.second.leader >= BrokerId(0); });
}

std::vector<CreatedTopicConfig> AdminHandler::settings_of(const CreatableTopic& topic) const {
  Properties own;
  for (const auto& setting : topic.configs) own[setting.name] = setting.value.value_or("");
  const CurrentConfig config(config_);
  std::vector<CreatedTopicConfig> settings;
  for (auto& entry : ConfigHandler(config, metadata_, control_plane_).topic_entries(own))
    settings.push_back({std::move(entry.name), std::move(entry.value), false, entry.config_source});
  return settings;
}

CreateTopicsResponse AdminHandler::handle(const CreateTopicsRequest& request) {
  CreateTopicsResponse response;
  std::map<std::string, int> mentions;
  std::int64_t added = 0;
  for (const auto& topic : request.topics) {
    ++mentions[topic.name];
    // A topic that will be refused by itself still costs a lookup.
    const auto partitions = creation_.partitions_of(topic);
    const bool is_plausible = partitions > 0 && check_partitions_of_topic(partitions) &&
                              metadata_.topic(topic.name) == nullptr;
    added += is_plausible ? partitions : 1;
  }
  const auto fits = check_partitions_of_request(added);
  for (const auto& topic : request.topics) {
    CreatableTopicResult result;
    result.name = topic.name;
    result.configs.emplace();
    if (!controller_.is_active()) {
      result.error_code = ErrorCode::not_controller;
    } else if (!fits) {
      result.error_code = fits.error().code;
      result.error_message = fits.error().message;
    } else if (mentions[topic.name] > 1) {
      result.error_code = ErrorCode::invalid_request;
      result.error_message =
          format("Create topics request contains multiple entries for '{}'", topic.name);
    } else if (const auto created = creation_.create(topic, request.validate_only); !created) {
      result.error_code = created.error().code;
      result.error_message = created.error().message;
    } else {
      result.topic_id = created->id;
      result.num_partitions = created->partitions;
      result.replication_factor = created->replication_factor;
      result.configs = settings_of(topic);
    }
    response.topics.push_back(std::move(result));
  }
  if (request.validate_only) return response;
  metadata_changed_.wait_until(
      [&] {
        return std::ranges::all_of(response.topics, [this](const CreatableTopicResult& result) {
          return result.error_code != ErrorCode::none || is_announced(result);
        });
      },
      std::chrono::milliseconds(std::max(request.timeout_ms, 0)));
  for (auto& result : response.topics) {
    if (result.error_code == ErrorCode::none && !is_announced(result)) {
      result.error_code = ErrorCode::request_timed_out;  // though it is created, or will be
    }
  }
  return response;
}

DeleteTopicsResponse AdminHandler::handle(const DeleteTopicsRequest& request) {
  DeleteTopicsResponse response;
  for (const auto& name : request.topic_names) {
    DeletableTopicResult result;
    result.name = name;
    if (!controller_.is_active()) {
      result.error_code = ErrorCode::not_controller;
    } else if (!config_.delete_topics) {
      result.error_code = ErrorCode::topic_deletion_disabled;
    } else if (metadata_.topic(name) == nullptr) {
      result.error_code = ErrorCode::unknown_topic_or_partition;
    } else if (!control_plane_.delete_topic(name)) {
      result.error_code = ErrorCode::unknown_server_error;
    }
    response.responses.push_back(std::move(result));
  }
  const auto is_over = [this](const DeletableTopicResult& result) {
    return result.error_code != ErrorCode::none || metadata_.topic(result.name) == nullptr;
  };
  metadata_changed_.wait_until([&] { return std::ranges::all_of(response.responses, is_over); },
                               std::chrono::milliseconds(std::max(request.timeout_ms, 0)));
  for (auto& result : response.responses) {
    if (!is_over(result)) result.error_code = ErrorCode::request_timed_out;
  }
  return response;
}

DescribeConfigsResponse AdminHandler::handle(const DescribeConfigsRequest& request) {
  const CurrentConfig config(config_);
  return ConfigHandler(config, metadata_, control_plane_).handle(request);
}

}  // namespace logquake::kafka
