#include "models/connect/stores/config_store.h"

#include <algorithm>

#include "sim/base/format.h"

namespace logquake::connect {
namespace {

constexpr Duration write_budget = 30s;  // C-CFG-9

}  // namespace

ConfigStore::ConfigStore(sim::Node& node, TopicLog::Settings settings, Listener listener)
    : node_(node),
      listener_(std::move(listener)),
      log_(node, std::move(settings),
           [this](const kafka::ConsumerRecord& record) { apply(record); }) {}

void ConfigStore::apply(const kafka::ConsumerRecord& consumed) {
  const auto& record = consumed.record;
  if (!record.key) return;
  const auto change = fold_.apply(
      text_of(*record.key), record.value ? std::optional(text_of(*record.value)) : std::nullopt);
  if (change.kind != ConfigChange::Kind::none) listener_(change);
}

Status ConfigStore::claim_writes() {
  if (leader_ || log_.settings().leader_id.empty()) return {};
  kafka::Config config = log_.settings().producer;
  config["client.id"] += "-leader";
  config["enable.idempotence"] = "true";
  config["transactional.id"] = log_.settings().leader_id;
  auto producer = kafka::Producer::create(node_, config);
  const auto claimed = producer ? producer->init_transactions() : producer.error();
  if (!claimed)
    return connect_error("Failed to create and initialize fencable producer for config topic: " +
                         to_string(claimed.error()));
  leader_.emplace(std::move(*producer));
  return {};
}

Status ConfigStore::commit(const std::vector<Entry>& entries) {
  if (auto claimed = claim_writes(); !claimed || entries.empty()) return claimed;
  auto done = leader_->begin_transaction();
  if (done) {
    for (const auto& [key, value] : entries)
      leader_->send({.topic = log_.settings().topic,
                     .key = to_bytes(key),
                     .value = value ? std::optional(to_bytes(*value)) : std::nullopt});
    done = leader_->commit_transaction();
  }
  if (done) return {};
  release_writes();
  return connect_error("Failed to perform fencable send to config topic: " +
                       to_string(done.error()));
}

Status ConfigStore::append(const std::vector<Entry>& entries, Instant deadline, bool as_leader) {
  if (as_leader && !log_.settings().leader_id.empty()) {
    if (auto committed = commit(entries); !committed) return committed;
    return log_.read_to_end(std::max(deadline - node_.now(), Duration::zero()));
  }
  // One after another: one producer with one request in flight would keep their order as well.
  for (const Entry& entry : entries) {
    const Duration left = std::max(deadline - node_.now(), Duration::zero());
    if (auto written = log_.write(entry.key, entry.value, left); !written.ok()) return written;
  }
  return log_.read_to_end(std::max(deadline - node_.now(), Duration::zero()));
}

Status ConfigStore::put_connector(const std::string& name, const Properties& config,
                                  std::optional<TargetState> initial_state) {
  std::vector<Entry> entries;
  if (initial_state) {
    entries.push_back(
        {config_record::target_state_key(name), config_record::target_state_value(*initial_state)});
  }
  entries.push_back({config_record::connector_key(name), config_record::properties_value(config)});
  return append(entries, node_.now() + write_budget);
}

Status ConfigStore::remove_connector(const std::string& name) {
  return append({{config_record::connector_key(name), std::nullopt},
                 {config_record::target_state_key(name), std::nullopt}},
                node_.now() + write_budget);
}

Status ConfigStore::put_tasks(const std::string& connector,
                              const std::vector<Properties>& configs) {
  const Instant deadline = node_.now() + write_budget;  // for all steps together
  if (auto read = log_.read_to_end(write_budget); !read.ok()) return read;
  std::vector<Entry> entries;
  int task = 0;
  for (const Properties& config : configs) {
    entries.push_back(
        {config_record::task_key({connector, task++}), config_record::properties_value(config)});
  }
  if (auto written = append(entries, deadline); !written.ok()) return written;
  return append({{config_record::commit_key(connector), config_record::commit_value(task)}},
                deadline);
}

Status ConfigStore::put_restart(const std::string& connector, bool include_tasks,
                                bool only_failed) {
  return append({{config_record::restart_key(connector),
                  config_record::restart_value(include_tasks, only_failed)}},
                node_.now() + write_budget);
}

Status ConfigStore::put_target_state(const std::string& connector, TargetState state) {
  return append(
      {{config_record::target_state_key(connector), config_record::target_state_value(state)}},
      node_.now() + write_budget, /*as_leader=*/false);
}

Status ConfigStore::put_fencing(const std::string& connector, int tasks) {
  return append({{config_record::fencing_key(connector), config_record::fencing_value(tasks)}},
                node_.now() + write_budget);
}

}  // namespace logquake::connect
