#include "scenarios/queue/workloads/queue_clients.h"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <utility>

#include "scenarios/queue/facts.h"
#include "sim/base/format.h"
#include "sim/simulation.h"

namespace logquake::scenario {
namespace {

/// Blocks until one of the client's nodes has let it in.
queue::Channel open_channel(sim::Node& node, const QueueClient& client, Progress& progress,
                            const std::function<Status(queue::Channel&)>& prepare) {
  for (auto turn = node.random().below(client.nodes.size());; ++turn) {
    auto channel =
        queue::Channel::open(node, {client.nodes[turn % client.nodes.size()], client.heartbeat});
    const auto prepared = channel ? prepare(*channel) : channel.error();
    if (prepared) return std::move(*channel);
    progress.trouble = prepared.error().message;
    node.sleep_for(1s);
  }
}

class Publisher {
 public:
  Publisher(sim::Node& node, const PublishWorkload& load, Progress& progress)
      : node_(node), load_(load), progress_(progress) {}

  void run() {
    rest(node_, progress_, load_.rhythm.after);
    for (std::int64_t round = 1; load_.rhythm.goes_on(round, progress_); ++round) {
      auto message = load_.message;
      message.routing_key = for_round(message.routing_key, round);
      message.body = format("m{}.{}", node_.name().substr(node_.name().rfind('-') + 1), round);
      if (!channel_) connect();
      node_.set_cause({});
      if (load_.has_confirms) first_sent_[message.body] = now();
      publish(std::move(message));
      listen_for(load_.rhythm.every);
    }
    while (!unconfirmed_.empty()) listen_for(100ms);
  }

 private:
  Instant now() const { return node_.simulation().now(); }

  void measure(std::int64_t number, bool is_confirmed) {
    const auto message = unconfirmed_.find(number);
    if (message == unconfirmed_.end()) return;
    const auto sent = first_sent_.extract(message->second.body).mapped();
    if (is_confirmed) return progress_.writes.succeeded(sent, now());
    progress_.writes.failed(sent, now());
  }

  // What was not confirmed may or may not be there: it is sent again (S-QUE-28).
  void connect() {
    const auto began = now();
    channel_.emplace(open_channel(node_, load_.client, progress_, [this](queue::Channel& channel) {
      return load_.has_confirms ? channel.confirm_select() : Status();
    }));
    if (load_.has_confirms) progress_.writes.waited(began, now());
    for (auto& [number, message] : std::exchange(unconfirmed_, {})) publish(std::move(message));
  }

  void publish(queue::Message message) {
    const auto number = channel_->publish(message, load_.is_mandatory);
    if (load_.has_confirms) {
      unconfirmed_[*number] = std::move(message);
    } else {
      ++progress_.done_so_far;
    }
  }

  void listen_for(Duration duration) {
    for (const auto until = node_.now() + duration; node_.now() < until;) {
      if (progress_.is_stopped && unconfirmed_.empty()) return;
      const auto frame = channel_->next(std::min<Duration>(until - node_.now(), 1s));
      if (frame.is(ErrorCode::timed_out)) continue;
      if (!frame) {
        connect();
      } else if (frame->method != queue::Method::returned) {
        measure(frame->number, frame->method == queue::Method::ack);
        unconfirmed_.erase(frame->number);
        if (frame->method == queue::Method::ack) ++progress_.done_so_far;
        if (frame->method == queue::Method::nack) progress_.trouble = "basic.nack";
      }
    }
  }

  sim::Node& node_;
  const PublishWorkload& load_;
  Progress& progress_;
  std::optional<queue::Channel> channel_;
  std::map<std::int64_t, queue::Message> unconfirmed_;
  std::map<std::string, Instant> first_sent_;  // of those, by body
};

}  // namespace

void publish(sim::Node& node, const PublishWorkload& load, Progress& progress) {
  Publisher(node, load, progress).run();
}

void receive(sim::Node& node, const ReceiveWorkload& load, Progress& progress) {
  if (progress.done_so_far == 0) rest(node, progress, load.after);
  for (;; node.sleep_for(1s)) {
    auto channel = open_channel(node, load.client, progress, [&load](queue::Channel& opened) {
      return opened.consume(load.queue, load.consumer);
    });
    for (auto frame = channel.next(sim::forever); frame && frame->method == queue::Method::deliver;
         frame = channel.next(sim::forever)) {
      node.sleep_for(load.processing);
      if (node.random().chance(load.rejects)) {
        (void)channel.nack(frame->number, load.requeues);
        continue;
      }
      node.record(
          MessageProcessed{node.name(), load.queue, frame->message->serial, frame->message->body});
      ++progress.done_so_far;
      if (!load.consumer.is_auto_ack) (void)channel.ack(frame->number);
    }
  }
}

}  // namespace logquake::scenario
