#include "models/services/listener_container.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "models/client/consumer.h"
#include "models/services/facts.h"
#include "models/services/listener_transactions.h"
#include "models/services/work.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::services {
namespace {

class Container {
 public:
  Container(ServiceInstance& instance, const Listener& listener, kafka::Consumer consumer,
            const std::string& client_id)
      : instance_(instance),
        node_(instance.node),
        listener_(listener),
        group_(listener.group_on(node_.name())),
        consumer_(std::move(consumer)),
        client_id_(client_id),
        rewinds_(instance.surroundings.rewound[client_id]),
        last_commit_(node_.now()) {
    if (instance.service.is_transactional()) transactions_.emplace(instance, client_id);
  }

  [[noreturn]] void run() {
    (void)consumer_.subscribe(
        listener_.topics,
        {.on_assigned = [this](const auto& added) { commit_first_positions(added); },
         .on_revoked = [this](const auto&) { commit(); },
         .on_lost = [this](const auto&) { done_.clear(); }});
    for (;;) {
      if (rewinds_ < instance_.surroundings.rewinds[instance_.service.name]) rewind();
      const auto records = consumer_.poll(5s);
      if (records.is(kafka::ErrorCode::fenced_instance_id)) stop_for(records.error());
      if (!records) node_.exit(to_string(records.error()));
      if (instance_.mistakes.commits_first && !records->empty()) (void)consumer_.commit_sync();
      for (auto next = records->begin(); next != records->end(); ++next) {
        if (handle(*next)) continue;
        commit();
        go_back({next, records->end()});
        node_.sleep_for(listener_.back_off);
        break;
      }
      if (is_commit_due()) commit();
    }
  }

 private:
  /// The container stops for good, and the application keeps running.
  [[noreturn]] void stop_for(const kafka::Error& error) {
    node_.record(ListenerStopped{instance_.service.name, group_, std::string(name_of(error.code))});
    consumer_.close();
    for (;;) node_.sleep_for(1h);
  }

  bool is_commit_due() const {
    const auto mode = listener_.ack_mode;
    const bool is_time = node_.now() - last_commit_ >= listener_.ack_time;
    const bool is_count = uncommitted_ >= listener_.ack_count;
    if (mode == AckMode::count_time) return is_time || is_count;
    return mode == AckMode::time ? is_time : mode != AckMode::count || is_count;
  }

  // So that a group that begins at the end does not begin at a later end after a crash.
  void commit_first_positions(const std::vector<kafka::TopicPartition>& added) {
    const auto reset = listener_.consumer.find("auto.offset.reset");
    if (added.empty() || (reset != listener_.consumer.end() && reset->second != "latest")) return;
    const auto committed = consumer_.committed(added);
    const auto ends = consumer_.end_offsets(added);
    if (!committed || !ends) return;
    for (const auto& [partition, end] : *ends) {
      if (committed->contains(partition)) continue;
      if (const auto position = consumer_.position(partition)) done_[partition] = {*position};
    }
    commit();
  }

  void commit() {
    if (done_.empty()) return;
    const auto committed = consumer_.commit_sync(done_);
    if (!committed && (is_retriable(committed.error().code) ||
                       committed.is(kafka::ErrorCode::rebalance_in_progress))) {
      const auto assigned = consumer_.assignment();
      std::erase_if(done_,
                    [&assigned](const auto& each) { return !contains(assigned, each.first); });
      return;
    }
    done_.clear();
    uncommitted_ = 0;
    last_commit_ = node_.now();
  }

  void note_done(const kafka::ConsumerRecord& record) {
    if (instance_.mistakes.commits_first) return;
    done_[record.partition] = {record.offset + 1};  // S-LSN-10: no leader epoch
    ++uncommitted_;
  }

  void go_back(std::span<const kafka::ConsumerRecord> unhandled) {
    std::set<kafka::TopicPartition> sought;
    for (const auto& record : unhandled) {
      if (sought.insert(record.partition).second)
        (void)consumer_.seek(record.partition, record.offset);
    }
  }

  /// Whether the container is through with it.
  bool handle(const kafka::ConsumerRecord& record) {
    if (instance_.mistakes.calls_no_handler) {
      note_done(record);
      return true;
    }
    node_.set_cause(record.delivered);
    const auto text = [](const std::optional<Bytes>& bytes) {
      return bytes ? std::string(text_of(*bytes)) : "";
    };
    Work work(instance_, format("{} at {}", record.partition, record.offset),
              fields_in(text(record.record.value)));
    work.record = {record.partition, record.offset.value()};
    work.circumstances.insert({{"key", text(record.record.key)},
                               {"value", text(record.record.value)},
                               {"partition", std::to_string(record.partition.partition)},
                               {"offset", std::to_string(record.offset.value())}});
    const auto mode = transactions_ ? AckMode::record : listener_.ack_mode;
    const bool is_manual = mode == AckMode::manual || mode == AckMode::manual_immediate;
    work.on_acknowledge = [&] {
      if (is_manual) note_done(record);
      if (mode == AckMode::manual_immediate) commit();
    };
    if (transactions_) work.transaction = &transactions_->begin();
    const auto done = work.perform(listener_.handler);
    RecordHandled handled{instance_.service.name, group_, record.partition, record.offset.value(),
                          "done"};
    handled.was_ignored = work.was_ignored;
    handled.has_queried = work.has_queried;
    handled.repeated_after = note_attempt(record, work, done);
    if (!done) {
      if (transactions_) transactions_->abort();
      if (!gives_up(record, done.error()) || !recover(record, done.error())) return false;
      handled.outcome = listener_.has_dead_letters ? "dead-lettered" : "skipped";
      handled.why = done.error().message;
    }
    if (transactions_) handled.producer = client_id_ + "-producer";
    node_.record(handled);
    if (transactions_) return transactions_->commit(consumer_, record);
    if (!is_manual || !done) note_done(record);
    if (mode == AckMode::record || !done) commit();
    return true;
  }

  /// Returns the failure after which an attempt for this record has repeated a lasting step, if any has.
  std::string note_attempt(const kafka::ConsumerRecord& record, const Work& work,
                           const Status& done) {
    auto& earlier = attempted_[record.partition];
    if (earlier.offset != record.offset) earlier = {record.offset};
    for (const auto step : work.lasting_steps) {
      if (!earlier.lasting_steps.insert(step).second) earlier.repeated_after = earlier.failure;
    }
    if (done) return std::exchange(earlier, {}).repeated_after;
    earlier.failure = done.error().message;
    return earlier.repeated_after;
  }

  bool gives_up(const kafka::ConsumerRecord& record, const Error& error) {
    auto& [offset, attempts] = failures_[record.partition];
    if (std::exchange(offset, record.offset) != record.offset) attempts = 0;
    if (++attempts != listener_.attempts && error.code != ErrorCode::corrupt) return false;
    attempts = 0;
    return true;
  }

  /// Sends the dead letter, if any. On success a transactional listener is in a new transaction.
  bool recover(const kafka::ConsumerRecord& record, const Error& error) {
    auto* transaction = transactions_ ? &transactions_->begin() : nullptr;
    if (!listener_.has_dead_letters) return true;
    auto headers = record.record.headers;
    headers.push_back({"kafka_dlt-exception-message", to_bytes(error.message)});
    const auto topic = record.partition.topic + ".DLT";
    // A partition that is not there is left to the producer.
    const auto count = (transactions_ ? *transaction : *instance_.producer).partitions_for(topic);
    const bool has_partition = count && record.partition.partition < *count;
    const auto sent = send_and_wait(
        instance_,
        {topic, has_partition ? std::optional(record.partition.partition) : std::nullopt,
         std::nullopt, record.record.key, record.record.value, std::move(headers)},
        transaction);
    if (!sent && transactions_) transactions_->abort();
    return sent.ok();
  }

  void rewind() {
    const auto assigned = consumer_.assignment();
    const auto beginnings = consumer_.beginning_offsets(assigned);
    if (!beginnings) return;
    done_.clear();
    kafka::Offsets offsets;
    ListenerRewound rewound{instance_.service.name, group_};
    for (const auto& [partition, offset] : *beginnings) {
      offsets[partition] = {offset};
      rewound.partitions.push_back(partition);
    }
    for (const auto& [partition, offset] : *beginnings) (void)consumer_.seek(partition, offset);
    if (!consumer_.commit_sync(offsets)) return;
    node_.record(rewound);
    ++rewinds_;
  }

  ServiceInstance& instance_;
  sim::Node& node_;
  const Listener& listener_;
  std::string group_;
  kafka::Consumer consumer_;
  std::string client_id_;
  std::optional<ListenerTransactions> transactions_;
  std::int64_t& rewinds_;
  struct Attempted {
    kafka::Offset offset{-1};
    std::set<std::size_t> lasting_steps{};
    std::string failure{};
    std::string repeated_after{};
  };
  std::map<kafka::TopicPartition, Attempted> attempted_;  // the record whose handler has failed
  kafka::Offsets done_;                                   // and not committed
  std::int64_t uncommitted_ = 0;
  Instant last_commit_;
  std::map<kafka::TopicPartition, std::pair<kafka::Offset, std::int64_t>>
      failures_;  // with attempts
};

}  // namespace

void run_listener(ServiceInstance& instance, const Listener& listener, const std::string& client_id,
                  std::int64_t index) {
  auto settings = listener.consumer;
  settings.try_emplace("enable.auto.commit", "false");
  settings["group.id"] = listener.group_on(instance.node.name());
  settings["client.id"] = client_id;
  // S-LSN-11: Spring appends only the thread's number, so instances with one id fence each other.
  if (const auto own = settings.find("group.instance.id"); own != settings.end())
    own->second = format("{}-{}", with_instance(own->second, instance.node.name()), index);
  auto consumer = kafka::Consumer::create(instance.node, settings);
  if (!consumer) instance.node.exit(consumer.error().message);
  Container(instance, listener, std::move(*consumer), client_id).run();
}

}  // namespace logquake::services
