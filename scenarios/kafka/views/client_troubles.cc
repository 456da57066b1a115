#include "scenarios/kafka/views/client_troubles.h"

#include <algorithm>

#include "harness/scenario/grants.h"
#include "models/broker/facts.h"
#include "models/broker/group_facts.h"
#include "models/broker/replication_facts.h"
#include "models/broker/topic_facts.h"
#include "models/broker/transaction_facts.h"
#include "models/client/error_texts.h"
#include "models/client/member_facts.h"
#include "models/client/transaction_facts.h"
#include "models/connect/facts.h"
#include "models/protocol/internal_topics.h"
#include "models/services/facts.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "scenarios/kafka/workloads/consume_workload.h"
#include "sim/base/phrase.h"
#include "sim/fault.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

void ClientTroubles::on_fact(const sim::TraceEvent& event) {
  namespace client = kafka::client;
  event
      .subscribe_to<client::RecordFailed, kafka::ProduceRefused, sim::FaultStruck,
                    client::PollIntervalExceeded, client::PartitionsAssigned, RecordProcessed,
                    services::RecordHandled, kafka::OffsetCommitted, client::BrokersLearnt,
                    connect::WorkerFailed, sim::NodeExited, kafka::client::TransactionsInitializing,
                    kafka::TransactionAbortForced, kafka::TransactionStateChanged,
                    kafka::LeaderElected, kafka::TopicCreated, kafka::GroupAssigned>();
  if (const auto* failed = event.as<client::RecordFailed>()) {
    note_failure(*failed, event);
  } else if (const auto* refused = event.as<kafka::ProduceRefused>()) {
    const auto topic = refused->partition.topic;
    if (refused->error.starts_with("NOT_ENOUGH_REPLICAS"))
      too_few_replicas_[topic].try_emplace(std::chrono::floor<std::chrono::seconds>(event.at),
                                           event.id);
  } else if (const auto* struck = event.as<sim::FaultStruck>()) {
    const auto fault = sim::fault_named(struck->fault);
    may_have_lost_state_ |= !fault || sim::traits_of(*fault).nature != sim::FaultFamily::network;
    poll_timeouts_.clear();
    transaction_timeouts_.clear();
  } else if (event.as<client::PollIntervalExceeded>() != nullptr) {
    overdue_.insert(event.node);
  } else if (event.as<client::PartitionsAssigned>() != nullptr) {
    overdue_.erase(event.node);
  } else if (const auto* processed = event.as<RecordProcessed>()) {
    note_processing(processed->group, event);
  } else if (const auto* handled = event.as<services::RecordHandled>()) {
    note_processing(handled->group, event);
  } else if (const auto* commit = event.as<kafka::OffsetCommitted>()) {
    auto& known = committed_[{commit->group, commit->partition}];
    if (std::exchange(known, commit->offset) < commit->offset) poll_timeouts_.erase(commit->group);
  } else if (event.as<client::BrokersLearnt>() != nullptr) {
    clients_.emplace(event.node_name);
  } else if (const auto* worker = event.as<connect::WorkerFailed>()) {
    last_worker_exit_ = Phrase("; {} cannot start: {}", worker->worker, worker->reason);
  } else if (const auto* exited = event.as<sim::NodeExited>()) {
    // The checkers of Connect report a worker's failures.
    if (!clients_.contains(exited->node) || exited->why == orderly_exit ||
        exited->node.starts_with("connect-"))
      return;
    auto cause = why_fenced(exited->node).value_or(Cause{causes::client_error, "", event.id});
    if (exited->why.find("INVALID_TRANSACTION_TIMEOUT") != std::string::npos)
      cause = {causes::long_transaction_timeout,
               Phrase("transaction.timeout.ms is above the brokers' transaction.max.timeout.ms"),
               event.id};
    cause.why = exited->why + (cause.why.empty() ? "" : ": ") + cause.why;
    auto& tally = fatal_errors_[{exited->node, cause.allowed_by.text}];
    if (tally.count++ == 0) tally.cause = std::move(cause);
  } else {
    on_transaction_fact(event);
    on_partition_fact(event);
  }
}

void ClientTroubles::on_partition_fact(const sim::TraceEvent& event) {
  if (const auto* elected = event.as<kafka::LeaderElected>()) {
    const auto open = std::ranges::find_if(offline_, [elected](const Offline& each) {
      return each.to == Instant::max() && each.partition == elected->partition;
    });
    if (elected->leader != kafka::no_broker) {
      if (open != offline_.end()) open->to = event.at;
    } else if (open == offline_.end()) {
      offline_.push_back(
          {elected->partition, event.at, Instant::max(), elected->replicas.size() == 1, event.id});
    }
  } else if (const auto* created = event.as<kafka::TopicCreated>()) {
    if (created->topic == kafka::offsets_topic) offsets_partitions_ = created->partitions;
  } else if (const auto* assigned = event.as<kafka::GroupAssigned>()) {
    groups_.insert(assigned->group);
  }
}

// A partition that never returns is a dead end, which liveness reports.
std::vector<ClientTroubles::OfflineGroup> ClientTroubles::offline_groups() const {
  std::vector<OfflineGroup> all;
  for (const auto& group : groups_) {
    if (offsets_partitions_ == 0 || offline_.empty()) break;
    const auto own = kafka::offsets_partition(group, offsets_partitions_);
    for (const auto& each : offline_) {
      if (each.partition != own || each.to == Instant::max()) continue;
      const Cause single{causes::single_offsets_replica,
                         Phrase("the only replica of {} was down", own), each.fact};
      all.push_back({group, each.to - each.from,
                     each.has_one_replica
                         ? single
                         : Cause{causes::unknown, Phrase("{} had no leader", own), each.fact}});
    }
  }
  return all;
}

std::vector<std::string> ClientTroubles::transactional_ids_of(
    const std::vector<std::string>& nodes) const {
  std::vector<std::string> ids;
  for (const auto& node : nodes) {
    if (const auto id = ids_.find(node); id != ids_.end()) ids.push_back(id->second);
  }
  return ids;
}

std::optional<DeadEnd> ClientTroubles::transaction_loop(const Pending& pending) const {
  for (const auto& [node, id] : ids_) {
    const auto timeouts = transaction_timeouts_.find(id);
    // A client's name begins with that of its node.
    if (timeouts != transaction_timeouts_.end() && timeouts->second >= 2 &&
        !pending.subject.empty() && pending.client.starts_with(node + "-"))
      return dead_end(
          pending, excuses::slow_transaction,
          Phrase("each transaction of {} takes longer than transaction.timeout.ms", id));
  }
  return std::nullopt;
}

// A member that hangs, or waits for a commit, exceeds the interval too, but processes nothing.
void ClientTroubles::note_processing(const std::string& group, const sim::TraceEvent& event) {
  if (!overdue_.empty() && overdue_.erase(event.node) > 0) ++poll_timeouts_[group];
}

void ClientTroubles::on_transaction_fact(const sim::TraceEvent& event) {
  if (const auto* claim = event.as<kafka::client::TransactionsInitializing>()) {
    const auto& id = claim->transactional_id;
    const std::string node(event.node_name);
    fencings_.erase(id);
    for (const auto& [other, its_id] : ids_) {
      // A Connect task takes its id along to another worker, so that its zombie is fenced.
      if (its_id == id && other != node && !node.starts_with("connect-"))
        fencings_[id] = {causes::shared_transactional_id,
                         Phrase("{} and {} have the same transactional.id, {}", other, node, id),
                         event.id};
    }
    ids_[node] = id;
  } else if (const auto* forced = event.as<kafka::TransactionAbortForced>()) {
    if (!forced->has_timed_out) return;
    ++transaction_timeouts_[forced->transactional_id];
    timeouts_[event.at] = fencings_[forced->transactional_id] = {
        excuses::slow_transaction,
        Phrase("a transaction of {} stayed open for longer than transaction.timeout.ms",
               forced->transactional_id),
        event.id};
  } else if (const auto* changed = event.as<kafka::TransactionStateChanged>()) {
    if (changed->to == "CompleteCommit") transaction_timeouts_.erase(changed->transactional_id);
  }
}

std::optional<ClientTroubles::Cause> ClientTroubles::why_fenced(const std::string& node) const {
  const auto id = ids_.find(node);
  const auto fencing = id == ids_.end() ? fencings_.end() : fencings_.find(id->second);
  return fencing == fencings_.end() ? std::nullopt : std::optional(fencing->second);
}

void ClientTroubles::note_failure(const kafka::client::RecordFailed& failed,
                                  const sim::TraceEvent& event) {
  using kafka::ErrorCode;
  // An abort fails the sends that are still buffered, and the application asked for that.
  if (failed.message.ends_with(kafka::client::aborted_batch)) return;
  // The next start of a cancelled Connect task sends its records again.
  if (failed.message == kafka::client::closed_producer && event.node_name.starts_with("connect-"))
    return;
  const auto& topic = failed.partition.topic;
  const std::string error(name_of(failed.error));
  Cause cause;
  if (failed.error == ErrorCode::message_too_large) {
    // Both limits have this error, but the producer names its own in the message.
    const bool is_own = failed.message.find("max.request.size") != std::string::npos;
    const auto limit = is_own ? causes::large_request : causes::large_record;
    cause = {limit, Phrase("the records are larger than {}", Phrase::translatable(limit.text))};
  } else if (failed.error == ErrorCode::invalid_record) {
    cause = {{causes::client_error, error}, failed.message};
  } else if (failed.error == ErrorCode::invalid_producer_id_mapping && !may_have_lost_state_) {
    cause = {causes::expired_transactional_id,
             Phrase("the producer was idle until its transactional.id expired")};
    if (const auto id = ids_.find(std::string(event.node_name)); id != ids_.end())
      fencings_[id->second] = cause;
  } else if (auto fenced = why_fenced(std::string(event.node_name))) {
    cause = *std::move(fenced);
  } else {
    cause = why_unwritable(topic, event.at - 2min, event.at);  // the default delivery.timeout.ms
    // A producer passes these on only when it may not retry any more.
    const bool was_retriable = failed.error == ErrorCode::network_exception ||
                               failed.error == ErrorCode::not_leader_or_follower;
    // Such a message names only the batch: "1 record(s) for orders-0".
    const bool has_reason = !failed.message.ends_with(format("{}", failed.partition));
    const Phrase otherwise = failed.error == ErrorCode::request_timed_out
                                 ? Phrase("their request timed out, and no retry was left")
                                 : Phrase("the producer gave them up after that error");
    if (cause.allowed_by.empty())
      cause = {{causes::client_error,
                was_retriable ? Phrase("{}, with no retries left", error) : Phrase(error)},
               has_reason ? Phrase(failed.message) : otherwise};
  }
  cause.fact = event.id;
  auto& tally = failed_sends_[{topic, error, cause.allowed_by.text}];
  if (tally.count++ == 0) tally.cause = std::move(cause);
}

ClientTroubles::Cause ClientTroubles::why_unwritable(const std::string& topic, Instant from,
                                                     Instant to) const {
  if (const auto refusals = too_few_replicas_.find(topic); refusals != too_few_replicas_.end()) {
    const auto first = refusals->second.lower_bound(std::chrono::floor<std::chrono::seconds>(from));
    if (first != refusals->second.end() && first->first <= to) {
      // A follower leaves the ISR after 30 s by default. Later refusals do not explain the beginning.
      const bool is_late = first->first - from > std::max<Duration>(to - first->first, 60s);
      return {causes::too_few_in_sync,
              Phrase("{}the leader had fewer in-sync replicas than min.insync.replicas",
                     is_late ? Phrase("towards the end, ") : ""),
              first->second};
    }
  }
  for (const auto& each : offline_) {
    if (each.has_one_replica && each.partition.topic == topic && each.from <= to && from <= each.to)
      return {causes::single_replica, Phrase("the only replica of {} was down", each.partition),
              each.fact};
  }
  return {};
}

std::optional<ClientTroubles::Cause> ClientTroubles::transaction_timeout(Instant from,
                                                                         Instant to) const {
  const auto first = timeouts_.lower_bound(from);
  return first == timeouts_.end() || first->first > to ? std::nullopt
                                                       : std::optional(first->second);
}

// One timeout may be a single large poll; after two the group is in a loop.
std::optional<DeadEnd> ClientTroubles::commit_loop(
    const std::string& group, const Pending& pending,
    const std::vector<std::string>& transactional_ids) const {
  const auto count = [](const std::map<std::string, int>& timeouts, const std::string& name) {
    const auto found = timeouts.find(name);
    return found == timeouts.end() ? 0 : found->second;
  };
  int aborts = 0;
  for (const auto& id : transactional_ids)
    aborts = std::max(aborts, count(transaction_timeouts_, id));
  const int timeouts = std::max(aborts, count(poll_timeouts_, group));
  if (timeouts == 0) return std::nullopt;
  const bool is_by_transactions = aborts == timeouts;
  const auto& excuse = is_by_transactions ? excuses::slow_transaction : excuses::slow_poll;
  auto loop = dead_end(pending, excuse,
                       Phrase("processing one poll's records takes longer than {}, so the commit "
                              "fails and group {} reads them again",
                              Phrase::translatable(excuse.allowed_by), group),
                       {report::group_scope(group)});
  loop.is_only_late = timeouts < 2;
  return loop;
}

}  // namespace logquake::scenario
