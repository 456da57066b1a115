#include "importers/client_libraries.h"

#include <array>

#include "harness/document/patterns.h"
#include "importers/client_names.h"
#include "importers/code/source_code.h"
#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::config {
namespace {

using AutoCommit = ClientLibrary::AutoCommit;
using LibraryVersion = std::array<int, 3>;

/// A library has the settings of all its rows, in their order.
struct LibraryRow {
  std::string_view names;
  LibraryVersion before;  // zero: every version
  std::string_view producer;
  std::string_view consumer{};
  AutoCommit auto_commit = AutoCommit::earlier_polls;
  bool has_idempotence = true;
};

/// Their version is that of kafka-clients.
constexpr std::string_view java_libraries = "java spring spring-cloud-stream quarkus";
/// The other libraries leave the poll loop to the application. Quarkus stops it after a failure.
constexpr std::string_view retrying_libraries =
    "spring spring-cloud-stream sarama kafkajs nestjs confluent-js";

constexpr LibraryRow library_rows[] = {
    // KIP-679, KIP-735, KIP-91. In 3.0.0 idempotence stayed off by mistake (KAFKA-13598).
    {java_libraries, {}, "internal.library=java-4", "internal.library=java-4"},
    {java_libraries,
     {4, 0, 0},
     "internal.library=java-3 metadata.recovery.strategy=none linger.ms=0",
     "internal.library=java-3 metadata.recovery.strategy=none"},
    {java_libraries, {3, 0, 1}, "enable.idempotence=false"},
    {java_libraries, {3, 0, 0}, "acks=1", "session.timeout.ms=10000"},
    {java_libraries, {2, 1, 0}, "retries=0"},
    {"spring spring-cloud-stream", {}, "", "enable.auto.commit=false"},
    // The Kafka binder's requiredAcks and startOffset; SmallRye's attribute acks.
    {"spring-cloud-stream", {}, "acks=1", "auto.offset.reset=earliest"},
    // requiredAcks is 1 in the binder 5.0.0, and all in 5.0.6. Without a version, the less safe one holds.
    {"spring-cloud-stream", {999, 0, 0}, "acks=all"},
    {"spring-cloud-stream", {4, 2, 0}, "acks=1"},
    {"quarkus",
     {},
     "acks=1 reconnect.backoff.max.ms=10000",
     "internal.library=smallrye max.poll.records=1 reconnect.backoff.max.ms=10000",
     AutoCommit::unless_asked},
    // CONFIGURATION.md. The offset is stored when poll() returns a record, and another thread commits it.
    {"librdkafka confluent-kafka confluent-kafka-go confluent-kafka-dotnet rust-rdkafka "
     "node-rdkafka",
     {},
     "internal.library=librdkafka request.timeout.ms=60000 internal.replication.timeout.ms=30000 "
     "socket.connection.setup.timeout.ms=30000 "
     "enable.idempotence=false linger.ms=5 delivery.timeout.ms=300000 "
     "max.in.flight.requests.per.connection=1000000 partitioner.class=consistent_random",
     "internal.library=librdkafka max.poll.records=1 request.timeout.ms=60000 "
     "isolation.level=read_committed partition.assignment.strategy=range,roundrobin",
     AutoCommit::received},
    {"librdkafka confluent-kafka confluent-kafka-go confluent-kafka-dotnet",
     {1, 7, 0},
     "",
     "session.timeout.ms=10000",
     AutoCommit::received},
    // lib/kafkajs/ of @confluentinc/kafka-javascript 1.11. This API stores an offset only after the handler.
    {"confluent-js",
     {},
     "internal.library=librdkafka request.timeout.ms=30000 internal.replication.timeout.ms=30000 "
     "reconnect.backoff.ms=300 reconnect.backoff.max.ms=30000 "
     "enable.idempotence=false retries=5 retry.backoff.ms=300 retry.backoff.max.ms=30000 "
     "linger.ms=5 delivery.timeout.ms=300000 max.in.flight.requests.per.connection=1000000 "
     "partitioner.class=murmur2_random",
     "internal.library=librdkafka max.poll.records=1 request.timeout.ms=30000 "
     "reconnect.backoff.ms=300 reconnect.backoff.max.ms=30000 "
     "isolation.level=read_committed session.timeout.ms=30000 "
     "partition.assignment.strategy=roundrobin"},
    // DEFAULT_CONFIG of KafkaProducer and KafkaConsumer.
    {"kafka-python",
     {},
     "internal.library=kafka-python retry.backoff.max.ms=100 partitioner.class=murmur2_random",
     "internal.library=kafka-python partition.assignment.strategy=range,roundrobin"},
    {"kafka-python",
     {3, 0, 0},
     "internal.library=kafka-python-2.1 acks=1 enable.idempotence=false",
     "internal.library=kafka-python-2.1 session.timeout.ms=10000"},
    {"kafka-python", {2, 2, 0}, "retries=0", "", AutoCommit::earlier_polls, false},
    {"kafka-python",
     {2, 1, 0},
     "internal.library=kafka-python-2.0.4",
     "internal.library=kafka-python-2.0.4",
     AutoCommit::earlier_polls,
     false},
    {"kafka-python",
     {2, 0, 4},
     "internal.library=kafka-python-2.0",
     "internal.library=kafka-python-2.0",
     AutoCommit::earlier_polls,
     false},
    // It retries until request_timeout_ms, and commits from a task of its own.
    {"aiokafka",
     {},
     "internal.library=aiokafka request.timeout.ms=40000 retry.backoff.max.ms=100 "
     "acks=1 enable.idempotence=false delivery.timeout.ms=40000 "
     "max.in.flight.requests.per.connection=1 partitioner.class=murmur2_random",
     "internal.library=aiokafka max.poll.records=1 request.timeout.ms=40000 "
     "session.timeout.ms=10000 partition.assignment.strategy=roundrobin",
     AutoCommit::received},
    // NewConfig(). It commits what MarkMessage() has marked.
    {"sarama",
     {},
     "internal.library=sarama retry.backoff.max.ms=100 reconnect.backoff.ms=0 "
     "delivery.timeout.ms=2147483647 max.in.flight.requests.per.connection=1 "
     "internal.replication.timeout.ms=10000 socket.connection.setup.timeout.ms=30000 "
     "acks=1 enable.idempotence=false retries=3 partitioner.class=fnv1a_random",
     "internal.library=sarama max.poll.records=1 default.api.timeout.ms=0 "
     "socket.connection.setup.timeout.ms=30000 "
     "auto.commit.interval.ms=1000 session.timeout.ms=10000 max.poll.interval.ms=60000 "
     "partition.assignment.strategy=range"},
    // Later versions send one batch of a partition at a time.
    {"sarama", {1, 48, 0}, "max.in.flight.requests.per.connection=5"},
    // Writer and ReaderConfig. The default balancer ignores keys. ReadMessage() commits before it returns.
    {"kafka-go",
     {},
     "internal.library=kafka-go reconnect.backoff.ms=0 delivery.timeout.ms=2147483647 "
     "metadata.max.age.ms=6000 "
     "acks=0 enable.idempotence=false retries=9 linger.ms=1000 request.timeout.ms=10000 "
     "max.in.flight.requests.per.connection=1 partitioner.class=random",
     "internal.library=kafka-go max.poll.records=1 request.timeout.ms=10000 "
     "default.api.timeout.ms=500 "
     "auto.offset.reset=earliest auto.commit.interval.ms=0 session.timeout.ms=30000 "
     "max.poll.interval.ms=30000 partition.assignment.strategy=range,roundrobin",
     AutoCommit::received,
     false},
    // defaultCfg().
    {"franz-go",
     {},
     "internal.library=franz-go reconnect.backoff.ms=0 request.timeout.ms=20000 "
     "internal.replication.timeout.ms=10000 "
     "retry.backoff.ms=250 retry.backoff.max.ms=250 "
     "linger.ms=10 delivery.timeout.ms=2147483647",
     "internal.library=franz-go request.timeout.ms=15000 max.poll.records=2147483647 "
     "auto.offset.reset=earliest max.poll.interval.ms=60000 "
     "partition.assignment.strategy=cooperative-sticky"},
    // producer/index.js, consumer/index.js and retry/defaults.js.
    {"kafkajs nestjs",
     {},
     "internal.library=kafkajs reconnect.backoff.ms=0 delivery.timeout.ms=2147483647 "
     "max.in.flight.requests.per.connection=1000000 "
     "socket.connection.setup.timeout.ms=1000 socket.connection.setup.timeout.max.ms=1000 "
     "enable.idempotence=false retries=5 retry.backoff.ms=300 retry.backoff.max.ms=30000 "
     "partitioner.class=murmur2_random",
     "internal.library=kafkajs max.poll.records=1 auto.commit.interval.ms=2147483647 "
     "isolation.level=read_committed session.timeout.ms=30000 max.poll.interval.ms=60000 "
     "partition.assignment.strategy=roundrobin",
     AutoCommit::each_batch}};

/// Libraries, and the common settings for which they have no option.
constexpr std::pair<std::string_view, std::string_view> missing_settings[] = {
    {"librdkafka confluent-kafka confluent-kafka-go confluent-kafka-dotnet rust-rdkafka "
     "node-rdkafka "
     "confluent-js sarama kafka-go franz-go kafkajs nestjs",
     "max.poll.records max.block.ms"},
    {"sarama kafka-go kafkajs nestjs aiokafka", "delivery.timeout.ms"},
    {"kafkajs nestjs", "linger.ms"},
    {"aiokafka", "retries max.block.ms"},
    {"aiokafka kafka-go", "max.in.flight.requests.per.connection"},
    {"kafka-python aiokafka sarama kafka-go franz-go kafkajs nestjs", "enable.auto.offset.store"}};

std::vector<std::string> blank_separated(std::string_view text) {
  std::vector<std::string> words;
  for (const auto& word : all_matches(text, R"(\S+)")) words.push_back(word.groups[0]);
  return words;
}

void add_library_defaults(std::string_view text, std::map<std::string, std::string>& defaults) {
  for (const auto& word : blank_separated(text))
    defaults[word.substr(0, word.find('='))] = word.substr(word.find('=') + 1);
}

}  // namespace

bool ClientLibrary::has_setting(const std::string& setting) const {
  if (is_java) return true;
  if (setting == "enable.idempotence" || setting == "transactional.id") return has_idempotence;
  for (const auto& [names, missing] : missing_settings) {
    if (contains(blank_separated(names), name) && contains(blank_separated(missing), setting))
      return false;
  }
  const auto plain = plain_name(setting);
  return producer_defaults.contains(setting) || consumer_defaults.contains(setting) ||
         !client_setting_named(plain, "producer").empty() ||
         !client_setting_named(plain, "consumer").empty();
}

Result<ClientLibrary> client_library(std::string_view text) {
  const auto parts = all_matches(
      lower_case(text), R"(^\s*([a-z-]+)(?:[ =@]+v?(\d+)(?:\.(\d+))?(?:\.(\d+))?\S*)?\s*$)");
  ClientLibrary library{
      parts.empty() ? "" : parts[0].groups[1], {}, {{"auto.offset.reset", "latest"}}};
  LibraryVersion version{};
  for (std::size_t at = 0; !parts.empty() && at < version.size(); ++at)
    version[at] = parse_number<int>(parts[0].groups[at + 2]).value_or(999);
  library.version = captured(text, R"((\d+(?:\.\d+){0,2}))");

  std::vector<std::string> known;
  for (const auto& row : library_rows) {
    const auto names = blank_separated(row.names);
    for (const auto& name : names) {
      if (!contains(known, name)) known.push_back(name);
    }
    if (!contains(names, library.name) || (row.before != LibraryVersion{} && version >= row.before))
      continue;
    add_library_defaults(row.producer, library.producer_defaults);
    add_library_defaults(row.consumer, library.consumer_defaults);
    library.auto_commit = row.auto_commit;
    library.has_idempotence = row.has_idempotence;
  }
  library.is_java = contains(blank_separated(java_libraries), library.name);
  library.retries_failed_handler = contains(blank_separated(retrying_libraries), library.name);
  if (contains(known, library.name)) return library;
  return Error{
      ErrorCode::invalid_argument,
      format("expected one of {}, perhaps with a version; found \"{}\"", joined(known), text)};
}

}  // namespace logquake::scenario::config
