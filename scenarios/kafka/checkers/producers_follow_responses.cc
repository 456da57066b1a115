// What a producer sends, against the responses that it has had. Source: K-PRD-21 to K-PRD-25, K-TXN-1
// to K-TXN-5, K-TXN-40, K-TXN-42, K-TXN-60, K-INV-41, K-OPS-84.
#include <map>
#include <set>

#include "harness/scenario/step_checker.h"
#include "models/client/facts.h"
#include "models/client/transaction_facts.h"
#include "models/protocol/init_producer_id.h"
#include "models/protocol/produce.h"
#include "models/protocol/request_steps.h"
#include "models/protocol/transactions.h"
#include "models/protocol/wire/record_batch.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/kafka/checkers/precondition.h"
#include "scenarios/kafka/checkers/request_checkers.h"
#include "sim/base/cached_map.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

namespace client = kafka::client;

class ProducersFollowResponses : public StepChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<kafka::RequestIssued, kafka::ResponseTaken, client::RecordSent,
                       client::RecordAcknowledged, client::RecordFailed, client::TransactionBegan,
                       client::TransactionEnding, client::TransactionEnded,
                       client::TransactionFailed, client::ProducerIdentified,
                       client::SequenceReused, sim::NodeStarted>();
    if (const auto* issued = event.as<kafka::RequestIssued>()) {
      issue(*issued, {event, findings, "producer", issued->client});
    } else if (const auto* taken = event.as<kafka::ResponseTaken>()) {
      take(*taken, event.node);
    } else if (const auto* identified = event.as<client::ProducerIdentified>()) {
      producers_[{event.node, identified->producer_id}].is_client = true;
    } else if (const auto* began = event.as<client::TransactionBegan>()) {
      begin(*began, {event, findings, "producer", began->client});
    } else if (const auto* failed = event.as<client::RecordFailed>()) {
      fail(*failed, event.node);
    } else if (const auto* reused = event.as<client::SequenceReused>()) {
      note_trouble(reused->client, event.node);
    } else if (event.as<sim::NodeStarted>() != nullptr) {
      std::erase_if(open_, [&](const Open& each) { return each.node == event.node; });
    } else if (!transactions_.empty()) {
      follow_transaction(event, findings);
    }
  }

  void at_end(const Ending& /*ending*/, Findings& findings) override {
    if (batches_ > 0)
      findings.promise("K-PRD-21",
                       Phrase("{} idempotent batches, each sent in its turn", batches_));
  }

 private:
  /// Of one partition, in one producer epoch.
  struct Sequences {
    kafka::ProducerEpoch epoch{-1};
    std::int32_t next = 0;
    std::int32_t acknowledged = -1;  // the highest base sequence
    std::vector<std::pair<std::int32_t, std::uint32_t>> unacknowledged{};  // base sequence and CRC
  };
  struct Producer {
    std::string client;
    bool is_client = false;  // otherwise a workload sends raw requests
    CachedMap<std::pair<std::string, std::int32_t>, Sequences> partitions;
    kafka::ProducerEpoch granted{-1};  // by a broker
    // The latest epoch in which a batch was given up, split or refused in its turn.
    kafka::ProducerEpoch troubled{-1};
    kafka::ProducerEpoch latest{-1};
    std::map<kafka::ProducerEpoch, std::int64_t> sessions;  // if it is transactional
  };
  struct Transaction {
    bool is_v2 = false;
    bool is_open = false;
    bool is_ending = false;
    bool has_failed = false;
    bool is_fatal = false;
    bool has_group = false;
    bool needs_end = false;  // the coordinator may know it
    std::set<kafka::TopicPartition> added{};
    std::set<std::int64_t> sends{};  // unfinished
    kafka::ProducerEpoch epoch{};
  };
  /// One batch of a Produce, or a request to a coordinator.
  struct Open {
    sim::NodeId node;
    const void* channel = nullptr;
    kafka::CorrelationId id;
    Producer* producer = nullptr;
    kafka::ProducerEpoch epoch;
    Sequences* sequences = nullptr;
    const std::pair<std::string, std::int32_t>* partition = nullptr;
    std::int32_t sequence = 0;
  };

  Transaction* transaction_of(std::int64_t session) {
    const auto found = transactions_.find(session);
    return found == transactions_.end() ? nullptr : &found->second;
  }
  Transaction* transaction_of(const Producer& producer, kafka::ProducerEpoch epoch) {
    const auto found = producer.sessions.find(epoch);
    return found == producer.sessions.end() ? nullptr : transaction_of(found->second);
  }

  // ---- requests ----

  void issue(const kafka::RequestIssued& issued, const Preconditions& step) {
    const auto node = step.event.node;
    // A request that was never awaited leaves its channel's address and its id to a later one.
    std::erase_if(open_, [&](const Open& each) {
      return each.channel == issued.channel && each.id >= issued.id;
    });
    if (const auto* produce = issued.request.as<kafka::ProduceRequest>()) {
      for (const auto& topic : produce->topic_data) {
        for (const auto& each : topic.partition_data) {
          const auto header = kafka::wire::read_header(each.records.view());
          if (header && header->has_producer()) send(issued, topic.name, each.index, *header, step);
        }
      }
      return;
    }
    const auto await = [&](const auto* request) -> Transaction* {
      if (request == nullptr || request->transactional_id.empty()) return nullptr;
      auto& producer = producers_[{node, request->producer_id}];
      open_.push_back({node, issued.channel, issued.id, &producer, request->producer_epoch});
      return transaction_of(producer, request->producer_epoch);
    };
    await(issued.request.as<kafka::AddOffsetsToTxnRequest>());
    await(issued.request.as<kafka::EndTxnRequest>());
    if (const auto* adding = await(issued.request.as<kafka::AddPartitionsToTxnRequest>()))
      step.require(adding->is_open && !adding->is_ending, "K-TXN-3",
                   "it adds partitions outside a transaction");
    if (auto* committing = await(issued.request.as<kafka::TxnOffsetCommitRequest>())) {
      step.require(committing->is_open && (committing->is_v2 || committing->has_group), "K-TXN-4",
                   "it sends offsets before their group is added to a transaction");
      committing->needs_end = true;
    }
  }

  void send(const kafka::RequestIssued& issued, const std::string& topic, std::int32_t number,
            const kafka::wire::BatchHeader& header, const Preconditions& step) {
    auto& producer = producers_[{step.event.node, header.producer_id}];
    if (!producer.is_client && producer.sessions.empty()) return;
    ++batches_;
    const auto epoch = header.producer_epoch;
    step.require(producer.granted.value() >= 0, "K-PRD-21",
                 "it uses a producer id that no broker has given it");
    if (header.is_transactional) {
      auto* transaction = transaction_of(producer, epoch);
      if (transaction == nullptr || transaction->epoch != epoch || !transaction->is_open ||
          transaction->is_ending)
        return step.fail("K-TXN-60", "it sends a batch outside its transaction", topic);
      step.require(transaction->is_v2 || transaction->added.contains({topic, number}), "K-TXN-3",
                   "it sends a batch before its partition is added to the transaction", topic);
      transaction->needs_end = true;
    } else {
      step.require(epoch == producer.granted || producer.troubled.value() >= 0, "K-PRD-25",
                   "it raises its epoch although no batch was given up or refused in its turn",
                   topic);
    }
    auto& sequences = producer.partitions.of(topic, number);
    // Renumbered batches may finish under their old numbers, so only a broker's epoch is exact.
    if (epoch != producer.granted || producer.troubled == epoch) return;
    if (sequences.epoch != epoch) sequences = {epoch};
    const std::pair batch(header.base_sequence, header.crc);
    if (header.base_sequence == sequences.next) {
      sequences.next = kafka::wire::sequence_after(sequences.next, header.record_count);
      sequences.unacknowledged.push_back(batch);
    } else {
      step.require(!sequences.unacknowledged.empty() && sequences.unacknowledged.front() == batch,
                   "K-PRD-22",
                   "it sends a batch that neither has the next sequence nor repeats the first "
                   "unacknowledged one",
                   topic);
    }
    open_.push_back({step.event.node, issued.channel, issued.id, &producer, epoch, &sequences,
                     &producer.partitions.find_of(topic, number)->first, header.base_sequence});
  }

  // ---- responses ----

  void take(const kafka::ResponseTaken& taken, sim::NodeId node) {
    const auto& response = taken.response;
    std::erase_if(open_, [&](const Open& each) {
      if (each.channel != taken.channel || each.id != taken.id) return false;
      if (const auto* produced = response.as<kafka::ProduceResponse>()) {
        acknowledge(each, *produced);
      } else if (auto* transaction = transaction_of(*each.producer, each.epoch)) {
        confirm(*transaction, response);
      }
      return true;
    });
    const auto grant = [&](const auto* given) {
      if (given == nullptr || given->error_code != kafka::ErrorCode::none ||
          given->producer_id == kafka::no_producer_id)
        return;
      auto& producer = producers_[{node, given->producer_id}];
      // A coordinator that has lost records gives an epoch out again.
      if (given->producer_epoch <= producer.latest) producer.troubled = given->producer_epoch;
      producer.client = taken.client;
      producer.granted = given->producer_epoch;
      producer.latest = std::max(producer.latest, producer.granted);
    };
    grant(response.as<kafka::InitProducerIdResponse>());
    grant(response.as<kafka::EndTxnResponse>());
  }

  static void acknowledge(const Open& batch, const kafka::ProduceResponse& response) {
    using kafka::ErrorCode;
    if (batch.sequences->epoch != batch.epoch) return;
    auto& waiting = batch.sequences->unacknowledged;
    for (const auto& topic : response.responses) {
      for (const auto& each : topic.partition_responses) {
        if (each.index != batch.partition->second || topic.name != batch.partition->first) continue;
        const auto error = each.error_code;
        if (error == ErrorCode::none || error == ErrorCode::duplicate_sequence_number) {
          std::erase_if(waiting, [&](const auto& other) { return other.first == batch.sequence; });
          batch.sequences->acknowledged = std::max(batch.sequences->acknowledged, batch.sequence);
          continue;
        }
        const bool is_in_turn = std::ranges::none_of(waiting, [&](const auto& other) {
          return batch.sequences->acknowledged < other.first && other.first < batch.sequence;
        });
        if (error == ErrorCode::message_too_large || error == ErrorCode::unknown_producer_id ||
            (error == ErrorCode::out_of_order_sequence_number && is_in_turn))
          batch.producer->troubled = batch.producer->granted;
      }
    }
  }

  static void confirm(Transaction& transaction, const sim::Payload& response) {
    if (const auto* added = response.as<kafka::AddPartitionsToTxnResponse>()) {
      for (const auto& topic : added->results_by_topic) {
        for (const auto& [number, error] : topic.results_by_partition) {
          if (error == kafka::ErrorCode::none) transaction.added.insert({topic.name, number});
        }
      }
    } else if (const auto* group = response.as<kafka::AddOffsetsToTxnResponse>()) {
      if (group->error_code == kafka::ErrorCode::none)
        transaction.has_group = transaction.needs_end = true;
    } else if (const auto* ended = response.as<kafka::EndTxnResponse>()) {
      if (ended->error_code == kafka::ErrorCode::none) transaction.needs_end = false;
    }
  }

  // ---- the application's view ----

  void note_trouble(const std::string& client, sim::NodeId node) {
    for (auto at = producers_.lower_bound({node, kafka::no_producer_id});
         at != producers_.end() && at->first.first == node; ++at) {
      if (at->second.client == client) at->second.troubled = at->second.granted;
    }
  }

  void fail(const client::RecordFailed& fact, sim::NodeId node) {
    note_trouble(fact.client, node);
    if (auto* transaction = transaction_of(fact.session)) {
      transaction->sends.erase(fact.send);
      transaction->has_failed = true;
    }
  }

  void begin(const client::TransactionBegan& fact, const Preconditions& step) {
    auto& transaction = transactions_[fact.session];
    step.require(!transaction.is_open && !transaction.is_fatal, "K-TXN-42",
                 "it begins a transaction before the last one has a definite end");
    step.require(fact.producer_id != kafka::no_producer_id, "K-TXN-1",
                 "it begins a transaction before InitProducerId has succeeded");
    transaction = {.is_v2 = fact.is_v2, .is_open = true, .epoch = fact.producer_epoch};
    producers_[{step.event.node, fact.producer_id}].sessions[fact.producer_epoch] = fact.session;
  }

  void follow_transaction(const sim::TraceEvent& event, Findings& findings) {
    const auto on = [&](const auto* fact, auto handle) {
      if (auto* transaction = fact == nullptr ? nullptr : transaction_of(fact->session))
        handle(*fact, *transaction, Preconditions{event, findings, "producer", fact->client});
    };
    on(event.as<client::RecordSent>(), [](const auto& fact, Transaction& own, const auto& step) {
      step.require(own.is_open && !own.is_ending && !own.is_fatal, "K-TXN-1",
                   "it accepts a record outside a transaction");
      own.sends.insert(fact.send);
    });
    on(event.as<client::RecordAcknowledged>(),
       [](const auto& fact, Transaction& own, const auto&) { own.sends.erase(fact.send); });
    on(event.as<client::TransactionFailed>(), [](const auto& fact, Transaction& own, const auto&) {
      own.has_failed = true;
      own.is_fatal = own.is_fatal || fact.is_fatal;
    });
    on(event.as<client::TransactionEnding>(),
       [](const auto& fact, Transaction& own, const auto& step) {
         step.require(own.sends.empty(), "K-TXN-60",
                      "it ends a transaction before all its records have a result");
         step.require(!own.is_fatal && !(fact.commits && own.has_failed), "K-TXN-5",
                      "it commits a transaction that has failed, or goes on after a fatal error");
         own.is_ending = true;
       });
    on(event.as<client::TransactionEnded>(), [](const auto&, Transaction& own, const auto& step) {
      step.require(!own.needs_end, "K-TXN-40",
                   "it reports the end of a transaction without a successful EndTxn");
      own.is_open = false;
    });
  }

  std::map<std::pair<sim::NodeId, kafka::ProducerId>, Producer> producers_;
  std::map<std::int64_t, Transaction> transactions_;  // by session
  std::vector<Open> open_;
  std::int64_t batches_ = 0;
};

}  // namespace

CheckerFactory producers_follow_responses() {
  return factory_of<ProducersFollowResponses>("producers-follow-responses");
}

}  // namespace logquake::scenario
