// A message that is confirmed is in every queue that it was routed to, until something that was asked
// for takes it out.
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "harness/scenario/grants.h"
#include "scenarios/queue/checkers/checkers.h"
#include "scenarios/queue/excuses.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

class ConfirmedMessagesSurvive : public Checker {
 public:
  explicit ConfirmedMessagesSurvive(queue::Definitions definitions)
      : definitions_(std::move(definitions)) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    if (const auto* moved = moves_.new_move(event)) {
      move(*moved, event.id, findings);
    } else if (const auto* published = event.as<queue::MessagePublished>()) {
      auto& message = messages_[published->serial];
      message = {published->body, published->is_persistent, event.id};
      const auto exchange = definitions_.exchanges.find(published->exchange);
      // Headers are not among the facts.
      if (exchange == definitions_.exchanges.end() || !reads_headers())
        message.due = definitions_.route({published->exchange, published->routing_key});
      message.has_route = !message.due.empty() || reads_headers();
    } else if (const auto* missed = event.as<queue::QueueMissed>()) {
      messages_[missed->serial].due.erase(missed->queue);
      messages_[missed->serial].missed = missed->queue;
    } else if (const auto* answered = event.as<queue::PublishAnswered>()) {
      judge(*answered, event.id, findings);
    } else if (const auto* recovered = event.as<queue::QueueRecovered>()) {
      judge(*recovered, event, findings);
    } else if (const auto* dark = event.as<sim::NodeLostPower>()) {
      for (const auto& [name, queue] : definitions_.queues) {
        if (queue.home == dark->node) unsynced_.insert(name);
      }
    }
  }

  void at_end(const Ending& /*ending*/, Findings& findings) override {
    findings.promise(
        "S-INV-30",
        Phrase("{} confirmed messages stayed in their queues until they were consumed or removed",
               confirmed_));
  }

 private:
  struct Published {
    std::string body{};
    bool is_persistent = true;
    sim::EventId fact{};
    std::set<std::string> due{};  // queues that have yet to get their copy
    std::set<std::string> copies{};
    bool has_route = true;
    std::string missed{};
    bool is_returned = false;
    bool is_confirmed = false;
  };

  bool reads_headers() const {
    return std::ranges::any_of(definitions_.bindings, [this](const queue::Binding& each) {
      return definitions_.exchanges.at(each.exchange).type == queue::ExchangeType::headers;
    });
  }

  void move(const queue::MessageMoved& moved, sim::EventId fact, Findings& findings) {
    if (is_removal(moved.move)) held_[moved.queue].erase(moved.serial);
    const bool is_dropped = moved.move == "expired" || moved.move == "maxlen" ||
                            moved.move == "delivery_limit" || moved.move == "rejected";
    if (is_dropped && !definitions_.queues.at(moved.queue).spec.dead_letter_exchange)
      findings.breach({"S-INV-30",
                       Harm::loss,
                       Phrase("{} drops a message ({}), and has no dead-letter exchange",
                              moved.queue, moved.move),
                       {report::queue_scope(moved.queue)},
                       1,
                       {fact}},
                      {&excuses::no_dead_letter_exchange});
    const auto message = messages_.find(moved.serial);
    if (moved.move != "enqueued" || message == messages_.end()) return;
    held_[moved.queue].insert(moved.serial);
    message->second.due.erase(moved.queue);
    if (!message->second.copies.insert(moved.queue).second)
      findings.violation("S-INV-33", Phrase("{} gets a second copy of one publish of {}",
                                            moved.queue, moved.body));
  }

  void judge(const queue::PublishAnswered& answered, sim::EventId fact, Findings& findings) {
    auto& message = messages_[answered.serial];
    message.is_returned = message.is_returned || answered.answer == "return";
    if (answered.answer != "ack" || message.is_returned) return;
    ++confirmed_;
    message.is_confirmed = true;
    if (!message.due.empty()) {
      findings.violation(
          message.copies.empty() ? "S-INV-30" : "S-INV-33",
          Phrase("{} was confirmed, but is not in {}", message.body, *message.due.begin()),
          {message.fact});
    } else if (!message.missed.empty()) {
      findings.breach(
          {"S-INV-30",
           Harm::loss,
           Phrase("a message is confirmed and lost: the node of {} is down", message.missed),
           {report::queue_scope(message.missed)},
           1,
           {message.fact, fact}},
          {&excuses::queue_is_down});
    } else if (!message.has_route) {
      findings.breach({"S-INV-30",
                       Harm::loss,
                       Phrase("a message is confirmed and discarded: no queue is bound for it"),
                       {},
                       1,
                       {message.fact, fact}},
                      {&excuses::unroutable});
    }
  }

  void judge(const queue::QueueRecovered& recovered, const sim::TraceEvent& event,
             Findings& findings) {
    const std::set<std::int64_t> there(recovered.serials.begin(), recovered.serials.end());
    // What an earlier loss of power has spared is on the disk, but may have been unsynced since.
    const bool lost_power = unsynced_.erase(recovered.queue) > 0;
    for (const auto serial : std::exchange(held_[recovered.queue], there)) {
      const auto found = messages_.find(serial);
      if (there.contains(serial) || found == messages_.end()) continue;
      const auto& message = found->second;
      if (!message.is_persistent || !definitions_.queues.at(recovered.queue).spec.is_durable) {
        findings.breach({"S-INV-30",
                         Harm::loss,
                         Phrase("{} loses a message when its node goes down: the message or the "
                                "queue is transient",
                                recovered.queue),
                         {report::queue_scope(recovered.queue)},
                         1,
                         {message.fact, event.id}},
                        {&excuses::transient_message});
      } else if (!lost_power) {
        findings.violation("S-INV-30",
                           Phrase("{} was in {}, and is missing after a process crash",
                                  message.body, recovered.queue),
                           {message.fact});
      } else if (message.is_confirmed) {
        findings.breach(
            {"S-INV-30",
             Harm::loss,
             Phrase("{} loses a confirmed message in a power loss: a classic queue does not fsync",
                    recovered.queue),
             {report::queue_scope(recovered.queue)},
             1,
             {message.fact, event.id}},
            {&excuses::unsynced_queue});
      }
    }
  }

  queue::Definitions definitions_;
  MoveFilter moves_;
  std::map<std::int64_t, Published> messages_;
  std::map<std::string, std::set<std::int64_t>> held_;
  std::set<std::string> unsynced_;  // queues whose node has lost its power
  std::int64_t confirmed_ = 0;
};

}  // namespace

CheckerFactory confirmed_messages_survive(queue::Definitions definitions) {
  return factory_of<ConfirmedMessagesSurvive>("confirmed-messages-survive", std::move(definitions));
}

}  // namespace logquake::scenario
