#include "scenarios/real_kafka/world/upgrades.h"

#include <utility>

#include "scenarios/common/nodes.h"
#include "scenarios/common/operator_plan.h"
#include "scenarios/real_kafka/plan/launches.h"
#include "scenarios/real_kafka/plan/release_changes.h"
#include "scenarios/real_kafka/world/feature_updates.h"
#include "sim/base/format.h"
#include "sim/injector.h"

namespace logquake::scenario::real {

Upgrades::Upgrades(sim::Simulation& simulation, const RealPlan& real, const KafkaPlan& plan,
                   std::shared_ptr<RealServers> servers, OperatedBrokers brokers)
    : simulation_(simulation),
      real_(real),
      plan_(plan),
      servers_(std::move(servers)),
      brokers_(std::move(brokers)) {
  for (const auto action : {change_release_action, raise_features_action}) {
    simulation.injector().add_action(std::string(action), [this, action](auto argument) -> Status {
      const auto wanted = read_release_change(action, argument, plan_);
      if (!wanted) return wanted.error();
      begin(action, std::string(argument), [this, action, wanted = *wanted] {
        if (action == raise_features_action) return raise(wanted.release);
        return wanted.node == "all" ? change_all(wanted.release)
                                    : change(wanted.node, wanted.release);
      });
      return {};
    });
  }
}

void Upgrades::start_load() {
  const auto& release = real_.upgrade_to;
  if (release.empty()) return;
  begin(change_release_action, "all " + release, [this, &release] { return change_all(release); });
  begin(raise_features_action, release, [this, &release] { return raise(release); });
}

Phrase Upgrades::waiting() const {
  if (finished_ == begun_) return {};
  return Phrase("the upgrade waits for {}",
                operator_ != nullptr ? operator_->awaited() : "its turn");
}

void Upgrades::begin(std::string_view action, std::string argument, std::function<Status()> work) {
  auto& node = simulation_.node(operator_node);
  node.spawn("upgrade", [this, &node, action, argument = std::move(argument),
                         work = std::move(work), turn = begun_++] {
    while (finished_ < turn) node.sleep_for(100ms);
    ClusterOperator own(node, plan_, brokers_, [] { return true; });
    operator_ = &own;
    const auto done = work();
    operator_ = nullptr;
    ++finished_;
    if (!done) failure_ = Phrase("{} failed: {}", action, done.error().message);
    node.record(OperatorActed{std::string(action), argument, done ? "done" : done.error().message});
  });
}

// Strimzi's order: the controllers come first.
Status Upgrades::change_all(const std::string& release) {
  auto& own = simulation_.node(operator_node);
  for (const auto& node : Cluster(plan_.cluster).controller_nodes()) {
    auto done = change(node, release);
    if (done)
      done = operator_->await(format("{} to start", node), [&] {
        return own.connect({node, controller_port}, 1s).ok();
      });
    if (!done) return done;
    own.sleep_for(5s);  // for the controller to catch up with its leader
  }
  return operator_->restart_brokers([&](const std::string& node) { return change(node, release); });
}

// A server that is down gets the release at its next start.
Status Upgrades::change(const std::string& node, const std::string& release) {
  note_step(change_release_action, format("{} {}", node, release));
  servers_->change_program(node,
                           [&](ProgramPlan& program) { use_release(program, real_, release); });
  return servers_->stop(node) ? operator_->await_exit(node) : Status();
}

// The controller refuses a level until every server has registered with a release that has it.
Status Upgrades::raise(const std::string& release) {
  constexpr Duration registration = 60s;
  note_step(raise_features_action, release);
  auto& node = simulation_.node(operator_node);
  const auto levels = kafka::release_named(minor_release_of(release));
  Status raised;
  Instant last_fault = simulation_.now();
  (void)operator_->await("the controller to raise the feature levels", [&] {
    raised = raise_features(node, plan_.cluster, levels);
    if (simulation_.injector().is_armed()) last_fault = simulation_.now();
    return raised || (raised.error().code == ErrorCode::invalid_argument &&
                      simulation_.now() - last_fault > registration);
  });
  return raised;
}

void Upgrades::note_step(std::string_view action, const std::string& argument) {
  if (!simulation_.injector().is_armed()) ++late_steps_;
  simulation_.node(operator_node).record(OperatorActed{std::string(action), argument, "begun"});
}

}  // namespace logquake::scenario::real
