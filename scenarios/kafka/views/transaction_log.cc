#include "scenarios/kafka/views/transaction_log.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>

#include "models/broker/topic_facts.h"
#include "models/protocol/internal_topics.h"
#include "models/protocol/wire/transaction_marker.h"
#include "scenarios/kafka/views/topic_identity.h"

namespace logquake::scenario {

namespace {

// A partition of the transaction log has lost records. Its coordinator reports again what it loads.
void forget_ongoing(std::map<std::string, kafka::TransactionStateChanged>& states,
                    const kafka::TopicPartition& partition, std::ptrdiff_t partitions) {
  std::erase_if(states, [&](const auto& each) {
    const auto home = kafka::partition_of_group(each.first, static_cast<std::int32_t>(partitions));
    return each.second.to == "Ongoing" &&
           partition == kafka::TopicPartition{std::string(kafka::transactions_topic), home};
  });
}

}  // namespace

void TransactionLog::on_fact(const sim::TraceEvent& event) {
  if (is_used_ || event.as<kafka::TopicCreated>() != nullptr ||
      event.as<kafka::TransactionStateChanged>() != nullptr)
    read_fact(event);
}

[[gnu::noinline]] void TransactionLog::read_fact(const sim::TraceEvent& event) {
  if (const auto* created = event.as<kafka::TopicCreated>();
      created != nullptr && created->topic == kafka::transactions_topic) {
    for (std::int32_t index = 0; index < created->partitions; ++index)
      partitions_.try_emplace({created->topic, index});
  }
  if (!is_used_ && event.as<kafka::TransactionStateChanged>() == nullptr) return;
  is_used_ = true;
  decided_.clear();
  committed_.clear();
  late_.on_fact(event);
  if (const auto* appended = event.as<kafka::BatchAppended>()) {
    append(*appended, event);
  } else if (const auto* advanced = event.as<kafka::HighWatermarkAdvanced>()) {
    const auto found = partitions_.find(advanced->partition);
    if (found != partitions_.end()) advance(found->second, advanced->leader, advanced->offset);
  } else if (const auto* leads = event.as<kafka::BecameLeader>()) {
    const auto found = partitions_.find(leads->partition);
    if (found == partitions_.end() || leads->epoch < found->second.led_in) return;
    found->second.led_in = leads->epoch;
    const auto holds_states = [](const auto& each) {
      return each.first.topic == kafka::transactions_topic;
    };
    if (holds_states(*found) && leads->epoch_start < found->second.end)
      forget_ongoing(states_, found->first, std::ranges::count_if(partitions_, holds_states));
    rewind(found->second, leads->epoch_start);
    advance(found->second, leads->leader, leads->high_watermark);
  } else if (const auto* changed = event.as<kafka::TransactionStateChanged>()) {
    note_state(*changed, event.id);
  } else if (const auto* moved = event.as<kafka::LogStartMoved>()) {
    forget_deleted(*moved, event.at);
  } else if (const auto deleting = TopicIncarnation::deleting_at(event)) {
    deleting->erase_from(partitions_);
  } else if (const auto ended = TopicIncarnation::ended_at(event)) {
    ended->erase_from(partitions_);
  } else {
    on_client_fact(event);
  }
}

void TransactionLog::on_client_fact(const sim::TraceEvent& event) {
  if (const auto* began = event.as<kafka::client::TransactionBegan>()) {
    by_session_[began->session] = by_epoch_[{began->producer_id, began->producer_epoch}] =
        std::make_shared<Transaction>(Transaction{event.id, event.node, began->client,
                                                  began->session, began->producer_id,
                                                  began->producer_epoch, began->is_v2});
  } else if (const auto* sent = event.as<kafka::client::TransactionOffsetSent>()) {
    by_session_.at(sent->session)->offsets.push_back(*sent);
  } else if (const auto* ending = event.as<kafka::client::TransactionEnding>()) {
    by_session_.at(ending->session)->asked_to_commit |= ending->commits;
  } else if (const auto* ended = event.as<kafka::client::TransactionEnded>()) {
    if (ended->commits) decide(by_session_.at(ended->session), &Transaction::was_told_committed);
  }
}

void TransactionLog::append(const kafka::BatchAppended& fact, const sim::TraceEvent& event) {
  last_appended_.reset();
  const bool is_transactional = kafka::wire::has_transactional_bit(fact.bytes);
  if (!is_transactional && !partitions_.contains(fact.partition)) return;
  auto& partition = partitions_[fact.partition];
  partition.led_in = std::max(partition.led_in, fact.epoch);
  auto& log = partition.replicas[fact.broker];
  log.erase(log.lower_bound(fact.base_offset), log.end());  // it was truncated
  if (!is_transactional) return;
  Batch batch{fact.last_offset, fact.producer_id};
  if (const auto marker =
          fact.base_sequence < 0 ? kafka::wire::marker_in(fact.bytes) : std::nullopt) {
    batch.visibility = Visibility::marker;
    batch.commits = marker->commits;
  } else {
    auto& writer = partition.writers[{fact.epoch, fact.base_offset}];
    if (fact.as_leader || !writer) {
      const auto simulated = by_epoch_.find({fact.producer_id, fact.producer_epoch});
      auto& own =
          simulated != by_epoch_.end() ? simulated->second : of_real_clients_[fact.producer_id];
      if (!own) {
        own = std::make_shared<Transaction>(Transaction{event.id, event.node,
                                                        format("producer {}", fact.producer_id), 0,
                                                        fact.producer_id, fact.producer_epoch});
        late_.begin({fact.producer_id, fact.producer_epoch}, event.id);
      }
      own->partitions.insert(fact.partition);
      writer = own;
    }
    last_appended_ = batch.transaction = writer;
  }
  log.emplace_hint(log.end(), fact.base_offset, std::move(batch));
}

void TransactionLog::advance(Partition& partition, kafka::BrokerId leader, kafka::Offset end) {
  const auto& log = partition.replicas[leader];
  for (auto each = log.lower_bound(partition.end); each != log.end() && each->first < end; ++each) {
    const auto& [base, batch] = *each;
    partition.committed[base] = batch;
    auto& still_open = partition.open[batch.producer];
    if (batch.visibility != Visibility::marker) {
      still_open.push_back(base);
      continue;
    }
    for (const auto first : still_open) {
      auto& closed = partition.committed.at(first);
      closed.visibility = batch.commits ? Visibility::committed : Visibility::aborted;
      closed.closed_at = base;
      decide(closed.transaction,
             batch.commits ? &Transaction::has_committed_batch : &Transaction::has_aborted_batch);
    }
    partition.open.erase(batch.producer);
  }
  partition.end = std::max(partition.end, end);
}

// A leader lacks committed batches, which other checkers judge. What a lost marker had closed is open again.
void TransactionLog::rewind(Partition& partition, kafka::Offset end) {
  if (end >= partition.end) return;
  partition.end = end;
  partition.committed.erase(partition.committed.lower_bound(end), partition.committed.end());
  partition.open.clear();
  for (auto& [base, batch] : partition.committed) {
    if (batch.closed_at >= end) batch.visibility = Visibility::open;
    if (batch.visibility == Visibility::open) partition.open[batch.producer].push_back(base);
  }
}

// Keeps memory in step with retention. The ledger asks about deleted records for ten more minutes.
void TransactionLog::forget_deleted(const kafka::LogStartMoved& fact, Instant now) {
  const auto found = partitions_.find(fact.partition);
  if (found == partitions_.end() || now - found->second.deleted_at < 15min) return;
  auto& partition = found->second;
  auto end = std::exchange(partition.deleted_below, fact.log_start);
  end = std::min(end, first_open(fact.partition).value_or(end));
  partition.deleted_at = now;
  const auto is_deleted = [end](const auto& each) { return each.second.last < end; };
  std::erase_if(partition.committed, is_deleted);
  for (auto& [broker, log] : partition.replicas) std::erase_if(log, is_deleted);
  std::erase_if(partition.writers, [end](const auto& each) { return each.first.second < end; });
  std::erase_if(by_epoch_, [](const auto& each) {
    return each.second->is_v2 && each.second.use_count() == 1;
  });
}

// A coordinator reports a change once it is replicated, but loads up to its log end (N-K15).
void TransactionLog::note_loaded_state(const kafka::TransactionStateChanged& known,
                                       const kafka::TransactionStateChanged& loaded,
                                       sim::EventId id) {
  const auto is_loaded = [&loaded](const kafka::TransactionStateChanged& state) {
    return state.to == loaded.to && state.producer_epoch == loaded.producer_epoch &&
           state.partitions == loaded.partitions;
  };
  if (is_loaded(known)) return;
  const auto& replicated =
      replicated_states_.try_emplace(loaded.transactional_id, known).first->second;
  if (!is_loaded(replicated)) return;
  const auto simulated = by_epoch_.find({loaded.producer_id, loaded.producer_epoch});
  const auto real = of_real_clients_.find(loaded.producer_id);
  if (simulated != by_epoch_.end()) simulated->second->state_rolled_back = id;
  if (real != of_real_clients_.end()) real->second->state_rolled_back = id;
}

void TransactionLog::note_state(const kafka::TransactionStateChanged& fact, sim::EventId id) {
  auto& known = states_[fact.transactional_id];
  if (fact.coordinator_epoch < known.coordinator_epoch) return;
  if (fact.coordinator_epoch > known.coordinator_epoch) {
    note_loaded_state(known, fact, id);
  } else {
    replicated_states_.erase(fact.transactional_id);
  }
  known = fact;
  const auto real = of_real_clients_.find(fact.producer_id);
  if (real == of_real_clients_.end()) return;
  if (fact.to == "PrepareCommit") {
    real->second->asked_to_commit = true;
    decide(real->second, &Transaction::was_told_committed);
  } else if (fact.to.starts_with("Complete")) {
    of_real_clients_.erase(real);
  }
}

void TransactionLog::decide(const std::shared_ptr<Transaction>& transaction,
                            bool Transaction::*outcome) {
  const bool was_committed = transaction->was_told_committed || transaction->has_committed_batch;
  if (std::exchange((*transaction).*outcome, true)) return;
  decided_.push_back(transaction);
  if (!was_committed && outcome != &Transaction::has_aborted_batch)
    committed_.push_back(transaction);
}

const TransactionLog::Batch* TransactionLog::batch_at(const kafka::TopicPartition& partition,
                                                      kafka::Offset offset) const {
  const auto found = partitions_.find(partition);
  if (found == partitions_.end()) return nullptr;
  const auto after = found->second.committed.upper_bound(offset);
  if (after == found->second.committed.begin()) return nullptr;
  const Batch& batch = std::prev(after)->second;
  return offset <= batch.last ? &batch : nullptr;
}

TransactionLog::Visibility TransactionLog::visibility(const kafka::TopicPartition& partition,
                                                      kafka::Offset offset) const {
  const Batch* batch = batch_at(partition, offset);
  return batch == nullptr ? Visibility::plain : batch->visibility;
}

kafka::Offset TransactionLog::next_visible(const kafka::TopicPartition& partition,
                                           kafka::Offset offset) const {
  while (const Batch* batch = batch_at(partition, offset)) {
    if (batch->visibility != Visibility::marker && batch->visibility != Visibility::aborted) break;
    offset = batch->last + 1;
  }
  return offset;
}

std::optional<kafka::Offset> TransactionLog::first_open(
    const kafka::TopicPartition& partition) const {
  std::optional<kafka::Offset> first;
  const auto found = partitions_.find(partition);
  if (found == partitions_.end()) return first;
  for (const auto& [producer, bases] : found->second.open)
    first = std::min(first.value_or(bases.front()), bases.front());
  return first;
}

std::vector<TransactionLog::Open> TransactionLog::open() const {
  std::vector<Open> all;
  for (const auto& [name, partition] : partitions_) {
    for (const auto& [producer, bases] : partition.open) {
      Open each{name, bases.front(), partition.committed.at(bases.front()).transaction};
      for (const auto& [id, state] : states_)
        each.is_ongoing |= state.producer_id == producer && state.to == "Ongoing" &&
                           std::ranges::count(state.partitions, name) > 0;
      all.push_back(std::move(each));
    }
  }
  return all;
}

std::vector<std::string> TransactionLog::completing() const {
  std::vector<std::string> ids;
  for (const auto& [id, state] : states_) {
    if (state.to.starts_with("Prepare")) ids.push_back(id);
  }
  return ids;
}

std::shared_ptr<const TransactionLog::Transaction> TransactionLog::current(
    std::int64_t session) const {
  const auto found = by_session_.find(session);
  return found == by_session_.end() ? nullptr : found->second;
}

std::optional<sim::EventId> TransactionLog::late_request(const Transaction& transaction) const {
  return late_.applied_to(transaction.began);
}

}  // namespace logquake::scenario
