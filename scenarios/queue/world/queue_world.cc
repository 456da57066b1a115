// The nodes of RabbitMQ in a run, and who publishes and receives.
#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "harness/scenario/grants.h"
#include "models/queue/facts.h"
#include "scenarios/queue/checkers/checkers.h"
#include "scenarios/queue/ledger/queue_flows.h"
#include "scenarios/queue/plan/queue_plan.h"
#include "scenarios/services/excuses.h"
#include "scenarios/services/facts.h"
#include "sim/base/format.h"
#include "sim/injector.h"
#include "sim/schedule/sync.h"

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
      publish(std::move(message));
      listen_for(load_.rhythm.every);
    }
    while (!unconfirmed_.empty()) listen_for(100ms);
  }

 private:
  // What was not confirmed may or may not be there: it is sent again (S-QUE-28).
  void connect() {
    channel_.emplace(open_channel(node_, load_.client, progress_, [this](queue::Channel& channel) {
      return load_.has_confirms ? channel.confirm_select() : Status();
    }));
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
};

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

/// The cluster as its facts tell it.
struct QueueView {
  void on_fact(const sim::TraceEvent& event) {
    if (const auto* moved = moves.new_move(event)) {
      if (moved->move == "enqueued") contents[moved->queue].insert(moved->serial);
      if (moved->move == "enqueued") ++enqueued;
      if (is_removal(moved->move)) contents[moved->queue].erase(moved->serial);
      if (moved->move == "enqueued" || is_removal(moved->move)) last_turnover = event.at;
      last_change = event.at;
    } else if (event.as<MessageProcessed>() != nullptr) {
      last_change = event.at;
    } else if (const auto* recovered = event.as<queue::QueueRecovered>()) {
      contents[recovered->queue] = {recovered->serials.begin(), recovered->serials.end()};
    } else if (const auto* serves = event.as<queue::NodeServes>()) {
      serving.insert(serves->node);
    } else if (const auto* elected = event.as<queue::LeaderElected>()) {
      leader = elected->node;
    } else {
      serving.erase(machine_lost(event));
    }
  }

  MoveFilter moves;
  std::map<std::string, std::set<std::int64_t>> contents;
  std::int64_t enqueued = 0;
  Instant last_change;
  Instant last_turnover;  // a message came or left
  std::set<std::string> serving;
  std::string leader;
};

class QueueWorld : public World {
 public:
  QueueWorld(const QueuePlan& plan, Platform& platform)
      : plan_(plan),
        platform_(platform),
        view_(platform.listening(std::make_shared<QueueView>())),
        flows_(platform.listening(std::make_shared<ledger::QueueFlows>(plan))) {
    auto& simulation = platform.simulation;
    for (const auto& node : plan.cluster.nodes)
      simulation.add_node(node, queue::server(plan.cluster));
    simulation.injector().add_role("queue-leader", [&simulation, view = view_](std::string_view) {
      const auto* node = simulation.find_node(view->leader);
      return node == nullptr ? std::vector<sim::NodeId>() : std::vector{node->id()};
    });
  }

  bool is_ready() const override { return view_->serving.size() == plan_.cluster.nodes.size(); }

  void start_load() override {
    for (const auto& load : plan_.receivers) {
      receivers_.push_back(platform_.add_client(
          "receiver",
          [&load](sim::Node& node, Progress& progress) { receive(node, load, progress); }));
    }
    for (const auto& load : plan_.publishers) {
      publishers_.push_back(platform_.add_client(
          "publisher",
          [&load](sim::Node& node, Progress& progress) { Publisher(node, load, progress).run(); }));
    }
  }
  bool load_done() const override { return are_finished(publishers_); }
  void stop_load() override {
    stop(publishers_);
    stop(receivers_);
  }
  void healed(const std::set<std::string>& /*gone*/) override {
    healed_ = platform_.simulation.now();
  }
  bool has_load() const override { return !plan_.publishers.empty(); }

  std::vector<Pending> pending() const override {
    std::vector<Pending> all;
    if (!is_ready())
      all.push_back({format("{} of {} nodes of RabbitMQ serve", view_->serving.size(),
                            plan_.cluster.nodes.size()),
                     "S-INV-30"});
    if (!load_done()) all.push_back({"a publisher waits for its confirms", "S-INV-30"});
    std::set<std::string> told;
    for (std::size_t at = 0; at < receivers_.size(); ++at) {
      const auto& queue = plan_.receivers[at].queue;
      if (!view_->contents[queue].empty() && told.insert(queue).second)
        all.push_back({line_of(queue), "S-INV-30", receivers_[at]->trouble});
    }
    return all;
  }

  // What was published without a confirm, or is acknowledged automatically, may be on its way.
  bool is_settled() const override {
    Duration quiet = 500ms;
    for (const auto& load : plan_.receivers) quiet = std::max(quiet, 2 * load.processing);
    // A requeue loop never ends, and each second of it costs megabytes of trace.
    const auto loops = [](const ReceiveWorkload& load) { return load.rejects == Ratio{1, 1}; };
    if (!receivers_.empty() && std::ranges::all_of(plan_.receivers, loops) && is_ready() &&
        platform_.simulation.now() - std::max(view_->last_turnover, healed_) > 4 * quiet &&
        !pending().empty() && platform_.simulation.now() - view_->last_change <= quiet)
      return true;
    return platform_.simulation.now() - view_->last_change > quiet && pending().empty();
  }

  std::vector<Hopeless> hopeless() const override {
    std::vector<Hopeless> all;
    for (const auto& load : plan_.receivers) {
      if (load.rejects == Ratio{1, 1}) {
        all.push_back(dead_end({line_of(load.queue), {}}, excuses::endless_requeue,
                               "its consumer rejects everything, and it comes back for ever",
                               {report::queue_scope(load.queue)}));
      } else if (platform_.simulation.now() - view_->last_change <= 2 * load.processing &&
                 load.processing >= 100ms) {
        all.push_back({line_of(load.queue),
                       {},
                       "its consumers are still at work: `settle` has to be longer",
                       true});
      }
    }
    return all;
  }

  std::vector<std::string> idle() const override {
    for (const auto& load : publishers_) {
      if (load->done_so_far == 0)
        return {"no message of a publisher was confirmed: " + load->trouble};
    }
    if (!publishers_.empty() && view_->enqueued == 0)
      return {"no message was routed to any queue (S-QUE-2)"};
    return {};
  }

  std::vector<report::Flow> flows(bool has_settled) const override {
    return flows_->flows(has_settled);
  }

  std::map<std::string, std::int64_t> counts() const override {
    std::map<std::string, std::int64_t> counts{{"messages published", sum_done(publishers_)},
                                               {"messages processed", sum_done(receivers_)}};
    for (const auto& [queue, serials] : view_->contents)
      counts["messages left in " + queue] = std::ssize(serials);
    return counts;
  }

 private:
  std::string line_of(const std::string& queue) const {
    return format("{} messages wait in {} for its consumers", view_->contents[queue].size(), queue);
  }

  const QueuePlan& plan_;
  Platform& platform_;
  std::shared_ptr<QueueView> view_;
  std::shared_ptr<ledger::QueueFlows> flows_;
  Loads publishers_;
  Loads receivers_;
  Instant healed_;
};

}  // namespace

std::unique_ptr<World> queue_world(const QueuePlan& plan, Platform& platform) {
  return std::make_unique<QueueWorld>(plan, platform);
}

}  // namespace logquake::scenario
