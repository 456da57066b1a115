#include "scenarios/kafka/plan/client_settings.h"

#include "scenarios/common/settings_text.h"
#include "scenarios/kafka/plan/bootstrap_servers.h"
#include "sim/base/format.h"

namespace logquake::scenario {

kafka::Config read_client_settings(TableReader& parameters, const ClusterSettings& cluster,
                                   const ClientCheck& check, const kafka::Config& given,
                                   std::string_view key) {
  const auto report =
      read_settings(parameters, key, UnknownSetting::is_told,
                    [&](const PropertiesText& properties) { return check(properties, given); });
  kafka::Config config(report.settings.begin(), report.settings.end());
  for (const auto& [name, value] : given) config.try_emplace(name, value);
  config["bootstrap.servers"] = addresses_text(
      bootstrap_servers(cluster, settings_text(parameters, key),
                        format("{}.{}", parameters.path(), key), parameters.problems()));
  if (config.contains("group.protocol") && !cluster.release.features.consumer_groups) {
    if (const auto consumer = kafka::parse_consumer_config(config);
        consumer && consumer->uses_consumer_protocol)
      parameters.fail(key, "group.protocol=consumer (KIP-848) needs cluster.version = \"4.3\"");
  }
  return config;
}

kafka::Config read_producer(TableReader& parameters, const ClusterSettings& cluster,
                            kafka::Config given, std::string_view key) {
  return read_client_settings(
      parameters, cluster, kafka::check_producer_settings,
      with_defaults(std::move(given), java_client(cluster.release).producer_defaults), key);
}

kafka::Config read_consumer(TableReader& parameters, const ClusterSettings& cluster,
                            kafka::Config given) {
  return read_client_settings(
      parameters, cluster, kafka::check_consumer_settings,
      with_defaults(std::move(given), java_client(cluster.release).consumer_defaults));
}

}  // namespace logquake::scenario
