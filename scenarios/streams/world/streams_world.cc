// The instances of a run's applications, and who feeds them.
#include "scenarios/streams/world/streams_world.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/streams/facts.h"
#include "models/streams/runtime/kafka_streams.h"
#include "scenarios/streams/excuses.h"
#include "scenarios/streams/ledger/streams_flows.h"
#include "scenarios/streams/views/streams_instances.h"
#include "scenarios/streams/views/streams_picture.h"
#include "scenarios/streams/workloads/records_workload.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/injector.h"

namespace logquake::scenario {
namespace {

class StreamsWorld : public World {
 public:
  StreamsWorld(const StreamsPlan& plan, Platform& platform)
      : plan_(plan),
        platform_(platform),
        instances_(platform.listening(std::make_shared<StreamsInstances>())) {
    for (const auto& application : plan.applications) add(application);
    if (auto* readers = platform.readers()) {
      flows_ = platform.listening(std::make_shared<ledger::StreamsFlows>(*readers));
      for (const auto& [id, versions] : topologies_)
        flows_->set_topology(id, versions.front(),
                             std::ranges::find(plan.applications, id, &StreamsApplication::id)
                                 ->config.is_exactly_once);
    }
    auto& injector = platform.simulation.injector();
    injector.add_role("owner-of", [instances = instances_](std::string_view task) {
      const auto found = instances->owners.find(std::string(task));
      return found == instances->owners.end() ? std::vector<sim::NodeId>()
                                              : std::vector{found->second};
    });
    injector.add_action("stop-streams", [instances = instances_](std::string_view node) -> Status {
      const auto found = instances->all.find(std::string(node));
      if (found == instances->all.end())
        return Error{ErrorCode::not_found, format("{} is no instance of [[streams]]", node)};
      found->second.is_to_stop = true;
      return {};
    });
    injector.add_action(
        "upgrade-streams", [this, &plan, instances = instances_](std::string_view id) -> Status {
          const auto found = std::ranges::find(plan.applications, id, &StreamsApplication::id);
          if (found == plan.applications.end() || !found->upgraded)
            return Error{ErrorCode::not_found,
                         format("{} is no application with the key `upgraded`", id)};
          instances->upgraded.emplace(id);
          if (flows_)
            flows_->set_topology(found->id(), topologies_.at(found->id()).back(),
                                 found->config.is_exactly_once);
          for (const auto& node : found->nodes()) instances->all[node].is_to_stop = true;
          return {};
        });
  }

  bool is_ready() const override {
    return std::ranges::all_of(instances_->all, [](const auto& each) {
      return each.second.state == "RUNNING" || each.second.state == "ERROR";
    });
  }

  void start_load() override {
    for (const auto& load : plan_.loads) {
      loads_.push_back(platform_.add_client(
          "feeder", [&load](sim::Node& node, Progress& progress) { feed(node, load, progress); }));
    }
  }
  bool load_done() const override { return are_finished(loads_); }
  void stop_load() override { stop(loads_); }
  void healed(const std::set<std::string>& gone) override { gone_ = gone; }
  bool has_load() const override { return !plan_.loads.empty(); }

  std::vector<Pending> pending() const override {
    std::vector<Pending> all;
    for (const auto& application : plan_.applications) add_pending(application, all);
    return all;
  }

  bool is_settled() const override {
    std::vector<Pending> all;
    for (const auto& application : plan_.applications) {
      if (!has_ended(application)) add_pending(application, all);
    }
    return all.empty();
  }

  std::vector<DeadEnd> dead_ends() const override {
    std::vector<DeadEnd> all;
    for (const auto& application : plan_.applications) {
      const auto failure = instances_->failures.find(application.id());
      const bool fails = failure != instances_->failures.end();
      std::vector<Pending> lines;
      add_pending(application, lines);
      if (!has_ended(application) && !fails) {
        const auto end = platform_.dead_end_of(application.id(), application.nodes(), gone_);
        for (std::size_t at = 0; end && at < lines.size(); ++at)
          all.push_back(end->about(lines[at]));
        continue;
      }
      const auto why = fails ? failure->second : instances_->all[application.nodes().front()].why;
      // Without a fault to explain it that proves nothing.
      for (const auto& each : lines)
        all.push_back({each.line,
                       "S-APP-8",
                       why,
                       !platform_.has_had_faults(),
                       &excuses::failed_thread,
                       {report::group_scope(application.id())}});
    }
    return all;
  }

  std::vector<Phrase> idle() const override {
    std::vector<Phrase> lines;
    for (const auto& load : loads_) {
      if (load->done_so_far == 0)
        lines.push_back(Phrase("no record of a feeder was acknowledged: {}", load->trouble));
    }
    for (const auto& application : plan_.applications) {
      if (instances_->taken[application.id()] == 0)
        lines.push_back(Phrase("{} has processed no record", application.id()));
    }
    return lines;
  }

  void add_picture_sources(PictureSources& sources) const override {
    sources.push_back(streams_picture());
  }

  std::map<std::string, std::int64_t> counts() const override {
    std::map<std::string, std::int64_t> counts{{"records fed", sum_done(loads_)}};
    for (const auto& [id, taken] : instances_->taken) counts["records processed by " + id] = taken;
    return counts;
  }

 private:
  void add(const StreamsApplication& application) {
    auto& versions = topologies_[application.id()];
    versions.push_back(application.topology());
    if (application.upgraded) versions.push_back(application.upgraded());
    for (const auto& name : application.nodes()) {
      instances_->all[name];
      platform_.add_node(name, [&application, &versions, instances = instances_](sim::Node& node) {
        auto& own = instances->all[node.name()];
        own.is_to_stop = false;
        const bool is_upgraded = instances->upgraded.contains(application.id());
        streams::KafkaStreams running(node, is_upgraded ? versions.back() : versions.front(),
                                      application.config);
        running.start();
        while (!own.is_to_stop) node.sleep_for(500ms);
        running.close();
        node.exit(std::string(orderly_exit));
      });
    }
    for (const auto& topology : versions) {
      auto& topics = sources_[application.id()].emplace_back();
      for (const auto& part : topology.sub_topologies()) {
        for (const auto& topic : part.sources)
          topics.push_back(
              topology.internal_topics().contains(topic) ? application.id() + '-' + topic : topic);
      }
    }
  }

  bool has_ended(const StreamsApplication& application) const {
    return std::ranges::all_of(application.nodes(), [this](const auto& node) {
      return instances_->all[node].state == "ERROR";
    });
  }

  void add_pending(const StreamsApplication& application, std::vector<Pending>& all) const {
    if (has_ended(application)) {
      all.push_back(
          {Phrase("every instance of {} is in the state ERROR", application.id()), "S-APP-8"});
      return;
    }
    for (const auto& node : application.nodes()) {
      const auto& instance = instances_->all[node];
      if (gone_.contains(node)) continue;
      if ((instance.state != "RUNNING" && instance.state != "ERROR") || instance.is_to_stop)
        all.push_back({Phrase("{} is {}", node, instance.state), "S-INV-1"});
    }
    const auto& versions = sources_.at(application.id());
    for (const auto& topic :
         instances_->upgraded.contains(application.id()) ? versions.back() : versions.front()) {
      if (const auto lag = platform_.lag_of(application.id(), topic))
        all.push_back({lag->line, "S-INV-2", {}, "streams", application.id(), 0, lag->partition});
    }
  }

  const StreamsPlan& plan_;
  Platform& platform_;
  std::shared_ptr<StreamsInstances> instances_;
  std::shared_ptr<ledger::StreamsFlows> flows_;
  std::map<std::string, std::vector<streams::Topology>> topologies_;
  std::map<std::string, std::vector<std::vector<std::string>>> sources_;  // of each of them
  Loads loads_;
  std::set<std::string> gone_;
};

}  // namespace

std::unique_ptr<World> streams_world(const StreamsPlan& plan, Platform& platform) {
  return std::make_unique<StreamsWorld>(plan, platform);
}

}  // namespace logquake::scenario
