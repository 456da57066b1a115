#include "scenarios/database/views/postgres_state.h"

#include <algorithm>
#include <utility>

#include "models/database/facts.h"
#include "scenarios/common/disk_damage.h"
#include "scenarios/common/named_machines.h"
#include "scenarios/database/excuses.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {

void PostgresState::on_fact(const sim::TraceEvent& event) {
  event
      .subscribe_to<postgres::CommitLogged, postgres::CommitVisible, postgres::WalFlushed,
                    postgres::StandbyProgress, postgres::Started, postgres::Promoted,
                    database::Recovered, sim::NodeLostPower, sim::NodeLostDisk, sim::FaultStruck>();
  const auto* dark = event.as<sim::NodeLostPower>();
  const auto* wiped = event.as<sim::NodeLostDisk>();
  const auto* fault = event.as<sim::FaultStruck>();
  for (auto& [name, server] : members_) {
    if (server.is_replaced) continue;
    if (dark != nullptr && dark->node == name) {
      server.power_loss = event.id;
      if (server.synced < server.flushed && !damage_)
        damage_ = {&excuses::pg_fsync_off, Phrase("{} lost power", name), {event.id}};
    } else if ((wiped != nullptr && wiped->node == name) ||
               (fault != nullptr && DiskDamage::is_lie(*fault) && concerns(*fault, name))) {
      damaged_disks_[name] = event.id;
      damage_ = {
          &excuses::damaged_database_disk, Phrase("the disk of {} was damaged", name), {event.id}};
    } else if (event.node_name == name) {
      on_server_fact(event, server);
    }
  }
}

void PostgresState::on_server_fact(const sim::TraceEvent& event, Member& server) {
  if (const auto* logged = event.as<postgres::CommitLogged>()) {
    commits_.push_back({*logged, event.id});
  } else if (const auto* visible = event.as<postgres::CommitVisible>()) {
    if (const auto* commit = find(visible->commit))
      commits_[static_cast<std::size_t>(commit - commits_.data())].was_acknowledged = true;
  } else if (const auto* flush = event.as<postgres::WalFlushed>()) {
    server.flushed = std::max(server.flushed, flush->lsn);  // a recovery may flush less
    if (flush->synced) server.synced = flush->lsn;
    server.reached.flushed = std::max(server.reached.flushed, flush->lsn);
  } else if (const auto* progress = event.as<postgres::StandbyProgress>()) {
    server.reported = std::max(server.reported, progress->flushed);
    server.reached.written = std::max(server.reached.written, progress->written);
    server.reached.replayed = std::max(server.reached.replayed, progress->replayed);
  } else if (const auto* started = event.as<postgres::Started>()) {
    server.inspector = started->inspector;
    server.flushed = started->wal_end;
    server.synced = started->fsync ? started->wal_end : std::min(server.synced, started->wal_end);
    server.reached.flushed = std::max(server.reached.flushed, started->wal_end);
    server.power_loss = {};
    if (const auto running = server.inspector.lock())
      server.slot = running->setting("primary_slot_name");
  } else if (const auto* promoted = event.as<postgres::Promoted>()) {
    if (event.node_name == primary_) return;
    if (std::exchange(timeline_, promoted->timeline) >= promoted->timeline)
      damage_ = {&excuses::pg_diverged_standby,
                 Phrase("a standby on an old timeline was promoted"),
                 {event.id}};
    members_[primary_].is_replaced = true;
    replaced_ = std::exchange(primary_, event.node_name);
    promotion_ = event.id;
  } else if (const auto* recovered = event.as<database::Recovered>()) {
    if (event.node_name == primary_) recover(recovered->last_commit);
  }
}

void PostgresState::recover(postgres::CommitNumber last) {
  lost_.clear();
  flushed_loss_ = {};
  const auto flushed = member(replaced_.empty() ? primary_ : replaced_).flushed;
  for (; !commits_.empty() && commits_.back().commit > last; commits_.pop_back()) {
    const auto& commit = commits_.back();
    if (commit.end_lsn <= flushed) flushed_loss_ = why_lost(commit);
    // A commit that changed only unlogged tables is asynchronous whatever the settings.
    const bool is_unlogged = commit.changes->empty() && commit.synchronous_commit == "off";
    if (commit.was_acknowledged && !is_unlogged && commit.connection != 0)
      lost_.push_back({commit.commit.value(), commit.fact, why_lost(commit)});
  }
  replaced_.clear();
}

Grant PostgresState::why_lost(const Commit& commit) const {
  const auto& now = member(primary_);
  const auto& writer = replaced_.empty() ? primary_ : replaced_;
  if (commit.synchronous_commit == "off" && commit.end_lsn > member(writer).flushed)
    return {&excuses::pg_asynchronous_commit,
            Phrase("{} went down before it had flushed the WAL", writer)};
  if (!replaced_.empty() && commit.end_lsn > now.reported) {
    return {&excuses::pg_lagging_standby,
            Phrase("{} was promoted before it had received the WAL of {}", primary_, writer),
            {promotion_}};
  }
  if (now.power_loss != sim::EventId() && commit.end_lsn > now.synced &&
      commit.end_lsn <= now.flushed) {
    return {
        &excuses::pg_fsync_off,
        Phrase("{} lost power before its WAL was on disk; real tables may also be corrupt", writer),
        {now.power_loss}};
  }
  if (const auto disk = damaged_disks_.find(primary_); disk != damaged_disks_.end())
    return {&excuses::damaged_database_disk,
            Phrase("the disk of {} was damaged", primary_),
            {disk->second}};
  return replaced_.empty() ? Grant{} : damage_;  // the standby may have had other WAL at these LSNs
}

const PostgresState::Commit* PostgresState::find(postgres::CommitNumber number) const {
  if (!commits_.empty() && commits_.back().commit == number) return &commits_.back();
  const auto found = std::ranges::partition_point(
      commits_, [number](const Commit& each) { return each.commit < number; });
  return found != commits_.end() && found->commit == number ? &*found : nullptr;
}

}  // namespace logquake::scenario::ledger
