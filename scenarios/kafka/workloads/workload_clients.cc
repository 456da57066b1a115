#include "scenarios/kafka/workloads/workload_clients.h"

#include <algorithm>
#include <utility>

#include "models/client/library_behaviour.h"
#include "sim/base/format.h"
#include "sim/simulation.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

class ModelledConsumer : public WorkloadConsumer {
 public:
  ModelledConsumer(sim::Node& node, kafka::Consumer consumer, const kafka::Config& config)
      : node_(node), consumer_(std::move(consumer)), group_(config.at("group.id")) {
    if (const auto name = config.find("internal.library"); name != config.end())
      library_ = kafka::find_library_behaviour(name->second);
  }

  const std::string& group() const override { return group_; }
  kafka::Outcome<std::vector<kafka::ConsumerRecord>> poll() override {
    if (const auto repeated = std::exchange(repeated_, std::nullopt))
      seek(repeated->first, repeated->second);
    auto records = consumer_.poll(500ms);
    if (library_->may_repeat_after_rebalance && records && !records->empty())
      draw_repeat(records->front());
    return records;
  }
  bool has_more_of_fetch(const kafka::ConsumerRecord& record) const override {
    return consumer_.current_lag(record.partition) > 0;
  }
  kafka::Outcome<> commit(const kafka::Offsets& offsets) override {
    return offsets.empty() ? consumer_.commit_sync() : consumer_.commit_sync(offsets);
  }
  void seek(const kafka::TopicPartition& partition, kafka::Offset offset) override {
    (void)consumer_.seek(partition, offset);
  }
  void on_handler_failure(const kafka::Offsets& unconsumed) override {
    for (const auto& [partition, first] : unconsumed) seek(partition, first.offset);
    if (library_->rejoins_after_failed_handler) consumer_.enforce_rebalance();
  }
  void close() override { consumer_.close(); }
  kafka::Consumer* model() override { return &consumer_; }

 private:
  // In kafka-go the last generation's fetcher races with its cancellation.
  void draw_repeat(const kafka::ConsumerRecord& first) {
    const auto now = consumer_.group_metadata().generation;
    const auto before = std::exchange(generation_, now);
    if (before != kafka::no_generation && before != now && node_.random().chance({1, 2}))
      repeated_.emplace(first.partition, first.offset);
  }

  sim::Node& node_;
  kafka::Consumer consumer_;
  std::string group_;
  const kafka::LibraryBehaviour* library_ = kafka::default_library();
  kafka::Generation generation_ = kafka::no_generation;  // of the last record
  std::optional<std::pair<kafka::TopicPartition, kafka::Offset>> repeated_;
};

class ModelledProducer : public WorkloadProducer {
 public:
  explicit ModelledProducer(kafka::Producer producer) : producer_(std::move(producer)) {}

  void send(kafka::ProducerRecord record, kafka::SendCallback callback) override {
    producer_.send(std::move(record), std::move(callback));
  }
  void flush() override { producer_.flush(); }
  void close() override { producer_.close(30s); }
  kafka::Outcome<> init_transactions() override { return producer_.init_transactions(); }
  kafka::Outcome<> begin_transaction() override { return producer_.begin_transaction(); }
  kafka::Outcome<> send_offsets(const kafka::Offsets& offsets,
                                WorkloadConsumer& consumer) override {
    return producer_.send_offsets_to_transaction(offsets, consumer.model()->group_metadata());
  }
  kafka::Outcome<> end_transaction(bool commits) override {
    return commits ? producer_.commit_transaction() : producer_.abort_transaction();
  }
  kafka::Producer* model() override { return &producer_; }

 private:
  kafka::Producer producer_;
};

class ModelledShareConsumer : public WorkloadShareConsumer {
 public:
  ModelledShareConsumer(sim::Node& node, const kafka::Config& config,
                        std::vector<std::string> topics)
      : consumer_(node, kafka::parse_share_consumer_config(config).value(), std::move(topics)) {}

  kafka::Outcome<std::vector<kafka::ShareRecord>> poll(Duration timeout) override {
    return consumer_.poll(timeout);
  }
  void acknowledge(const kafka::ShareRecord& record, kafka::AcknowledgeType type) override {
    consumer_.acknowledge(record, type);
  }
  kafka::Outcome<> commit_sync() override { return consumer_.commit_sync(); }
  void close() override { consumer_.close(); }

 private:
  kafka::ShareConsumer consumer_;
};

class ModelledClients : public WorkloadClients {
 public:
  explicit ModelledClients(sim::Node& node) : node_(node) {}

  std::shared_ptr<WorkloadProducer> producer(const kafka::Config& config) override {
    return std::make_shared<ModelledProducer>(kafka::Producer::create(node_, config).value());
  }

  std::shared_ptr<WorkloadConsumer> consumer(const kafka::Config& config,
                                             const std::vector<std::string>& topics) override {
    auto consumer = kafka::Consumer::create(node_, config).value();
    if (const auto subscribed = consumer.subscribe(topics); !subscribed)
      node_.exit(format("subscribe: {}", to_string(subscribed.error())));
    return std::make_shared<ModelledConsumer>(node_, std::move(consumer), config);
  }

  std::shared_ptr<WorkloadShareConsumer> share_consumer(
      const kafka::Config& config, const std::vector<std::string>& topics) override {
    return std::make_shared<ModelledShareConsumer>(node_, config, topics);
  }

 private:
  sim::Node& node_;
};

}  // namespace

std::unique_ptr<WorkloadClients> workload_clients(sim::Node& node,
                                                  const std::optional<RealLibrary>& real) {
  if (!real) return std::make_unique<ModelledClients>(node);
  return sim::SharedView<RealClientsLink>().fed_by(node.simulation().trace())->create(node, *real);
}

std::string why_never_real(const ConsumeWorkload& workload) {
  if (std::ranges::any_of(workload.topics, [](const auto& each) { return each.starts_with('^'); }))
    return "a real client cannot subscribe by a regular expression";
  if (!workload.to.empty() && (!workload.library.empty() || workload.stay > Duration::zero()))
    return "a real client can copy only without `library` and `stay`";
  return {};
}

}  // namespace logquake::scenario
