#include "scenarios/connect/views/source_transactions.h"

#include <string_view>

#include "models/broker/facts.h"
#include "models/broker/storage_facts.h"
#include "models/broker/topic_facts.h"
#include "models/connect/cdc/cdc_facts.h"
#include "models/connect/cdc_postgres/wal_facts.h"
#include "models/connect/cdc_postgres/wal_offset.h"
#include "models/connect/stores/offset_store.h"
#include "models/postgres/facts.h"
#include "models/protocol/wire/transaction_marker.h"
#include "scenarios/connect/postgres_excuses.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

void SourceTransactions::on_fact(const sim::TraceEvent& event) {
  history_.on_fact(event);
  wal_kinds_.pass(event, [&] { note_early_resumes(event); });
  rare_kinds_.pass(event, [&] { on_rare_fact(event); });
  if (!history_->transactions().is_used()) return;
  committed_.clear();
  for (const auto& transaction : history_->transactions().just_committed()) commit(transaction);
  on_task_fact(event);
  note_rewinds(event);
}

// These may come before the first transaction.
void SourceTransactions::on_rare_fact(const sim::TraceEvent& event) {
  event.subscribe_to<kafka::BecameLeader, kafka::BecameFollower, sim::NodeCrashed,
                     kafka::client::ReadsCommitted, kafka::client::PartitionsAssigned>();
  if (const auto* leads = event.as<kafka::BecameLeader>()) {
    auto& nodes = leaders_[leads->partition];
    if (nodes.emplace(event.node_name).second && nodes.size() == 2)
      contested_since_[leads->partition] = event.id;
  } else if (const auto* follows = event.as<kafka::BecameFollower>()) {
    leaders_[follows->partition].erase(std::string(event.node_name));
  } else if (const auto* crashed = event.as<sim::NodeCrashed>()) {
    for (auto& [partition, believers] : leaders_) believers.erase(crashed->node);
  } else if (const auto* reads = event.as<kafka::client::ReadsCommitted>()) {
    committed_clients_.insert(reads->client);
  } else if (const auto* assigned = event.as<kafka::client::PartitionsAssigned>()) {
    if (committed_clients_.contains(assigned->client)) {
      committed_groups_.insert(assigned->group);
    } else if (event.node_name.starts_with("connect-")) {
      for (const auto& partition : assigned->partitions) read_uncommitted_.insert(partition.topic);
    }
  }
}

void SourceTransactions::on_task_fact(const sim::TraceEvent& event) {
  if (const auto* written = event.as<kafka::client::RecordAcknowledged>()) {
    acknowledged_in_ = history_->transactions().current(written->session);
    if (acknowledged_in_ && event.node_name.starts_with("connect-"))
      open_[acknowledged_in_->began].writes[{written->key_digest, written->value_digest}] =
          written->partition;
  } else if (const auto* produced = event.as<connect::RecordProduced>()) {
    if (!acknowledged_in_) return;
    auto& records = open_[acknowledged_in_->began].records;
    if (records.empty()) sources_[produced->connector].transactions.push_back(acknowledged_in_);
    records.push_back(*produced);
    if (acknowledged_in_->has_committed_batch) commit(acknowledged_in_);  // by a late marker
  } else if (const auto* failed = event.as<kafka::client::RecordFailed>()) {
    // A stray marker can commit a transaction of which no record was acknowledged.
    constexpr std::string_view prefix = "connector-producer-";
    const auto transaction = history_->transactions().current(failed->session);
    if (!transaction || !failed->client.starts_with(prefix)) return;
    const auto task = failed->client.substr(prefix.size());
    auto& known = sources_[task.substr(0, task.rfind('-'))].transactions;
    if (known.empty() || known.back() != transaction) known.push_back(transaction);
  } else if (const auto* read = event.as<connect::RecordRead>()) {
    sources_[read->connector].uncommitted.insert(event.node);
  } else if (const auto* stored = event.as<connect::SourceOffsetsCommitted>()) {
    sources_[stored->connector].uncommitted.erase(event.node);
  } else if (const auto* started = event.as<connect::TaskStarted>()) {
    sources_[started->connector].uncommitted.erase(event.node);
  } else if (const auto* interrupted = event.as<connect::CaptureInterrupted>()) {
    note_deposed_leaders(event.id);
    if (auto& source = sources_[interrupted->connector]; source.uncommitted.contains(event.node))
      source.stale_reads.push_back(
          {event.id,
           event.id,
           {&excuses::stale_offset_read,
            Phrase("Debezium reconnected from its stored offset while its transaction was open"),
            {event.id}}});
  } else if (event.as<kafka::client::ProducerIdentified>() != nullptr) {
    if (event.node_name.starts_with("connect-")) note_deposed_leaders(event.id);
  }
}

void SourceTransactions::note_deposed_leaders(sim::EventId fact) {
  for (auto& [name, source] : sources_) {
    for (const auto& partition : source.offset_partitions) {
      if (leaders_[partition].size() > 1)
        source.stale_reads.push_back(
            {fact,
             contested_since_[partition],
             {&excuses::stale_offset_read,
              Phrase("a deposed leader still served an older end of {}", partition),
              {fact}}});
    }
  }
}

// Source: PG-DBZ-10, whose second pass drops no Begin or Commit.
void SourceTransactions::note_early_resumes(const sim::TraceEvent& event) {
  event.subscribe_to<postgres::CommitLogged, connect::SlotChosen, connect::ResumePositionFound,
                     connect::RecordRead>();
  const auto allow = [&event](Source& source, const Phrase& why) {
    source.stale_reads.push_back({event.id, {}, {&excuses::early_resume, why, {event.id}}});
  };
  if (const auto* logged = event.as<postgres::CommitLogged>()) {
    commit_ends_.insert(commit_ends_.end(), logged->end_lsn);
  } else if (const auto* chosen = event.as<connect::SlotChosen>()) {
    auto& source = sources_[chosen->connector];
    source.stored_commit = connect::WalOffset::of(connect::json_or_null(chosen->offset)).commit;
    if (source.replayed_offsets.contains(chosen->offset))
      allow(source, Phrase("a repeated BEGIN or COMMIT had moved the stored offset back"));
  } else if (const auto* found = event.as<connect::ResumePositionFound>()) {
    auto& source = sources_[found->connector];
    source.is_replaying = found->rule == 1;
    if (found->rule == 1 && found->resume <= source.stored_commit &&
        commit_ends_.contains(found->resume))
      allow(source, Phrase("an earlier commit ended at the LSN of the next change, so Debezium "
                           "resumed too early"));
  } else if (const auto* read = event.as<connect::RecordRead>();
             read != nullptr && !commit_ends_.empty()) {
    auto& source = sources_[read->connector];
    source.is_replaying = source.is_replaying && read->table.empty();
    if (source.is_replaying) source.replayed_offsets.insert(read->source_offset);
  }
}

void SourceTransactions::note_rewinds(const sim::TraceEvent& event) {
  if (const auto* appended = event.as<kafka::BatchAppended>()) {
    was_administered_ |= appended->as_leader && appended->partition.topic == offsets_topic_ &&
                         !kafka::wire::has_transactional_bit(appended->bytes);
  } else if (const auto* grown = event.as<kafka::TopicGrown>()) {
    was_administered_ |= grown->topic == offsets_topic_;
  } else if (const auto* moved = event.as<kafka::LogStartMoved>()) {
    was_administered_ |= moved->partition.topic == offsets_topic_;
  } else if (const auto deleting = TopicIncarnation::deleting_at(event)) {
    was_administered_ |= deleting->name() == offsets_topic_;
  } else if (const auto* began = event.as<kafka::client::TransactionBegan>()) {
    constexpr std::string_view prefix = "connector-offset-producer-";  // of the REST API
    if (began->client.starts_with(prefix))
      sources_[began->client.substr(prefix.size())].rewound = event.id;
  } else if (const auto* configured = event.as<connect::ConnectorConfigured>()) {
    auto config = configured->config;
    sources_[configured->connector].modes.insert(config["mode"]);
  }
}

void SourceTransactions::commit(const Transaction& transaction) {
  auto open = open_.extract(transaction->began);
  if (!open || open.mapped().records.empty()) return;
  auto& done = committed_.emplace_back(Commit{transaction, std::move(open.mapped().records)});
  if (!transaction->asked_to_commit) return;
  std::map<std::string, const connect::RecordProduced*> last;
  for (const auto& record : done.records) {
    auto& known = last[record.source_partition];
    if (known == nullptr || known->read < record.read) known = &record;
  }
  const auto digest = [](const std::string& text) {
    return kafka::client::digest_of(to_bytes(text));
  };
  const auto& writes = open.mapped().writes;
  for (const auto& [partition, record] : last) {
    if (record->source_offset == "null") continue;
    const auto key = connect::offset_key(record->connector, connect::json_or_null(partition));
    if (const auto write = writes.find({digest(key), digest(record->source_offset)});
        write != writes.end()) {
      offsets_topic_ = write->second.topic;
      sources_[record->connector].offset_partitions.insert(write->second);
    } else {
      done.without_offset.push_back(*record);
    }
  }
}

bool SourceTransactions::is_transactional(const std::string& connector) const {
  const auto source = sources_.find(connector);
  return source != sources_.end() && !source->second.transactions.empty();
}

bool SourceTransactions::was_rewound(const std::string& connector, sim::EventId since) const {
  const auto source = sources_.find(connector);
  return was_administered_ || (source != sources_.end() &&
                               (source->second.rewound > since || source->second.modes.size() > 1));
}

Grant SourceTransactions::why_torn(const std::string& connector) const {
  if (!is_transactional(connector)) return {};
  for (const auto& each : sources_.at(connector).transactions) {
    if (each->has_aborted_batch ? each->has_committed_batch || each->was_told_committed
                                : each->has_committed_batch && !each->asked_to_commit)
      return history_->grant_for(*each);
  }
  return {};
}

Grant SourceTransactions::why_repeated(const std::string& connector,
                                       const std::optional<Repeat>& repeat) const {
  if (auto torn = why_torn(connector); torn || !is_transactional(connector)) return torn;
  const auto& source = sources_.at(connector);
  if (auto lost = history_->loss_under({.partitions = source.offset_partitions})) return lost;
  for (const auto& stale : source.stale_reads) {
    if (!repeat || (repeat->read < stale.at && stale.as_of < repeat->committed &&
                    stale.at < repeat->read_again))
      return stale.grant;
  }
  return {};
}

}  // namespace logquake::scenario
