#include "scenarios/zookeeper/checkers/zookeeper_checkers.h"

#include <array>
#include <string>
#include <utility>

#include "scenarios/zookeeper/checkers/asked_for.h"
#include "scenarios/zookeeper/checkers/checkers.h"
#include "scenarios/zookeeper/checkers/forgotten_history.h"
#include "scenarios/zookeeper/checkers/steps/server_steps.h"
#include "scenarios/zookeeper/views/lost_history.h"

namespace logquake::scenario {
namespace {

struct CheckerRow {
  std::string_view name;   // as `checker = "..."` has it, and the factory
  std::string_view about;  // the clauses, and what they promise in one sentence
  CheckerFactory (*make)(const ZookeeperPlan&);
  /// Whether it knows by itself if lost disks explain that a history is lost.
  bool judges_the_loss = false;
  /// A StepChecker, which gets no steps through a wrapper.
  bool reads_steps = false;
};

template <CheckerFactory (*factory)()>
CheckerFactory plain(const ZookeeperPlan&) {
  return factory();
}
template <CheckerFactory (*factory)(const zookeeper::ServerSettings&)>
CheckerFactory by_settings(const ZookeeperPlan& plan) {
  return factory(plan.settings);
}

/// To add a checker: declare it in checkers.h, and give it a row here. Findings of one run are told
/// in this order.
constexpr auto checker_table = std::to_array<CheckerRow>({
    {"zookeeper-leadership", "Z-INV-1, 22: one leader per epoch, one transaction per zxid",
     plain<zookeeper_leadership>, true},
    {"zookeeper-delivery",
     "Z-INV-2 to 5: all servers deliver the same transactions in the same order",
     plain<zookeeper_delivery>},
    {"zookeeper-committed", "Z-INV-6, 11, 22: no committed transaction is lost",
     [](const ZookeeperPlan& plan) {
       return zookeeper_committed(plan.ensemble, plan.settings.force_sync);
     },
     true},
    {"zookeeper-holes", "Z-INV-7: no transaction is missing from the middle of a history",
     plain<zookeeper_holes>},
    {"zookeeper-zxid-order",
     "Z-INV-8: zxids increase in each log, and no server serves an older state than before",
     plain<zookeeper_zxid_order>},
    {"zookeeper-state-equality", "Z-INV-8, 9: equal zxids mean equal states",
     plain<zookeeper_state_equality>},
    {"zookeeper-epochs",
     "Z-INV-10, Z-DI-5, Z-SY-7: epochs never decrease, and only durable data is acknowledged",
     [](const ZookeeperPlan& plan) {
       return zookeeper_epochs(plan.settings.force_sync, plan.ensemble);
     }},
    {"zookeeper-durability",
     "Z-INV-29: each step that a server treats as durable would survive a power loss",
     by_settings<zookeeper_durability>},
    {"zookeeper-protocol",
     "Z-INV-24: no server drops a peer or exits because of a protocol violation",
     plain<zookeeper_protocol>},
    {"zookeeper-sessions",
     "Z-INV-12, 13: sessions do not expire early, and their ephemeral znodes are deleted with them",
     plain<zookeeper_sessions>},
    {"zookeeper-tree", "Z-INV-14: the znodes form a tree, and their Stats are consistent",
     plain<zookeeper_tree>},
    {"zookeeper-sequence-numbers", "Z-INV-15: sequence numbers are unique and increase",
     plain<zookeeper_sequence_numbers>},
    {"zookeeper-refused-work", "Z-INV-21, 23: a rejected write changes nothing",
     plain<zookeeper_refused_work>},
    {"zookeeper-session-order",
     "Z-INV-16, Z-SE-15: replies arrive in order, and their zxids never decrease",
     plain<zookeeper_session_order>},
    {"zookeeper-linearizable-writes", "Z-INV-17, 23, Z-MU-5: writes are linearizable",
     plain<zookeeper_linearizable_writes>},
    {"zookeeper-consistent-reads", "Z-INV-16, 18, 23: a session's reads are monotonic",
     plain<zookeeper_consistent_reads>},
    {"zookeeper-watch-events",
     "Z-INV-19, Z-WT-6, 16: each watch event has a cause and arrives once, before the new state is "
     "read",
     plain<zookeeper_watch_events>},
    {"zookeeper-syncs", "Z-INV-20: a sync waits for all earlier commits", plain<zookeeper_syncs>},
    {"zookeeper-answers",
     "Z-INV-28, Z-SE-6: without faults, requests are answered in time and sessions stay connected",
     by_settings<zookeeper_answers>},
    {"zookeeper-deadlines",
     "Z-TM-2, 5, Z-INV-13: servers of an old epoch stop serving, and inactive sessions expire",
     by_settings<zookeeper_deadlines>},
    {"zookeeper-recipes",
     "Z-RC-2 to 7: the guarantees of locks, elections, barriers and counters hold",
     plain<zookeeper_recipes>},
    {"zookeeper-election-steps",
     "Z-EL-4 to 9: each vote and decision follows from the notifications received",
     zookeeper_steps::election_steps, false, true},
    {"zookeeper-leader-steps",
     "Z-DI-4 to 8, Z-SY-2 to 7, Z-TM-2 to 4: each step of a leader follows from its learners' "
     "packets",
     zookeeper_steps::leader_steps, false, true},
    {"zookeeper-learner-steps",
     "Z-DI-5, Z-SY-6, 15, Z-BC-2 to 4: each step of a learner follows from its leader's packets",
     zookeeper_steps::learner_steps, false, true},
    {"zookeeper-request-steps",
     "Z-DM-21, Z-WT-2, Z-SE-7: replies, znodes, watch events and expiries match a reference "
     "implementation",
     zookeeper_steps::request_steps, false, true},
});

CheckerFactory made(const CheckerRow& row, const ZookeeperPlan& plan) {
  if (row.reads_steps) return row.make(plan);
  return until_history_is_lost(row.make(plan), row.judges_the_loss);
}

}  // namespace

std::vector<Choice> zookeeper_checkers() {
  std::vector<Choice> choices;
  for (const auto& row : checker_table)
    choices.push_back({std::string(row.name), std::string(row.about)});
  return choices;
}

std::vector<CheckerFactory> standing_checkers(const ZookeeperPlan& plan) {
  std::vector<CheckerFactory> factories;
  for (const auto& row : checker_table) factories.push_back(made(row, plan));
  factories.push_back(forgotten_history());
  return factories;
}

std::optional<CheckerFactory> asked_checker(const ZookeeperPlan& plan, std::string_view name) {
  for (const auto& row : checker_table) {
    if (row.name == name) return row.reads_steps ? row.make(plan) : asked_for(made(row, plan));
  }
  return std::nullopt;
}

}  // namespace logquake::scenario
