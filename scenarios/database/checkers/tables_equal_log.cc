#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "harness/scenario/grants.h"
#include "models/database/execution/log_applier.h"
#include "models/database/facts.h"
#include "scenarios/common/disk_damage.h"
#include "scenarios/database/checkers/checkers.h"
#include "scenarios/database/excuses.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

/// A server that has nothing but what it is given of a binary log.
class LogReplay {
 public:
  explicit LogReplay(database::EngineSettings settings)
      : engine_(std::move(settings), {.now = [] { return WallTime{}; }}), applier_(engine_) {}

  /// How its tables differ from those, once it has all the groups; empty where they do not.
  Phrase difference(const std::vector<database::GroupLogged>& groups,
                    const std::vector<database::TableSum>& tables) {
    for (; applied_ < groups.size(); ++applied_) {
      ByteView bytes = *groups[applied_].events;
      while (const auto event = database::take_event(bytes)) {
        if (const auto status = applier_.apply(*event); !status.ok())
          return Phrase("GTID {} cannot be applied: {}", groups[applied_].gtid,
                        to_string(status.error()));
      }
    }
    const auto replayed = engine_.sums();
    const auto [own, other] = std::ranges::mismatch(tables, replayed);
    if (own == tables.end() && other == replayed.end()) return {};
    const bool is_only_in_log =
        own == tables.end() || (other != replayed.end() && other->table < own->table);
    scopes_ = {report::table_scope(is_only_in_log ? other->table : own->table)};
    if (is_only_in_log) return Phrase("the table {} exists only in the binary log", other->table);
    if (other == replayed.end() || own->table != other->table)
      return Phrase("the table {} is missing from the binary log", own->table);
    if (own->rows == other->rows)
      return Phrase("{} has different contents after a replay of the log", own->table);
    return Phrase("{} has {} rows, but a replay of the log gives {}", own->table, own->rows,
                  other->rows);
  }

  /// The table that `difference` has named.
  const std::vector<std::string>& scopes() const { return scopes_; }

 private:
  std::vector<std::string> scopes_;
  database::Engine engine_;
  database::LogApplier applier_;
  std::size_t applied_ = 0;
};

class TablesEqualTheirLog : public Checker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    if (const auto* group = event.as<database::GroupLogged>()) {
      if (group->events) servers_[event.node].groups.push_back(*group);
    } else if (const auto* opened = event.as<database::LogOpened>()) {
      take_up(servers_[event.node], *opened);
      servers_[event.node].is_damaged |= damage_.has_struck(event.node_name);
    } else if (const auto* unlogged = event.as<database::ChangeUnlogged>()) {
      servers_[event.node].unlogged = event.id;
      servers_[event.node].has_parted |= unlogged->replicated;  // by design (C-DB-70)
    } else if (const auto* summed = event.as<database::TablesSummed>()) {
      judge(servers_[event.node], *summed, event, findings);
    } else if (event.as<sim::NodeLostPower>() != nullptr) {
      servers_[event.node].has_lost_power = true;
    }
    damage_.on_fact(event);
  }

  void at_end(const Ending&, Findings& findings) override {
    findings.promise(
        "C-INV-80",
        Phrase("{} comparisons of tables with a replay of their binary log", comparisons_));
  }

 private:
  struct Server {
    std::vector<database::GroupLogged> groups;
    std::size_t before_reset = 0;  // of them: no crash takes these
    std::unique_ptr<LogReplay> replay;
    bool has_restarted = false;  // since the last comparison
    bool has_lost_power = false;
    bool is_damaged = false;
    bool has_parted = false;  // and it was told
    std::optional<sim::EventId> unlogged;
  };

  static void take_up(Server& server, const database::LogOpened& opened) {
    if (opened.why == "first start") server = {};
    if (opened.why == "reset") server.before_reset = server.groups.size();
    if (opened.why != "start") return;
    server.has_restarted = true;
    while (server.groups.size() > server.before_reset && server.groups.back().gtid != opened.gtid) {
      server.groups.pop_back();
      server.replay.reset();
    }
  }

  void judge(Server& server, const database::TablesSummed& summed, const sim::TraceEvent& event,
             Findings& findings) {
    if (server.has_parted) return;
    ++comparisons_;
    if (!server.replay)
      server.replay = std::make_unique<LogReplay>(
          database::EngineSettings{.character_set = summed.character_set});
    const bool is_safe = summed.flush_log_at_commit == 1 && summed.sync_binlog == 1;
    const bool may_have_lost = (server.has_restarted && summed.flush_log_at_commit == 0) ||
                               (server.has_lost_power && !is_safe);
    server.has_restarted = server.has_lost_power = false;
    const Phrase difference = server.replay->difference(server.groups, summed.tables);
    if (difference.empty()) return;
    server.has_parted = true;
    const auto what =
        Phrase("the tables of {} do not match its binary log: {}", event.node_name, difference);
    const auto& scopes = server.replay->scopes();
    if (server.unlogged) {
      Breach breach{"C-INV-80", Harm::loss, what, scopes, 1, {*server.unlogged}};
      breach.is_indirect = true;  // the server has the rows, and a copy may not need them
      findings.breach(std::move(breach), {&excuses::unlogged_change});
    } else if (server.is_damaged) {
      findings.breach({"C-INV-80", Harm::loss, what, scopes, 1, {event.id}},
                      {&excuses::damaged_database_disk});
    } else if (may_have_lost) {
      findings.breach(
          {"C-INV-80", Harm::loss, what, scopes, 1, {event.id}},
          {&excuses::unsynced_commit, format("innodb_flush_log_at_trx_commit={}, sync_binlog={}",
                                             summed.flush_log_at_commit, summed.sync_binlog)});
    } else {
      findings.violation("C-INV-80", what, {event.id});
    }
  }

  std::map<sim::NodeId, Server> servers_;
  DiskDamage damage_;
  std::int64_t comparisons_ = 0;
};

}  // namespace

CheckerFactory tables_equal_their_log() {
  return {"tables-equal-their-log", [] { return std::make_unique<TablesEqualTheirLog>(); }};
}

}  // namespace logquake::scenario
