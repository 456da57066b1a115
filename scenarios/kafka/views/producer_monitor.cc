#include "scenarios/kafka/views/producer_monitor.h"

#include <array>
#include <map>
#include <optional>

#include "models/client/facts.h"
#include "models/client/transaction_facts.h"
#include "scenarios/common/nodes.h"
#include "scenarios/kafka/views/concerns.h"
#include "sim/base/hash.h"
#include "sim/base/index.h"
#include "sim/node.h"

namespace logquake::scenario {
namespace {

namespace client = kafka::client;
using Worse = Metric::Worse;

constexpr Metric accepted{"kafka_producer_record_send_total", "node",
                          "Records that send() has accepted"};
constexpr Metric acknowledged{"logquake_producer_records_acknowledged_total", "node",
                              "Records whose send has succeeded"};
constexpr Metric retried{"kafka_producer_record_retry_total", "node",
                         "Records that were sent again, by error", "retried record"};
constexpr Metric refused{"kafka_producer_record_error_total", "node",
                         "Records whose send has failed, by error", "failed send"};
constexpr Metric waiting{"logquake_producer_records_waiting",
                         "node",
                         "Accepted records without a result",
                         "unacknowledged record",
                         Worse::growing,
                         "{} has {}",
                         10};
constexpr Metric abandoned{"logquake_producer_records_abandoned_total", "node",
                           "Accepted records that had no result when their process ended"};
/// Connect and Streams send such records again, but a plain producer has lost them.
constexpr Metric abandoned_for_good{
    abandoned.name, abandoned.label,
    abandoned.help, "unacknowledged record",
    Worse::higher,  "the process of {} ended with {} that send() had accepted"};
constexpr Metric latency{"logquake_producer_record_latency_milliseconds", "node",
                         "Time from send() to the acknowledgement of the last record"};
constexpr Metric stall{"logquake_producer_write_stall_seconds",
                       "node",
                       "Time for which the writes to one partition have waited or failed",
                       "second",
                       Worse::higher,
                       "the writes of {} to a partition have waited or failed for {}"};
constexpr Metric longest_stall{"logquake_producer_longest_write_stall_seconds", "node",
                               "Longest such time so far"};

/// The writes of one node to one partition.
struct Writes {
  std::int64_t waiting = 0;
  std::optional<Instant> unserved_since{};
  Instant last_failure{};

  /// A producer that sends no more does not know whether the partition has recovered.
  Duration stall(Instant now) const {
    return unserved_since ? (waiting > 0 ? now : last_failure) - *unserved_since : Duration();
  }
};

struct Producers {
  bool is_workload = false;
  std::int64_t accepted = 0;
  std::int64_t acknowledged = 0;
  std::int64_t abandoned = 0;
  std::map<kafka::ErrorCode, std::int64_t> retried{};
  std::map<kafka::ErrorCode, std::int64_t> refused{};
  Duration latency{};
  Duration longest_stall{};
  std::map<kafka::TopicPartition, Writes> partitions{};
  Index<Instant> sent_at{};  // of the records that wait
};

std::uint64_t key_of(const auto& record) {
  return mix64(static_cast<std::uint64_t>(record.session)) +
         static_cast<std::uint64_t>(record.send);
}

Work work_of(const sim::TraceEvent& event, const kafka::TopicPartition& partition) {
  return {event.node_name, partition.topic, partition.partition};
}

class ProducerMonitor final : public Monitor {
 public:
  void on_event(const sim::TraceEvent& event, TroubleLog& log) override {
    if (const auto* sent = event.as<client::RecordSent>()) {
      on_sent(event, *sent);
    } else if (const auto* done = event.as<client::RecordAcknowledged>()) {
      on_acknowledged(event, *done);
      log.succeed(event, work_of(event, done->partition));
    } else if (const auto* failed = event.as<client::RecordFailed>()) {
      on_failed(event, *failed);
      log.fail(event, concern_of(failed->partition), name_of(failed->error),
               work_of(event, failed->partition));
    } else if (const auto* batch = event.as<client::BatchRetried>()) {
      of(event).retried[batch->error] += batch->records;
      log.retry(event, concern_of(batch->partition), name_of(batch->error),
                work_of(event, batch->partition));
    } else if (const auto* transaction = event.as<client::TransactionFailed>()) {
      log.fail(event, {}, name_of(transaction->error), {event.node_name, "transaction", -1});
    } else if (event.as<client::TransactionEnded>() != nullptr) {
      log.succeed(event, {event.node_name, "transaction", -1});
    } else if (const auto node = nodes_.find(machine_lost(event)); node != nodes_.end()) {
      abandon(node->second, event.at);
    }
  }

  std::span<const Metric* const> metrics() const override {
    static constexpr std::array all{&accepted,  &acknowledged, &retried, &refused,      &waiting,
                                    &abandoned, &latency,      &stall,   &longest_stall};
    return all;
  }

  void read(Instant now, Readings& readings) const override {
    for (const auto& [name, node] : nodes_) {
      Duration stalled{};
      for (const auto& [partition, writes] : node.partitions)
        stalled = std::max(stalled, writes.stall(now));
      readings.add(accepted, name, node.accepted);
      readings.add(acknowledged, name, node.acknowledged);
      readings.add(waiting, name, static_cast<std::int64_t>(node.sent_at.size()));
      readings.add(node.is_workload ? abandoned_for_good : abandoned, name, node.abandoned);
      readings.add(latency, name, node.latency / 1ms);
      readings.add(stall, name, stalled / 1s);
      readings.add(longest_stall, name, std::max(node.longest_stall, stalled) / 1s);
      for (const auto& [error, count] : node.retried)
        readings.add(retried, name, count, name_of(error));
      for (const auto& [error, count] : node.refused)
        readings.add(refused, name, count, name_of(error));
    }
  }

 private:
  Producers& of(const sim::TraceEvent& event) {
    if (const auto found = nodes_.find(event.node_name); found != nodes_.end())
      return found->second;
    const bool is_workload = event.machine != nullptr && event.machine->group() == "producer";
    return nodes_.emplace(event.node_name, Producers{is_workload}).first->second;
  }

  void on_sent(const sim::TraceEvent& event, const client::RecordSent& sent) {
    auto& node = of(event);
    ++node.accepted;
    node.sent_at[key_of(sent)] = event.at;
    auto& writes = node.partitions[sent.partition];
    ++writes.waiting;
    if (!writes.unserved_since) writes.unserved_since = event.at;
  }

  void on_acknowledged(const sim::TraceEvent& event, const client::RecordAcknowledged& done) {
    auto& node = of(event);
    ++node.acknowledged;
    const auto* sent = node.sent_at.find(key_of(done));
    if (sent == nullptr) return;
    node.latency = event.at - *sent;
    node.sent_at.erase(key_of(done));
    auto& writes = node.partitions[done.partition];
    node.longest_stall = std::max(node.longest_stall, writes.stall(event.at));
    writes.unserved_since = --writes.waiting > 0 ? std::optional(event.at) : std::nullopt;
  }

  void on_failed(const sim::TraceEvent& event, const client::RecordFailed& failed) {
    auto& node = of(event);
    ++node.refused[failed.error];
    // A record that failed before it had a partition was never accepted.
    if (!node.sent_at.erase(key_of(failed))) return;
    auto& writes = node.partitions[failed.partition];
    --writes.waiting;
    writes.last_failure = event.at;
  }

  static void abandon(Producers& node, Instant now) {
    for (const auto& [partition, writes] : std::exchange(node.partitions, {}))
      node.longest_stall = std::max(node.longest_stall, writes.stall(now));
    node.abandoned += static_cast<std::int64_t>(std::exchange(node.sent_at, {}).size());
  }

  std::map<std::string, Producers, std::less<>> nodes_;
};

}  // namespace

std::unique_ptr<Monitor> producer_monitor() { return std::make_unique<ProducerMonitor>(); }

}  // namespace logquake::scenario
