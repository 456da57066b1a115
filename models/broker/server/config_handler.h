// What the settings of topics and brokers are, and changing them while brokers run. Source:
// K-API-32/44, K-OPS-40 to 42; Kafka 3.7, ZkAdminManager, ConfigAdminManager.
#pragma once

#include <string>
#include <vector>

#include "models/broker/current_config.h"
#include "models/broker/metadata/control_plane.h"
#include "models/broker/metadata/metadata_image.h"
#include "models/protocol/admin.h"
#include "models/protocol/alter_configs.h"

namespace logquake::kafka {

class ConfigHandler {
 public:
  ConfigHandler(const CurrentConfig& config, const MetadataImage& metadata,
                ControlPlane& control_plane)
      : config_(config), metadata_(metadata), control_plane_(control_plane) {}

  // All block for the control plane. Who alters settings is answered when they are stored, before
  // brokers obey them.
  DescribeConfigsResponse handle(const DescribeConfigsRequest& request);
  AlterConfigsResponse handle(const AlterConfigsRequest& request);
  IncrementalAlterConfigsResponse handle(const IncrementalAlterConfigsRequest& request);

  /// Every setting of a topic that has these of its own; none where they are unfit.
  std::vector<DescribedConfig> topic_entries(const Properties& overrides) const;

 private:
  void add_synonyms(DescribeConfigsResult& result) const;
  void describe_topic(const DescribeConfigsResource& resource, DescribeConfigsResult& result);
  void describe_broker(const DescribeConfigsResource& resource,
                       DescribeConfigsResult& result) const;
  void describe_group(const DescribeConfigsResource& resource, DescribeConfigsResult& result) const;
  bool is_of_group(ConfigResourceType type, const std::string& name) const;
  /// Whose settings a resource means. Errors: INVALID_REQUEST.
  Outcome<std::string> entity_of(ConfigResourceType type, const std::string& name) const;
  /// Whether the resource could have these settings. Errors: K-API-32/44.
  Outcome<> judge(ConfigResourceType type, const std::string& name,
                  const Properties& settings) const;
  Outcome<> store(ConfigResourceType type, const std::string& name, const Properties& settings,
                  bool validate_only);
  Outcome<> alter(const IncrementalAlterConfigsResource& resource, bool validate_only);
  Outcome<> replace(const AlterConfigsResource& resource, bool validate_only);

  const CurrentConfig& config_;
  const MetadataImage& metadata_;
  ControlPlane& control_plane_;
};

}  // namespace logquake::kafka
