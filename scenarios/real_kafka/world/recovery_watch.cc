#include "scenarios/real_kafka/world/recovery_watch.h"

#include <algorithm>
#include <array>
#include <variant>

#include "reports/plain_text.h"
#include "scenarios/common/nodes.h"
#include "sim/base/contains.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"
#include "sim/injector.h"
#include "sim/simulation.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario::real {
namespace {

kafka::TopicPartition partition_of(const Pending& pending) {
  return kafka::parse_topic_partition(pending.partition).value_or(kafka::TopicPartition{});
}

/// How long correct brokers may take to recover.
Duration patience_of(const KafkaPlan& plan) {
  // A request and a connection attempt time out after 30 s each, and a broker that cannot register exits after 60 s.
  Duration patience = 120s;
  std::set<std::pair<std::string, std::string>> settings;
  for (int number = 1; number <= plan.cluster.brokers; ++number) {
    for (const auto& each : plan.properties_of_broker(number).values()) settings.insert(each);
  }
  for (const auto& [name, value] : settings) {
    const bool is_wait =
        name.find("timeout") != std::string::npos || name.find("backoff") != std::string::npos ||
        name.find("heartbeat") != std::string::npos || name.starts_with("replica.");
    const bool is_of_clients = name.starts_with("group.") || name.starts_with("transaction") ||
                               name.starts_with("log.cleaner.");
    if (is_wait && !is_of_clients && name.ends_with(".ms"))
      patience +=
          std::min<std::int64_t>(parse_number<std::int64_t>(value).value_or(0), 24h / 1ms) * 2ms;
  }
  return patience;
}

/// Whether a correct server may need an operator after this fault.
bool outlasts_healing(const sim::Fault& fault) {
  constexpr auto passing_actions = std::to_array<std::string_view>({"clear-request-faults",
                                                                    "create-topic",
                                                                    "drop-table",
                                                                    "elect-leader",
                                                                    "expire-session",
                                                                    "fail-http",
                                                                    "fail-requests",
                                                                    "failover",
                                                                    "grow-topic",
                                                                    "leads-to",
                                                                    "move-partition",
                                                                    "restart-connector",
                                                                    "run-sql",
                                                                    "stop-broker",
                                                                    "stop-postgres",
                                                                    "stop-program",
                                                                    "stop-streams",
                                                                    "stop-worker",
                                                                    "unregister-broker",
                                                                    "change-release",
                                                                    "raise-features",
                                                                    "reassign-topic",
                                                                    "rolling-restart",
                                                                    "stop-producer"});
  if (const auto* invoke = std::get_if<sim::Invoke>(&fault))
    return !contains(passing_actions, invoke->action);
  // An I/O error takes a log directory offline until a restart, and Kafka's timers follow the wall clock.
  const auto traits = sim::traits_of(fault);
  return traits.loses_synced_data || traits.nature == FaultFamily::clock ||
         (traits.nature == FaultFamily::disk && traits.key != "slow_disk" &&
          traits.key != "stall_disk");
}

class RecoveryChecker : public Checker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& /*findings*/) override {
    link_.on_fact(event);
  }

  void at_end(const Ending& ending, Findings& findings) override {
    if (const auto& broken = link_->watch->breakage()) {
      findings.violation(broken->clause, Phrase("{}: {}", broken->line, broken->why));
    } else if (ending.pending.empty()) {
      findings.promise("K-INV-80", Phrase("all brokers serve, and all replicas are in sync"));
    }
  }

 private:
  sim::SharedView<RecoveryLink> link_;
};

}  // namespace

RecoveryWatch::RecoveryWatch(sim::Simulation& simulation, const KafkaPlan& plan,
                             const Observations& seen, const ObservedBrokers& brokers)
    : simulation_(simulation),
      plan_(plan),
      seen_(seen),
      brokers_(brokers),
      patience_(patience_of(plan)) {}

void RecoveryWatch::healed(const std::set<std::string>& gone) {
  healed_at_ = last_healthy_ = last_unhealthy_ = simulation_.now();
  gone_ = gone;
  if (!plan_.commands.empty()) lasting_fault_ = Phrase("a command may have changed the cluster");
  if (!gone.empty()) lasting_fault_ = Phrase("{} stays down", *gone.begin());
  const auto& injector = simulation_.injector();
  for (const auto& struck : injector.struck()) {
    const auto* step = sim::find_step(injector.plan(), struck.step);
    if (step == nullptr || outlasts_healing(step->what)) lasting_fault_ = struck.sentence;
  }
}

std::vector<Pending> RecoveryWatch::pending_brokers() const {
  std::vector<Pending> all;
  const auto& cluster = seen_.cluster;
  for (const auto& node : Cluster(plan_.cluster).broker_nodes()) {
    const auto serving = cluster.last_serving.find(*broker_of_node(node));
    // One that was paused says that it is alive until it has caught up with the controller.
    if (!gone_.contains(node) &&
        (serving == cluster.last_serving.end() || serving->second < healed_at_ + 1s))
      all.push_back({Phrase("{} is not serving", node), "K-INV-80"});
  }
  for (const auto& [name, partition] : cluster.partitions) {
    const auto& term = partition.terms.back();
    const auto is_missing = [&](auto broker) {
      return !contains(term.isr, broker) && !gone_.contains(broker_node(broker));
    };
    if (term.leader == kafka::no_broker) {
      all.push_back({Phrase("{} has no leader", name), "K-INV-80"});
    } else if (std::ranges::any_of(partition.replicas, is_missing)) {
      all.push_back({Phrase("{} has {} of {} replicas in sync", name, term.isr.size(),
                            partition.replicas.size()),
                     "K-INV-80"});
      all.back().partition = to_string(name);
    }
  }
  return all;
}

void RecoveryWatch::look(const Phrase& crash_loop) {
  const auto now = simulation_.now();
  const auto pending = pending_brokers();
  (pending.empty() ? last_healthy_ : last_unhealthy_) = now;
  if (breakage_ || !lasting_fault_.empty()) return;
  if (!crash_loop.empty()) {
    breakage_ = {Phrase("a server keeps exiting after healing"), "K-INV-80", crash_loop};
  } else if (pending.empty()) {
    look_at_workers();
    look_at_transactions();
  } else if (now - last_healthy_ >= patience_) {
    // Replicas may diverge for good after a leader has lost records.
    const auto broken = std::ranges::find_if(pending, [this](const Pending& each) {
      return !brokers_.loss_since(partition_of(each), {});
    });
    if (broken != pending.end())
      breakage_ = {broken->line, broken->clause,
                   Phrase("the cluster has not recovered {} after healing",
                          report::rounded_text(now - healed_at_))};
  }
}

Duration RecoveryWatch::healthy_time() const { return simulation_.now() - last_unhealthy_; }

void RecoveryWatch::look_at_workers() {
  const auto patience = patience_ + plan_.lost_worker_delay;
  if (healthy_time() < patience || plan_.is_served) return;
  for (const auto& [name, partition] : seen_.cluster.partitions) {
    if (brokers_.loss_since(name, {})) return;  // it may have taken the connectors' configuration
  }
  for (const auto& [name, state] : seen_.connectors) {
    // One with an error is a dead link.
    if (simulation_.now() - std::max(state.last_running, state.last_error) >= patience &&
        !plan_.is_taken_over(name))
      breakage_ = {Phrase("connector {} does not run {} after healing", name,
                          report::rounded_text(simulation_.now() - healed_at_)),
                   "K-INV-81", state.trouble.empty() ? Phrase("no worker answers") : state.trouble};
  }
}

void RecoveryWatch::look_at_transactions() {
  // A new leader's high watermark may lag behind a marker until its followers have fetched.
  constexpr Duration catching_up = 5s;
  const auto verifies = plan_.broker_settings.find("transaction.partition.verification.enable");
  if (verifies != plan_.broker_settings.end() && verifies->second == "false") return;
  for (const auto& [where, open] : seen_.end.open_transactions) {
    const auto& [partition, offset] = where;
    const auto lasts = [this](Instant since, Duration length) {
      return seen_.end.read_at - std::max(since, last_unhealthy_) >= length;
    };
    const auto* transaction = brokers_.transaction_at(partition, offset);
    if (transaction == nullptr || brokers_.why_torn(*transaction)) continue;
    const auto line = Phrase(
        "a transaction stays open in {} from offset {}{}", partition, offset,
        transaction->was_told_committed ? Phrase(", although its commit was acknowledged") : "");
    if (open.ended && lasts(*open.ended, catching_up)) {
      breakage_ = {line, "K-INV-91",
                   Phrase("its coordinator has it as {}, but the log has no marker", open.state)};
    } else if (transaction->was_told_committed && lasts(open.since, patience_)) {
      breakage_ = {line, "K-INV-91",
                   Phrase("no marker was written in {} on a healthy cluster",
                          report::rounded_text(patience_))};
    }
  }
}

Phrase RecoveryWatch::why_unproven(const Pending& pending) const {
  if (!pending.why.empty()) return pending.why;
  if (const auto loss = brokers_.loss_since(partition_of(pending), {})) return loss->why;
  if (!lasting_fault_.empty())
    return Phrase("it may need an operator after this: {}", lasting_fault_);
  if (simulation_.now() - healed_at_ < patience_)
    return Phrase("recovery may take {}; raise `settle`", report::rounded_text(patience_));
  return Phrase("the real servers do not show why");
}

Duration RecoveryWatch::failing_time(const ConnectorState& connector) const {
  if (connector.error.empty() ||
      simulation_.now() - connector.last_error > ConnectorState::restart_cycle)
    return {};
  return std::max(connector.last_error - std::max(connector.first_error, last_unhealthy_),
                  Duration::zero());
}

CheckerFactory recovery_checker() {
  return {std::string(recovery_name), [] { return std::make_unique<RecoveryChecker>(); }};
}

}  // namespace logquake::scenario::real
