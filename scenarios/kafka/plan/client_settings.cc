#include "scenarios/kafka/plan/client_settings.h"

#include "scenarios/common/settings_text.h"
#include "scenarios/kafka/plan/bootstrap_servers.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario {

kafka::Config read_client_settings(TableReader& parameters, const ClusterSettings& cluster,
                                   const ClientCheck& check, const kafka::Config& given,
                                   std::string_view key, const PropertiesText* known) {
  const auto text = settings_text(parameters, key);
  const auto parsed = known != nullptr ? *known : read_properties(text.text);
  const auto report = check(parsed, given);
  report_settings(parameters, key, UnknownSetting::is_told, report);
  kafka::Config config(report.settings.begin(), report.settings.end());
  for (const auto& [name, value] : given) config.try_emplace(name, value);
  config["bootstrap.servers"] = addresses_text(bootstrap_servers(
      cluster, text, parsed, format("{}.{}", parameters.path(), key), parameters.problems()));
  if (config.contains("group.protocol") && !cluster.release.features.consumer_groups) {
    if (const auto consumer = kafka::parse_consumer_config(config);
        consumer && consumer->uses_consumer_protocol)
      parameters.fail(key, "group.protocol=consumer (KIP-848) needs cluster.version = \"4.3\"");
  }
  return config;
}

ClientProfile read_profile(TableReader& parameters, const ClusterSettings& cluster) {
  auto profile = java_client(cluster.release);
  parameters.know("variables");  // the import has used it
  const auto text = parameters.text("library");
  if (text.empty()) return profile;
  const auto library = config::client_library(text);
  if (!library) {
    parameters.fail("library", library.error().message);
    return profile;
  }
  ClientProfile own{text, library->producer_defaults, library->consumer_defaults, false, *library};
  if (library->is_java) {
    own.producer_defaults.merge(profile.producer_defaults);
    own.consumer_defaults.merge(profile.consumer_defaults);
  } else {
    parameters.problems().leave_out(
        format("the code of {}: the Java client stands in for it, with that library's defaults",
               library->name));
  }
  return own;
}

kafka::Config read_producer(TableReader& parameters, const ClusterSettings& cluster,
                            kafka::Config given, std::string_view key,
                            const ClientProfile* profile) {
  auto own = profile != nullptr ? *profile : java_client(cluster.release);
  auto& defaults = own.producer_defaults;
  const auto parsed = read_properties(settings_text(parameters, key).text);
  auto written = parsed.values();
  if (written.contains("transactional.id") ||
      boolean_value(written["enable.idempotence"]) == true) {
    if (!own.chosen.has_idempotence)
      parameters.fail("library", format("{} has no idempotent producer", own.library),
                      {ProblemCause::Kind::unusable_setting, "enable.idempotence"});
    // Other libraries adjust their defaults. sarama wants them written, and refuses to start otherwise.
    if (own.chosen.name != "sarama") defaults.erase("acks");
    defaults.erase("enable.idempotence");
    defaults.erase("max.in.flight.requests.per.connection");
  }
  // Only the Java client needs a delivery timeout above the request timeout.
  if (const auto limit = whole_number_value(written["delivery.timeout.ms"]);
      limit && *limit < 60'000 && !own.chosen.is_java)
    defaults["request.timeout.ms"] = std::to_string(*limit / 2);
  return read_client_settings(parameters, cluster, kafka::check_producer_settings,
                              with_defaults(std::move(given), defaults), key, &parsed);
}

kafka::Config read_consumer(TableReader& parameters, const ClusterSettings& cluster,
                            kafka::Config given, const ClientProfile* profile,
                            const PropertiesText* known) {
  const auto own = profile != nullptr ? *profile : java_client(cluster.release);
  const auto check = [&own](PropertiesText text, const kafka::Config& defaults) {
    // The workload reads it.
    std::erase_if(text.entries, [&own](const auto& each) {
      return !own.chosen.is_java && each.key == "enable.auto.offset.store";
    });
    return kafka::check_consumer_settings(text, defaults);
  };
  return read_client_settings(parameters, cluster, check,
                              with_defaults(std::move(given), own.consumer_defaults), "properties",
                              known);
}

}  // namespace logquake::scenario
