// The settings of a load's producers and consumers.
#pragma once

#include <functional>

#include "harness/document/table_reader.h"
#include "models/client/config.h"
#include "models/cluster.h"
#include "scenarios/common/plan/cluster_plan.h"
#include "scenarios/kafka/plan/client_profile.h"
#include "sim/base/properties_text.h"
#include "sim/base/setting_table.h"

namespace logquake::scenario {

/// Judges settings that a client is given on top of `given`.
using ClientCheck =
    std::function<SettingsReport(const PropertiesText& text, const kafka::Config& given)>;

/// Reads the key `properties`; what is missing there is as `given`, and the servers are the
/// scenario's own. `known` is that text, if the caller has parsed it.
kafka::Config read_client_settings(TableReader& parameters, const ClusterSettings& cluster,
                                   const ClientCheck& check, const kafka::Config& given,
                                   std::string_view key = "properties",
                                   const PropertiesText* known = nullptr);

/// Reads the key `library`.
ClientProfile read_profile(TableReader& parameters, const ClusterSettings& cluster);

/// Reads the key `runtime`. Returns nothing for a modelled client.
std::optional<RealLibrary> read_real_library(TableReader& parameters, const ClientProfile& profile);

/// Both add the defaults of the profile below `given`; without one, those of the Java client.
kafka::Config read_producer(TableReader& parameters, const ClusterSettings& cluster,
                            kafka::Config given = {}, std::string_view key = "properties",
                            const ClientProfile* profile = nullptr);
kafka::Config read_consumer(TableReader& parameters, const ClusterSettings& cluster,
                            kafka::Config given, const ClientProfile* profile = nullptr,
                            const PropertiesText* known = nullptr);

/// Adds the defaults of a profile.
inline kafka::Config with_defaults(kafka::Config given,
                                   const std::map<std::string, std::string>& defaults) {
  given.insert(defaults.begin(), defaults.end());
  return given;
}

}  // namespace logquake::scenario
