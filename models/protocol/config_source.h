// Where the value of a setting comes from, as DescribeConfigs tells it. Source: K-API-32.
#pragma once

#include <cstdint>

namespace logquake::kafka {

/// DescribedConfig::config_source.
enum ConfigSource : std::int8_t {
  from_topic = 1,
  from_this_broker = 2,
  from_all_brokers = 3,
  from_broker_file = 4,
  from_default = 5,
  from_group = 8
};

}  // namespace logquake::kafka
