#include "scenarios/kafka/workloads/consume_workload.h"

#include <algorithm>
#include <map>
#include <utility>

#include "scenarios/kafka/workloads/consumer_steps.h"
#include "scenarios/kafka/workloads/transaction_loop.h"
#include "sim/base/format.h"
#include "sim/schedule/sync.h"
#include "sim/simulation.h"

namespace logquake::scenario {
namespace {

/// Around `stay`, so that the members of a group do not leave together.
Duration drawn_stay(Duration stay, sim::Random& random) {
  return random.between(stay / 2, stay * 3 / 2);
}

using PolledRecords = std::vector<kafka::ConsumerRecord>;
using AfterFailure = ConsumeWorkload::AfterFailure;
using Backlog = sim::Channel<PolledRecords>;

constexpr std::size_t most_waiting = 10'000;  // polls; chosen: more than any scenario lets pile up

/// Without `per_record`, the records of one fetch take the time together, at the last of them.
void work_on(sim::Node& node, const ConsumeWorkload& workload, const PolledRecords& records,
             bool ends_fetch = true) {
  if (!workload.per_record && ends_fetch) node.sleep_for(workload.processing);
  for (const auto& each : records) {
    if (workload.per_record) node.sleep_for(workload.processing);
    node.record(RecordProcessed{workload.config.at("group.id"), each.partition, each.offset});
  }
}

/// As librdkafka does: a commit that falls due while a record is processed includes that record.
void work_beside_commits(sim::Node& node, const ConsumeWorkload& workload,
                         kafka::Consumer& consumer, const PolledRecords& records,
                         Instant& next_commit) {
  const auto time = workload.processing / (workload.per_record ? 1 : std::ssize(records));
  const auto interval = *workload.commits_received;
  kafka::Offsets received;
  for (const auto& each : records) {
    received[each.partition] = {each.offset + 1, each.leader_epoch};
    // The commit waits for a record, because a timer in step with a regular producer might never meet one.
    if (next_commit < node.now() + time) {
      // kafka-go's ReadMessage() commits at once, and returns an error instead of the record.
      if (interval == Duration::zero()) {
        if (!consumer.commit_sync(received)) continue;
      } else {
        (void)(records.size() == 1 ? consumer.commit_async() : consumer.commit_async(received));
      }
      next_commit = node.now() + interval;
    }
    node.sleep_for(time);
    node.record(RecordProcessed{workload.config.at("group.id"), each.partition, each.offset});
  }
}

/// A shutdown cancels kafka-go's ReadMessage(). If the call has taken a record and sent its commit,
/// it returns an error instead of that record. A call that begins after the cancellation does so
/// only if two selects go that way.
void cancel_read(WorkloadConsumer& consumer, bool was_waiting, sim::Random& random) {
  if (!was_waiting && !random.chance({1, 4})) return;
  const auto records = consumer.model()->poll(10ms);  // chosen: the round trip of that commit
  if (!records || records->empty()) return;
  const auto& taken = records->front();
  (void)consumer.commit({{taken.partition, {taken.offset + 1, taken.leader_epoch}}});
}

/// Throws at one in `fails_every` records. A record that comes again succeeds.
class FailingHandler {
 public:
  FailingHandler(sim::Node& node, const ConsumeWorkload& workload)
      : node_(node), workload_(workload) {}

  /// If the handler throws at one of the records, this processes those before it and returns true.
  bool throws_in(const PolledRecords& records, WorkloadConsumer& consumer) {
    if (workload_.fails_every == 0) return false;
    const auto failed =
        std::ranges::find_if(records, [this](const auto& each) { return throws_at(each); });
    if (failed == records.end()) return false;

    work_on(node_, workload_, {records.begin(), failed});
    node_.sleep_for(workload_.processing);
    node_.record(HandlerFailed{consumer.group(), failed->partition, failed->offset});

    auto next = workload_.after_failure == AfterFailure::retry   ? failed
                : workload_.after_failure == AfterFailure::close ? records.begin()
                                                                 : records.end();
    kafka::Offsets unconsumed;
    for (; next != records.end(); ++next) unconsumed.insert({next->partition, {next->offset}});
    consumer.on_handler_failure(unconsumed);
    return true;
  }

 private:
  bool throws_at(const kafka::ConsumerRecord& record) {
    auto& first_new = first_new_[record.partition];
    if (record.offset < first_new) return false;
    first_new = record.offset + 1;
    return ++new_records_ % workload_.fails_every == 0;
  }

  sim::Node& node_;
  const ConsumeWorkload& workload_;
  std::map<kafka::TopicPartition, kafka::Offset> first_new_;
  std::int64_t new_records_ = 0;
};

/// Consume-transform-produce: at least once, or exactly once with a transactional.id (K-INV-56).
class Copier {
 public:
  Copier(sim::Node& node, const ConsumeWorkload& workload, Progress& progress,
         WorkloadClients& clients)
      : node_(node),
        workload_(workload),
        producer_(clients.producer(own_config())),
        transactions_(node, workload.producer, progress) {
    if (transactions_.is_used()) progress.transactional_id = own_config().at("transactional.id");
    transactions_.init(*producer_);
  }

  void copy(WorkloadConsumer& consumer, const PolledRecords& records) {
    kafka::Offsets next;
    std::map<kafka::TopicPartition, kafka::Offset> first;
    const auto sends = std::make_shared<Sends>(node_);
    transactions_.begin(*producer_);
    for (const auto& each : records) {
      producer_->send({.topic = workload_.to, .key = each.record.key, .value = each.record.value},
                      [sends](const auto& outcome) {
                        ++(outcome ? sends->acknowledged : sends->failed);
                        sends->changed.notify_all();
                      });
      first.try_emplace(each.partition, each.offset);
      next[each.partition] = {each.offset + 1, each.leader_epoch};
    }
    work_on(node_, workload_, records);
    if (transactions_.is_used()) {
      const auto added = producer_->send_offsets(next, consumer);
      if (transactions_.end(*producer_, added.ok())) return;
    } else if (sends->await(records.size())) {
      (void)consumer.commit(next);
      return;
    }
    // An abort does not move the consumer back (N-K04).
    for (const auto& [partition, offset] : first) consumer.seek(partition, offset);
    node_.sleep_for(100ms);
  }

 private:
  struct Sends {
    explicit Sends(sim::Node& node) : changed(node, "the copies' results") {}
    /// Blocks until one has failed, or all are acknowledged.
    bool await(std::size_t count) {
      changed.wait_until([&] { return failed > 0 || acknowledged == count; });
      return acknowledged == count;
    }
    sim::Signal changed;
    std::size_t acknowledged = 0;
    std::size_t failed = 0;
  };

  kafka::Config own_config() const {
    auto config = workload_.producer;
    config.try_emplace("client.id", node_.name() + "-producer");
    if (config.contains("transactional.id")) config["transactional.id"] += "-" + node_.name();
    return config;
  }

  sim::Node& node_;
  const ConsumeWorkload& workload_;
  std::shared_ptr<WorkloadProducer> producer_;
  TransactionLoop transactions_;
};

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
    const auto clients = workload_clients(node, workload.real);
    int lives = 0;
    const auto join = [&] {
      // Members are told apart by their machines, and from those who were there before them.
      ++lives;
      if (!has_name)
        config["client.id"] = lives == 1 ? node.name() : format("{}-{}", node.name(), lives);
      return clients->consumer(config, workload.topics);
    };
    const auto backlog = workload.in_background ? begin_worker(node, workload, progress) : nullptr;
    const auto copier = workload.to.empty()
                            ? nullptr
                            : std::make_unique<Copier>(node, workload, *progress, *clients);
    auto consumer = join();
    // The timer's phase depends on when the library has started.
    auto next_commit = node.now() + node.random().split("commits").between(
                                        Duration::zero(), workload.commits_received.value_or(0s));
    auto stays = node.random().split("stay");
    auto leaves_at = node.now() + drawn_stay(workload.stay, stays);
    FailingHandler handler(node, workload);
    const auto process = [&](PolledRecords& records) {
      const bool takes_time = workload.processing > Duration::zero();
      auto* model = consumer->model();
      const bool is_inside_fetch = (workload.commits_whole_fetches || model == nullptr) &&
                                   records.size() == 1 &&
                                   consumer->has_more_of_fetch(records.front());
      if (takes_time || copier) progress->is_processing = true;
      if (handler.throws_in(records, *consumer)) {
        progress->is_processing = false;
        if (workload.after_failure == AfterFailure::retry) return;
        consumer->close();
        consumer = join();
        return;
      }
      if (copier) {
        copier->copy(*consumer, records);
      } else if (takes_time && backlog) {
        (void)backlog->push(std::move(records));
      } else if (takes_time && workload.commits_received && model != nullptr) {
        work_beside_commits(node, workload, *model, records, next_commit);
      } else if (takes_time) {
        work_on(node, workload, records, model != nullptr || !is_inside_fetch);
      }
      // A real library commits whole fetches by itself.
      const bool is_due = !workload.commits_whole_fetches || (model != nullptr && !is_inside_fetch);
      if (workload.commits_after_each_poll && is_due) (void)consumer->commit({});
      if (!backlog) progress->is_processing = false;
    };
    ClientTurns turns(node, *progress, {});
    ConsumerSteps steps(node, *progress, consumer);
    const bool commits_in_read =
        workload.commits_received == Duration::zero() && consumer->model() != nullptr;
    bool has_caught_up = true;
    for (bool has_turn = false;;) {
      // When the steps are over it polls freely, so that the run can check what the group reads.
      if (progress->inbox && !std::exchange(has_turn, true)) turns.next();
      const auto task = turns.task();
      if (task && steps.perform(*task)) {
        turns.end_round();
        has_turn = false;
        continue;
      }
      if (workload.stay > Duration::zero() && !progress->is_stopped && node.now() >= leaves_at) {
        // Some vanish without a word: their sessions have to end.
        if (!stays.chance({1, 3})) {
          if (commits_in_read) cancel_read(*consumer, has_caught_up, stays);
          consumer->close();
        }
        consumer = join();
        leaves_at = node.now() + drawn_stay(workload.stay, stays);
      }
      auto records = consumer->poll();
      // What no retry mends ends the application, and its supervisor starts it again.
      if (!records) node.exit(format("poll: {}", to_string(records.error())));
      progress->done_so_far += static_cast<std::int64_t>(records->size());
      if (commits_in_read)
        has_caught_up = records->empty() || !consumer->has_more_of_fetch(records->back());
      has_turn = steps.deliver(*records, task.get());
      if (!records->empty()) process(*records);
      if (progress->inbox && !has_turn) turns.end_round();
    }
  };
}

}  // namespace logquake::scenario
