#include "scenarios/real/views/sent_records.h"

#include <algorithm>
#include <utility>

#include "models/broker/replication_facts.h"
#include "models/client/transaction_facts.h"
#include "models/protocol/wire/record_batch.h"
#include "scenarios/common/disk_damage.h"
#include "scenarios/common/nodes.h"
#include "scenarios/common/served_facts.h"
#include "scenarios/user_programs/facts.h"
#include "sim/faults/disk_faults.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::real {

void SentRecords::on_fact(const sim::TraceEvent& event) {
  namespace client = kafka::client;
  if (const auto* appended = event.as<kafka::BatchAppended>()) {
    if (appended->as_leader && !appended->partition.starts_with("__")) append(*appended, event.at);
  } else if (const auto* advanced = event.as<kafka::HighWatermarkAdvanced>()) {
    auto& latest = logs_[advanced->partition].latest;
    for (auto each = std::reverse_iterator(latest.lower_bound(advanced->offset.value()));
         each != latest.rend() && each->second->epoch == advanced->epoch; ++each) {
      if (std::exchange(each->second->was_committed, true)) break;
    }
  } else if (const auto* acknowledged = event.as<client::RecordAcknowledged>()) {
    acknowledge(*acknowledged, event);
  } else if (const auto* answered = event.as<kafka::ProduceAcknowledged>()) {
    logs_[answered->partition].last_acks = answered->acks;
  } else if (const auto* outside = event.as<BatchAcknowledgedOutside>()) {
    acknowledge_batch(outside->partition, outside->offset.value(), event);
  } else if (const auto* began = event.as<client::TransactionBegan>()) {
    transactions_[began->session] = std::make_shared<ClientTransaction>();
  } else if (const auto* ending = event.as<client::TransactionEnding>()) {
    if (const auto& own = transactions_[ending->session]) own->asked_to_commit |= ending->commits;
  } else if (const auto* ended = event.as<client::TransactionEnded>()) {
    if (const auto& own = transactions_[ended->session]) own->was_told_committed |= ended->commits;
  } else if (event.as<client::RecordFailed>() != nullptr) {
    has_failed_send = true;
  } else {
    on_fault(event);
  }
}

void SentRecords::append(const kafka::BatchAppended& fact, Instant now) {
  auto batch = kafka::wire::decode(fact.bytes);
  if (!batch || batch->header.is_control) return;
  last_append[std::string(topic_part(fact.partition))] = now;
  for (auto& [delta, record] : batch->records) {
    logs_[fact.partition].latest[fact.base_offset.value() + delta] =
        std::make_shared<AppendedRecord>(
            AppendedRecord{std::move(record), fact.last_offset.value() + 1, fact.epoch,
                           batch->header.has_producer(), batch->header.is_transactional, now});
  }
}

void SentRecords::acknowledge(const kafka::client::RecordAcknowledged& fact,
                              const sim::TraceEvent& event) {
  const auto partition = to_string(fact.partition);
  const auto& latest = logs_[partition].latest;
  const auto found = latest.find(fact.offset.value());
  const bool is_known = found != latest.end() &&
                        kafka::client::digest_of(found->second->record.value) == fact.value_digest;
  by_partition[partition].push_back({fact.offset.value(), fact.key_digest, fact.value_digest,
                                     fact.acks, fact.is_idempotent, event.at, event.id,
                                     is_known ? found->second : nullptr, fact.session, fact.send,
                                     transactions_[fact.session]});
}

void SentRecords::acknowledge_batch(const std::string& partition, std::int64_t offset,
                                    const sim::TraceEvent& event) {
  auto& log = logs_[partition];
  if (!log.latest.contains(offset)) return;
  const auto end = log.latest.lower_bound(log.latest.at(offset)->batch_end);
  for (auto each = log.latest.find(offset); each != end; ++each) {
    auto& appended = *each->second;
    // An idempotent producer's retry is answered with the offset of the first copy.
    if (std::exchange(appended.is_acknowledged, true)) continue;
    by_partition[partition].push_back({each->first, kafka::client::digest_of(appended.record.key),
                                       kafka::client::digest_of(appended.record.value),
                                       log.last_acks, appended.is_idempotent, event.at, event.id,
                                       each->second});
  }
}

void SentRecords::on_fault(const sim::TraceEvent& event) {
  const auto add = [&](const std::string& node, bool spares_synced, Instant at) {
    if (const auto broker = broker_of_node(node))
      data_faults.push_back({at, *broker, spares_synced});
  };
  if (const auto lost = broker_of_node(machine_lost(event))) down_.insert(*lost);
  if (const auto* started = event.as<sim::NodeStarted>()) {
    if (const auto broker = broker_of_node(started->node); broker && down_.contains(*broker)) {
      restarts.emplace_back(event.at, down_);
      down_.erase(*broker);
    }
  } else if (const auto* dark = event.as<sim::NodeLostPower>()) {
    power_losses_[dark->node].since_start.push_back(event.at);
    if (dark->pages_lost + dark->pages_torn > 0 || !dark->files.empty())
      add(dark->node, true, event.at);
  } else if (event.as<ProgramStarted>() != nullptr) {
    auto& losses = power_losses_[std::string(event.node_name)];
    losses.before_start = std::exchange(losses.since_start, {});
  } else if (event.as<ProgramLostFiles>() != nullptr) {
    const std::string node(event.node_name);
    for (const auto at : power_losses_[node].before_start) add(node, true, at);
  } else if (const auto* wiped = event.as<sim::NodeLostDisk>()) {
    add(wiped->node, false, event.at);
  } else if (const auto* struck = event.as<sim::FaultStruck>()) {
    has_had_faults = true;
    has_had_disk_faults |=
        struck->fault == sim::FailSync::key || struck->fault == sim::StallDisk::key;
    for (const auto& node : struck->nodes) {
      if (DiskDamage::is_lie(*struck)) add(node, false, event.at);
    }
  }
}

}  // namespace logquake::scenario::real
