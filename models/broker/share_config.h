// The settings of share groups: the broker's, and those that a group has of its own.
// Source: K-SHR-11.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "models/protocol/errors.h"
#include "sim/base/setting_table.h"
#include "sim/base/time.h"

namespace logquake::kafka {

struct ShareGroupConfig {
  Duration session_timeout = 45s;
  Duration heartbeat_interval = 5s;
  Duration lock_duration = 30s;
  std::int32_t delivery_limit = 5;
  std::int32_t max_locks = 2000;
  bool allows_renewal = true;
  std::string offset_reset = "latest";  // or "earliest", or "by_duration:PT1H"
  std::string isolation = "read_uncommitted";

  bool reads_committed() const { return isolation == "read_committed"; }
  std::map<std::string, std::string> to_properties() const;
  bool operator==(const ShareGroupConfig&) const = default;
};

struct ShareConfig {
  ShareGroupConfig usual{};
  Duration shortest_lock = 15s;
  Duration longest_lock = 60s;
  // These describe __share_group_state.
  std::int32_t state_partitions = 50;
  std::int16_t state_replication_factor = 3;
  std::int16_t state_min_isr = 2;

  /// Checks the settings of a group, as `kafka-configs --entity-type groups` gives them.
  SettingsReport check(const PropertiesText& own) const;
  /// Errors: INVALID_CONFIG.
  Outcome<ShareGroupConfig> of_group(const std::map<std::string, std::string>& own) const;
  bool operator==(const ShareConfig&) const = default;
};

SettingTable share_group_settings();

}  // namespace logquake::kafka
