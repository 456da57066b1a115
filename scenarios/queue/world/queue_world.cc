// The nodes of RabbitMQ in a run, and who publishes and receives.
#include "scenarios/queue/world/queue_world.h"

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
#include "scenarios/queue/excuses.h"
#include "scenarios/queue/facts.h"
#include "scenarios/queue/ledger/queue_flows.h"
#include "scenarios/queue/views/queue_picture.h"
#include "scenarios/queue/views/queue_view.h"
#include "scenarios/queue/workloads/queue_clients.h"
#include "sim/base/phrase.h"
#include "sim/injector.h"
#include "sim/schedule/sync.h"

namespace logquake::scenario {
namespace {

class QueueWorld : public World {
 public:
  QueueWorld(const QueuePlan& plan, Platform& platform)
      : plan_(plan),
        platform_(platform),
        view_(platform.listening(std::make_shared<QueueView>())),
        flows_(platform.listening(
            std::make_shared<ledger::QueueFlows>(plan, platform.simulation.injector().plan()))) {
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
          [&load](sim::Node& node, Progress& progress) { publish(node, load, progress); }));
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
      all.push_back({Phrase("{} of {} RabbitMQ nodes accept connections", view_->serving.size(),
                            plan_.cluster.nodes.size()),
                     "S-INV-30"});
    if (!load_done()) all.push_back({Phrase("a publisher is waiting for confirms"), "S-INV-30"});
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

  std::vector<DeadEnd> dead_ends() const override {
    std::vector<DeadEnd> all;
    for (const auto& load : plan_.receivers) {
      if (load.rejects == Ratio{1, 1}) {
        all.push_back(
            dead_end({line_of(load.queue), {}}, excuses::endless_requeue,
                     Phrase("its consumer rejects every message, so they are requeued forever"),
                     {report::queue_scope(load.queue)}));
      } else if (platform_.simulation.now() - view_->last_change <= 2 * load.processing &&
                 load.processing >= 100ms) {
        all.push_back({line_of(load.queue),
                       {},
                       Phrase("its consumers are still processing: `settle` has to be longer"),
                       true});
      }
    }
    return all;
  }

  std::vector<Phrase> idle() const override {
    for (const auto& load : publishers_) {
      if (load->done_so_far == 0)
        return {Phrase("no message of a publisher was confirmed: {}", load->trouble)};
    }
    if (!publishers_.empty() && view_->enqueued == 0)
      return {Phrase("no message was routed to any queue (S-QUE-2)")};
    return {};
  }

  std::vector<report::Flow> flows(bool has_settled) const override {
    return flows_->flows(has_settled);
  }

  std::vector<report::Timing> timings(const std::vector<report::Flow>& flows) const override {
    auto all = flows_->timings(flows, platform_.simulation.now());
    for (const auto& publisher : publishers_)
      all.push_back(publisher->writes.timing("publishers", "RabbitMQ"));
    return all;
  }

  void add_picture_sources(PictureSources& sources) const override {
    sources.push_back(queue_picture(view_));
  }

  std::map<std::string, std::int64_t> counts() const override {
    std::map<std::string, std::int64_t> counts{{"messages published", sum_done(publishers_)},
                                               {"messages processed", sum_done(receivers_)}};
    for (const auto& [queue, serials] : view_->contents)
      counts["messages left in " + queue] = std::ssize(serials);
    return counts;
  }

 private:
  Phrase line_of(const std::string& queue) const {
    return Phrase("{} messages are waiting in {} for its consumers", view_->contents[queue].size(),
                  queue);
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
