#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "models/client/facts.h"
#include "models/client/transaction_facts.h"
#include "models/protocol/init_producer_id.h"
#include "models/protocol/produce.h"
#include "models/protocol/transactions.h"
#include "models/protocol/wire/record_batch.h"
#include "scenarios/real_kafka/clients/driven_clients.h"

namespace logquake::scenario::real {
namespace {

class RealProducer : public DrivenProducer {
 public:
  RealProducer(sim::Node& node, DriverProcess& driver, const kafka::ProducerConfig& config)
      : node_(node),
        driver_(driver),
        config_(config),
        client_(config.client.client_id),
        session_(node.record(kafka::client::ProducerStarted{client_, config.enable_idempotence})
                     .value()),
        ended_(node, "the end of all sends") {}

  void send(kafka::ProducerRecord record, kafka::SendCallback callback) override {
    const auto number = ++sends_;
    auto& open = open_[number] = {{record.topic, -1},
                                  kafka::client::digest_of(record.key),
                                  kafka::client::digest_of(record.value),
                                  std::move(callback)};
    open.fact = node_.record(
        kafka::client::RecordSent{client_, session_, number, open.partition, open.key, open.value});
    DriverWords words;
    words.add(number).add(record.topic).add_bytes(record.key).add_bytes(record.value);
    for (const auto& header : record.headers) words.add(header.key).add_bytes(header.value);
    if (const auto taken = driver_.call("send", words); !taken) fail(number, taken.error());
  }

  void flush() override {
    ended_.wait_until([this] { return open_.empty(); });
  }

  void close() override {
    (void)driver_.call("close-producer");
    while (!open_.empty())
      fail(open_.begin()->first,
           {kafka::ErrorCode::request_timed_out, "the producer was closed without a result"});
  }

  kafka::Outcome<> init_transactions() override {
    node_.record(kafka::client::TransactionsInitializing{client_, session_,
                                                         config_.transactional_id.value_or("")});
    return transact("init", true);
  }

  kafka::Outcome<> begin_transaction() override {
    auto began = transact("begin", true);
    if (began) node_.record(kafka::client::TransactionBegan{client_, session_, id_, epoch_});
    return began;
  }

  kafka::Outcome<> send_offsets(const kafka::Offsets& offsets,
                                WorkloadConsumer& consumer) override {
    for (const auto& [partition, next] : offsets)
      node_.record(kafka::client::TransactionOffsetSent{client_, session_, consumer.group(),
                                                        partition, next.offset});
    return transact("send-offsets", false, words_of(offsets));
  }

  kafka::Outcome<> end_transaction(bool commits) override {
    auto ended = transact(commits ? "commit-transaction" : "abort-transaction", !commits);
    if (ended) node_.record(kafka::client::TransactionEnded{client_, session_, commits});
    return ended;
  }

  void on_line(std::string_view verb, const DriverWords& words) override {
    if (verb == "failed") fail(words.number(0), words.error(1));
    if (verb == "acked")
      acknowledge(words.number(0), static_cast<std::int32_t>(words.number(1)),
                  kafka::Offset(words.number(2)));
  }

  void on_request(const SeenRequest& seen) override {
    if (const auto* produced = seen.response.as<kafka::ProduceResponse>()) {
      for (const auto& topic : produced->responses) {
        for (const auto& each : topic.partition_responses)
          partitions_[{topic.name, each.index}].error = each.error_code;
      }
    } else if (const auto* produce = seen.request.as<kafka::ProduceRequest>()) {
      for (const auto& topic : produce->topic_data) {
        for (const auto& each : topic.partition_data)
          note_batch({topic.name, each.index}, each.records.view());
      }
    } else if (const auto* initialized = seen.response.as<kafka::InitProducerIdResponse>()) {
      note_identity(*initialized);
    } else if (const auto* ended = seen.response.as<kafka::EndTxnResponse>()) {
      note_identity(*ended);
    } else if (const auto* ending = seen.request.as<kafka::EndTxnRequest>()) {
      node_.record(kafka::client::TransactionEnding{client_, session_, ending->committed});
    }
  }

 private:
  struct OpenSend {
    kafka::TopicPartition partition;  // Its number is -1 until a request has the record.
    std::int64_t key = 0;
    std::int64_t value = 0;
    kafka::SendCallback callback;
    sim::EventId fact{};
  };
  struct Partition {
    std::int64_t newest_send = 0;  // that a request has had
    kafka::ErrorCode error{};      // of the last response
    // The last request's batch had this producer id, epoch and sequence, and ended with this send.
    std::tuple<kafka::ProducerId, kafka::ProducerEpoch, std::int32_t> last_numbers{};
    std::int64_t last_send = 0;
  };

  kafka::Outcome<> transact(std::string_view verb, bool is_fatal, const DriverWords& words = {}) {
    auto done = without_words(driver_.call(verb, words));
    if (!done && !done.is(kafka::ErrorCode::request_timed_out))
      node_.record(
          kafka::client::TransactionFailed{client_, session_, done.error().code, is_fatal});
    return done;
  }

  template <class Response>
  void note_identity(const Response& response) {
    if (response.error_code != kafka::ErrorCode::none ||
        response.producer_id == kafka::no_producer_id)
      return;
    id_ = response.producer_id;
    epoch_ = response.producer_epoch;
  }

  /// A batch is a retry if a request has had one of its records before, or a later record.
  void note_batch(const kafka::TopicPartition& name, ByteView bytes) {
    const auto batch = kafka::wire::decode(bytes);
    if (!batch) return;
    auto& partition = partitions_[name];
    bool is_retry = false;
    std::int64_t last_send = 0;
    for (const auto& each : batch->records) {
      const auto key = kafka::client::digest_of(each.record.key);
      const auto value = kafka::client::digest_of(each.record.value);
      const auto find_in = [&](std::int32_t index) {
        return std::ranges::find_if(open_, [&](const auto& open) {
          return open.second.key == key && open.second.value == value &&
                 open.second.partition.partition == index;
        });
      };
      auto open = find_in(-1);
      if (open == open_.end()) open = find_in(name.partition);
      if (open == open_.end()) continue;
      open->second.partition = name;
      last_send = open->first;
      is_retry |= open->first <= partition.newest_send;
      partition.newest_send = std::max(partition.newest_send, open->first);
    }
    const auto& header = batch->header;
    const std::tuple numbers(header.producer_id, header.producer_epoch, header.base_sequence);
    const bool has_same_numbers = std::exchange(partition.last_numbers, numbers) == numbers;
    const auto earlier_send = std::exchange(partition.last_send, last_send);
    if (header.has_producer() && has_same_numbers && earlier_send != 0 && last_send != 0 &&
        earlier_send != last_send)
      node_.record(kafka::client::SequenceReused{client_, name, header.base_sequence});
    if (!is_retry) return;
    const auto error = std::exchange(partition.error, {});
    node_.record(kafka::client::BatchRetried{
        client_, name,
        error == kafka::ErrorCode::none ? kafka::ErrorCode::network_exception : error, 1,
        batch->header.record_count, batch->header.base_sequence});
  }

  void acknowledge(std::int64_t number, std::int32_t partition, kafka::Offset offset) {
    const auto entry = open_.extract(number);
    if (!entry) return;
    auto& open = entry.mapped();
    open.partition.partition = std::max(partition >= 0 ? partition : open.partition.partition, 0);
    node_.record(kafka::client::RecordAcknowledged{client_, session_, number, open.partition,
                                                   offset, config_.acks, config_.enable_idempotence,
                                                   open.key, open.value},
                 open.fact);
    open.callback(kafka::RecordMetadata{open.partition, offset});
    ended_.notify_all();
  }

  void fail(std::int64_t number, const kafka::Error& error) {
    const auto entry = open_.extract(number);
    if (!entry) return;
    const auto& open = entry.mapped();
    node_.record(kafka::client::RecordFailed{client_, session_, number, open.partition, error.code,
                                             open.partition.partition >= 0, error.message},
                 open.fact);
    open.callback(error);
    ended_.notify_all();
  }

  sim::Node& node_;
  DriverProcess& driver_;
  kafka::ProducerConfig config_;
  std::string client_;
  std::int64_t session_;
  sim::Signal ended_;
  std::int64_t sends_ = 0;
  std::map<std::int64_t, OpenSend> open_;
  std::map<kafka::TopicPartition, Partition> partitions_;
  kafka::ProducerId id_ = kafka::no_producer_id;
  kafka::ProducerEpoch epoch_ = kafka::no_producer_epoch;
};

}  // namespace

std::shared_ptr<DrivenProducer> driven_producer(sim::Node& node, DriverProcess& driver,
                                                const kafka::ProducerConfig& config) {
  return std::make_shared<RealProducer>(node, driver, config);
}

}  // namespace logquake::scenario::real
