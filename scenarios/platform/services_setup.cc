#include "scenarios/platform/services_setup.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "harness/scenario/composite_world.h"
#include "models/protocol/internal_topics.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/platform/kafka_setup.h"
#include "scenarios/platform/services_keys.h"
#include "scenarios/platform/world/dead_ends.h"
#include "scenarios/queue/queue_subsystem.h"
#include "scenarios/services/services_subsystem.h"
#include "scenarios/streams/streams_subsystem.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

/// Whether a hanging transaction in `partition` blocks the reading, restoring or OffsetFetch that is pending.
bool waits_behind(const std::string& partition, const Pending& waiting) {
  const bool is_streams = waiting.clause == "S-INV-1" || waiting.clause == "S-INV-2";
  const auto topic = topic_part(partition);
  return waiting.line.find(format(" in {} ", partition)) != std::string::npos ||
         (is_streams && topic.ends_with("-changelog")) ||
         ((is_streams || waiting.clause == "S-INV-52") && topic == kafka::offsets_topic);
}

class ServicesWorld : public CompositeWorld {
 public:
  ServicesWorld(sim::Simulation& simulation, const Setup& kafka,
                const std::vector<std::unique_ptr<Family>>& families)
      : kafka_(kafka.build(simulation)), platform_(simulation, *kafka_) {
    add(*kafka_);
    for (const auto& family : families) {
      if (auto world = family->build(platform_)) add(*own_.emplace_back(std::move(world)));
    }
  }

  // What stands on a platform that can never go on cannot either.
  std::vector<Hopeless> hopeless() const override {
    auto all = CompositeWorld::hopeless();
    const auto below = kafka_->hopeless();
    const auto cause = std::ranges::find_if(below, holds_up_applications);
    for (std::size_t at = 0; cause != below.end() && at < own_.size(); ++at) {
      for (const auto& waiting : own_[at]->pending()) {
        if (waiting.clause == "S-INV-30") continue;  // RabbitMQ does not need Kafka
        all.push_back(*cause);
        all.back().pending = waiting.line;
        all.back().scopes.clear();
      }
    }
    for (const auto& open : kafka_->pending()) {
      const auto hangs = std::ranges::find(below, open.line, &Hopeless::pending);
      if (open.clause != "K-INV-91" || hangs == below.end() || cause != below.end()) continue;
      for (const auto& world : own_) {
        for (const auto& waiting : world->pending()) {
          if (waits_behind(open.subject, waiting)) all.emplace_back(*hangs).pending = waiting.line;
        }
      }
    }
    return all;
  }

  Sight sight() const override { return kafka_->sight(); }

 private:
  std::unique_ptr<World> kafka_;
  Platform platform_;
  std::vector<std::unique_ptr<World>> own_;
};

class ServicesSetup : public Setup {
 public:
  ServicesSetup(TableReader& root, const OwnCode& code) : kafka_(root) {
    families_.push_back(streams_family(root, kafka_.plan(), code.topologies));
    families_.push_back(queue_family(root));
    families_.push_back(apps_family(root, kafka_.plan(), code.handlers));
    refuse_equal_names(root);
  }

  void add_workload(const std::string& type, TableReader& parameters) override {
    if (std::ranges::none_of(
            families_, [&](const auto& family) { return family->add_workload(type, parameters); }))
      kafka_.add_workload(type, parameters);
  }

  std::optional<CheckerFactory> checker(const std::string& name, TableReader& parameters) override {
    std::optional<CheckerFactory> made;
    for (const auto& family : families_) {
      if (family->add_checker(name, parameters, made)) return made;
      for (auto& standing : family->checkers()) {
        if (standing.name == name) return standing;
      }
    }
    const auto own = services_checkers();
    if (std::ranges::find(own, name, &Choice::name) == own.end())
      return kafka_.checker(name, parameters);
    parameters.fail("checker", format("\"{}\" has nothing to check in this scenario", name));
    return std::nullopt;
  }

  void finish(Problems& problems) override { kafka_.finish(problems); }
  void rehearse(const Value& document, Problems& problems) const override {
    kafka_.rehearse(document, problems);
  }

  Duration further_settle() const override {
    Duration most{};
    for (const auto& family : families_) most = std::max(most, family->further_settle());
    return kafka_.further_settle() + most;
  }

  std::vector<CheckerFactory> checkers() const override {
    auto all = kafka_.checkers();
    for (const auto& family : families_) {
      for (auto& factory : family->checkers()) all.push_back(std::move(factory));
    }
    return all;
  }

  FaultTargets targets() const override {
    auto targets = kafka_.targets();
    for (const auto& family : families_) family->add_targets(targets);
    return targets;
  }

  std::optional<Timeout> longest_timeout() const override { return kafka_.longest_timeout(); }
  std::set<std::string> internal_scopes() const override { return kafka_.internal_scopes(); }
  std::vector<Door> doors() const override { return kafka_.doors(); }

  std::unique_ptr<World> build(sim::Simulation& simulation) const override {
    return std::make_unique<ServicesWorld>(simulation, kafka_, families_);
  }

 private:
  /// Machines are called after services and applications.
  void refuse_equal_names(TableReader& root) const {
    std::set<std::string> taken{"auditor",   "client", "consumer", "device",
                                "discovery", "feeder", "producer", "publisher",
                                "push",      "rabbit", "receiver", "terminal"};
    for (const auto& target : kafka_.targets().nodes) taken.emplace(topic_part(target.node));
    for (const auto& type : workload_types()) taken.insert(type.client);
    for (const auto* key : {"streams", "service"}) {
      const auto* list = root.table_value().find(key);
      for (const auto& table : list == nullptr ? std::vector<Value>() : list->elements()) {
        const auto* name = table.find("name");
        if (name != nullptr && !taken.insert(name->text()).second)
          root.problems().add(
              name->place, format("{}.name: other nodes are already named \"{}-1\" and so on", key,
                                  name->text()));
      }
    }
  }

  KafkaSetup kafka_;
  std::vector<std::unique_ptr<Family>> families_;
};

}  // namespace

std::unique_ptr<Setup> read_services_setup(TableReader& root, const OwnCode& code) {
  return std::make_unique<ServicesSetup>(root, code);
}

}  // namespace logquake::scenario
