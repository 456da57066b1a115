#include "scenarios/streams/workloads/records_workload.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>

#include "models/client/producer.h"
#include "sim/base/format.h"

namespace logquake::scenario {

void feed(sim::Node& node, const RecordsWorkload& load, Progress& progress) {
  auto settings = load.producer;
  settings.try_emplace("client.id", node.name());
  auto producer = kafka::Producer::create(node, settings);
  if (!producer) node.exit(producer.error().message);
  const auto send = [&](const std::string& topic, const streams::Record& record) {
    const auto bytes = [](const streams::Data& data) {
      return data ? std::optional(to_bytes(*data)) : std::nullopt;
    };
    node.set_cause({});
    const auto sent =
        producer
            ->send({topic, std::nullopt, record.timestamp, bytes(record.key), bytes(record.value)})
            .wait();
    if (sent) ++progress.done_so_far;
    if (!sent) progress.trouble = to_string(sent.error());
    rest(node, progress, load.rhythm.every);
  };
  rest(node, progress, load.rhythm.after);
  for (const auto& [topic, record] : load.lines) {
    if (!progress.is_stopped)
      topic.empty() ? rest(node, progress, record.timestamp * 1ms) : send(topic, record);
  }
  auto& random = node.random();
  for (std::int64_t round = 1; !load.topics.empty() && load.rhythm.goes_on(round, progress);
       ++round) {
    streams::Record record{format("k{}", random.between(1, load.keys))};
    const auto value = for_round(load.values.empty() ? "v{n}" : random.pick(load.values), round);
    if (value != "null") record.value = value;
    const auto delay = random.chance({1, 4}) ? random.between(Duration(), load.late) : Duration();
    record.timestamp = std::max<std::int64_t>(0, unix_milliseconds(node.wall_clock() - delay));
    send(random.pick(load.topics), record);
  }
}

}  // namespace logquake::scenario
