#include "scenarios/platform/world/platform_world.h"

#include <algorithm>
#include <string>

#include "harness/scenario/composite_world.h"
#include "harness/scenario/stepped_kit.h"
#include "models/protocol/internal_topics.h"
#include "scenarios/common/nodes.h"
#include "scenarios/database/plan/database_trial.h"
#include "scenarios/platform/plan/pipeline.h"
#include "scenarios/platform/world/database_runtime.h"
#include "scenarios/platform/world/dead_ends.h"
#include "scenarios/platform/world/kafka_world.h"
#include "scenarios/platform/world/server_runtime.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

namespace {

/// Whether a hanging transaction in `partition` blocks the reading, restoring or OffsetFetch that is pending.
bool waits_behind(const kafka::TopicPartition& partition, const Pending& waiting) {
  const bool is_streams = waiting.clause == "S-INV-1" || waiting.clause == "S-INV-2";
  const auto topic = partition.topic;
  return (!partition.empty() && waiting.partition == to_string(partition)) ||
         (is_streams && topic.ends_with("-changelog")) ||
         ((is_streams || waiting.clause == "S-INV-52") && topic == kafka::offsets_topic);
}

std::unique_ptr<ServersWorld> servers_world(sim::Simulation& simulation, const SharedSetup& setup) {
  if (const auto* runtime = server_runtime_of(setup)) return runtime->build_servers(simulation);
  const auto& connectors = connectors_in(setup);
  return std::make_unique<KafkaWorld>(
      simulation, setup.plan, connectors,
      setup.pipeline ? setup.pipeline : read_pipeline(setup.plan, connectors, DatabaseTrial()),
      setup.store_worlds);
}

class PlatformWorld : public CompositeWorld {
 public:
  PlatformWorld(sim::Simulation& simulation, const SharedSetup& setup)
      : databases_(setup.database_runtime == nullptr
                       ? nullptr
                       : setup.database_runtime->build_databases(simulation)),
        kafka_(servers_world(simulation, setup)),
        for_programs_(simulation, *kafka_),
        for_applications_(simulation, *kafka_) {
    if (databases_) add(*databases_);
    add(*kafka_);
    build(setup, Part::Stage::programs, for_programs_);
    if (!own_.empty()) programs_ = own_.front().get();
    for (const auto& world : own_) for_applications_.wait_for(*world);
    build(setup, Part::Stage::applications, for_applications_);
  }

  // Data that waits for a program which cannot be simulated is not lost.
  std::vector<Pending> pending() const override {
    return has_failed_program() ? programs_->pending() : CompositeWorld::pending();
  }
  bool load_done() const override { return has_failed_program() || CompositeWorld::load_done(); }
  bool is_settled() const override {
    return has_failed_program() ? kafka_->is_settled() : CompositeWorld::is_settled();
  }
  std::vector<Phrase> idle() const override {
    return has_failed_program() ? std::vector<Phrase>() : CompositeWorld::idle();
  }
  std::vector<report::Flow> flows(bool has_settled) const override {
    return CompositeWorld::flows(has_settled && !has_failed_program());
  }

  // What stands on a platform that can never go on cannot either.
  std::vector<DeadEnd> dead_ends() const override {
    if (has_failed_program()) return programs_->dead_ends();
    auto all = CompositeWorld::dead_ends();
    const auto below = kafka_->dead_ends();
    const auto cause = std::ranges::find_if(below, holds_up_applications);
    for (std::size_t at = 0; cause != below.end() && at < own_.size(); ++at) {
      for (const auto& waiting : own_[at]->pending()) {
        if (waiting.clause == "S-INV-30") continue;  // RabbitMQ does not need Kafka
        all.push_back(cause->about(waiting));
        all.back().scopes.clear();
      }
    }
    for (const auto& open : kafka_->pending()) {
      const auto hangs =
          std::ranges::find_if(below, [&open](const auto& each) { return each.explains(open); });
      if (open.clause != "K-INV-91" || hangs == below.end() || cause != below.end()) continue;
      for (const auto& world : own_) {
        for (const auto& waiting : world->pending()) {
          if (waits_behind(
                  kafka::parse_topic_partition(open.subject).value_or(kafka::TopicPartition{}),
                  waiting))
            all.push_back(hangs->about(waiting));
        }
      }
    }
    return all;
  }

  Sight sight() const override { return kafka_->sight(); }

  SteppedWorld* steps() override { return kafka_->steps(); }

 private:
  void build(const SharedSetup& setup, Part::Stage stage, Platform& platform) {
    for (const auto& part : setup.parts) {
      if (auto world = part->stage() == stage ? part->build(platform) : nullptr)
        add(*own_.emplace_back(std::move(world)));
    }
  }

  bool has_failed_program() const {
    return programs_ != nullptr && !programs_->dead_ends().empty();
  }

  std::unique_ptr<World> databases_;  // null where they are models
  std::unique_ptr<ServersWorld> kafka_;
  Platform for_programs_;
  Platform for_applications_;
  World* programs_ = nullptr;
  std::vector<std::unique_ptr<World>> own_;
};

}  // namespace

std::unique_ptr<World> platform_world(sim::Simulation& simulation, const SharedSetup& setup) {
  const auto is_server = [](const auto& part) { return part->stage() == Part::Stage::servers; };
  if (std::ranges::all_of(setup.parts, is_server)) return servers_world(simulation, setup);
  return std::make_unique<PlatformWorld>(simulation, setup);
}

}  // namespace logquake::scenario
