// What a leader does with a producer's batch or marker, against the tail of its own log and what the
// coordinator has told it. Source: K-LOG-41 to K-LOG-46, K-LOG-52, K-LOG-54, K-API-P4, K-TXN-52.
#include <deque>
#include <map>
#include <set>

#include "harness/scenario/step_checker.h"
#include "models/broker/facts.h"
#include "models/broker/storage_facts.h"
#include "models/protocol/produce.h"
#include "models/protocol/request_steps.h"
#include "models/protocol/transactions.h"
#include "models/protocol/wire/transaction_marker.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/common/disk_damage.h"
#include "scenarios/kafka/checkers/precondition.h"
#include "scenarios/kafka/checkers/request_checkers.h"
#include "sim/base/cached_map.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

class LeadersFenceProducers : public StepChecker {
 public:
  LeadersFenceProducers(bool verifies_partitions, Duration expiration)
      : verifies_partitions_(verifies_partitions), expiration_(expiration) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<kafka::BatchAppended, kafka::RequestTaken, kafka::RequestHandled,
                       kafka::DuplicateBatch, kafka::ProduceRefused, kafka::LogTruncated,
                       kafka::LogLoaded, kafka::LogCleaned, kafka::LogStartMoved,
                       sim::FaultStruck>();
    if (has_lying_disk_) return;
    if (const auto* appended = event.as<kafka::BatchAppended>()) {
      if (appended->producer_id != kafka::no_producer_id)
        append(*appended, {event, findings, "partition", appended->partition});
    } else if (const auto* taken = event.as<kafka::RequestTaken>()) {
      if (const auto* markers = taken->request.body.as<kafka::WriteTxnMarkersRequest>()) {
        for (const auto& each : markers->markers) {
          if (each.transaction_version < 2) ended_under_v1_.insert(each.producer_id);
        }
      }
    } else if (const auto* handled = event.as<kafka::RequestHandled>()) {
      if (const auto* added = handled->response.as<kafka::AddPartitionsToTxnResponse>()) {
        note_verification(*handled->request.body.as<kafka::AddPartitionsToTxnRequest>(), *added,
                          event.id);
      } else if (const auto* produced = handled->response.as<kafka::ProduceResponse>()) {
        check_refusals(*handled->request.body.as<kafka::ProduceRequest>(), *produced, event,
                       findings);
      }
    } else if (const auto* repeated = event.as<kafka::DuplicateBatch>()) {
      check_duplicate(*repeated, {event, findings, "partition", repeated->partition});
    } else {
      follow_log(event);
    }
  }

  void at_end(const Ending& /*ending*/, Findings& findings) override {
    if (checked_ > 0)
      findings.promise(
          "K-LOG-52",
          Phrase("{} transactional batches and markers, none from a fenced producer or coordinator",
                 checked_));
  }

 private:
  static constexpr std::size_t most_batches = 64;  // chosen: more than a log is usually cut by
  struct Batch {
    kafka::Offset base;
    kafka::Offset last;
    kafka::ProducerId producer;
    kafka::ProducerEpoch epoch;
    std::int32_t sequence = 0;
    sim::EventId fact;
    kafka::Timestamp timestamp = 0;                   // if it is transactional
    std::optional<std::int32_t> coordinator_epoch{};  // of a marker
  };
  /// The latest batches with a producer, without gaps. Empty where nothing is known.
  using Tail = std::deque<Batch>;

  static const Batch* latest(const Tail& tail, kafka::ProducerId producer,
                             bool only_markers = false) {
    for (auto each = tail.rbegin(); each != tail.rend(); ++each) {
      if (each->producer == producer && (!only_markers || each->coordinator_epoch)) return &*each;
    }
    return nullptr;
  }

  void follow_log(const sim::TraceEvent& event) {
    const auto tail_of = [&](const kafka::TopicPartition& partition) -> Tail& {
      return tails_.of(event.node, partition);
    };
    const auto drop_below = [&](const kafka::TopicPartition& partition, kafka::Offset start) {
      std::erase_if(tail_of(partition), [&](const Batch& each) { return each.base < start; });
    };
    if (const auto* cut = event.as<kafka::LogTruncated>()) {
      std::erase_if(tail_of(cut->partition),
                    [&](const Batch& each) { return each.last >= cut->to; });
      cut_at_[event.node] = event.id;
    } else if (const auto* loaded = event.as<kafka::LogLoaded>()) {
      const auto tail = tails_.find_of(event.node, loaded->partition);
      if (tail == tails_.end() || tail->second.empty()) return;
      if (may_have_holes_ || tail->second.back().last + 1 != loaded->log_end) tail->second.clear();
      drop_below(loaded->partition, loaded->log_start);
    } else if (const auto* cleaned = event.as<kafka::LogCleaned>()) {
      drop_below(cleaned->partition, cleaned->end);
    } else if (const auto* moved = event.as<kafka::LogStartMoved>()) {
      drop_below(moved->partition, moved->log_start);
    } else if (const auto* refused = event.as<kafka::ProduceRefused>()) {
      if (refused->error == "OUT_OF_ORDER_SEQUENCE_NUMBER")
        refusals_[{event.node, refused->partition}].push_back(event.id);
    } else if (const auto* struck = event.as<sim::FaultStruck>()) {
      if (struck->fault.starts_with("clock_")) expiration_ = {};
      may_have_holes_ = may_have_holes_ || struck->fault == "power_loss" ||
                        struck->fault == "restore_disk" || struck->fault == "torn_write";
      has_lying_disk_ = DiskDamage::is_lie(*struck);
    }
  }

  void append(const kafka::BatchAppended& fact, const Preconditions& step) {
    auto& tail = tails_.of(step.event.node, fact.partition);
    Batch batch{fact.base_offset,    fact.last_offset,   fact.producer_id,
                fact.producer_epoch, fact.base_sequence, step.event.id};
    if (!tail.empty() && tail.back().last >= batch.base) tail.clear();
    if (kafka::wire::has_transactional_bit(fact.bytes)) {
      const auto header = kafka::wire::read_header(fact.bytes);
      if (!header || header->record_count == 0) return tail.clear();  // compacted by the leader
      batch.timestamp = header->max_timestamp;
      if (const auto marker =
              header->is_control ? kafka::wire::marker_in(fact.bytes) : std::nullopt)
        batch.coordinator_epoch = marker->coordinator_epoch;
      if (fact.as_leader) check_transactional(tail, batch, fact.partition, step);
    }
    tail.push_back(batch);
    if (tail.size() > most_batches) tail.pop_front();
  }

  void check_transactional(const Tail& tail, const Batch& batch,
                           const kafka::TopicPartition& partition, const Preconditions& step) {
    ++checked_;
    const auto* last = latest(tail, batch.producer);
    if (last == nullptr) return;
    const bool is_open = !last->coordinator_epoch;
    const auto now = step.event.machine == nullptr
                         ? batch.timestamp
                         : unix_milliseconds(step.event.machine->wall_clock());
    if (!is_open && (now - last->timestamp) * 1ms >= expiration_) return;  // K-LOG-48
    step.require(batch.epoch >= last->epoch, "K-LOG-52",
                 "a transactional batch or marker of a fenced producer epoch is appended");
    if (batch.coordinator_epoch) {
      const auto* marker = latest(tail, batch.producer, true);
      step.require(marker == nullptr || marker->coordinator_epoch <= batch.coordinator_epoch,
                   "K-LOG-46", "a marker of a fenced coordinator is appended");
      step.require(!is_open || batch.epoch != last->epoch || batch.epoch.value() == INT16_MAX ||
                       ended_under_v1_.contains(batch.producer),
                   "K-LOG-54", "a v2 marker ends a transaction without raising the epoch");
    } else if (!is_open && verifies_partitions_) {
      // Under v2 the epoch names the transaction, so the previous marker may come after the verification.
      const auto verified = verified_.find({batch.producer, batch.epoch, partition});
      step.require(verified != verified_.end() &&
                       (verified->second.adds || verified->second.after >= last->fact),
                   "K-API-P4", "a transaction is opened without the coordinator's confirmation");
    }
  }

  void note_verification(const kafka::AddPartitionsToTxnRequest& request,
                         const kafka::AddPartitionsToTxnResponse& response, sim::EventId now) {
    for (std::size_t i = 0; i < response.results_by_transaction.size(); ++i) {
      const auto& asked = request.transactions.at(i);
      for (const auto& topic : response.results_by_transaction[i].topic_results) {
        for (const auto& [number, error] : topic.results_by_partition) {
          if (error == kafka::ErrorCode::none)
            verified_[{asked.producer_id, asked.producer_epoch, {topic.name, number}}] = {
                now, !asked.verify_only};
        }
      }
    }
  }

  void check_duplicate(const kafka::DuplicateBatch& fact, const Preconditions& step) {
    const auto& tail = tails_.of(step.event.node, fact.partition);
    if (tail.empty() || fact.base_offset < tail.front().base) return;
    const auto original = std::ranges::find(tail, fact.base_offset, &Batch::base);
    step.require(
        original != tail.end() && original->producer == fact.producer_id &&
            original->sequence == fact.base_sequence &&
            original->epoch == latest(tail, fact.producer_id)->epoch,
        "K-LOG-41",
        "a batch is taken for a duplicate, but the log has no such batch in the producer's epoch");
  }

  // A wrong refusal makes the producer renumber the batch, which duplicates or reorders records.
  void check_refusals(const kafka::ProduceRequest& request, const kafka::ProduceResponse& response,
                      const sim::TraceEvent& event, Findings& findings) {
    for (std::size_t topic = 0; topic < response.responses.size(); ++topic) {
      const auto& results = response.responses[topic].partition_responses;
      for (std::size_t i = 0; i < results.size(); ++i) {
        if (results[i].error_code != kafka::ErrorCode::out_of_order_sequence_number) continue;
        const kafka::TopicPartition partition{response.responses[topic].name, results[i].index};
        // The response may have waited for other partitions. The oldest open refusal is no later than its own.
        auto& refusals = refusals_[{event.node, partition}];
        if (refusals.empty()) continue;
        const auto refused_at = refusals.front();
        refusals.pop_back();
        const auto header = kafka::wire::read_header(
            request.topic_data.at(topic).partition_data.at(i).records.view());
        if (!header || header->is_transactional) continue;
        const auto* last = latest(tails_.of(event.node, partition), header->producer_id);
        if (last == nullptr || std::max(last->fact, cut_at_[event.node]) > refused_at ||
            last->epoch != header->producer_epoch)
          continue;
        const auto records = static_cast<std::int32_t>(last->last - last->base + 1);
        const Preconditions step{event, findings, "partition", partition};
        step.require(header->base_sequence != last->sequence || header->record_count != records,
                     "K-LOG-41", "a retry of the producer's last batch is refused as out of order");
        step.require(header->base_sequence != kafka::wire::sequence_after(last->sequence, records),
                     "K-LOG-43", "the producer's next sequence is refused as out of order");
      }
    }
  }

  struct Verification {
    sim::EventId after;
    bool adds = false;
  };
  using Replica = std::pair<sim::NodeId, kafka::TopicPartition>;

  bool verifies_partitions_;
  Duration expiration_;
  CachedMap<Replica, Tail> tails_;
  std::map<Replica, std::vector<sim::EventId>> refusals_;
  std::map<sim::NodeId, sim::EventId> cut_at_;
  std::map<std::tuple<kafka::ProducerId, kafka::ProducerEpoch, kafka::TopicPartition>, Verification>
      verified_;
  std::set<kafka::ProducerId> ended_under_v1_;
  bool may_have_holes_ = false;
  bool has_lying_disk_ = false;
  std::int64_t checked_ = 0;
};

}  // namespace

CheckerFactory leaders_fence_producers(bool verifies_partitions, Duration expiration) {
  return factory_of<LeadersFenceProducers>("leaders-fence-producers", verifies_partitions,
                                           expiration);
}

}  // namespace logquake::scenario
