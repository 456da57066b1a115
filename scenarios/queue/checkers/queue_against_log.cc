// The same load on a queue and on a topic: the queue's consumers share its messages, and each group
// gets all records. Its summary is the comparison.
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/client/facts.h"
#include "scenarios/queue/checkers/checkers.h"
#include "scenarios/queue/facts.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

class QueueAgainstLog : public Checker {
 public:
  QueueAgainstLog(std::string queue, std::string topic)
      : queue_(std::move(queue)), topic_(std::move(topic)) {}

  void on_fact(const sim::TraceEvent& event, Findings& /*findings*/) override {
    if (const auto* moved = moves_.new_move(event); moved != nullptr && moved->queue == queue_) {
      if (moved->move == "enqueued") messages_.insert(moved->body);
      left_ += moved->move == "enqueued" ? 1 : is_removal(moved->move) ? -1 : 0;
    } else if (const auto* received = event.as<queue::MessageReceived>()) {
      if (received->queue == queue_) ++of_consumers_[received->client];
    } else if (const auto* acknowledged = event.as<kafka::client::RecordAcknowledged>()) {
      records_ += acknowledged->partition.topic == topic_ ? 1 : 0;
    } else if (const auto* delivered = event.as<kafka::client::RecordDelivered>()) {
      if (delivered->partition.topic == topic_ && !delivered->group.empty())
        ++of_groups_[delivered->group];
    } else if (event.as<sim::FaultStruck>() != nullptr) {
      has_had_faults_ = true;
    }
  }

  void at_end(const Ending& ending, Findings& findings) override {
    if (of_consumers_.empty() || of_groups_.empty())
      return findings.unknown(
          Phrase("no consumer has read {}", of_groups_.empty() ? topic_ : queue_));
    std::int64_t shared = 0;
    std::vector<std::string> consumers;
    std::vector<std::string> groups;
    bool has_each_all = true;
    for (const auto& [name, count] : of_consumers_) {
      shared += count;
      consumers.push_back(format("{} {}", name, count));
    }
    for (const auto& [name, count] : of_groups_) {
      has_each_all = has_each_all && count == records_;
      groups.push_back(format("{} {}", name, count));
    }
    const auto told = Phrase(
        "the queue {} received {} messages, delivered {} in total ({}) and still holds {}; the "
        "topic {} received {} records, and each group read them independently ({})",
        queue_, messages_.size(), shared, joined(consumers), left_, topic_, records_,
        joined(groups));
    if (has_had_faults_ ||
        (shared == std::ssize(messages_) && has_each_all && ending.pending.empty()))
      return findings.promise("S-INV-36", told);
    findings.violation("S-INV-36", told);
  }

 private:
  std::string queue_;
  std::string topic_;
  MoveFilter moves_;
  std::set<std::string> messages_;
  std::int64_t left_ = 0;
  std::int64_t records_ = 0;
  std::map<std::string, std::int64_t> of_consumers_;
  std::map<std::string, std::int64_t> of_groups_;
  bool has_had_faults_ = false;
};

}  // namespace

CheckerFactory queue_against_log(std::string queue, std::string topic) {
  return factory_of<QueueAgainstLog>("queue-against-log", std::move(queue), std::move(topic));
}

}  // namespace logquake::scenario
