#include "scenarios/kafka/workloads/produce_workload.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "models/client/producer.h"
#include "models/connect/registry/schema_registry.h"
#include "scenarios/common/rhythm.h"
#include "scenarios/kafka/workloads/avro_values.h"
#include "scenarios/kafka/workloads/transaction_loop.h"
#include "sim/base/format.h"
#include "sim/base/hot.h"

namespace logquake::scenario {

namespace {

constexpr Duration patience_at_closing = 30s;  // chosen: for a producer that closes

struct RegisteredSchema {
  connect::AvroSchema type;  // null without Avro
  std::int32_t id = 0;
};

/// Blocks until the registry has accepted the workload's schema, or the workload is stopped.
RegisteredSchema register_schema(sim::Node& node, const ProduceWorkload& workload,
                                 Progress& progress) {
  while (!workload.avro_schema.empty() && !progress.is_stopped) {
    const auto id =
        connect::registry_access(node).add(workload.topic + "-value", workload.avro_schema);
    if (id)
      return {connect::parse_avro_schema(connect::json_or_null(workload.avro_schema)).value(), *id};
    progress.trouble = "cannot register its Avro schema: " + id.error().message;
    rest(node, progress, 1s);
  }
  return {};
}

std::vector<kafka::RecordHeader> headers_of(const ProduceWorkload& workload, std::int64_t round) {
  std::vector<kafka::RecordHeader> headers;
  for (const auto& [name, value] : workload.headers)
    headers.push_back({name, to_bytes(statement_of(value, round))});
  return headers;
}

/// One round's records as the scenario spells them. A value that fits its schema only in the first
/// round counts as a failed send.
std::vector<kafka::ProducerRecord> records_of(const ProduceWorkload& workload, std::int64_t round,
                                              const RegisteredSchema& schema, Progress& progress) {
  std::vector<kafka::ProducerRecord> records;
  for (const auto& value : workload.values) {
    kafka::ProducerRecord record{.topic = workload.topic,
                                 .key = to_bytes(statement_of(workload.key, round)),
                                 .headers = headers_of(workload, round)};
    if (value != "null") record.value = to_bytes(statement_of(value, round));
    if (record.value && schema.type) {
      auto encoded = avro_value(statement_of(value, round), *schema.type, schema.id);
      if (!encoded) {
        progress.trouble = encoded.error().message;
        ++progress.failed;
        continue;
      }
      record.value = *std::move(encoded);
    }
    records.push_back(std::move(record));
  }
  return records;
}

// "key-7", padded with dots to `least` bytes.
LOGQUAKE_HOT Bytes numbered_bytes(std::string_view prefix, std::int64_t number,
                                  std::int64_t least) {
  std::array<char, 20> digits{};
  auto* end = std::to_chars(digits.data(), digits.data() + digits.size(), number).ptr;
  Bytes bytes(
      static_cast<std::size_t>(std::max(least, std::ssize(prefix) + (end - digits.data()))));
  auto* text = reinterpret_cast<char*>(bytes.data());
  std::fill(std::copy(digits.data(), end, std::copy(prefix.begin(), prefix.end(), text)),
            text + bytes.size(), '.');
  return bytes;
}

}  // namespace

sim::Program produce_client(ProduceWorkload workload, std::shared_ptr<Progress> progress) {
  return [workload = std::move(workload), progress = std::move(progress),
          lives = std::make_shared<std::int64_t>(0)](sim::Node& node) {
    const std::int64_t life = ++*lives;  // values stay unique over crashes of the application
    const auto create = [&node, &workload] {
      auto producer = kafka::Producer::create(node, workload.config);
      LOGQUAKE_CHECK(producer.ok(),
                     "the producer's settings were checked when the scenario was read");
      return producer;
    };
    auto producer = create();
    rest(node, *progress, workload.after);
    const auto schema = register_schema(node, workload, *progress);
    TransactionLoop transactions(node, workload.config, *progress);
    if (!progress->is_stopped) transactions.init(*producer);
    auto began = node.now();
    const auto prefix = format("{}/{}/", node.name(), life);
    for (std::int64_t number = 1;
         !progress->is_stopped && (workload.count == 0 || number <= workload.count); ++number) {
      const auto count = [progress](const auto& outcome) {
        if (!outcome) progress->trouble = to_string(outcome.error());
        ++(outcome ? progress->done_so_far : progress->failed);
      };
      if ((number - 1) % workload.per_transaction == 0) {
        const auto ended = (number - 1) / workload.per_transaction;
        transactions.end(*producer, workload.abort_every == 0 || ended % workload.abort_every != 0);
      }
      if (workload.burst > 0 && number > 1 && (number - 1) % workload.burst == 0)
        rest(node, *progress, workload.pause);
      if (workload.life > Duration::zero() && node.now() - began >= workload.life) {
        producer->close(patience_at_closing);
        producer = create();
        transactions.init(*producer);
        began = node.now();
      }
      transactions.begin(*producer);
      node.set_cause({});  // a record comes from none that was sent before
      if (!workload.values.empty()) {
        for (auto& record : records_of(workload, number, schema, *progress))
          producer->send(std::move(record), count);
        rest(node, *progress, workload.every);
        continue;
      }
      kafka::ProducerRecord record{.topic = workload.topic,
                                   .value = numbered_bytes(prefix, number, workload.value_bytes)};
      if (!workload.headers.empty()) record.headers = headers_of(workload, number);
      if (workload.keys > 0)
        record.key = numbered_bytes("key-", (number - 1) % workload.keys + 1, 0);
      producer->send(std::move(record), count);
      rest(node, *progress, workload.every);
    }
    transactions.end(*producer, true);
    producer->flush();
    progress->is_finished = true;
    for (;;) node.sleep_for(1h);
  };
}

}  // namespace logquake::scenario
