// Calls every method of the producer, also in the wrong state and while sends are in flight.
#include <vector>

#include "models/client/consumer.h"
#include "models/client/producer.h"
#include "scenarios/operations/workloads/caller.h"

namespace logquake::scenario::operations {
namespace {

/// One producer, from its creation to close(). It ends at the first error that it cannot abort.
class ProducerCalls {
 public:
  explicit ProducerCalls(Caller& caller)
      : caller_(caller),
        is_transactional_(caller.plan.config.contains("transactional.id")),
        producer_(kafka::Producer::create(caller.node, caller.config()).value()) {}

  void run() {
    using Calls = ProducerCalls;
    caller_.expect(!producer_.begin_transaction(), "K-TXN-1",
                   "no transaction begins before init_transactions()");
    is_usable_ = caller_.ended("Producer::init_transactions", producer_.init_transactions()) ||
                 !is_transactional_;
    while (is_usable_ && caller_.next() && !caller_.one_in(30)) {
      (this->*caller_.one_of({&Calls::send, &Calls::send, &Calls::flush, &Calls::send_offsets,
                              &Calls::end, &Calls::end, &Calls::misuse}))();
    }
    // Otherwise the next producer finds the transaction open, and aborts it.
    if (is_usable_ && caller_.progress.is_stopped) end();
    if (is_usable_ && !caller_.progress.is_stopped && caller_.one_in(2)) send();
    producer_.close(caller_.one_of<Duration>({0s, 1ms, 2s}));
    caller_.ended("Producer::close");
    expect_all_done("close() completes every send");
  }

 private:
  /// Whether records may be sent.
  bool begin() {
    if (!is_transactional_ || is_open_) return true;
    is_usable_ = caller_.ended("Producer::begin_transaction", producer_.begin_transaction());
    is_open_ = is_usable_;
    return is_open_;
  }

  void send() {
    if (!begin()) return;
    const auto count = producer_.partitions_for(caller_.plan.topic);
    if (!caller_.ended("Producer::partitions_for", count)) return;
    for (auto left = caller_.random.between(1, 4); left > 0; --left) {
      const auto name = to_bytes(caller_.fresh_name());
      kafka::ProducerRecord record{.topic = caller_.plan.topic, .value = name};
      if (caller_.one_in(2)) record.key = name;
      if (caller_.one_in(4)) record.headers = {{"trace", name}, {"empty", std::nullopt}};
      if (caller_.one_in(3))
        record.partition = static_cast<std::int32_t>(caller_.random.between(0, *count - 1));
      if (caller_.one_in(4))
        record.timestamp = (caller_.node.wall_clock().time_since_epoch() - 3s) / 1ms;
      // Above a small batch.size or max.message.bytes, so that batches are split or rejected.
      if (caller_.one_in(6)) record.value->resize(caller_.one_of<std::size_t>({400, 400, 1500}));
      sends_.push_back(producer_.send(std::move(record)));
      caller_.ended("Producer::send");
    }
  }

  void flush() {
    producer_.flush();
    caller_.ended("Producer::flush");
    expect_all_done("flush() completes every send");
    if (!is_open_) sends_.clear();
  }

  void expect_all_done(std::string_view contract) {
    caller_.expect(std::ranges::all_of(sends_, &kafka::SendHandle::is_done), "K-PRD-13", contract);
  }

  void send_offsets() {
    if (!is_transactional_ || !begin()) return;
    kafka::ConsumerGroupMetadata group{.group_id = caller_.node.name()};
    const bool is_fenced = caller_.one_in(4);
    if (is_fenced) group = {group.group_id, kafka::Generation(7), "unknown"};
    const auto sent = producer_.send_offsets_to_transaction(
        {{{caller_.plan.topic, 0}, {kafka::Offset(0)}}}, group);
    if (is_fenced) caller_.expect(!sent, "K-TXN-41", "offsets of an unknown member are rejected");
    if (!caller_.ended("Producer::send_offsets_to_transaction", sent)) abort();
  }

  void end() {
    if (!is_transactional_ || !begin()) return;
    if (caller_.one_in(3)) return abort();
    auto done = producer_.commit_transaction();
    if (done.is(kafka::ErrorCode::request_timed_out)) done = producer_.commit_transaction();
    if (!caller_.ended("Producer::commit_transaction", done)) return abort();
    const auto is_acknowledged = [](const auto& each) {
      return each.is_done() && each.wait().ok();
    };
    caller_.expect(std::ranges::all_of(sends_, is_acknowledged), "K-TXN-5",
                   "a transaction commits only if all its sends have succeeded");
    is_open_ = false;
    sends_.clear();
  }

  void abort() {
    is_usable_ = caller_.ended("Producer::abort_transaction", producer_.abort_transaction());
    if (!is_usable_) return;
    expect_all_done("abort_transaction() completes every send");
    is_open_ = false;
    sends_.clear();
  }

  void misuse() {
    const bool is_rejected =
        is_open_ ? !producer_.begin_transaction()
                 : !producer_.commit_transaction() && !producer_.abort_transaction() &&
                       !producer_.send_offsets_to_transaction({}, {caller_.node.name()});
    caller_.expect(is_rejected && !producer_.init_transactions(), "K-TXN-1",
                   "transaction calls in the wrong state are rejected");
  }

  Caller& caller_;
  bool is_transactional_;
  bool is_usable_ = true;
  bool is_open_ = false;
  std::vector<kafka::SendHandle> sends_;  // of this transaction, or since the last flush
  kafka::Producer producer_;
};

}  // namespace

void call_producer(Caller& caller) {
  while (caller.next()) ProducerCalls(caller).run();
}

}  // namespace logquake::scenario::operations
