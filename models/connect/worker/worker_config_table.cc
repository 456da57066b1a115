#include "models/connect/worker/worker_config_table.h"

#include "models/protocol/security_settings.h"

namespace logquake::connect {
namespace {

using enum SettingType;
using enum SettingUse;

// Why a setting has no effect, or is refused.
constexpr std::string_view buffers = "the simulated network has no such limit";
constexpr std::string_view built_in = "the connectors are built in";
constexpr std::string_view headers = "headers are text, as SimpleHeaderConverter writes them";
constexpr std::string_view metrics = "no metrics are gathered";
constexpr std::string_view older_kafka = "only older versions of Kafka read it";
constexpr std::string_view signatures = "requests between workers are not signed";
constexpr std::string_view overrides = "policies for clients of connectors are not modelled";
constexpr std::string_view no_placeholders = "config providers are not modelled";
constexpr std::string_view plug_ins = "only classes that are not modelled read it";
constexpr std::string_view plain = "all connections are plaintext";
constexpr std::string_view rest = "this part of the REST API is not modelled";
constexpr std::string_view security = "only connections with SSL or SASL read it";
constexpr std::string_view the_scenario = "the scenario defines the addresses";

constexpr SettingRow worker_rows[] = {
    {"access.control.allow.methods", text, "", "", without_effect, rest},
    {"access.control.allow.origin", text, "", "", without_effect, rest},
    {"admin.listeners", list, "null", "URLs", without_effect, rest},
    {"auto.include.jmx.reporter", boolean, "true", "", without_effect, metrics},
    {"bootstrap.servers", list, "localhost:9092"},
    {"client.dns.lookup", text, "use_all_dns_ips",
     "[use_all_dns_ips, resolve_canonical_bootstrap_servers_only]", without_effect, the_scenario},
    {"client.id", text, "", "", without_effect, metrics},
    {"config.providers", list, "", "", without_effect, no_placeholders},
    {"config.storage.replication.factor", int16, "3", "-1 or a positive number"},
    {"config.storage.topic", text, "required"},
    {"connect.protocol", text, "sessioned", "[eager, compatible, sessioned]"},
    {"connections.max.idle.ms", int64, "540000", "", without_effect, buffers},
    {"connector.client.config.override.policy", text, "All", "", refused, overrides,
     "org.apache.kafka.connect.connector.policy.AllConnectorClientConfigOverridePolicy"},
    {"exactly.once.source.support", text, "disabled",
     "(case insensitive) [DISABLED, ENABLED, PREPARING]"},
    {"group.id", text, "required"},
    {"header.converter", klass, "org.apache.kafka.connect.storage.SimpleHeaderConverter", "",
     without_effect, headers},
    {"heartbeat.interval.ms", int32, "3000"},
    {"inter.worker.key.generation.algorithm", text, "HmacSHA256", "", without_effect, signatures},
    {"inter.worker.key.size", int32, "null", "", without_effect, signatures},
    {"inter.worker.key.ttl.ms", int32, "3600000", "[0,...,2147483647]", without_effect, signatures},
    {"inter.worker.signature.algorithm", text, "HmacSHA256", "", without_effect, signatures},
    {"inter.worker.verification.algorithms", list, "HmacSHA256", "", without_effect, signatures},
    {"key.converter", klass, "required"},
    {"listeners", list, "http://:8083", "URLs"},
    {"metadata.max.age.ms", int64, "300000", "[0,...]"},
    {"metric.reporters", list, "", "", without_effect, metrics},
    {"metrics.num.samples", int32, "2", "[1,...]", without_effect, metrics},
    {"metrics.recording.level", text, "INFO", "[INFO, DEBUG]", without_effect, metrics},
    {"metrics.sample.window.ms", int64, "30000", "[0,...]", without_effect, metrics},
    {"offset.flush.interval.ms", int64, "60000"},
    {"offset.flush.timeout.ms", int64, "5000"},
    {"offset.storage.partitions", int32, "25", "-1 or a positive number"},
    {"offset.storage.replication.factor", int16, "3", "-1 or a positive number"},
    {"offset.storage.topic", text, "required"},
    {"plugin.discovery", text, "hybrid_warn",
     "(case insensitive) [ONLY_SCAN, SERVICE_LOAD, HYBRID_WARN, HYBRID_FAIL]", without_effect,
     built_in},
    {"plugin.path", list, "null", "", without_effect, built_in},
    {"rebalance.timeout.ms", int32, "60000"},
    {"receive.buffer.bytes", int32, "32768", "[-1,...]", without_effect, buffers},
    {"reconnect.backoff.max.ms", int64, "1000", "[0,...]"},
    {"reconnect.backoff.ms", int64, "50", "[0,...]"},
    {"request.timeout.ms", int32, "40000", "[0,...]"},
    {"response.http.headers.config", text, "", "", without_effect, rest},
    {"rest.advertised.host.name", text, "null"},
    {"rest.advertised.listener", text, "null", "", without_effect, rest},
    {"rest.advertised.port", int32, "null", "", without_effect, rest},
    {"rest.extension.classes", list, "", "", without_effect, rest},
    {"retry.backoff.max.ms", int64, "1000", "[0,...]"},
    {"retry.backoff.ms", int64, "100", "[0,...]"},
    {"sasl.login.refresh.buffer.seconds", int16, "300", "[0,...,3600]", without_effect, security},
    {"sasl.login.refresh.min.period.seconds", int16, "60", "[0,...,900]", without_effect, security},
    {"sasl.login.refresh.window.factor", decimal, "0.8", "[0.5,...,1.0]", without_effect, security},
    {"sasl.login.refresh.window.jitter", decimal, "0.05", "[0.0,...,0.25]", without_effect,
     security},
    {"sasl.mechanism", text, "GSSAPI", "", without_effect, security},
    {"scheduled.rebalance.max.delay.ms", int32, "300000", "[0,...,2147483647]"},
    {"security.protocol", text, "PLAINTEXT",
     "(case insensitive) [SASL_SSL, PLAINTEXT, SSL, SASL_PLAINTEXT]", without_effect, plain},
    {"send.buffer.bytes", int32, "131072", "[-1,...]", without_effect, buffers},
    {"session.timeout.ms", int32, "10000"},
    {"socket.connection.setup.timeout.max.ms", int64, "30000", "[0,...]", without_effect, buffers},
    {"socket.connection.setup.timeout.ms", int64, "10000", "[0,...]", without_effect, buffers},
    {"ssl.cipher.suites", list, "null", "", without_effect, security},
    {"ssl.client.auth", text, "none", "[required, requested, none]", without_effect, security},
    {"status.storage.partitions", int32, "5", "-1 or a positive number"},
    {"status.storage.replication.factor", int16, "3", "-1 or a positive number"},
    {"status.storage.topic", text, "required"},
    {"task.shutdown.graceful.timeout.ms", int64, "5000"},
    {"topic.creation.enable", boolean, "true"},
    {"topic.tracking.allow.reset", boolean, "true"},
    {"topic.tracking.enable", boolean, "true"},
    {"value.converter", klass, "required"},
    {"worker.sync.timeout.ms", int32, "3000"},
    {"worker.unsync.backoff.ms", int32, "300000", "", without_effect,
     "a worker that is behind tries again at once"},
};

// What is no setting of 3.7.0 itself, and stands in people's files.
constexpr SettingRow other_rows[] = {
    {"config.providers.*", text, "", "", without_effect, no_placeholders},
    {"confluent.*", text, "", "", without_effect, plug_ins},
    {"internal.key.converter", klass, "", "", without_effect, older_kafka},
    {"internal.key.converter.*", text, "", "", without_effect, older_kafka},
    {"internal.value.converter", klass, "", "", without_effect, older_kafka},
    {"internal.value.converter.*", text, "", "", without_effect, older_kafka},
    {"offset.storage.file.filename", text, "", "", without_effect,
     "only a worker with standalone = true keeps offsets in a file, and its name does not matter"},
    {"rest.host.name", text, "null", "", without_effect, older_kafka},
    {"rest.port", int32, "8083", "", without_effect, older_kafka},
};

constexpr auto all_worker_rows = joined_settings(worker_rows, kafka::security_settings, other_rows);

}  // namespace

SettingTable worker_settings() { return all_worker_rows; }

}  // namespace logquake::connect
