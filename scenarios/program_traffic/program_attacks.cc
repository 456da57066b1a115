#include "scenarios/program_traffic/program_attacks.h"

#include <algorithm>
#include <functional>
#include <string>
#include <string_view>
#include <utility>

#include "harness/scenario/attack.h"
#include "scenarios/program_traffic/facts.h"

namespace logquake::scenario::traffic {
namespace {

// Chosen: the attacks on servers weigh about 30 together, so one run in four begins with those.
constexpr int main_weight = 20;
constexpr int minor_weight = 5;

using ProgramAttack = std::function<Duration(AttackScript&, const ProgramPlan&)>;

TellingMoment event_of(const ProgramPlan& program, std::string_view kind) {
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

Duration kill_in_rebalance(AttackScript& script, const ProgramPlan& program) {
  script.at(0s, sim::Invoke{"stop-program", script.random.pick(program.machines)});
  return kill_after({Joining::kind, Assigned::kind})(script, program) + 3s;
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

}  // namespace

void add_program_attacks(const std::vector<ProgramPlan>& programs, const ClusterSettings& cluster,
                         FaultTargets& targets) {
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
  if (cluster.brokers > 0) {
    add_kill(CommitAcknowledged::kind);
    add_kill(ProduceAcknowledged::kind);
    add(kill_after({Fetched::kind, CommitSent::kind, ProduceSent::kind, TransactionEnded::kind}),
        minor_weight);
    for (const auto attack : {outlast_session, kill_with_buffered_sends, kill_in_rebalance})
      add(attack, minor_weight);
  }
  if (!cluster.databases.empty()) {
    add_kill(SqlCommitted::kind);
    add(kill_after({SqlWritten::kind}), minor_weight);
    add(lose_sql_reply, minor_weight);
  }
}

}  // namespace logquake::scenario::traffic
