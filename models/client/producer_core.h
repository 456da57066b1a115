// What runs behind a Producer: the accumulator's carrier, with its tasks.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "models/client/accumulator.h"
#include "models/client/cluster_client.h"
#include "models/client/partitioner.h"
#include "models/client/producer.h"
#include "models/client/transaction_manager.h"
#include "models/protocol/produce.h"
#include "sim/schedule/sync.h"

namespace logquake::kafka {

struct SendHandle::State {
  explicit State(sim::Node& node) : finished(node, "a record's acknowledgement") {}
  std::optional<Outcome<RecordMetadata>> result{};
  SendCallback callback{};
  std::string topic{};
  std::int64_t key_digest = 0;
  std::int64_t value_digest = 0;
  sim::EventId sent{};  // the fact that says so: the cause of what becomes of the record
  sim::Signal finished;
};

/// Shared by the producer and its tasks, which end by themselves once it is closed.
class ProducerCore : public std::enable_shared_from_this<ProducerCore> {
 public:
  ProducerCore(sim::Node& node, const ProducerConfig& config);
  /// Starts the tasks; apart from construction because they share ownership.
  void start();

  SendHandle send(ProducerRecord record, SendCallback callback);
  void flush();
  void close(Duration timeout);
  void abandon();  // without blocking
  Outcome<std::int32_t> partitions_for(const std::string& topic);
  void note_unknown_setting(const std::string& setting);

  // producer_transactions.cc
  Outcome<> init_transactions();
  Outcome<> begin_transaction();
  Outcome<> send_offsets_to_transaction(const std::map<TopicPartition, OffsetAndMetadata>& offsets,
                                        const ConsumerGroupMetadata& group);
  Outcome<> end_transaction(bool commits);

 private:
  struct InFlight {
    CorrelationId id{};
    std::vector<BatchId> batches{};
    Instant sent_at{};
    BrokerConnection* connection = nullptr;  // it went out on; lives as long as the cluster client
  };
  // One broker: what is under way to it, and the signals of its two tasks.
  struct Link {
    explicit Link(sim::Node& node)
        : work(node, "batches to send"), answers(node, "produce requests in flight") {}
    BrokerId broker{};
    std::deque<InFlight> in_flight{};
    sim::Signal work;
    sim::Signal answers;
    bool leads_nothing = false;  // when its sender last looked
    bool awaits_metadata = false;
  };
  /// Defects; right as they stand.
  struct Mistakes {
    bool never_sends = false;
    std::map<TopicPartition, Offset> made_up{};  // the next offsets that it then tells
  };

  void keep_metadata();
  void keep_identity();
  void keep_expiring();
  void keep_adding_partitions();
  void drop_doomed_batches();
  void adopt_identity();
  void send_to(Link& link);
  void receive_from(Link& link);

  /// Where a record goes whose partition the application leaves open; whether by the sticky choice.
  bool is_sticky(const ProducerRecord& record) const;
  std::int32_t choose_partition(const std::string& topic, const Record& record, std::int32_t count);
  std::int32_t ask_partitioner(const std::string& topic, const Record& record, std::int32_t count);
  void pretend_to_store(SendId send, const TopicPartition& partition, const Record& record);
  Outcome<> await_room(const TopicPartition& partition, const Record& record, Instant deadline);
  std::vector<LedPartition> led_by(BrokerId broker) const;
  /// The fact that says that the batch's first record was sent.
  sim::EventId sent_first(const ProducerBatch& batch) const;
  ProduceRequest request_of(const std::vector<BatchId>& batches) const;
  void transmit(Link& link, BrokerConnection& connection, const std::vector<BatchId>& batches);
  void on_response(const InFlight& request, const ProduceResponse& response);
  void on_broken(const InFlight& request, ErrorCode error);
  /// Counts a failed attempt for the batches that wait for that broker.
  void charge_waiting_batches(const Link& link);
  void hold_until_refresh(Link& link) const;
  void expire_leaderless_batches();
  void apply(const AccumulatorEffects& effects, ErrorCode error);
  void finish(const SendDone& done);
  void add_links();
  Outcome<std::int32_t> await_topic(const std::string& topic, std::int32_t partition);
  void wake_links();
  void wake_leader(const TopicPartition& partition);
  bool is_leader_missing() const;

  sim::Node& node_;
  ProducerConfig config_;
  ClusterClient cluster_;
  Accumulator accumulator_;
  StickyPartitioner sticky_;
  NamedPartitioner named_;
  Mistakes mistakes_;
  std::int64_t session_ = 0;
  SendId next_send_{1};
  std::map<SendId, std::shared_ptr<SendHandle::State>> pending_;
  std::map<BrokerId, std::unique_ptr<Link>> links_;  // never removed: tasks refer to them
  int waiting_for_room_ = 0;
  bool is_closing_ = false;
  bool is_closed_ = false;
  std::optional<kafka::Error> fatal_;
  std::unique_ptr<TransactionManager> transactions_;  // null without a transactional.id
  sim::Signal progress_;                              // batches finished
  sim::Signal lifecycle_;                             // identity wanted, closed
};

}  // namespace logquake::kafka
