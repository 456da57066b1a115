#include "models/client/config_table.h"

#include "models/protocol/security_settings.h"

namespace logquake::kafka {
namespace {

using enum SettingType;
using enum SettingUse;

// Why a setting has no effect, or is refused.
constexpr std::string_view buffers = "the simulated network has no such limit";
constexpr std::string_view bytes = "workloads produce and consume raw bytes";
constexpr std::string_view checked = "records that are not checked are not modelled";
constexpr std::string_view default_level = "codecs use their default level";
constexpr std::string_view interceptors = "interceptors are not modelled";
constexpr std::string_view internal = "only Kafka's own components set it";
constexpr std::string_view kraft_roles = "clients connect to brokers only";
constexpr std::string_view metrics = "no metrics are gathered";
constexpr std::string_view availability = "a partition is left alone only while it has no leader";
constexpr std::string_view security = "only connections with SSL or SASL read it";
constexpr std::string_view trusted = "simulated clients neither encrypt nor log in";
constexpr std::string_view plug_ins = "only classes that are not modelled read it";
constexpr std::string_view placeholders = "config providers are not modelled";
constexpr std::string_view the_scenario = "the scenario defines the addresses";
constexpr std::string_view topics_stay = "producers never expire topic metadata";
constexpr std::string_view until_timeout = "calls are retried until they time out";

constexpr SettingRow client_rows[] = {
    {"auto.include.jmx.reporter", boolean, "true", "", without_effect, metrics},
    {"client.dns.lookup", text, "use_all_dns_ips",
     "[use_all_dns_ips, resolve_canonical_bootstrap_servers_only]", without_effect, the_scenario},
    {"client.id", text, ""},
    {"config.providers", list, "", "", without_effect, placeholders},
    {"config.providers.*", text, "", "", without_effect, placeholders},
    {"confluent.*", text, "", "", without_effect, plug_ins},
    {"enable.metrics.push", boolean, "true", "", without_effect, metrics},
    {"metadata.max.age.ms", int64, "300000", "[0,...]"},
    {"metadata.recovery.rebootstrap.trigger.ms", int64, "300000"},
    {"metadata.recovery.strategy", text, "none", "[none, rebootstrap]"},
    {"metrics.num.samples", int32, "2", "[1,...]", without_effect, metrics},
    {"metrics.recording.level", text, "INFO", "[INFO, DEBUG, TRACE]", without_effect, metrics},
    {"metrics.sample.window.ms", int64, "30000", "[0,...]", without_effect, metrics},
    {"reconnect.backoff.max.ms", int64, "1000", "[0,...]"},
    {"reconnect.backoff.ms", int64, "50", "[0,...]"},
    {"request.timeout.ms", int32, "30000", "[0,...]"},
    {"retry.backoff.max.ms", int64, "1000", "[0,...]"},
    {"retry.backoff.ms", int64, "100", "[0,...]"},
    {"sasl.login.refresh.buffer.seconds", int16, "300", "[0,...,3600]", without_effect, security},
    {"sasl.login.refresh.min.period.seconds", int16, "60", "[0,...,900]", without_effect, security},
    {"sasl.login.refresh.window.factor", decimal, "0.8", "[0.5,...,1.0]", without_effect, security},
    {"sasl.login.refresh.window.jitter", decimal, "0.05", "[0.0,...,0.25]", without_effect,
     security},
    {"sasl.mechanism", text, "GSSAPI", "", without_effect, security},
    {"schema.registry.*", text, "", "", without_effect, bytes},
    {"security.protocol", text, "PLAINTEXT",
     "(case insensitive) [SASL_SSL, PLAINTEXT, SSL, SASL_PLAINTEXT]", without_effect, trusted},
    {"security.providers", text, "null", "", without_effect, security},
    {"send.buffer.bytes", int32, "131072", "[-1,...]", without_effect, buffers},
    {"socket.connection.setup.timeout.max.ms", int64, "30000"},
    {"socket.connection.setup.timeout.ms", int64, "10000"},
    {"ssl.cipher.suites", list, "null", "", without_effect, security},
};

constexpr SettingRow producer_rows[] = {
    {"acks", text, "all", "[all, -1, 0, 1]"},
    {"batch.size", int32, "16384", "[0,...]"},
    {"bootstrap.servers", list, ""},
    {"buffer.memory", int64, "33554432", "[0,...]"},
    {"compression.gzip.level", int32, "-1", "", without_effect, default_level},
    {"compression.lz4.level", int32, "9", "", without_effect, default_level},
    {"compression.zstd.level", int32, "3", "", without_effect, default_level},
    {"compression.type", text, "none", "[none, gzip, snappy, lz4, zstd]"},
    {"connections.max.idle.ms", int64, "540000", "", without_effect, buffers},
    {"delivery.timeout.ms", int32, "120000", "[0,...]"},
    {"enable.idempotence", boolean, "true"},
    {"interceptor.classes", list, "", "", refused, interceptors,
     "io.confluent.monitoring.clients.interceptor.MonitoringProducerInterceptor"},
    {"key.serializer", klass, "required", "", without_effect, bytes},
    {"linger.ms", int64, "0", "[0,...]"},
    {"max.block.ms", int64, "60000", "[0,...]"},
    {"max.in.flight.requests.per.connection", int32, "5", "[1,...]"},
    {"max.request.size", int32, "1048576", "[0,...]"},
    {"metadata.max.idle.ms", int64, "300000", "[5000,...]", without_effect, topics_stay},
    {"metric.reporters", list, "", "", without_effect, metrics},
    {"partitioner.adaptive.partitioning.enable", boolean, "true"},
    {"partitioner.availability.timeout.ms", int64, "0", "[0,...]", refused, availability},
    {"partitioner.class", klass, "null",
     "org.apache.kafka.clients.producer.RoundRobinPartitioner, or librdkafka's consistent_random, "
     "consistent, murmur2_random, murmur2, fnv1a_random, random"},
    {"partitioner.ignore.keys", boolean, "false"},
    {"receive.buffer.bytes", int32, "32768", "[-1,...]", without_effect, buffers},
    {"retries", int32, "2147483647", "[0,...,2147483647]"},
    {"transaction.timeout.ms", int32, "60000"},
    {"transactional.id", text, "null", "non-empty string"},
    {"value.serializer", klass, "required", "", without_effect, bytes},
};

constexpr SettingRow consumer_rows[] = {
    {"allow.auto.create.topics", boolean, "true"},
    {"auto.commit.interval.ms", int32, "5000", "[0,...]"},
    {"auto.offset.reset", text, "latest", "[latest, earliest, none]"},
    {"bootstrap.servers", list, ""},
    {"check.crcs", boolean, "true", "", refused, checked},
    {"client.rack", text, ""},
    {"connections.max.idle.ms", int64, "540000", "", without_effect, buffers},
    {"default.api.timeout.ms", int32, "60000", "[0,...]"},
    {"enable.auto.commit", boolean, "true"},
    {"exclude.internal.topics", boolean, "true"},
    {"fetch.max.bytes", int32, "52428800", "[0,...]"},
    {"fetch.max.wait.ms", int32, "500", "[0,...]"},
    {"fetch.min.bytes", int32, "1", "[0,...]"},
    {"group.id", text, "null"},
    {"group.instance.id", text, "null", "non-empty string"},
    {"group.protocol", text, "classic", "(case insensitive) [CONSUMER, CLASSIC]"},
    {"group.remote.assignor", text, "null"},
    {"heartbeat.interval.ms", int32, "3000", "[0,...]"},
    {"interceptor.classes", list, "", "", refused, interceptors,
     "io.confluent.monitoring.clients.interceptor.MonitoringConsumerInterceptor"},
    {"internal.leave.group.on.close", boolean, "true", "", without_effect, internal},
    {"internal.throw.on.fetch.stable.offset.unsupported", boolean, "false", "", without_effect,
     internal},
    {"isolation.level", text, "read_uncommitted", "[read_committed, read_uncommitted]"},
    {"key.deserializer", klass, "required", "", without_effect, bytes},
    {"max.partition.fetch.bytes", int32, "1048576", "[0,...]"},
    {"max.poll.interval.ms", int32, "300000", "[1,...]"},
    {"max.poll.records", int32, "500", "[1,...]"},
    {"metric.reporters", list, "", "", without_effect, metrics},
    {"partition.assignment.strategy", list,
     "org.apache.kafka.clients.consumer.RangeAssignor,org.apache.kafka.clients.consumer."
     "CooperativeStickyAssignor",
     "range, roundrobin, sticky, cooperative-sticky, or their classes"},
    {"receive.buffer.bytes", int32, "65536", "[-1,...]", without_effect, buffers},
    {"session.timeout.ms", int32, "45000", "[0,...]"},
    {"value.deserializer", klass, "required", "", without_effect, bytes},
};

constexpr SettingRow admin_rows[] = {
    {"bootstrap.controllers", list, "", "", refused, kraft_roles},
    {"bootstrap.servers", list, ""},
    {"connections.max.idle.ms", int64, "300000", "", without_effect, buffers},
    {"default.api.timeout.ms", int32, "60000", "[0,...]"},
    {"metric.reporters", list, "", "", without_effect, metrics},
    {"receive.buffer.bytes", int32, "65536", "[-1,...]", without_effect, buffers},
    {"retries", int32, "2147483647", "[0,...,2147483647]", without_effect, until_timeout},
};

constexpr auto all_producer_rows = joined_settings(client_rows, producer_rows, security_settings);
constexpr auto all_consumer_rows = joined_settings(client_rows, consumer_rows, security_settings);
constexpr auto all_admin_rows = joined_settings(client_rows, admin_rows, security_settings);

}  // namespace

SettingTable producer_settings() { return all_producer_rows; }
SettingTable consumer_settings() { return all_consumer_rows; }
SettingTable admin_settings() { return all_admin_rows; }

}  // namespace logquake::kafka
