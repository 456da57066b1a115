#include "scenarios/zookeeper/checkers/zookeeper_checkers.h"

#include <array>
#include <string>
#include <utility>

#include "scenarios/zookeeper/checkers/asked_for.h"
#include "scenarios/zookeeper/checkers/checkers.h"
#include "scenarios/zookeeper/views/lost_history.h"

namespace logquake::scenario {
namespace {

struct CheckerRow {
  std::string_view name;   // as `checker = "..."` has it, and the factory
  std::string_view about;  // the clauses, and what they promise in one sentence
  CheckerFactory (*make)(const ZookeeperPlan&);
  /// Whether it knows by itself if lost disks explain that a history is lost.
  bool judges_the_loss = false;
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
    {"zookeeper-leadership", "Z-INV-1, 22: one leader an epoch, one transaction a zxid",
     plain<zookeeper_leadership>, true},
    {"zookeeper-delivery", "Z-INV-2 to 5: all deliver the same in the same order",
     plain<zookeeper_delivery>},
    {"zookeeper-committed", "Z-INV-6, 11, 22: nothing committed is lost",
     [](const ZookeeperPlan& plan) {
       return zookeeper_committed(plan.ensemble, plan.settings.force_sync);
     },
     true},
    {"zookeeper-holes", "Z-INV-7: no transaction is missing from the middle of a history",
     plain<zookeeper_holes>},
    {"zookeeper-zxid-order", "Z-INV-8: zxids grow in each log, and no server goes back",
     plain<zookeeper_zxid_order>},
    {"zookeeper-state-equality", "Z-INV-8, 9: equal zxids mean equal states",
     plain<zookeeper_state_equality>},
    {"zookeeper-epochs",
     "Z-INV-10, Z-DI-5, Z-SY-7: epochs never go back, acks follow what is durable",
     [](const ZookeeperPlan& plan) {
       return zookeeper_epochs(plan.settings.force_sync, plan.ensemble);
     }},
    {"zookeeper-protocol", "Z-INV-24: nobody drops a server or exits for what it was told",
     plain<zookeeper_protocol>},
    {"zookeeper-sessions", "Z-INV-12, 13: sessions end neither early nor by halves",
     plain<zookeeper_sessions>},
    {"zookeeper-tree", "Z-INV-14: the tree is a tree, and its Stats fit", plain<zookeeper_tree>},
    {"zookeeper-sequence-numbers", "Z-INV-15: numbers are given out once, and grow",
     plain<zookeeper_sequence_numbers>},
    {"zookeeper-refused-work", "Z-INV-21, 23: a refused write leaves no trace",
     plain<zookeeper_refused_work>},
    {"zookeeper-session-order", "Z-INV-16, Z-SE-15: replies come in order, zxids never go back",
     plain<zookeeper_session_order>},
    {"zookeeper-linearizable-writes",
     "Z-INV-17, 23, Z-MU-5: one order explains every write's answer",
     plain<zookeeper_linearizable_writes>},
    {"zookeeper-consistent-reads", "Z-INV-16, 18, 23: a session's reads never go back",
     plain<zookeeper_consistent_reads>},
    {"zookeeper-watch-events",
     "Z-INV-19, Z-WT-6, 16: events have a cause and come once, before the state",
     plain<zookeeper_watch_events>},
    {"zookeeper-syncs", "Z-INV-20: a sync waits for what was committed before it",
     plain<zookeeper_syncs>},
    {"zookeeper-answers", "Z-INV-28, Z-SE-6: nobody waits while nothing happens",
     by_settings<zookeeper_answers>},
    {"zookeeper-deadlines",
     "Z-TM-2, 5, Z-INV-13: who has lost its office stops, silent sessions end",
     by_settings<zookeeper_deadlines>},
    {"zookeeper-recipes", "Z-RC-2 to 7: what locks, elections, barriers and counters promise",
     plain<zookeeper_recipes>},
});

CheckerFactory made(const CheckerRow& row, const ZookeeperPlan& plan) {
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
  return factories;
}

std::optional<CheckerFactory> asked_checker(const ZookeeperPlan& plan, std::string_view name) {
  for (const auto& row : checker_table) {
    if (row.name == name) return asked_for(made(row, plan));
  }
  return std::nullopt;
}

}  // namespace logquake::scenario
