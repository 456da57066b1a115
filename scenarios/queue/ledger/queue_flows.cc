#include "scenarios/queue/ledger/queue_flows.h"

#include <algorithm>

#include "scenarios/queue/excuses.h"
#include "scenarios/queue/facts.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::ledger {

void QueueFlows::on_fact(const sim::TraceEvent& event) {
  faults_.on_fact(event);
  if (const auto* moved = moves_.new_move(event)) {
    move(*moved, event);
  } else if (const auto* published = event.as<queue::MessagePublished>()) {
    publish(*published, event);
  } else if (const auto* answered = event.as<queue::PublishAnswered>()) {
    auto& message = messages_[answered->body];
    message.is_returned = message.is_returned || answered->answer == "return";
    message.is_confirmed = message.is_confirmed || answered->answer == "ack";
  } else if (const auto* missed = event.as<queue::QueueMissed>()) {
    auto& copy = queues_[missed->queue][missed->body];
    copy.left_by = "missed";
    copy.left = event.id;
  } else if (const auto* received = event.as<queue::MessageReceived>()) {
    queues_[received->queue][received->body].deliveries_due += received->is_redelivered ? 1 : 0;
  } else if (const auto* processed = event.as<MessageProcessed>()) {
    auto& copy = queues_[processed->queue][processed->body];
    copy.processed_serials.insert(processed->serial);
    const bool is_first = ++copy.processed == 1;
    if (const auto began = messages_[processed->body].first_published; began && is_first) {
      meters_.try_emplace(processed->queue, report::TimingMeter::Of::flow)
          .first->second.succeeded(*began, event.at);
    }
  } else if (const auto* closed = event.as<queue::ChannelClosed>()) {
    closes_[event.at] = {Column::duplicated, causes::at_least_once_acks,
                         Phrase("{} closed the channel of {} while it held them: {}",
                                event.node_name, closed->client, closed->why),
                         event.id};
  } else if (const auto* recovered = event.as<queue::QueueRecovered>()) {
    recover(*recovered, event);
  } else if (const auto* settles = event.as<queue::SettlesWritten>()) {
    auto& store = stores_[settles->queue];
    store.written.merge(store.settled);
  } else if (const auto* dark = event.as<sim::NodeLostPower>()) {
    note_disk_fault(dark->node, DiskFault::power_loss);
  } else if (const auto* wiped = event.as<sim::NodeLostDisk>()) {
    note_disk_fault(wiped->node, DiskFault::damage);
  } else if (event.as<sim::FaultStruck>() != nullptr) {
    damage_.on_fact(event);
  }
}

void QueueFlows::publish(const queue::MessagePublished& published, const sim::TraceEvent& event) {
  auto& message =
      messages_.try_emplace(published.body, Message{published.exchange, event.id}).first->second;
  ++message.publishes;
  message.publisher = event.node_name;
  message.is_persistent = published.is_persistent;
  if (!message.first_published) message.first_published = event.at;
  const auto number =
      parse_number<std::size_t>(event.node_name.substr(event.node_name.rfind('-') + 1));
  if (!number || *number > plan_.publishers.size()) return;
  const auto& publisher = plan_.publishers[*number - 1];
  auto sent = publisher.message;  // the trace event lacks its headers
  sent.routing_key = published.routing_key;
  message.due = plan_.cluster.definitions.route(sent);
  message.has_confirms = publisher.has_confirms;
  message.is_mandatory = publisher.is_mandatory;
  message.is_confirmed |= !publisher.has_confirms;
}

void QueueFlows::note_disk_fault(const std::string& node, DiskFault fault) {
  for (const auto& [name, queue] : plan_.cluster.definitions.queues) {
    if (queue.home == node) stores_[name].fault = std::max(stores_[name].fault, fault);
  }
}

void QueueFlows::move(const queue::MessageMoved& moved, const sim::TraceEvent& event) {
  auto& copy = queues_[moved.queue][moved.body];
  auto& message = messages_[moved.body];
  if (moved.move == "requeued" && !copy.requeued) copy.requeued = event.at;
  if (moved.move == "enqueued") {
    copy.held.insert(moved.serial);
    ++copy.deliveries_due;
    bodies_[moved.serial] = moved.body;
    message.last_enqueued = event.id;
    if (!message.has_confirms && message.due.contains(moved.queue)) {
      const auto& home = plan_.cluster.definitions.queues.at(moved.queue).home;
      arrivals_[{message.publisher, home}].try_emplace(message.first_published.value_or(event.at),
                                                       event.at);
    }
  } else if (is_removal(moved.move) || moved.move == "refused") {
    if (is_removal(moved.move) && copy.held.erase(moved.serial) > 0)
      stores_[moved.queue].settled.insert(moved.serial);
    copy.left_by = moved.move;
    copy.left = event.id;
  }
}

void QueueFlows::recover(const queue::QueueRecovered& recovered, const sim::TraceEvent& event) {
  auto store = std::exchange(stores_[recovered.queue], {});
  if (store.fault == DiskFault::none && damage_.has_lied(event.node_name))
    store.fault = DiskFault::damage;
  auto& copies = queues_[recovered.queue];
  for (auto& [body, copy] : copies) {
    if (std::exchange(copy.held, {}).empty()) continue;
    copy.left_by = "recovered";
    copy.left = event.id;
    copy.taken_by = store.fault;
  }
  for (const auto serial : recovered.serials) {
    const auto body = bodies_.find(serial);
    if (body == bodies_.end()) continue;
    copies[body->second].held.insert(serial);
    copies[body->second].was_revived |=
        store.fault == DiskFault::none && store.written.contains(serial);
  }
}

std::vector<report::Flow> QueueFlows::flows(bool has_settled) const {
  std::vector<report::Flow> flows;
  for (const auto& [queue, copies] : queues_) {
    report::Flow flow{report::PipelineStage::queue,
                      Phrase("queue {}", queue),
                      Phrase("its consumers"),
                      "confirmed message",
                      {report::queue_scope(queue)}};
    for (const auto& [body, copy] : copies) {
      const auto message = messages_.find(body);
      // With a nack the publisher has been told that this queue refused it.
      if (message == messages_.end() || !message->second.is_confirmed) continue;
      ++flow.total;
      count(flow, outcome_of(queue, message->second, copy, has_settled));
    }
    for (auto& cause : flow.causes) cause.link = "consumer of " + queue;
    if (flow.total > 0) flows.push_back(std::move(flow));
  }
  std::map<std::string, report::Flow> exchanges;
  for (const auto& [body, message] : messages_) {
    if (!message.is_confirmed || message.is_returned) continue;
    const auto name =
        message.exchange.empty() ? "the default exchange" : "exchange " + message.exchange;
    auto& flow = exchanges
                     .try_emplace(name, report::Flow{report::PipelineStage::route, name, "queues",
                                                     "confirmed message"})
                     .first->second;
    ++flow.total;
    count(flow, route_of(body, message, has_settled));
  }
  for (auto& [name, flow] : exchanges) flows.push_back(std::move(flow));
  return flows;
}

std::vector<report::Timing> QueueFlows::timings(const std::vector<report::Flow>& last_flows,
                                                Instant now) const {
  auto meters = meters_;
  std::vector<report::Timing> all;
  for (const auto& [queue, copies] : queues_) {
    auto& meter = meters.try_emplace(queue, report::TimingMeter::Of::flow).first->second;
    const bool is_behind = has_pending(last_flows, "queue " + queue, "its consumers");
    for (const auto& [body, copy] : copies) {
      if (is_behind && copy.processed == 0 && !copy.held.empty())
        meter.waited(messages_.at(body).first_published.value_or(now), now);
    }
    all.push_back(meter.timing(Phrase("queue {}", queue), Phrase("its consumers")));
  }
  return all;
}

Outcome QueueFlows::route_of(const std::string& body, const Message& message,
                             bool has_settled) const {
  if (message.due.empty() && !message.is_mandatory)
    return {Column::lost, causes::not_mandatory, Phrase("no queue is bound for them"),
            message.fact};
  const auto has_it = [&](const std::string& queue) {
    return queues_.contains(queue) && queues_.at(queue).contains(body);
  };
  const auto reached = std::ranges::count_if(message.due, has_it);
  if (reached > 0 && reached == std::ssize(message.due)) return {};
  if (!message.has_confirms && !has_settled) return pending(Phrase("they are in flight"));
  const auto is_explained = [&](const std::string& queue) {
    return has_it(queue) || has_met_fault(message, queue);
  };
  // Without a bound queue it is the return that was lost.
  const bool was_in_fault = message.due.empty() ? has_met_fault(message, "")
                                                : std::ranges::all_of(message.due, is_explained);
  return {Column::lost, !message.has_confirms && was_in_fault ? causes::no_confirms : causes::none,
          reached == 0 ? Phrase("no queue received them")
                       : Phrase("a bound queue did not receive them"),
          message.fact};
}

// Nothing shows where an unconfirmed message vanished. But its path keeps the order, and worked for
// the publisher's messages before and after it, so the fault must lie between those two.
bool QueueFlows::has_met_fault(const Message& message, const std::string& queue) const {
  Instant from{};
  auto to = Instant::max();
  const auto& queues = plan_.cluster.definitions.queues;
  const auto path = queues.contains(queue)
                        ? arrivals_.find({message.publisher, queues.at(queue).home})
                        : arrivals_.end();
  if (path != arrivals_.end() && message.first_published) {
    const auto& arrivals = path->second;
    if (const auto own = arrivals.lower_bound(*message.first_published); own != arrivals.begin())
      from = std::prev(own)->first;
    if (const auto next = arrivals.upper_bound(*message.first_published); next != arrivals.end())
      to = next->second;
  }
  return faults_.overlaps(from, to, [&](std::string_view node) {
    return node == message.publisher || std::ranges::count(plan_.cluster.nodes, node) > 0;
  });
}

Outcome QueueFlows::why_repeated(const Message& message, const Copy& copy) const {
  const auto repeated = [&message](AllowedBy allowed_by, Phrase why) {
    return Outcome{Column::duplicated, std::move(allowed_by), std::move(why), message.fact};
  };
  if (copy.processed > copy.deliveries_due)
    return repeated(causes::none, Phrase("they were delivered twice as new"));
  if (copy.was_revived)
    return repeated(causes::none,
                    Phrase("the queue recovered them although it had written their removal"));
  if (copy.processed_serials.size() == 1) {
    if (copy.requeued && closes_.contains(*copy.requeued)) return closes_.at(*copy.requeued);
    return repeated(
        causes::at_least_once_acks,
        Phrase("they were delivered again, because the queue had no acknowledgement for them"));
  }
  if (message.publishes > 1)
    return repeated(causes::unconfirmed_publish, Phrase("the publisher sent them again"));
  return repeated(causes::enqueued_again, Phrase("they were enqueued again"));
}

Outcome QueueFlows::outcome_of(const std::string& queue, const Message& message, const Copy& copy,
                               bool has_settled) const {
  if (copy.processed == 1) return {};
  if (copy.processed > 1) return why_repeated(message, copy);
  if (!copy.held.empty()) {
    // A queue that nobody consumes is where its flow ends, as a dead letter queue is.
    const bool is_consumed =
        std::ranges::find(plan_.receivers, queue, &ReceiveWorkload::queue) != plan_.receivers.end();
    return is_consumed ? pending(Phrase("they are waiting in the queue")) : Outcome{};
  }
  return has_settled ? why_gone(queue, message, copy) : pending(Phrase("they are in flight"));
}

Outcome QueueFlows::why_gone(const std::string& queue, const Message& message,
                             const Copy& copy) const {
  const auto lost = [&copy](AllowedBy allowed_by, Phrase why) {
    return Outcome{Column::lost, std::move(allowed_by), std::move(why), copy.left};
  };
  const auto& how = copy.left_by;
  if (how == "missed")
    return lost(causes::classic_queue, Phrase("its node was down when they were published"));
  const auto& queues = plan_.cluster.definitions.queues;
  const auto spec = queues.find(queue);
  if (how == "recovered") {
    // A classic queue confirms a persistent message when it is written, but not yet synced.
    const bool is_stored =
        spec != queues.end() && spec->second.spec.is_durable && message.is_persistent;
    if (is_stored && copy.taken_by != DiskFault::power_loss)
      return lost(copy.taken_by == DiskFault::damage ? causes::damaged_queue_disk : causes::none,
                  Phrase("they were missing when the queue recovered"));
    return lost(causes::classic_queue,
                Phrase("they were transient or not yet synced when its node went down"));
  }
  if (how == "auto-acknowledged")
    return lost(causes::auto_ack,
                Phrase("they were acknowledged on delivery, and never processed"));
  if (how == "refused") return lost(causes::overflow, Phrase("the queue was full"));
  // No workload or fault purges a queue.
  if (how == "acknowledged" || how == "purged" || how.empty())
    return lost(causes::none, Phrase("they left the queue unprocessed"));
  if (spec == queues.end() || !spec->second.spec.dead_letter_exchange)
    return lost(causes::dropped_message, Phrase("the queue dropped them ({})", how));
  const auto& name = *spec->second.spec.dead_letter_exchange;
  const auto exchange = name.empty() ? std::string("\"\"") : name;
  if (message.last_enqueued > copy.left)
    return {Column::removed,
            {causes::dead_letter_exchange, "dead_letter_exchange=" + exchange},
            Phrase("they are stored as dead letters"),
            copy.left};
  return lost({causes::dead_letter_exchange, "dead_letter_exchange=" + exchange},
              Phrase("the queue dropped them ({}), and no queue got the dead letters", how));
}

}  // namespace logquake::scenario::ledger
