#include "scenarios/kafka/workloads/produce_workload.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "models/client/producer.h"
#include "scenarios/common/rhythm.h"
#include "scenarios/kafka/workloads/transaction_loop.h"
#include "sim/base/format.h"
#include "sim/base/hot.h"

namespace logquake::scenario {

namespace {

constexpr Duration patience_at_closing = 30s;  // chosen: for a producer that closes

/// One round's records as the scenario spells them.
std::vector<kafka::ProducerRecord> records_of(const ProduceWorkload& workload, std::int64_t round) {
  std::vector<kafka::ProducerRecord> records;
  for (const auto& value : workload.values) {
    auto& record = records.emplace_back(kafka::ProducerRecord{.topic = workload.topic});
    record.key = to_bytes(statement_of(workload.key, round));
    if (value != "null") record.value = to_bytes(statement_of(value, round));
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
        for (auto& record : records_of(workload, number)) producer->send(std::move(record), count);
        rest(node, *progress, workload.every);
        continue;
      }
      kafka::ProducerRecord record{.topic = workload.topic,
                                   .value = numbered_bytes(prefix, number, workload.value_bytes)};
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
