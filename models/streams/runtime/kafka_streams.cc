#include "models/streams/runtime/kafka_streams.h"

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "models/streams/facts.h"
#include "models/streams/runtime/instance.h"
#include "models/streams/runtime/local_state.h"
#include "models/streams/runtime/stream_thread.h"
#include "sim/base/format.h"

namespace logquake::streams {
namespace {

void keep_thread(const std::shared_ptr<Instance>& instance, const std::string& name) {
  const auto& config = instance->config;
  while (const auto failure = StreamThread::run(instance, name)) {
    instance->node.record(ThreadFailed{config.application_id, instance->node.name(), *failure,
                                       std::string(name_of(config.on_failure))});
    if (config.on_failure != FailureResponse::replace_thread) instance->fail(*failure);
    if (instance->is_ending()) break;
    instance->note_thread(name, false);
    instance->node.sleep_for(config.poll + 1ms);
  }
  instance->threads.erase(name);
  if (instance->threads.empty())
    instance->change_state(instance->failure.empty() ? "NOT_RUNNING" : "ERROR", instance->failure);
}

/// Reads the topic of a global store; `is_filled` once it has come to what was its end.
void keep_global_store(Instance& instance, StateStore& store, bool& is_filled) {
  const auto& topic = store.spec().global_topic;
  kafka::Config settings{{"auto.offset.reset", "earliest"}, {"allow.auto.create.topics", "false"}};
  if (const auto all = instance.config.consumer_settings(); all.contains("isolation.level"))
    settings["isolation.level"] = all.at("isolation.level");
  auto consumer = kafka::Consumer::create(
      instance.node,
      instance.client_config(settings, format("{}-global-consumer-{}", instance.client_id, topic)));
  if (!consumer) return instance.fail(consumer.error().message);
  const auto count = consumer->partitions_for(topic);
  if (!count || *count == 0) {
    return instance.fail(
        format("There are no partitions available for topic {} when initializing global store {}",
               topic, store.spec().name));
  }
  std::vector<kafka::TopicPartition> partitions;
  for (std::int32_t partition = 0; partition < *count; ++partition)
    partitions.push_back({topic, partition});
  (void)consumer->assign(partitions);
  while (!instance.is_ending()) {
    const auto records = consumer->poll(is_filled ? 1s : 100ms);
    if (!records) return instance.fail(to_string(records.error()));
    for (const auto& each : *records) {
      const auto& record = each.record;
      if (!record.key) continue;
      store.restore(std::string(text_of(*record.key)),
                    record.value ? Data(text_of(*record.value)) : std::nullopt, record.timestamp);
    }
    is_filled = is_filled || std::ranges::all_of(partitions, [&](const auto& partition) {
                  return consumer->current_lag(partition) == 0;
                });
  }
}

// Source: S-NAM-1.
void keep_purging(Instance& instance) {
  auto admin = kafka::Admin::create(instance.node,
                                    instance.client_config({}, instance.client_id + "-admin"));
  while (admin && !instance.is_ending()) {
    instance.node.sleep_for(std::max<Duration>(instance.config.purge_interval, 100ms));
    for (const auto& [partition, offset] : std::exchange(instance.purgeable, {}))
      (void)admin->delete_records(partition,
                                  offset + (instance.mistakes.purges_uncommitted ? 1 : 0));
  }
}

}  // namespace

KafkaStreams::KafkaStreams(sim::Node& node, Topology topology, StreamsConfig config)
    : instance_(std::make_shared<Instance>(node, std::move(topology), std::move(config))) {}

void KafkaStreams::start() {
  const auto instance = instance_;
  auto& node = instance->node;
  instance->change_state("REBALANCING");
  if (const auto checked = instance->topology.check(); !checked)
    instance->fail(checked.error().message);
  instance->offset_sums = LocalState::on_disk(*instance);
  for (const auto& [name, spec] : instance->topology.stores()) {
    if (spec.global_topic.empty() || instance->is_ending()) continue;
    auto* store = &instance->global_stores.try_emplace(name, spec).first->second;
    const auto is_filled = std::make_shared<bool>(false);
    node.spawn("GlobalStreamThread", [=] { keep_global_store(*instance, *store, *is_filled); });
    while (!*is_filled && !instance->is_ending()) node.sleep_for(100ms);
  }
  if (instance->is_ending()) return instance->change_state("ERROR", instance->failure);
  for (std::int64_t number = 1; number <= instance->config.threads; ++number) {
    const auto name = format("{}-StreamThread-{}", instance->client_id, number);
    instance->threads[name] = false;
    node.spawn(format("StreamThread-{}", number), [=] { keep_thread(instance, name); });
  }
  if (!instance->topology.internal_topics().empty())
    node.spawn("purge", [=] { keep_purging(*instance); });
}

void KafkaStreams::close() {
  if (!instance_->is_ending()) instance_->change_state("PENDING_SHUTDOWN");
  while (!instance_->threads.empty()) instance_->node.sleep_for(10ms);
}

const std::string& KafkaStreams::state() const { return instance_->state; }

Result<Stamped> KafkaStreams::query(const std::string& store, const std::string& key) const {
  if (state() != "RUNNING") {
    return Error{
        ErrorCode::closed,
        format("Cannot get state store {} because the stream thread is not RUNNING", store)};
  }
  for (const auto& [task, stores] : instance_->queryable) {
    const auto found = stores.find(store);
    if (auto entry = found == stores.end() ? std::nullopt : found->second->get(key)) return *entry;
  }
  return ErrorCode::not_found;
}

}  // namespace logquake::streams
