#include "scenarios/postgres/views/server_health.h"

#include <algorithm>

#include "models/postgres/storage/engine.h"
#include "scenarios/database/excuses.h"
#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

std::vector<sim::SharedView<ServerHealth>> ServerHealth::of(const ClusterSettings& cluster) {
  std::vector<sim::SharedView<ServerHealth>> views;
  for (const auto& first : cluster.databases) {
    if (!has_wal(first) || !first.primary.empty()) continue;
    ServerHealth view(first.node);
    for (const auto& each : cluster.databases) {
      if (each.node != first.node && each.primary != first.node) continue;
      view.add(each.node);
      view.servers_[each.node].disk_size = each.disk_size;
    }
    views.emplace_back(first.node, std::move(view));
  }
  return views;
}

void ServerHealth::on_fact(const sim::TraceEvent& event) {
  event.subscribe_to<postgres::SlotCreated, postgres::SlotRestored, postgres::SlotStored,
                     postgres::SlotDropped, postgres::SlotLost, postgres::WalRemoved,
                     postgres::Checkpointed, postgres::DiskFull, postgres::StartRefused,
                     postgres::StandbyStuck, postgres::CommitWaiting, postgres::CommitVisible,
                     database::Recovered, postgres::Started, postgres::Promoted>();
  PostgresState::on_fact(event);
  const auto found = servers_.find(event.node_name);
  if (found == servers_.end()) return;
  auto& own = found->second;
  if (const auto* waiting = event.as<postgres::CommitWaiting>()) {
    waiting_.insert(waiting->commit);
  } else if (const auto* visible = event.as<postgres::CommitVisible>()) {
    waiting_.erase(visible->commit);
  } else if (event.as<database::Recovered>() != nullptr) {
    waiting_.clear();
  } else if (const auto* created = event.as<postgres::SlotCreated>()) {
    own.slots[created->slot] = {created->database, created->restart, created->failover};
  } else if (const auto* restored = event.as<postgres::SlotRestored>()) {
    if (!restored->lost)
      own.slots[restored->slot] = {restored->database, restored->restart, restored->failover};
  } else if (const auto* stored = event.as<postgres::SlotStored>()) {
    if (own.slots.contains(stored->slot)) own.slots[stored->slot].stored_restart = stored->restart;
  } else if (const auto* dropped = event.as<postgres::SlotDropped>()) {
    own.slots.erase(dropped->slot);
  } else if (const auto* invalidated = event.as<postgres::SlotLost>()) {
    own.slots.erase(invalidated->slot);
  } else if (const auto* removed = event.as<postgres::WalRemoved>()) {
    own.removed = removed->before;
  } else if (const auto* checkpoint = event.as<postgres::Checkpointed>()) {
    own.earlier_checkpoint = std::exchange(own.checkpoint, checkpoint->lsn);
  } else if (const auto* started = event.as<postgres::Started>()) {
    own.down.reset();
    if (const auto running = started->inspector.lock()) {
      own.removed = running->wal().oldest;
      std::erase_if(own.slots, [&](const auto& each) {
        return std::ranges::count(running->slots(), each.first, &postgres::SlotState::name) == 0;
      });
    }
  } else if (event.as<postgres::DiskFull>() != nullptr) {
    on_disk_full(event, own);
  } else if (const auto* refused = event.as<postgres::StartRefused>()) {
    if (!own.down) own.down = {refused->why, damage(), event.id};
  } else if (const auto* stuck = event.as<postgres::StandbyStuck>()) {
    // Other refusals, such as a missing slot, can end.
    if (!own.stuck && (stuck->sqlstate == "58P01" || stuck->sqlstate == "XX000"))
      own.stuck = {stuck->why, why_stuck(event.node_name, *stuck), event.id};
  } else if (const auto* promoted = event.as<postgres::Promoted>()) {
    fork_ = promoted->fork;
    own.stuck.reset();
  }
}

void ServerHealth::on_disk_full(const sim::TraceEvent& event, Server& own) {
  const auto running = member(event.node_name).inspector.lock();
  if (own.down || own.disk_size == 0 || !running) return;
  const auto& settings = running->engine().settings();
  // The segments at both ends are only partly used.
  const auto room = own.disk_size - 2 * settings.number("wal_segment_size");
  const auto wal = running->wal();
  if (wal.end - wal.oldest < room) return;  // an injected fault, which will end
  own.down = {Phrase("its disk is full of WAL"), {}, event.id};
  auto oldest = std::min(own.earlier_checkpoint, own.checkpoint - settings.number("wal_keep_size"));
  if (wal.end - oldest >= room)
    own.down->grant = {&excuses::pg_small_disk, Phrase("no checkpoint could remove it in time")};
  for (const auto& [name, slot] : own.slots) {
    const auto kept = wal.end - slot.stored_restart;
    if (slot.stored_restart == 0 || slot.stored_restart >= oldest || kept < room) continue;
    oldest = slot.stored_restart;
    own.down->grant = {
        &excuses::pg_slot_fills_disk,
        Phrase("slot {} keeps {} kB, from {} on", name, kept / 1024, postgres::lsn_text(oldest))};
  }
}

Grant ServerHealth::why_stuck(std::string_view standby, const postgres::StandbyStuck& fact) const {
  const auto& follower = member(standby);
  if (fact.sqlstate == "58P01" && follower.flushed < server(primary()).removed)
    return {&excuses::pg_removed_wal};
  if (fork_ != 0 && std::max(follower.reached.written, follower.reached.flushed) > fork_)
    return {&excuses::pg_diverged_standby, Phrase("it needs pg_rewind"), {promotion()}};
  return damage();
}

bool ServerHealth::has_quorum(const std::string& names,
                              const std::function<bool(const std::string&)>& counts,
                              std::vector<std::string> others) const {
  for (const auto& [name, each] : members()) {
    if (name != primary() && !each.is_replaced && counts(name)) others.push_back(name);
  }
  const auto wanted = postgres::parse_standby_names(names).value_or(postgres::StandbyNames{});
  if (!contains(wanted.names, "*"))
    std::erase_if(
        others, [&wanted](const auto& name) { return !contains(wanted.names, lower_case(name)); });
  return others.size() >= wanted.count;
}

bool ServerHealth::can_have_quorum(const std::string& names) const {
  return has_quorum(
      names, [this](const std::string& name) { return !server(name).stuck && !server(name).down; });
}

}  // namespace logquake::scenario
