#include "scenarios/kafka/workloads/consume_workload.h"

#include <utility>

#include "models/client/consumer.h"
#include "sim/base/format.h"
#include "sim/schedule/sync.h"

namespace logquake::scenario {
namespace {

/// Around `stay`, so that the members of a group do not leave together.
Duration drawn_stay(Duration stay, sim::Random& random) {
  return random.between(stay / 2, stay * 3 / 2);
}

using PolledRecords = std::vector<kafka::ConsumerRecord>;
using Backlog = sim::Channel<PolledRecords>;

constexpr std::size_t most_waiting = 10'000;  // polls; chosen: more than any scenario lets pile up

void work_on(sim::Node& node, const ConsumeWorkload& workload, const PolledRecords& records) {
  if (!workload.per_record) node.sleep_for(workload.processing);
  for (const auto& each : records) {
    if (workload.per_record) node.sleep_for(workload.processing);
    node.record(
        RecordProcessed{workload.config.at("group.id"), to_string(each.partition), each.offset});
  }
}

/// Takes what is handed over and works on it, one poll's records after the other. What waits dies with
/// the process.
std::shared_ptr<Backlog> begin_worker(sim::Node& node, const ConsumeWorkload& workload,
                                      std::shared_ptr<Progress> progress) {
  auto backlog = std::make_shared<Backlog>(node, most_waiting, "records to work on");
  node.spawn("worker", [&node, workload, backlog, progress = std::move(progress)] {
    while (const auto records = backlog->pop()) {
      work_on(node, workload, *records);
      progress->is_processing = backlog->size() > 0;
    }
  });
  return backlog;
}

}  // namespace

sim::Program consume_client(ConsumeWorkload workload, std::shared_ptr<Progress> progress) {
  return [workload = std::move(workload), progress = std::move(progress)](sim::Node& node) {
    const bool has_name = workload.config.contains("client.id");
    auto config = workload.config;
    progress->is_processing = false;  // what its earlier life had begun
    int lives = 0;
    const auto join = [&] {
      // Members are told apart by their machines, and from those who were there before them.
      ++lives;
      if (!has_name)
        config["client.id"] = lives == 1 ? node.name() : format("{}-{}", node.name(), lives);
      auto consumer = kafka::Consumer::create(node, config);
      LOGQUAKE_CHECK(consumer.ok(),
                     "the consumer's settings were checked when the scenario was read");
      if (const auto subscribed = consumer->subscribe(workload.topics); !subscribed) {
        node.exit(format("subscribe: {}", to_string(subscribed.error())));
      }
      return consumer;
    };
    const auto backlog = workload.in_background ? begin_worker(node, workload, progress) : nullptr;
    auto consumer = join();
    auto stays = node.random().split("stay");
    auto leaves_at = node.now() + drawn_stay(workload.stay, stays);
    for (;;) {
      if (workload.stay > Duration::zero() && !progress->is_stopped && node.now() >= leaves_at) {
        // Some vanish without a word: their sessions have to end.
        if (!stays.chance({1, 3})) consumer->close();
        consumer = join();
        leaves_at = node.now() + drawn_stay(workload.stay, stays);
      }
      auto records = consumer->poll(500ms);
      // What no retry mends ends the application, and its supervisor starts it again.
      if (!records) node.exit(format("poll: {}", to_string(records.error())));
      progress->done_so_far += static_cast<std::int64_t>(records->size());
      if (records->empty()) continue;
      const bool takes_time = workload.processing > Duration::zero();
      if (takes_time) progress->is_processing = true;
      if (takes_time && backlog) {
        (void)backlog->push(std::move(*records));
      } else if (takes_time) {
        work_on(node, workload, *records);
      }
      if (workload.commits_after_each_poll) (void)consumer->commit_sync();
      if (!backlog) progress->is_processing = false;
    }
  };
}

}  // namespace logquake::scenario
