#include "models/client/config.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "models/client/config_table.h"
#include "models/client/library_behaviour.h"
#include "models/groups/assignors.h"
#include "models/protocol/iso_duration.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/setting_binder.h"
#include "sim/base/setting_values.h"
#include "sim/base/suggestion.h"
#include "sim/base/text.h"

namespace logquake::kafka {
namespace {

// A Duration cannot hold Kafka's Long.MAX_VALUE milliseconds. Chosen: 73 years stand for "for
// ever", so that doubling one, or adding it to an instant, does not overflow either.
constexpr Duration for_ever = std::chrono::milliseconds(Duration::max() / 1ms / 4);

// A library profile passes these two. They are no settings of Kafka, so no table has them.
bool is_of_profile(std::string_view name) {
  return name == "internal.library" || name == "internal.replication.timeout.ms";
}

SettingsReport check_client_settings(PropertiesText text, SettingTable table) {
  auto values = text.values();
  std::erase_if(text.entries, [](const auto& each) { return is_of_profile(each.key); });
  auto report = check_settings(text, table);
  report.settings.merge(values);
  return report;
}

/// What was written, checked against its table; collects what is wrong beyond that.
class Settings {
 public:
  Settings(PropertiesText text, SettingTable table)
      : text_(std::move(text)), report_(check_client_settings(text_, table)) {}

  const PropertiesText& text() const { return text_; }
  SettingBinder bind() const { return SettingBinder(text_, for_ever); }
  bool is_set(std::string_view name) const { return text_.find(name) != nullptr; }
  /// A conflict that is told at `name`, in Kafka's words.
  void fail(std::string_view name, std::string message) {
    const auto* entry = text_.find(name);
    report_.problems.push_back({SettingRemark::Kind::conflict, std::string(name),
                                entry == nullptr ? nowhere : entry->value_place,
                                std::move(message)});
  }
  /// Withdraws the table's objection to the value of `name`.
  void accept(const std::string& name) {
    std::erase_if(report_.problems, [&name](const auto& each) { return each.key == name; });
  }
  std::optional<Error> failure() const {
    const auto* problem = report_.failure();
    if (problem == nullptr) return std::nullopt;
    return Error{ErrorCode::invalid_config, to_string(*problem)};
  }
  SettingsReport report() && { return std::move(report_); }

 private:
  PropertiesText text_;
  SettingsReport report_;
};

std::optional<sim::Address> parse_address(std::string_view url) {
  const auto colon = url.rfind(':');
  if (colon == std::string_view::npos || colon == 0) return std::nullopt;
  sim::Address address{std::string(url.substr(0, colon)), 0};
  const auto port = url.substr(colon + 1);
  const auto [end, trouble] = std::from_chars(port.data(), port.data() + port.size(), address.port);
  if (trouble != std::errc{} || end != port.data() + port.size()) return std::nullopt;
  return address;
}

std::vector<sim::Address> bootstrap_servers(Settings& settings) {
  constexpr std::string_view name = "bootstrap.servers";
  std::vector<sim::Address> servers;
  const auto* entry = settings.text().find(name);
  if (entry == nullptr) {
    settings.fail(
        name, R"(Missing required configuration "bootstrap.servers" which has no default value.)");
    return servers;
  }
  for (const auto& url : list_value(entry->value)) {
    if (url.empty()) continue;
    if (const auto address = parse_address(url)) {
      servers.push_back(*address);
    } else {
      settings.fail(name, format("Invalid url in bootstrap.servers: {}", url));
    }
  }
  if (servers.empty())
    settings.fail(name, "No resolvable bootstrap urls given in bootstrap.servers");
  return servers;
}

void read_client(Settings& settings, ClientConfig& client) {
  const auto io = settings.bind();
  io("client.id", client.client_id);
  io("request.timeout.ms", client.request_timeout);
  io("metadata.max.age.ms", client.metadata_max_age);
  io("retry.backoff.ms", client.retry_backoff);
  io("retry.backoff.max.ms", client.retry_backoff_max);
  io("reconnect.backoff.ms", client.reconnect_backoff);
  io("reconnect.backoff.max.ms", client.reconnect_backoff_max);
  io("default.api.timeout.ms", client.default_api_timeout);
  std::string recovery;
  io("metadata.recovery.strategy", recovery);
  client.rebootstraps = recovery == "rebootstrap";
  io("metadata.recovery.rebootstrap.trigger.ms", client.rebootstrap_trigger);
  io("socket.connection.setup.timeout.ms", client.connection_setup_timeout);
  io("socket.connection.setup.timeout.max.ms", client.connection_setup_timeout_max);
  std::string name(client.library->name);
  io("internal.library", name);
  if (const auto* library = find_library_behaviour(name)) {
    client.library = library;
  } else {
    settings.fail("internal.library", "internal.library is not for users; set `library` instead");
  }
}

// What is set by hand and contradicts idempotence is an error if that was set by hand as well; else
// it switches idempotence off. Source: K-PRD-20.
void settle_idempotence(Settings& settings, ProducerConfig& config) {
  const bool asked = settings.is_set("enable.idempotence");
  if (!config.enable_idempotence) return;
  const auto conflict = [&](bool contradicts, std::string_view name, std::string_view why) {
    if (!contradicts) return;
    if (asked) settings.fail(name, std::string(why));
    config.enable_idempotence = false;
  };
  conflict(config.retries == 0, "retries",
           "Must set retries to non-zero when using the idempotent producer.");
  conflict(config.acks != -1, "acks",
           "Must set acks to all in order to use the idempotent producer. Otherwise we cannot "
           "guarantee idempotence.");
  conflict(config.max_in_flight > 5, "max.in.flight.requests.per.connection",
           "Must set max.in.flight.requests.per.connection to at most 5 to use the idempotent "
           "producer.");
  if (config.enable_idempotence && config.client.library->numbers_each_attempt)
    config.max_in_flight = 1;
}

void settle_delivery_timeout(Settings& settings, ProducerConfig& config) {
  const auto least = config.linger + config.client.request_timeout;
  if (config.delivery_timeout >= least || !config.client.library->is_java) return;
  if (settings.is_set("delivery.timeout.ms")) {
    settings.fail(
        "delivery.timeout.ms",
        "delivery.timeout.ms should be equal to or larger than linger.ms + request.timeout.ms");
  } else {
    config.delivery_timeout = least;  // as the real producer does, with a warning
  }
}

constexpr std::array partitionings{Partitioning::round_robin, Partitioning::random,
                                   Partitioning::consistent,  Partitioning::consistent_random,
                                   Partitioning::murmur2,     Partitioning::murmur2_random,
                                   Partitioning::fnv1a_random};

Partitioning read_partitioning(Settings& settings) {
  constexpr std::string_view name = "partitioner.class";
  const auto* entry = settings.text().find(name);
  const auto written = entry == nullptr ? std::string_view() : trimmed_value(entry->value);
  if (written.empty()) return Partitioning::built_in;
  const auto found = std::find_if(partitionings.begin(), partitionings.end(),
                                  [&](Partitioning each) { return name_of(each) == written; });
  if (found != partitionings.end()) return *found;
  std::vector<std::string> known;
  for (const auto each : partitionings) known.emplace_back(name_of(each));
  settings.fail(name, format("{}: no such partitioner is modelled: \"{}\"{}", name, written,
                             suggestion(written, known)));
  return Partitioning::built_in;
}

ProducerConfig read_producer(Settings& settings) {
  ProducerConfig config;
  const auto io = settings.bind();
  config.client.client_id = "producer-1";
  read_client(settings, config.client);
  std::string acks;
  io("acks", acks);
  config.acks = acks == "0" ? std::int16_t{0} : acks == "1" ? std::int16_t{1} : std::int16_t{-1};
  io("retries", config.retries);
  io("enable.idempotence", config.enable_idempotence);
  io("batch.size", config.batch_size);
  io("linger.ms", config.linger);
  io("buffer.memory", config.buffer_memory);
  io("max.request.size", config.max_request_size);
  io("max.in.flight.requests.per.connection", config.max_in_flight);
  io("delivery.timeout.ms", config.delivery_timeout);
  io("max.block.ms", config.max_block);
  io("partitioner.ignore.keys", config.partitioner_ignore_keys);
  io("partitioner.adaptive.partitioning.enable", config.partitioner_adaptive);
  config.partitioning = read_partitioning(settings);
  std::string codec;
  io("compression.type", codec);
  config.compression = wire::codec_named(codec).value_or(wire::Compression::none);
  settle_idempotence(settings, config);
  io("transactional.id", config.transactional_id);
  io("transaction.timeout.ms", config.transaction_timeout);
  if (settings.is_set("internal.replication.timeout.ms"))
    io("internal.replication.timeout.ms", config.replication_timeout.emplace());
  if (config.transactional_id && !config.enable_idempotence)
    settings.fail("transactional.id",
                  "Cannot set a transactional.id without also enabling idempotence.");
  settle_delivery_timeout(settings, config);
  return config;
}

/// Classes of Kafka's own, or the short names by which other clients know them.
std::vector<std::string> read_assignors(Settings& settings, std::vector<std::string> otherwise) {
  constexpr std::string_view name = "partition.assignment.strategy";
  const auto* entry = settings.text().find(name);
  if (entry == nullptr) return otherwise;
  std::vector<std::string> offered;
  for (const std::string& written : list_value(entry->value)) {
    constexpr std::string_view printed_class = "class ";
    const auto* assignor = find_assignor(
        written.starts_with(printed_class) ? written.substr(printed_class.size()) : written);
    if (assignor == nullptr) {
      std::vector<std::string> known;
      for (const auto& each : assignors()) known.emplace_back(each.name);
      settings.fail(name, format("{}: no such assignor comes with Kafka: \"{}\"{}", name, written,
                                 suggestion(written, known)));
    } else if (std::find(offered.begin(), offered.end(), assignor->name) != offered.end()) {
      settings.fail(name, format("{}: \"{}\" is there twice", name, written));
    } else {
      offered.emplace_back(assignor->name);
    }
  }
  if (offered.empty()) settings.fail(name, format("{}: expected an assignor", name));
  return offered;
}

// Source: K-CON-15.
void read_group_protocol(Settings& settings, ConsumerConfig& config) {
  const auto io = settings.bind();
  std::string protocol;
  io("group.protocol", protocol);
  config.uses_consumer_protocol = lower_case(protocol) == "consumer";
  if (!config.uses_consumer_protocol) return;
  io("group.remote.assignor", config.remote_assignor);
  if (const auto& name = config.remote_assignor; name && *name != "uniform" && *name != "range")
    settings.fail("group.remote.assignor",
                  format("group.remote.assignor: expected uniform or range, found \"{}\"", *name));
  for (const auto* name :
       {"partition.assignment.strategy", "heartbeat.interval.ms", "session.timeout.ms"}) {
    if (settings.is_set(name))
      settings.fail(name, format("{} cannot be set when group.protocol=CONSUMER", name));
  }
}

// Source: K-CON-14.
void read_reset_duration(Settings& settings, const std::string& reset, ConsumerConfig& config) {
  if (!reset.starts_with("by_duration") || !config.client.library->resets_by_duration) return;
  settings.accept("auto.offset.reset");
  const auto duration = duration_of_reset(reset);
  if (!duration) {
    return settings.fail("auto.offset.reset",
                         format("auto.offset.reset: expected an ISO 8601 duration, as in "
                                "by_duration:PT1H; found \"{}\"",
                                reset));
  }
  config.auto_offset_reset = OffsetReset::by_duration;
  config.reset_duration = *duration;
}

ConsumerConfig read_consumer(Settings& settings) {
  ConsumerConfig config;
  const auto io = settings.bind();
  io("group.id", config.group_id);
  config.client.client_id =
      config.group_id.empty() ? "consumer-1" : "consumer-" + config.group_id + "-1";
  read_client(settings, config.client);
  io("group.instance.id", config.group_instance_id);
  io("client.rack", config.rack);
  io("session.timeout.ms", config.session_timeout);
  io("heartbeat.interval.ms", config.heartbeat_interval);
  io("max.poll.interval.ms", config.max_poll_interval);
  io("max.poll.records", config.max_poll_records);
  io("fetch.min.bytes", config.fetch_min_bytes);
  io("fetch.max.wait.ms", config.fetch_max_wait);
  io("fetch.max.bytes", config.fetch_max_bytes);
  io("max.partition.fetch.bytes", config.max_partition_fetch_bytes);
  config.enable_auto_commit = !config.group_id.empty();
  io("enable.auto.commit", config.enable_auto_commit);
  io("auto.commit.interval.ms", config.auto_commit_interval);
  std::string reset;
  io("auto.offset.reset", reset);
  config.auto_offset_reset = reset == "earliest" ? OffsetReset::earliest
                             : reset == "none"   ? OffsetReset::none
                                                 : OffsetReset::latest;
  read_reset_duration(settings, reset, config);
  io("allow.auto.create.topics", config.allow_auto_create_topics);
  std::string isolation;
  io("isolation.level", isolation);
  config.reads_committed = isolation == "read_committed";
  io("exclude.internal.topics", config.exclude_internal_topics);
  read_group_protocol(settings, config);
  config.assignors = read_assignors(settings, std::move(config.assignors));
  if (config.heartbeat_interval >= config.session_timeout)
    settings.fail("heartbeat.interval.ms", "Heartbeat must be set lower than the session timeout");
  if (config.group_id.empty() && config.enable_auto_commit) {
    settings.fail("enable.auto.commit",
                  "enable.auto.commit cannot be set to true when default group id (null) is used.");
  }
  return config;
}

PropertiesText with_given(PropertiesText text, const Config& given) {
  auto more = properties_of(given).entries;
  std::erase_if(more, [&](const PropertyEntry& entry) { return text.find(entry.key) != nullptr; });
  text.entries.insert(text.entries.end(), more.begin(), more.end());
  return text;
}

/// Nobody wants to hear of what the program itself has set.
SettingsReport written_ones(SettingsReport report) {
  std::erase_if(report.notices, [](const SettingRemark& notice) { return notice.place.line == 0; });
  return report;
}

std::vector<std::string> unknown_among(const Config& config, SettingTable table) {
  std::vector<std::string> unknown;
  for (const auto& [name, value] : config) {
    if (find_setting(table, name) == nullptr && !is_of_profile(name)) unknown.push_back(name);
  }
  return unknown;
}

}  // namespace

std::string_view name_of(OffsetReset policy) {
  switch (policy) {
    case OffsetReset::latest:
      return "latest";
    case OffsetReset::earliest:
      return "earliest";
    case OffsetReset::none:
      return "none";
    case OffsetReset::by_duration:
      return "by_duration";
  }
  return "none";
}

std::string_view name_of(Partitioning partitioning) {
  switch (partitioning) {
    case Partitioning::built_in:
      return "";
    case Partitioning::round_robin:
      return "org.apache.kafka.clients.producer.RoundRobinPartitioner";
    case Partitioning::random:
      return "random";
    case Partitioning::consistent:
      return "consistent";
    case Partitioning::consistent_random:
      return "consistent_random";
    case Partitioning::murmur2:
      return "murmur2";
    case Partitioning::murmur2_random:
      return "murmur2_random";
    case Partitioning::fnv1a_random:
      return "fnv1a_random";
  }
  return "";
}

Outcome<ProducerConfig> parse_producer_config(const Config& values) {
  Settings settings(properties_of(values), producer_settings());
  auto config = read_producer(settings);
  config.client.bootstrap_servers = bootstrap_servers(settings);
  if (const auto failure = settings.failure()) return *failure;
  return config;
}

Outcome<ConsumerConfig> parse_consumer_config(const Config& values) {
  Settings settings(properties_of(values), consumer_settings());
  auto config = read_consumer(settings);
  config.client.bootstrap_servers = bootstrap_servers(settings);
  if (const auto failure = settings.failure()) return *failure;
  return config;
}

Outcome<ClientConfig> parse_admin_config(const Config& values) {
  Settings settings(properties_of(values), admin_settings());
  ClientConfig config;
  config.client_id = "adminclient-1";
  read_client(settings, config);
  config.bootstrap_servers = bootstrap_servers(settings);
  if (const auto failure = settings.failure()) return *failure;
  return config;
}

SettingsReport check_producer_settings(const PropertiesText& text, const Config& given) {
  Settings settings(with_given(text, given), producer_settings());
  read_producer(settings);
  return written_ones(std::move(settings).report());
}

SettingsReport check_consumer_settings(const PropertiesText& text, const Config& given) {
  Settings settings(with_given(text, given), consumer_settings());
  read_consumer(settings);
  return written_ones(std::move(settings).report());
}

SettingsReport check_admin_settings(const PropertiesText& text, const Config& given) {
  return written_ones(Settings(with_given(text, given), admin_settings()).report());
}

std::vector<std::string> unknown_producer_settings(const Config& config) {
  return unknown_among(config, producer_settings());
}

std::vector<std::string> unknown_consumer_settings(const Config& config) {
  return unknown_among(config, consumer_settings());
}

}  // namespace logquake::kafka
