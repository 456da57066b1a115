#include "scenarios/program_traffic/program_attacks.h"

#include <algorithm>
#include <functional>
#include <string>
#include <string_view>
#include <utility>

#include "harness/scenario/attack.h"
#include "models/broker/request_fault.h"
#include "scenarios/program_traffic/facts.h"
#include "scenarios/user_programs/workloads/http_request.h"

namespace logquake::scenario::traffic {
namespace {

// Chosen: the attacks on servers weigh about 30 together, so one run in four begins with those.
constexpr int main_weight = 20;
constexpr int minor_weight = 5;

using ProgramAttack = std::function<Duration(AttackScript&, const ProgramPlan&)>;

CriticalMoment event_of(const ProgramPlan& program, std::string_view kind) {
  return {std::string(kind), program.name, {{"program", program.name}}};
}

Duration restart_teller(AttackScript& script, Duration killed) {
  const auto back = killed + script.span(200ms, 2s);
  script.then(back, sim::Restart{"teller"});
  return back;
}

ProgramAttack kill_after(std::vector<std::string_view> kinds) {
  return [kinds = std::move(kinds)](AttackScript& script, const ProgramPlan& program) {
    // Not always the first: a handler may take several such steps for one record.
    script.on(event_of(program, script.random.pick(kinds)), 0s, sim::ProcessCrash{"teller"});
    script.chains.back().chain.on->occurrence = static_cast<int>(script.random.between(1, 3));
    return restart_teller(script, 0s);
  };
}

/// A consumer holds records while its session expires.
Duration outlast_session(AttackScript& script, const ProgramPlan& program) {
  // Plans are drawn before the program runs. The usual session timeouts are 6 to 10 s, and 45 s.
  const Duration lasting = script.random.chance({1, 2}) ? 18s : 53s;
  const auto fetch = event_of(program, Fetched::kind);
  if (script.random.chance({1, 2})) {
    script.on(fetch, 0s, sim::Pause{"teller", lasting});
  } else {
    script.on(fetch, 0s, sim::Isolate{"teller", lasting});
  }
  return 18s;
}

/// Sends pile up in the producer's buffer, and die with it.
Duration kill_with_buffered_sends(AttackScript& script, const ProgramPlan& program) {
  const auto lasting = script.span(2s, 7s);
  script.on(event_of(program, ProduceAcknowledged::kind), 0s,
            sim::SilentDrop{"teller", "any broker", lasting + 100ms});
  script.then(lasting, sim::ProcessCrash{"teller"});
  return restart_teller(script, lasting);
}

/// Whatever the program has not synced is at stake.
Duration cut_power(AttackScript& script, const ProgramPlan& program) {
  if (program.volumes.empty()) return 0s;
  const auto machine = script.random.pick(program.machines);
  const auto back = script.span(200ms, 2s);
  script.at(0s, sim::PowerLoss{.node = machine});
  script.then(back, sim::Restart{machine});
  return back;
}

Duration kill_in_rebalance(AttackScript& script, const ProgramPlan& program) {
  script.at(0s, sim::Invoke{"stop-program", script.random.pick(program.machines)});
  return kill_after({Joining::kind, Assigned::kind})(script, program) + 3s;
}

/// A file that was renamed before it was synced may be damaged under its final name.
Duration cut_power_also_after_rename(AttackScript& script, const ProgramPlan& program) {
  if (program.volumes.empty()) return 0s;
  const auto back = cut_power(script, program);
  auto random = script.random.split("rename");
  cut_power_after_rename(script, random.pick(program.machines), back, random);
  return back;
}

/// In half of the cases the second fault is a graceful stop, and not a kill.
Duration interrupt_rebalance(AttackScript& script, const ProgramPlan& program) {
  auto random = script.random.split("second-fault");
  if (random.chance({1, 2})) return kill_in_rebalance(script, program);
  script.at(0s, sim::Invoke{"stop-program", random.pick(program.machines)});
  script.on(event_of(program, Joining::kind), 0s,
            sim::Invoke{"stop-program", random.pick(program.machines)});
  return 6s;
}

Duration stop_gracefully(AttackScript& script, const ProgramPlan& program) {
  script.at(0s, sim::Invoke{"stop-program", script.random.pick(program.machines)});
  return 3s;
}

/// The program cannot know whether its next statement, often the COMMIT, took effect.
Duration lose_sql_reply(AttackScript& script, const ProgramPlan& program) {
  script.on(event_of(program, SqlWritten::kind), 0s,
            sim::LoseReply{"all database", "teller", 1, 2s});
  return 2s;
}

void fail_kafka_requests(AttackScript& script, const ProgramPlan& program, std::string_view api) {
  // Not always the next request: a handler may send several for one record.
  const auto* share = script.random.chance({1, 2}) ? "" : " share=1/2";
  const auto count = script.random.between(1, 2);
  for (const auto& machine : program.machines)
    script.at(0s, sim::Invoke{std::string(kafka::fail_requests_action),
                              format("{} error={} count={}{} client={}", api, injected_error, count,
                                     share, machine)});
}

/// Requests fail before they take effect, on old connections and on new ones.
void disconnect(AttackScript& script, const std::string& client, const std::string& server) {
  script.at(0s, sim::RefuseConnects{"all " + client, "all " + server, script.span(500ms, 3s)});
  script.then(0s, sim::Break{"all " + client, "all " + server});
}

void fail_sql(AttackScript& script, const ProgramPlan& program) {
  if (script.random.chance({2, 3})) return disconnect(script, program.name, "database");
  // Within a transaction, where no connection pool can hide it.
  script.on(event_of(program, SqlWritten::kind), 0s, sim::Break{"teller", "all database"});
}

// Which program calls which is not known before the run.
void fail_calls(AttackScript& script, const ProgramPlan& caller,
                const std::vector<ProgramPlan>& programs) {
  for (const auto& other : programs) {
    if (other.name == caller.name) continue;
    if (script.random.chance({2, 3})) {
      disconnect(script, caller.name, other.name);
    } else {
      script.at(0s, sim::LoseReply{"all " + other.name, "all " + caller.name, 1, 3s});
    }
  }
}

}  // namespace

void add_program_errors(const std::vector<ProgramPlan>& programs, const ClusterSettings& cluster,
                        FaultTargets& targets) {
  using ProgramError = std::function<void(AttackScript&, const ProgramPlan&)>;
  const auto add = [&](const ProgramError& error, int weight) {
    const auto write = [programs, error](AttackScript& script) {
      for (const auto& program : programs) error(script, program);
      return Duration::zero();
    };
    if (!programs.empty()) targets.errors.push_back({write, weight});
  };
  if (cluster.brokers > 0) {
    add([](auto& script, const auto& program) { fail_kafka_requests(script, program, "Produce"); },
        8);
    add([](auto& script,
           const auto& program) { fail_kafka_requests(script, program, "OffsetCommit"); },
        4);
  }
  if (!cluster.databases.empty()) add(fail_sql, 8);
  if (programs.size() > 1)
    add([programs](auto& script, const auto& caller) { fail_calls(script, caller, programs); }, 8);
}

void add_store_errors(const std::vector<ProgramPlan>& programs, FaultTargets& targets) {
  auto stores = programs;
  std::erase_if(stores, [](const ProgramPlan& each) { return !each.is_spared; });
  const auto write = [programs, stores](AttackScript& script) {
    for (const auto& caller : programs) {
      if (!caller.is_spared) fail_calls(script, caller, stores);
    }
    return Duration::zero();
  };
  if (!stores.empty()) targets.errors.push_back({write, 8});
}

void add_call_attack(const std::vector<ProgramPlan>& programs, FaultTargets& targets) {
  const auto write = [programs](AttackScript& script) {
    const auto downtime = script.span(200ms, 2s);
    for (const auto& program : programs) {
      const auto& machine = script.random.pick(program.machines);
      script.on({std::string(CallReceived::kind), {}, {{"caller", machine}}}, 0s,
                sim::ProcessCrash{machine});
      script.then(downtime, sim::Restart{machine});
    }
    return downtime;
  };
  targets.attacks.push_back({write, main_weight});
}

void add_program_attacks(const std::vector<ProgramPlan>& programs, const KafkaPlan& plan,
                         FaultTargets& targets) {
  const auto& cluster = plan.cluster;
  // Every program is attacked, because it is not known yet which of them takes such a step.
  const auto add = [&](const ProgramAttack& attack, int weight) {
    const auto write = [programs, attack](AttackScript& script) {
      Duration longest{};
      for (const auto& program : programs) longest = std::max(longest, attack(script, program));
      return longest;
    };
    targets.attacks.push_back({write, weight});
  };
  const auto add_kill = [&](std::string_view kind) {
    add(kill_after({kind}), main_weight);
    for (const auto& program : programs) targets.moments.push_back(event_of(program, kind));
  };
  add(stop_gracefully, minor_weight);
  if (std::ranges::any_of(programs, [](const auto& program) { return !program.volumes.empty(); }))
    add(plan.has_former_defaults ? cut_power : cut_power_also_after_rename, main_weight);
  if (cluster.brokers > 0) {
    add_kill(CommitAcknowledged::kind);
    add_kill(ProduceAcknowledged::kind);
    add(kill_after({Fetched::kind, CommitSent::kind, ProduceSent::kind, TransactionEnded::kind}),
        minor_weight);
    for (const auto attack : {outlast_session, kill_with_buffered_sends,
                              plan.has_former_defaults ? kill_in_rebalance : interrupt_rebalance})
      add(attack, minor_weight);
  }
  if (!cluster.databases.empty()) {
    add_kill(SqlCommitted::kind);
    add(kill_after({SqlWritten::kind}), minor_weight);
    add(lose_sql_reply, minor_weight);
  }
}

}  // namespace logquake::scenario::traffic
