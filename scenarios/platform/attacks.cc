// No attack reads a durability setting: a safer value must survive the attack, not switch it off.
//
// Kafka loses committed records under any settings if the last in-sync replica loses its page cache
// (KIP-966). So a broker loses unsynced pages only while the ISR is still complete, or after
// everything that it shares with other brokers has reached its disk.
#include "scenarios/platform/attacks.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "harness/scenario/attack.h"
#include "models/broker/config.h"
#include "models/protocol/internal_topics.h"
#include "scenarios/platform/operation_attacks.h"
#include "scenarios/platform/recovery_attacks.h"
#include "scenarios/zookeeper/attacks.h"
#include "sim/base/format.h"
#include "sim/base/properties_text.h"
#include "sim/base/setting_values.h"
#include "sim/disk/page_cache.h"

namespace logquake::scenario {
namespace {

std::set<std::string> node_groups(const FaultTargets& targets) {
  std::set<std::string> groups;
  for (const auto& target : targets.nodes) groups.insert(target.group);
  return groups;
}

/// How long the controller may take to notice a dead broker.
Duration broker_failure_detection(const ClusterSettings& cluster) {
  const auto config = broker_config_of(cluster);
  if (cluster.release.features.kraft) {
    const auto times = config ? config->kraft : kafka::KraftConfig{};
    // If the broker was the active controller too, its session begins anew after the election.
    return times.session_timeout * 9 / 8 + times.fetch_timeout + 2 * times.election_timeout;
  }
  const auto timeout = (config ? *config : kafka::BrokerConfig()).zookeeper_session_timeout;
  constexpr Duration tick = 3s;  // Z-TM-1: sessions last two ticks or more, and end on a tick
  return std::max(timeout, 2 * tick) + tick;
}

/// When the last producer or SQL client has reached its `count`.
Duration end_of_writes(const KafkaPlan& plan) {
  constexpr Duration never = 8760h;  // the longest `length`
  Duration end{};
  const auto extend = [&end, never](const auto& workload) {
    const bool is_endless = workload.count <= 0 || workload.every > never / workload.count;
    end = std::max(end, is_endless ? never : workload.after + workload.count * workload.every);
  };
  std::ranges::for_each(plan.produce, extend);
  std::ranges::for_each(plan.sql, extend);
  return end > Duration::zero() ? end : never;
}

CriticalMoment leader_appends() {
  return {"broker.batch-appended", "broker", {{"as_leader", "true"}}};
}

/// A user's program may be down at any time, and the target "crashed" would then mean its node.
/// The next append, too, might come only during a later attack.
bool must_name_victims(const FaultTargets& targets) {
  return std::ranges::any_of(
      targets.moments, [](const CriticalMoment& each) { return each.where.contains("program"); });
}

class BrokerAttacks {
 public:
  explicit BrokerAttacks(const KafkaPlan& plan)
      : brokers_(Cluster(plan.cluster).broker_nodes()),
        detection_(broker_failure_detection(plan.cluster)),
        writes_end_(end_of_writes(plan)),
        has_former_defaults_(plan.has_former_defaults),
        is_kraft_(plan.cluster.release.features.kraft),
        are_voters_(is_kraft_ && !plan.cluster.has_separate_controllers && brokers_.size() > 1) {}

  /// One broker is the only in-sync replica of all its partitions, whatever their topics are
  /// called, and then loses what it acknowledged alone.
  Duration shrink_isr(AttackScript& script) const {
    auto others = brokers_;
    const auto survivor = take_one(others, script);
    const auto alone = script.span(4s, 7s);
    auto power_loss = std::max(sim::PageCache::write_back + 1s, detection_ + alone);
    // Voters that restart are out of the ISR for only a moment, which must come after write-back.
    const Duration reboot = sim::PageCache::write_back - 8s;
    if (are_voters_) power_loss = std::max(power_loss, reboot + detection_ + 1s);
    const bool waits =
        power_loss < script.room && has_time(script, are_voters_ ? power_loss : detection_ + alone);
    if (are_voters_) {
      if (!waits) power_loss = detection_ + alone;
      isolate_leaders(script, survivor, waits ? others : brokers_, waits ? reboot : 100ms,
                      power_loss);
    } else if (waits) {
      crash(script, 0s, others, waits);
    } else {
      // There is no time for write-back, so the survivor reboots with all its pages written.
      const auto noticed = crash(script, 0s, brokers_, waits);
      script.at(100ms, sim::PowerLoss{survivor, {}, sim::PowerFate::kept});
      script.at(noticed, sim::Restart{survivor});
      power_loss = noticed + alone;
    }
    script.at(power_loss, sim::PowerLoss{survivor, {}, sim::PowerFate::lost});
    const auto noticed = power_loss + detect(script, 0s, survivor, waits);
    for (const auto& broker : brokers_) script.at(power_loss + 1s, sim::Restart{broker});
    return noticed + catch_up;
  }

  /// A broker falls out of the ISR, and later is the only one alive.
  Duration offer_stale_replica(AttackScript& script) const {
    auto others = brokers_;
    const auto stale = take_one(others, script);
    const auto behind = script.span(2s, 4s);
    const bool waits = picks_waiting(script, 2 * detection_ + behind + catch_up);
    const auto outage = crash(script, 0s, {stale}, waits) + behind;
    auto noticed = crash(script, outage, others, waits);
    // Without a quorum nobody is elected. So the voters return at once, and their brokers stay
    // fenced until their old sessions have expired.
    if (are_voters_) noticed = outage + 500ms;
    script.at(noticed, sim::Restart{stale});
    const auto all_back = noticed + script.span(1s, 3s);
    for (const auto& broker : others) script.at(all_back, sim::Restart{broker});
    return all_back + catch_up + (are_voters_ ? detection_ : Duration{});
  }

  /// A leader gets no fetch requests for a moment, and crashes.
  Duration kill_leader_before_replication(AttackScript& script) const {
    const auto ahead = script.span(1s, 3s);
    auto second = has_former_defaults_ || brokers_.size() == 1 ? std::nullopt
                                                               : std::optional(SecondFault(script));
    const bool is_named = must_name_victims(script.targets) || (second && second->needs_name());
    const std::string victim = is_named ? script.random.pick(brokers_) : "teller";
    const sim::SilentDrop drop{"all broker", victim, ahead + 100ms};
    if (is_named) {
      script.at(0s, drop);
    } else {
      script.on(leader_appends(), 0s, drop);
    }
    script.then(ahead, sim::ProcessCrash{victim});
    const bool waits = picks_waiting(script, ahead + detection_);
    const auto back = detect(script, ahead + 1ms, is_named ? victim : "crashed", waits) + 1s;
    script.then(back, sim::Restart{victim});
    return back + catch_up +
           (second ? second->add(script, brokers_, victim, back, detection_) : 0s);
  }

  /// The broker that stores a group's offsets loses power, and their readers start again. Without
  /// a group, the leader of another partition does.
  Duration cut_coordinator_power(AttackScript& script) const {
    const auto leaders = [&script](const std::string& prefix) {
      auto roles = script.targets.leader_roles;
      std::erase_if(roles, [&](const std::string& role) { return !role.starts_with(prefix); });
      return roles;
    };
    auto victims = leaders(format("leader-of:{}-", kafka::offsets_topic));
    if (victims.empty() && !has_former_defaults_) victims = leaders("leader-of:");
    if (victims.empty()) victims.emplace_back("any broker");
    const auto committed = script.span(7s, 12s);  // after a rebalance and an auto-commit
    const bool is_named = must_name_victims(script.targets);
    const std::string victim = script.random.pick(is_named ? brokers_ : victims);
    const std::string down = is_named ? victim : "crashed";
    script.at(committed, sim::PowerLoss{victim, {}, sim::PowerFate::lost});
    const bool waits = picks_waiting(script, committed + detection_ + catch_up);
    const auto back = detect(script, 0s, down, waits) + 2s;
    script.then(back, sim::Restart{down});
    for (const auto& group : node_groups(script.targets)) {
      if (group == "consumer" || group == "connect")
        script.then(back, sim::Restart{"all " + group});
    }
    return committed + back + catch_up;
  }

  /// One zone loses power, or the network to all others, for longer than a failover takes.
  Duration fail_zone(AttackScript& script) const {
    std::vector<std::string> zones;
    for (const auto& [name, nodes] : script.targets.zones) zones.push_back("all " + name);
    const auto zone = script.random.pick(zones);
    const auto length = detection_ + script.span(3s, 8s);
    if (script.random.chance({1, 2})) {
      script.at(0s, sim::Split{{zone}, length});
    } else {
      script.at(0s, sim::PowerLoss{zone, {}, sim::PowerFate::lost});
      script.then(length, sim::Restart{zone});
    }
    return length + detection_ + catch_up;
  }

 private:
  static constexpr Duration catch_up = 3s;  // chosen: a restarted broker is in the ISR by then

  static std::string take_one(std::vector<std::string>& brokers, AttackScript& script) {
    auto one = script.random.pick(brokers);
    std::erase(brokers, one);
    return one;
  }

  /// Shrinks the ISR of combined KRaft nodes, of which a majority must stay up: `rebooted` return at
  /// once as voters, and as brokers cannot catch up until `lasting` is over.
  static void isolate_leaders(AttackScript& script, const std::string& survivor,
                              const std::vector<std::string>& rebooted, Duration reboot,
                              Duration lasting) {
    script.at(0s, sim::Invoke{"fail-requests",
                              format("Fetch client=followers error=NOT_LEADER_OR_FOLLOWER for={}ms",
                                     lasting / 1ms)});
    for (const auto& broker : rebooted) {
      if (broker == survivor) {
        script.at(reboot, sim::PowerLoss{survivor, {}, sim::PowerFate::kept});
      } else {
        script.at(reboot, sim::ProcessCrash{broker});
      }
      script.at(reboot + 900ms, sim::Restart{broker});
    }
  }

  bool has_time(const AttackScript& script, Duration needed) const {
    return needed < std::min(script.room, writes_end_ - script.start);
  }

  /// Waiting for session timeouts is realistic, but leaves time for fewer attacks.
  bool picks_waiting(AttackScript& script, Duration needed) const {
    return script.random.chance({1, 3}) && has_time(script, needed);
  }

  /// When the cluster has noticed a death that comes `delay` after the script's latest step.
  Duration detect(AttackScript& script, Duration delay, const std::string& broker,
                  bool waits) const {
    if (waits || is_kraft_) return delay + detection_;  // KRaft has no session to expire
    script.then(delay, sim::Invoke{"expire-session", broker});
    return delay + 500ms;
  }

  /// Returns the offset at which the cluster has noticed.
  Duration crash(AttackScript& script, Duration offset, const std::vector<std::string>& brokers,
                 bool waits) const {
    Duration noticed{};
    for (const auto& broker : brokers) {
      script.at(offset, sim::ProcessCrash{broker});
      noticed = detect(script, 0s, broker, waits);
    }
    return offset + noticed;
  }

  std::vector<std::string> brokers_;
  Duration detection_;
  Duration writes_end_;
  bool has_former_defaults_;
  bool is_kraft_;
  bool are_voters_;  // the brokers are the quorum too
};

/// Producers must retry batches that the leader has appended.
Duration lose_produce_replies(AttackScript& script) {
  auto clients = node_groups(script.targets);
  for (const auto* other :
       {"broker", "consumer", "database", "kraft", "operator", "sql", "zookeeper"})
    clients.erase(other);
  for (const auto& target : script.targets.nodes) {
    if (target.is_spared("aimed")) clients.erase(target.group);
  }
  const auto count = static_cast<std::int32_t>(script.random.between(1, 4));
  const auto lasting = script.span(2s, 4s);
  for (const auto& group : clients)
    script.on(leader_appends(), 0s, sim::LoseReply{"teller", "all " + group, count, lasting});
  return lasting;
}

/// Power loss right after a commit, or after several that the log's readers have not received.
Duration cut_database_power(AttackScript& script) {
  const CriticalMoment commit{"database.transaction-committed", "database"};
  const sim::PowerLoss power_loss{"teller", {}, sim::PowerFate::lost};
  Duration lag{};
  if (script.random.chance({1, 3})) {
    script.on(commit, 0s, power_loss);
  } else {
    lag = script.span(1s, 3s);
    const bool has_connect = node_groups(script.targets).contains("connect");
    script.on(commit, 0s,
              sim::SilentDrop{"teller", has_connect ? "all connect" : "all database", lag + 100ms});
    script.then(lag, power_loss);
  }
  const auto back = lag + script.span(500ms, 3s);
  script.then(back, sim::Restart{"teller"});
  return back + 2s;
}

void add_broker_attacks(const KafkaPlan& plan, bool is_assumed, std::vector<Attack>& attacks) {
  const BrokerAttacks brokers(plan);
  const auto add = [&](Duration (BrokerAttacks::*write)(AttackScript&) const, int weight) {
    attacks.push_back(
        {[brokers, write](AttackScript& script) { return (brokers.*write)(script); }, weight});
  };
  // With two brokers down, only the assumed replication would be tested.
  const bool tests_replication = !is_assumed || !plan.durability.is_safe();
  // Its full form fits a run of a minute only as one of the first attacks.
  if (tests_replication) {
    add(&BrokerAttacks::shrink_isr, 9);
    // A follower that an earlier attack restarts would let writes go on until the power loss.
    if (!plan.has_former_defaults) attacks.back().exclusive_group = "broker";
  }
  add(&BrokerAttacks::kill_leader_before_replication, 4);
  const auto disturb_answers = [late = LateAnswers(plan)](AttackScript& script) {
    late.add(script);
    return lose_produce_replies(script);
  };
  attacks.push_back({disturb_answers, 3});
  if (plan.cluster.zookeeper_servers > 1 && !is_assumed) attacks.push_back(zookeeper_sync_attack());
  if (plan.cluster.brokers == 1) return;
  if (plan.zones.size() > 1) {
    add(&BrokerAttacks::fail_zone, 12);
    attacks.back().exclusive_group = "broker";
  }
  if (tests_replication) add(&BrokerAttacks::offer_stale_replica, 3);
  add(&BrokerAttacks::cut_coordinator_power, plan.consume.empty() ? 3 : 7);
  attacks.back().is_only_first = true;
}

void add_consumer_attacks(const KafkaPlan& plan, bool is_assumed, std::vector<Attack>& attacks) {
  std::vector<CriticalMoment> work;
  std::vector<CriticalMoment> rebalance;
  std::vector<CriticalMoment> early_commits;
  for (const auto& group : plan.consume) {
    const auto& id = group.workload.config.at("group.id");
    const bool takes_time = group.workload.processing > Duration::zero();
    for (const auto* event : {takes_time ? "workload.record-processed" : "client.record-delivered",
                              "client.offset-committed"})
      work.push_back({event, "consumer", {{"group", id}}});
    // Scenarios without has_offsets keep the faults that their seeds drew in earlier releases.
    if (group.workload.commits_received && plan.operations.known_groups.contains(id))
      early_commits.push_back(work.back());
    rebalance.push_back({"client.partitions-assigned", "consumer", {{"group", id}}});
    if (is_assumed)
      continue;  // the coordinator would still be out of the ISR during the next attack
    for (const auto* state : {"PreparingRebalance", "CompletingRebalance"})
      rebalance.push_back({"group.state-changed", "broker", {{"group", id}, {"to", state}}});
  }
  attacks.push_back(kill_at(std::move(work)));
  attacks.push_back(kill_in_recovery("any consumer", std::move(rebalance)));
  if (early_commits.empty()) return;
  attacks.push_back(kill_at(std::move(early_commits)));
  attacks.back().weight = 9;
}

void add_connect_attacks(const KafkaPlan& plan, std::vector<Attack>& attacks) {
  std::vector<CriticalMoment> work;
  if (!plan.sinks.empty()) work.push_back({"connect.sink-put-completed", "connect"});
  if (plan.sinks.empty() || plan.sinks.size() < plan.operations.connectors.size())
    work.push_back({"connect.record-produced", "connect"});
  attacks.push_back(kill_at(std::move(work)));

  std::vector<CriticalMoment> recovery{{"connect.task-started", "connect"}};
  if (plan.cluster.connect_workers > 1) recovery.push_back({"connect.group-joined", "connect"});
  // The event comes when the snapshot's rows have been read, and none has been sent.
  if (plan.capture_delay > Duration::zero()) recovery.push_back({"cdc.snapshot-taken", "connect"});
  attacks.push_back(kill_in_recovery("any connect", std::move(recovery)));
}

}  // namespace

void add_attacks(const KafkaPlan& plan, bool is_cluster_assumed, FaultTargets& targets) {
  if (plan.cluster.brokers > 0) add_broker_attacks(plan, is_cluster_assumed, targets.attacks);
  if (plan.is_administered && !plan.has_former_defaults)
    add_operation_attacks(plan, targets.attacks);
  if (!plan.consume.empty()) add_consumer_attacks(plan, is_cluster_assumed, targets.attacks);
  if (plan.cluster.connect_workers > 0) add_connect_attacks(plan, targets.attacks);
  if (!plan.cluster.databases.empty()) targets.attacks.push_back({cut_database_power, 5});
}

}  // namespace logquake::scenario
