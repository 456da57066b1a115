#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "harness/scenario/grants.h"
#include "models/broker/facts.h"
#include "models/broker/request_faults.h"
#include "models/client/facts.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/kafka/views/clean_history.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "scenarios/kafka/views/version_order.h"
#include "scenarios/kafka/workloads/final_read.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

namespace client = kafka::client;

/// What clients saw decides that something is amiss; what brokers state only whether it is allowed.
class ClientHistory : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<client::RecordSent, client::RecordAcknowledged, client::RecordFailed,
                       client::RecordDelivered, client::PositionSet, client::PartitionsRevoked,
                       sim::NodeStarted, PartitionRead, kafka::ProduceAcknowledged,
                       kafka::RequestFailed, kafka::LogStartMoved, kafka::LogCleaned,
                       kafka::TopicDeleted>();
    losses_.on_fact(event);
    if (const auto* sent = event.as<client::RecordSent>()) {
      send(*sent);
    } else if (const auto* acknowledged = event.as<client::RecordAcknowledged>()) {
      acknowledge(*acknowledged, event.id, findings);
    } else if (const auto* failed = event.as<client::RecordFailed>()) {
      fail(*failed, event.id);
    } else if (const auto* delivered = event.as<client::RecordDelivered>()) {
      deliver(*delivered, event, findings);
    } else if (const auto* set = event.as<client::PositionSet>()) {
      place(*set, event, findings);
    } else if (const auto* revoked = event.as<client::PartitionsRevoked>()) {
      for (const auto& partition : revoked->partitions)
        positions_.erase({event.node, revoked->client, partition});
    } else if (event.as<sim::NodeStarted>() != nullptr) {
      std::erase_if(positions_,
                    [&](const auto& each) { return std::get<0>(each.first) == event.node; });
    } else if (const auto* read = event.as<PartitionRead>()) {
      orders_[read->partition].end = read->end;
    } else {
      on_brokers_fact(event);
    }
  }

  void at_end(const Ending& ending, Findings& findings) override {
    for (const auto& [id, send] : under_way_)
      orders_[send.partition].uncertain.insert(send.version);
    std::size_t records = 0;
    for (const auto& [partition, order] : orders_) {
      if (!order.end) continue;
      records += order.found.size();
      judge_writes(partition, order, findings);
      judge_refusals(partition, order, findings);
      judge_skips(partition, order, findings);
    }
    if (records == 0 && ending.pending.empty())
      findings.unknown(
          Phrase("there were no records to read at the end, so there is no history to check"));
    findings.promise("K-ANO-3", Phrase("{} records read by a fresh consumer at the end match those "
                                       "that were acknowledged and polled",
                                       records));
  }

 private:
  struct Sent {
    kafka::TopicPartition partition;
    Version version;
    kafka::Offset after;  // the last offset that its producer had been told of there
  };

  void on_brokers_fact(const sim::TraceEvent& event) {
    if (const auto* answered = event.as<kafka::ProduceAcknowledged>()) {
      VersionOrder::Batch batch{answered->base_offset, answered->epoch};
      if (const auto* log = losses_->logs().find(answered->partition, answered->leader)) {
        const auto stored = log->batches.find(batch.base);  // a repeated one is of an earlier epoch
        if (stored != log->batches.end()) batch.epoch = stored->second.epoch;
      }
      auto& batches = orders_[answered->partition].batches;
      batches.emplace_hint(batches.end(), answered->last_offset, batch);
    } else if (const auto* injected = event.as<kafka::RequestFailed>()) {
      if (injected->error != kafka::ErrorCode::offset_out_of_range) return;
      for (const auto& partition : injected->partitions)
        told_to_reset_.emplace(injected->client, partition);
    } else if (const auto* moved = event.as<kafka::LogStartMoved>()) {
      orders_[moved->partition].begin_at(moved->log_start);
    } else if (const auto* cleaned = event.as<kafka::LogCleaned>()) {
      orders_[cleaned->partition].compact_below(cleaned->end);
    } else if (const auto ended = TopicIncarnation::ended_at(event)) {
      ended->erase_from(orders_);
      deleted_.insert(ended->name());
    }
  }

  // ---- producers ----

  void send(const client::RecordSent& fact) {
    auto partition = fact.partition;
    if (fact.value_digest == 0) orders_[partition].deleted.insert(fact.key_digest);
    const auto after = told_.try_emplace({fact.session, partition}, kafka::no_offset).first->second;
    under_way_[{fact.session, fact.send}] = {
        std::move(partition), {fact.key_digest, fact.value_digest}, after};
  }

  void acknowledge(const client::RecordAcknowledged& fact, sim::EventId id, Findings& findings) {
    const auto node = under_way_.extract({fact.session, fact.send});
    if (node.empty()) return;
    const Sent& send = node.mapped();
    auto& order = orders_[send.partition];
    if (fact.offset < kafka::Offset{0}) {
      order.uncertain.insert(send.version);
      return;
    }
    order.acknowledged.emplace_hint(order.acknowledged.end(), fact.offset,
                                    VersionOrder::Write{send.version, fact.acks, id});
    order.note(send.version, fact.offset);
    told_[{fact.session, send.partition}] = fact.offset;
    // The earlier record is gone then, and is told as that.
    if (fact.offset > send.after || fact.acks != -1 ||
        may_have_changed(send.partition, fact.offset))
      return;
    findings.violation("K-ANO-11",
                       Phrase("{}: {} had offset {} acknowledged and then sent record {}, which is "
                              "acknowledged out of order at offset {}",
                              send.partition, fact.client, send.after, fact.send, fact.offset));
  }

  void fail(const client::RecordFailed& fact, sim::EventId id) {
    const auto node = under_way_.extract({fact.session, fact.send});
    if (node.empty()) return;
    auto& order = orders_[node.mapped().partition];
    if (fact.is_indeterminate) {
      order.uncertain.insert(node.mapped().version);
    } else {
      order.refused.emplace(node.mapped().version, id);
    }
  }

  // ---- consumers ----

  void place(const client::PositionSet& fact, const sim::TraceEvent& event, Findings& findings) {
    const auto partition = fact.partition;
    const auto [position, is_new] = positions_.try_emplace({event.node, fact.client, partition});
    const auto before = std::exchange(position->second, fact.offset);
    auto& order = orders_[partition];
    if (event.node_name == final_reader)
      order.found.erase(order.found.lower_bound(fact.offset), order.found.end());
    // Others than the load's own may go to either end by themselves.
    const bool is_reset = !is_new && fact.is_reset() && event.node_name.starts_with("consumer-");
    if (told_to_reset_.erase({fact.client, partition}) > 0) return;
    if (!is_reset || before < order.start || may_have_changed(partition, before - 1)) return;
    findings.violation("K-INV-69",
                       Phrase("{}: {} resets from offset {} to the {} offset, {}, although the log "
                              "has lost nothing and starts at {}",
                              partition, fact.client, before, fact.why, fact.offset, order.start));
  }

  void deliver(const client::RecordDelivered& fact, const sim::TraceEvent& event,
               Findings& findings) {
    const auto partition = fact.partition;
    auto& order = orders_[partition];
    const Version version{fact.key_digest, fact.value_digest};
    order.note(version, fact.offset);
    if (event.node_name == final_reader)
      order.found.emplace_hint(order.found.end(), fact.offset, version);
    auto& position =
        positions_.try_emplace({event.node, fact.client, partition}, fact.offset).first->second;
    const auto next = std::exchange(position, fact.offset + 1);
    if (fact.offset > next)
      order.skips.emplace(next, VersionOrder::Skip{fact.offset, fact.client, event.id});
    if (fact.offset >= next) return;
    findings.violation(
        "K-INV-66",
        Phrase(
            "{}: {} receives offset {} after offset {}, although its position was never moved back",
            partition, fact.client, fact.offset, next - 1));
  }

  // ---- after the final read ----

  void judge_writes(const kafka::TopicPartition& partition, const VersionOrder& order,
                    Findings& findings) const {
    for (const auto& [offset, write] : order.acknowledged) {
      const auto found = order.found.find(offset);
      const bool is_there = found != order.found.end();
      if (offset < order.start || (!is_there && is_aborted(partition, offset)) ||
          (is_there ? found->second == write.version : order.is_outdated(write.version, offset)))
        continue;
      const auto [clause, fate] =
          is_there ? std::pair("K-ANO-1", Phrase("their offsets now hold other records"))
          : offset < *order.end
              ? std::pair("K-ANO-3", Phrase("a fresh consumer does not receive them"))
              : std::pair("K-ANO-4", Phrase("the log ends before them"));
      const auto what = Phrase("{}: records were acknowledged, but {}", partition, fate);
      if (const auto* excuse = excuse_of_loss(partition, order, offset, is_there)) {
        findings.breach(
            {clause, Harm::loss, what, {report::topic_scope(partition.topic)}, 1, {write.fact}},
            excuse->grant());
      } else if (write.acks != -1) {
        findings.breach(
            {clause,
             Harm::loss,
             Phrase("{}: acks=1 guarantees only that the leader has written them", what),
             {report::topic_scope(partition.topic)},
             1,
             {write.fact}},
            {&excuses::acks_1});
      } else if (deleted_.contains(partition.topic)) {
        findings.breach({clause,
                         Harm::loss,
                         Phrase("{}: the topic has since been deleted", what),
                         {report::topic_scope(partition.topic)},
                         1,
                         {write.fact}},
                        {&excuses::deleted_topic});
      } else {
        return findings.violation_about({to_string(partition)}, clause,
                                        Phrase("{}, starting at offset {}", what, offset),
                                        {write.fact});
      }
    }
  }

  const CleanHistory::Excuse* excuse_of_loss(const kafka::TopicPartition& partition,
                                             const VersionOrder& order, kafka::Offset offset,
                                             bool is_replaced) const {
    for (auto batch = order.batches.lower_bound(offset); batch != order.batches.end(); ++batch) {
      if (batch->second.base > offset) continue;
      if (const auto* excuse = losses_->excuse(partition, offset, batch->second.epoch))
        return excuse;
    }
    return is_replaced ? nullptr : losses_->excuse_of_hole(partition, offset, offset + 1);
  }

  static void judge_refusals(const kafka::TopicPartition& partition, const VersionOrder& order,
                             Findings& findings) {
    auto refused = order.refused;
    // An application may send the same again.
    for (const auto& [offset, write] : order.acknowledged) refused.erase(write.version);
    for (const auto& version : order.uncertain) refused.erase(version);
    for (const auto& [offset, version] : order.found) {
      const auto refusal = refused.find(version);
      if (refusal == refused.end() || offset < order.start) continue;
      // It may be a second, acknowledged send, read from a replica that has not compacted it yet.
      if (offset < order.compacted_below && order.is_outdated(version, offset)) continue;
      return findings.violation("K-ANO-14",
                                Phrase("{}: the record at offset {} is in the log, although its "
                                       "producer got an error saying that it was not stored",
                                       partition, offset),
                                {refusal->second});
    }
  }

  void judge_skips(const kafka::TopicPartition& partition, const VersionOrder& order,
                   Findings& findings) const {
    for (const auto& [from, skip] : order.skips) {
      const auto end = order.found.lower_bound(skip.to);
      const auto passed = std::find_if(order.found.lower_bound(from), end, [&](const auto& record) {
        return !order.is_outdated(record.second, record.first) &&
               !is_aborted(partition, record.first);
      });
      if (passed == end) continue;
      const auto what =
          Phrase("{}: {} skipped records that a fresh consumer reads", partition, skip.client);
      const auto* excuse = losses_->excuse_of_hole(partition, passed->first, passed->first + 1);
      if (excuse == nullptr)
        excuse = losses_->excuse_from(partition, passed->first);  // it read another log
      if (excuse == nullptr)
        return findings.violation(
            "K-ANO-7", Phrase("{}, starting at offset {}", what, passed->first), {skip.fact});
      findings.breach(
          {"K-ANO-7", Harm::loss, what, {report::topic_scope(partition.topic)}, 1, {skip.fact}},
          excuse->grant());
    }
  }

  /// read_committed consumers skip it, and compaction removes it. transactions-are-atomic judges the abort.
  bool is_aborted(const kafka::TopicPartition& partition, kafka::Offset offset) const {
    return losses_->transactions().visibility(partition, offset) ==
           TransactionLog::Visibility::aborted;
  }

  /// Whether `offset`, or one above it, may legally have been given out anew.
  bool may_have_changed(const kafka::TopicPartition& partition, kafka::Offset offset) const {
    return losses_->excuse_from(partition, offset) != nullptr || deleted_.contains(partition.topic);
  }

  sim::SharedView<CleanHistory> losses_;
  std::map<kafka::TopicPartition, VersionOrder> orders_;
  std::map<std::pair<std::int64_t, std::int64_t>, Sent> under_way_;  // by session and number
  std::map<std::pair<std::int64_t, kafka::TopicPartition>, kafka::Offset>
      told_;  // by session and partition
  // The next that each is to be given: by machine, client and partition.
  std::map<std::tuple<sim::NodeId, std::string, kafka::TopicPartition>, kafka::Offset> positions_;
  // An injected OFFSET_OUT_OF_RANGE allows one reset: by client and partition.
  std::set<std::pair<std::string, kafka::TopicPartition>> told_to_reset_;
  std::set<std::string> deleted_;  // topics
};

}  // namespace

CheckerFactory client_history() {
  return {"history", [] { return std::make_unique<ClientHistory>(); }};
}

}  // namespace logquake::scenario
