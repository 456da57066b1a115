#include "scenarios/real_database/database_machine.h"

#include "harness/document/patterns.h"
#include "harness/run/run_programs.h"
#include "scenarios/common/disk_damage.h"
#include "scenarios/common/named_machines.h"
#include "scenarios/common/nodes.h"
#include "scenarios/database/excuses.h"
#include "scenarios/user_programs/facts.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::real_database {

DatabaseMachine::DatabaseMachine(sim::Simulation& simulation, ClusterDatabaseServer settings,
                                 ProgramPlan program)
    : server(std::move(settings)),
      programs{std::move(program)},
      context(simulation, programs, {}, Duration::zero()) {}

void DatabaseMachine::on_fact(const sim::TraceEvent& event) {
  if (machine_lost(event) == server.node) history.observed()->is_up = false;
  if (const auto* dark = event.as<sim::NodeLostPower>()) {
    power_losses[dark->node] = event.at;
    since_recovery.has_lost_power |= dark->node == server.node;
  } else if (const auto* wiped = event.as<sim::NodeLostDisk>()) {
    since_recovery.has_lost_disk |= wiped->node == server.node;
  } else if (const auto* fault = event.as<sim::FaultStruck>()) {
    has_damaged_disk |= DiskDamage::is_lie(*fault) && concerns(*fault, server.node);
  } else if (event.node_name != server.node) {
    return;
  } else if (const auto* failed = event.as<ProgramFailed>()) {
    report_obstacles(*context.host, {format("the real server {} cannot run: {}", server.node,
                                            without_passwords(failed->why))});
  } else if (const auto* output = event.as<ProgramOutput>();
             output != nullptr && first_error.empty()) {
    first_error = config::captured(
        output->line, R"((?:FATAL:|PANIC:|\[ERROR\])\s++(?!the database system is)(.*))");
  }
}

void DatabaseMachine::note(const CommitSettings& now) {
  auto& weakest = since_recovery.settings;
  weakest.synchronous_commit &= now.synchronous_commit;
  weakest.fsync &= now.fsync;
  // 1 and 3 sync each commit.
  if (now.flush_log_at_commit % 2 == 0 && weakest.flush_log_at_commit != 0)
    weakest.flush_log_at_commit = now.flush_log_at_commit;
  if (now.sync_binlog != 1) weakest.sync_binlog = now.sync_binlog;
}

Grant DatabaseMachine::why_commits_may_be_lost() const {
  const auto& settings = since_recovery.settings;
  const bool was_dark = since_recovery.has_lost_power;
  const auto grant = [&](const Excuse& excuse, const AllowedBy& cause) {
    return Grant{
        &excuse,
        was_dark ? Phrase("{} lost power", server.node) : Phrase("{} restarted", server.node),
        {},
        cause.text,
        cause.entry};
  };
  if (since_recovery.has_lost_disk) return grant(excuses::damaged_database_disk, causes::lost_disk);
  if (was_dark && !settings.fsync) return grant(excuses::pg_fsync_off, excuses::pg_fsync_off);
  if (!settings.synchronous_commit)
    return grant(excuses::pg_asynchronous_commit, excuses::pg_asynchronous_commit);
  if (settings.flush_log_at_commit == 0 || (was_dark && settings.flush_log_at_commit == 2))
    return grant(excuses::unsynced_commit,
                 {causes::unsynced_redo_log,
                  format("innodb_flush_log_at_trx_commit={}", settings.flush_log_at_commit)});
  if (was_dark && settings.sync_binlog != 1)
    return grant(excuses::unsynced_commit,
                 {causes::unsynced_binary_log, format("sync_binlog={}", settings.sync_binlog)});
  return has_damaged_disk ? grant(excuses::damaged_database_disk, causes::disk_fault) : Grant{};
}

std::string DatabaseMachine::without_passwords(std::string text) const {
  const auto quoted =
      config::all_matches(text, R"((?i)(IDENTIFIED\s|BY\s*'|PASSWORD\s*[('=]|near\s*["']'))");
  if (!quoted.empty()) text.replace(quoted.front().end, text.size(), "...");
  return text;
}

}  // namespace logquake::scenario::real_database
