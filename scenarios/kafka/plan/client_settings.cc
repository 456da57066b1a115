#include "scenarios/kafka/plan/client_settings.h"

#include <algorithm>

#include "scenarios/common/settings_text.h"
#include "scenarios/kafka/plan/bootstrap_servers.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario {
namespace {

constexpr std::string_view kafkajs_differences =
    "failed sends, duplicates and stalls after a broker's failure";

constexpr std::string_view java_differences =
    "the numbers of duplicates and failed sends, and the length of stalls";

/// The libraries that conformance/libraries runs, and where their models differ from them.
constexpr std::pair<std::string_view, std::string_view> compared_libraries[] = {
    {"java", java_differences},
    {"spring", java_differences},
    {"spring-cloud-stream", java_differences},
    {"quarkus", java_differences},
    {"confluent-js", "the number of duplicates, and the length of stalls"},
    {"librdkafka", "the number of duplicates, and timeouts in transactions"},
    {"confluent-kafka", "the number of duplicates, and timeouts in transactions"},
    {"kafka-python", "the number of duplicates, and clients that never recover from an error"},
    {"aiokafka", "the numbers of lost, failed and duplicated records, and the length of stalls"},
    {"sarama", "duplicates after a crash or a coordinator's failure"},
    {"kafka-go", "losses with acks=0, reordering, duplicates, and the length of stalls"},
    {"franz-go", "failed sends, duplicates after a rebalance, and the length of stalls"},
    {"kafkajs", kafkajs_differences},
    {"nestjs", kafkajs_differences}};

/// Gives librdkafka's timeouts the names of the model. Its request.timeout.ms is enforced only by
/// the broker, and the client waits for socket.timeout.ms (CONFIGURATION.md).
/// franz-go treats a send whose context has ended as one whose delivery timeout is over (sink.go).
void translate_settings(const ClientProfile& profile, PropertiesText& text) {
  for (auto& entry : text.entries) {
    if (profile.chosen.name == "franz-go" && entry.key == "context.cancel.ms")
      entry.key = "delivery.timeout.ms";
  }
  const auto library = profile.producer_defaults.find("internal.library");
  if (library == profile.producer_defaults.end() || library->second != "librdkafka") return;
  for (auto& entry : text.entries) {
    // A value that is no number keeps the name request.timeout.ms, under which it is refused.
    if (entry.key == "request.timeout.ms" && whole_number_value(entry.value) > 0) {
      entry.key = "internal.replication.timeout.ms";
    } else if (entry.key == "socket.timeout.ms") {
      entry.key = "request.timeout.ms";
    } else if (entry.key == "delivery.timeout.ms" && whole_number_value(entry.value) == 0) {
      entry.value = "2147483647";  // no limit
    }
  }
}

}  // namespace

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
      parameters.fail(
          key,
          Phrase("group.protocol=consumer (KIP-848) needs cluster.version = \"4.0\" or later"));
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
  }
  if (const auto* runtime = parameters.table_value().find("runtime");
      runtime != nullptr && runtime->text() == "real")
    return own;
  const auto* compared = std::ranges::find_if(
      compared_libraries, [&library](const auto& each) { return each.first == library->name; });
  if (compared == std::end(compared_libraries)) {
    parameters.problems().leave_out(format(
        "the code of {}: a model stands in for it, and was never compared with it", library->name));
  } else {
    parameters.problems().leave_out(
        format("the code of {}: a model stands in for it, and can differ in {}", library->name,
               compared->second));
  }
  return own;
}

std::optional<RealLibrary> read_real_library(TableReader& parameters,
                                             const ClientProfile& profile) {
  if (parameters.choice("runtime", {"model", "real"}, "model") != "real") return std::nullopt;
  auto written = read_properties(settings_text(parameters, "properties").text).values();
  if (!profile.chosen.has_setting("max.poll.records")) written.erase("max.poll.records");
  return RealLibrary{parameters.text("library"), {written.begin(), written.end()}};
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
      parameters.fail("library", Phrase("{} has no idempotent producer", own.library),
                      {ProblemCause::Kind::unusable_setting, "enable.idempotence"});
    // Other libraries adjust their defaults. sarama wants them written, and refuses to start otherwise.
    if (own.chosen.name != "sarama") defaults.erase("acks");
    defaults.erase("enable.idempotence");
    std::erase_if(defaults, [](const auto& each) {
      return each.first == "max.in.flight.requests.per.connection" && each.second != "1";
    });
  }
  const auto check = [&own](PropertiesText text, const kafka::Config& usual) {
    translate_settings(own, text);
    return kafka::check_producer_settings(text, usual);
  };
  // aiokafka, and kafka-python before 2.2, give a waiting batch up after the request timeout.
  const bool never_retries = written["retries"].empty() || written["retries"] == "0";
  if (own.chosen.name == "kafka-python" && !own.chosen.has_idempotence && never_retries)
    defaults["delivery.timeout.ms"] = "30000";
  if ((own.chosen.name == "aiokafka" || own.chosen.name == "kafka-python") &&
      defaults.contains("delivery.timeout.ms") && !written["request.timeout.ms"].empty())
    defaults["delivery.timeout.ms"] = written["request.timeout.ms"];
  return read_client_settings(parameters, cluster, check, with_defaults(std::move(given), defaults),
                              key, &parsed);
}

kafka::Config read_consumer(TableReader& parameters, const ClusterSettings& cluster,
                            kafka::Config given, const ClientProfile* profile,
                            const PropertiesText* known) {
  auto own = profile != nullptr ? *profile : java_client(cluster.release);
  const auto parsed =
      known != nullptr ? *known : read_properties(settings_text(parameters, "properties").text);
  if (const auto* protocol = parsed.find("group.protocol");
      protocol != nullptr && lower_case(trimmed_value(protocol->value)) == "consumer") {
    // The broker decides these (K-CON-15).
    own.consumer_defaults.erase("partition.assignment.strategy");
    own.consumer_defaults.erase("session.timeout.ms");
  }
  const bool lacks_poll_limit =
      parsed.find("max.poll.records") != nullptr && !own.chosen.has_setting("max.poll.records");
  if (lacks_poll_limit)
    parameters.problems().notice(
        parameters.place_of("properties"),
        format("{} has no max.poll.records, so that setting has no effect", own.library));
  const auto check = [&](PropertiesText text, const kafka::Config& defaults) {
    translate_settings(own, text);
    if (lacks_poll_limit)
      std::erase_if(text.entries, [](const auto& each) { return each.key == "max.poll.records"; });
    if (own.chosen.auto_commit == config::ClientLibrary::AutoCommit::unless_asked)
      std::erase_if(text.entries, [](const auto& each) {
        return each.key == "enable.auto.commit" && boolean_value(each.value) == false;
      });
    // The workload reads it.
    std::erase_if(text.entries, [&own](const auto& each) {
      return !own.chosen.is_java && each.key == "enable.auto.offset.store";
    });
    return kafka::check_consumer_settings(text, defaults);
  };
  return read_client_settings(parameters, cluster, check,
                              with_defaults(std::move(given), own.consumer_defaults), "properties",
                              &parsed);
}

}  // namespace logquake::scenario
