// A message is with one consumer at a time, comes first in its turn, is acknowledged only when it was
// processed, and stays away then.
#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "harness/scenario/grants.h"
#include "scenarios/queue/checkers/checkers.h"
#include "scenarios/queue/excuses.h"
#include "scenarios/queue/facts.h"
#include "sim/base/contains.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

class DeliveriesAreOrderly : public Checker {
 public:
  explicit DeliveriesAreOrderly(queue::Definitions definitions)
      : definitions_(std::move(definitions)) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    if (const auto* moved = moves_.new_move(event)) {
      judge(*moved, event.id, findings);
    } else if (const auto* published = event.as<queue::MessagePublished>()) {
      turns_[published->serial] = {published->channel, event.id};
    } else if (const auto* processed = event.as<MessageProcessed>()) {
      auto& queue = queues_[processed->queue];
      queue.copies[processed->serial].is_processed = true;
      if (++queue.processed[processed->body] == 2)
        findings.breach(
            {"S-INV-31",
             Harm::duplicates,
             Phrase("a message of {} is processed twice", processed->queue),
             {report::queue_scope(processed->queue)},
             1,
             {event.id}},
            {queue.received[processed->body] > 1 ? &excuses::requeued_message : nullptr});
    } else if (const auto* received = event.as<queue::MessageReceived>()) {
      ++queues_[received->queue].received[received->body];
    } else if (const auto* written = event.as<queue::SettlesWritten>()) {
      auto& queue = queues_[written->queue];
      queue.written.merge(queue.unwritten);
    } else if (const auto* recovered = event.as<queue::QueueRecovered>()) {
      judge(*recovered, event.id, findings);
    } else if (const auto* dark = event.as<sim::NodeLostPower>()) {
      for (const auto& [name, declared] : definitions_.queues) {
        if (declared.home == dark->node) queues_[name].written.clear();
      }
    }
  }

  void at_end(const Ending& ending, Findings& findings) override {
    for (const auto& [name, queue] : queues_) {
      for (const auto& [serial, copy] : queue.copies) {
        if (copy.is_automatic && !copy.is_processed && ending.pending.empty())
          findings.breach(
              {"S-INV-32",
               Harm::loss,
               Phrase("a message of {} was acknowledged automatically, and never processed", name),
               {report::queue_scope(name)},
               1,
               {copy.fact}},
              {&excuses::automatic_ack});
      }
    }
    findings.promise("S-INV-31",
                     Phrase("{} deliveries went to one consumer each, in order", deliveries_));
  }

 private:
  struct Copy {
    enum class State : std::uint8_t { ready, out, gone } state = State::ready;
    bool is_processed = false;
    bool is_automatic = false;
    sim::EventId fact{};
  };
  struct Contents {
    std::map<std::int64_t, Copy> copies;
    std::deque<std::int64_t> fresh;  // never delivered, as they came
    std::map<std::int64_t, sim::EventId> last_of_channel;
    std::map<std::string, int> processed;  // by body
    std::map<std::string, int> received;   // likewise
    std::set<std::int64_t> unwritten;      // settled
    std::set<std::int64_t> written;
  };

  void judge(const queue::MessageMoved& moved, sim::EventId fact, Findings& findings) {
    auto& queue = queues_[moved.queue];
    auto& copy = queue.copies[moved.serial];
    if (moved.move == "enqueued") {
      queue.fresh.push_back(moved.serial);
      const auto turn = turns_.find(moved.serial);
      if (turn != turns_.end() && std::exchange(queue.last_of_channel[turn->second.first],
                                                turn->second.second) > turn->second.second)
        findings.violation("S-INV-34",
                           Phrase("{} is enqueued in {} after a later message of its channel",
                                  moved.body, moved.queue));
    } else if (moved.move == "delivered") {
      deliver(moved, queue, copy, findings);
    } else if (moved.move == "acknowledged" && !copy.is_processed) {
      findings.violation(
          "S-INV-32",
          Phrase("{} is removed from {} as acknowledged, but no consumer has processed it",
                 moved.body, moved.queue),
          {copy.fact});
    }
    if (moved.move != "enqueued") std::erase(queue.fresh, moved.serial);
    if (is_removal(moved.move)) queue.unwritten.insert(moved.serial);
    copy.is_automatic = moved.move == "auto-acknowledged";
    copy.state = is_removal(moved.move)      ? Copy::State::gone
                 : moved.move == "delivered" ? Copy::State::out
                                             : Copy::State::ready;
    copy.fact = fact;
  }

  void deliver(const queue::MessageMoved& moved, const Contents& queue, const Copy& copy,
               Findings& findings) {
    ++deliveries_;
    const bool has_priorities = definitions_.queues.at(moved.queue).spec.max_priority > 0;
    if (copy.state == Copy::State::out) {
      findings.violation("S-INV-31",
                         Phrase("{} of {} is delivered to {} while another consumer holds it",
                                moved.body, moved.queue, moved.consumer),
                         {copy.fact});
    } else if (copy.state == Copy::State::gone) {
      findings.violation(
          "S-INV-35",
          Phrase("{} is delivered after it was removed from {}", moved.body, moved.queue),
          {copy.fact});
    } else if (!has_priorities && contains(queue.fresh, moved.serial) &&
               queue.fresh.front() != moved.serial) {
      findings.violation(
          "S-INV-34",
          Phrase("{} of {} is delivered before an earlier message", moved.body, moved.queue),
          {queue.copies.at(queue.fresh.front()).fact});
    }
  }

  void judge(const queue::QueueRecovered& recovered, sim::EventId fact, Findings& findings) {
    auto& queue = queues_[recovered.queue];
    queue.fresh.clear();
    queue.unwritten.clear();
    for (const auto serial : recovered.serials) {
      auto& copy = queue.copies[serial];
      if (queue.written.contains(serial)) {
        findings.violation(
            "S-INV-35",
            Phrase("a message that was removed from {} long before a crash reappears after it",
                   recovered.queue),
            {copy.fact});
      } else if (copy.state == Copy::State::gone) {
        findings.breach({"S-INV-35",
                         Harm::duplicates,
                         Phrase("a message that was settled just before a crash is back in {}",
                                recovered.queue),
                         {report::queue_scope(recovered.queue)},
                         1,
                         {copy.fact, fact}},
                        {&excuses::unwritten_ack});
      }
      copy.state = Copy::State::ready;
    }
  }

  queue::Definitions definitions_;
  MoveFilter moves_;
  std::map<std::string, Contents> queues_;
  std::map<std::int64_t, std::pair<std::int64_t, sim::EventId>>
      turns_;  // channel and publish, by serial
  std::int64_t deliveries_ = 0;
};

}  // namespace

CheckerFactory deliveries_are_orderly(queue::Definitions definitions) {
  return factory_of<DeliveriesAreOrderly>("deliveries-are-orderly", std::move(definitions));
}

}  // namespace logquake::scenario
