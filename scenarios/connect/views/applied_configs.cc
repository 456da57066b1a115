#include "scenarios/connect/views/applied_configs.h"

#include <iterator>

#include "models/broker/facts.h"
#include "models/connect/data/json.h"
#include "models/protocol/wire/record_batch.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/setting_values.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

AppliedConfigs::Record config_record_of(const kafka::Record& record) {
  using Kind = AppliedConfigs::Record::Kind;
  std::string key(record.key ? logquake::text_of(*record.key) : "");
  const auto strip = [&key](std::string_view prefix) {
    if (!key.starts_with(prefix)) return false;
    key.erase(0, prefix.size());
    return true;
  };
  if (strip("connector-")) return {Kind::connector, key, 0, {}, !record.value};
  if (strip("restart-connector-")) return {Kind::restart, key};
  if (strip("task-")) {
    const auto dash = key.rfind('-');
    return {Kind::task, key.substr(0, dash),
            static_cast<int>(whole_number_value(key.substr(dash + 1)).value_or(-1))};
  }
  const auto json = connect::json_or_null(record.value ? logquake::text_of(*record.value) : "null");
  const auto count = [&json](std::string_view name) {
    const auto* member = json.find(name);
    return member != nullptr && member->integer() != nullptr ? static_cast<int>(*member->integer())
                                                             : 0;
  };
  if (strip("commit-")) return {Kind::commit, key, count("tasks")};
  if (strip("tasks-fencing-")) return {Kind::fencing, key, count("task-count")};
  if (strip("target-state-"))
    return {Kind::target, key, 0, record.value ? text_member(json, "state.v2") : "STARTED"};
  return {};
}

void apply_config_record(const AppliedConfigs::Record& record, std::int64_t offset,
                         AppliedConfigs::Connector& connector) {
  using Kind = AppliedConfigs::Record::Kind;
  auto& buffered = connector.buffered;
  switch (record.kind) {
    case Kind::connector:
      connector.exists = !record.is_tombstone;
      if (connector.exists) break;
      connector.tasks = 0;
      buffered.clear();
      break;
    case Kind::task:
      buffered.insert(record.number);
      break;
    case Kind::commit:
      connector.is_inconsistent =
          std::distance(buffered.begin(), buffered.lower_bound(record.number)) < record.number;
      connector.tasks = record.number;
      connector.commit_offset = offset;
      buffered.clear();
      break;
    case Kind::target:
      connector.target = record.state;
      break;
    case Kind::fencing:
      connector.fenced_tasks = record.number;
      break;
    case Kind::restart:
    case Kind::other:
      break;
  }
}

}  // namespace

void AppliedConfigs::on_fact(const sim::TraceEvent& event) {
  event.subscribe_to<kafka::BatchAppended, kafka::client::RecordDelivered,
                     kafka::client::RecordSent, kafka::client::PositionSet, sim::NodeStarted>();
  if (const auto* appended = event.as<kafka::BatchAppended>()) {
    if (appended->as_leader && appended->partition.topic == topic_)
      append(appended->bytes, appended->base_offset.value());
  } else if (const auto* sent = event.as<kafka::client::RecordSent>()) {
    if (sent->partition.topic == topic_ && sent->client.starts_with(client_))
      sent_.emplace(sent->key_digest, sent->value_digest);
  } else if (const auto* read = event.as<kafka::client::RecordDelivered>()) {
    if (read->client == client_) deliver(*read, event);
  } else if (const auto* set = event.as<kafka::client::PositionSet>()) {
    if (set->client == client_ && set->why != "seek" &&
        set->offset.value() < of(event.node_name).next)
      workers_[std::string(event.node_name)].is_known = false;
  } else if (const auto* started = event.as<sim::NodeStarted>()) {
    workers_.erase(started->node);
  }
}

void AppliedConfigs::append(ByteView bytes, std::int64_t base_offset) {
  was_rewritten_ |= std::exchange(last_batch_, base_offset) >= base_offset;
  const auto batch = kafka::wire::decode(bytes);
  if (!batch) return;
  for (const auto& [delta, stored] : batch->records) {
    const std::pair digests(kafka::client::digest_of(stored.key),
                            kafka::client::digest_of(stored.value));
    if (!sent_.contains(digests)) continue;  // what others write may be malformed
    const Record& record = records_[digests] = config_record_of(stored);
    if (record.kind == Record::Kind::fencing) fenced_at_[record.connector] = base_offset + delta;
  }
}

void AppliedConfigs::deliver(const kafka::client::RecordDelivered& fact,
                             const sim::TraceEvent& event) {
  Worker& worker = workers_[std::string(event.node_name)];
  const Record* record = find(fact.key_digest, fact.value_digest);
  worker.is_known &= record != nullptr && fact.partition.partition == 0;
  // A worker that follows the topic has two consumers, and applies each record once.
  if (record == nullptr || !worker.is_known || fact.offset.value() < worker.next) return;
  worker.next = fact.offset.value() + 1;
  Connector& changed = worker.connectors[record->connector];
  step_ = {event.id, *record, changed.exists};
  apply_config_record(*record, fact.offset.value(), changed);
  connect::Work& work = worker.configured[worker.next];
  for (const auto& [name, connector] : worker.connectors) {
    if (!connector.exists) continue;
    work.insert(connect::connector_job(name));
    for (int task = 0; task < connector.tasks && !connector.is_inconsistent; ++task)
      work.insert({name, task});
  }
}

const AppliedConfigs::Worker& AppliedConfigs::of(std::string_view node) const {
  const auto found = workers_.find(node);
  return found == workers_.end() ? fresh_ : found->second;
}

const AppliedConfigs::Record* AppliedConfigs::find(std::int64_t key_digest,
                                                   std::int64_t value_digest) const {
  const auto found = records_.find({key_digest, value_digest});
  return found == records_.end() ? nullptr : &found->second;
}

bool AppliedConfigs::may_be_fenced_after(const std::string& connector, std::int64_t offset) const {
  const auto fenced = fenced_at_.find(connector);
  return was_rewritten_ || (fenced != fenced_at_.end() && fenced->second > offset);
}

}  // namespace logquake::scenario
