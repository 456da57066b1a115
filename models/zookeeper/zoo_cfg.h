// Every setting that ZooKeeper 3.8 reads from zoo.cfg, and what it does here. Source:
// QuorumPeerConfig.parseProperties of 3.8.3, the version that Kafka 3.7.0 brings; what it does not
// know becomes a Java property "zookeeper.KEY", which other classes read.
#pragma once

#include "sim/base/setting_table.h"

namespace logquake::zookeeper {

SettingTable zoo_cfg_settings();

/// Everything that is to be said about a zoo.cfg or a zookeeper.properties: all problems and
/// notices, with their places. What is `ok()` can be handed to parse_zoo_cfg().
SettingsReport check_zoo_cfg(const PropertiesText& text);

}  // namespace logquake::zookeeper
