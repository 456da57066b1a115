#include "scenarios/connect/views/wal_history.h"

#include "models/postgres/inspector.h"
#include "scenarios/connect/postgres_excuses.h"
#include "scenarios/database/excuses.h"
#include "sim/base/contains.h"
#include "sim/base/phrase.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario {

bool WalHistory::on_fact(const sim::TraceEvent& event, bool has_damaged_disk) {
  if (const auto* promoted = event.as<postgres::Promoted>()) {
    promote(*promoted, event);
    return true;
  }
  if (const auto* started = event.as<postgres::Started>())
    servers_[std::string(event.node_name)] = started->inspector;
  if (event.node_name != primary_) return false;
  if (const auto* logged = event.as<postgres::CommitLogged>()) {
    commits_.push_back({*logged, event.id, event.at});

  } else if (const auto* started = event.as<postgres::Started>()) {
    restart(*started, event.id, has_damaged_disk);
    return true;
  } else if (const auto* changed = event.as<postgres::SettingChanged>()) {
    syncs_ = syncs_ && !(changed->name == "fsync" && changed->value == "off");
  } else if (event.as<postgres::DiskFull>() != nullptr) {
    is_disk_full_ = true;
  } else {
    return on_slot_fact(event);
  }
  return false;
}

bool WalHistory::on_slot_fact(const sim::TraceEvent& event) {
  if (const auto* moved = event.as<postgres::SlotMoved>()) {
    slots_[moved->slot].confirmed = moved->confirmed;
  } else if (const auto* created = event.as<postgres::SlotCreated>()) {
    auto& slot = slots_[created->slot];
    slot = {true, false, created->confirmed, created->confirmed, slot.loss, created->failover};
  } else if (const auto* restored = event.as<postgres::SlotRestored>()) {
    auto& slot = slots_[restored->slot];
    slot = {true,
            restored->lost,
            slot.exists ? slot.created : restored->confirmed,
            restored->confirmed,
            slot.loss,
            restored->failover};
    restored_.push_back(restored->slot);
  } else if (const auto* dropped = event.as<postgres::SlotDropped>()) {
    auto& slot = slots_[dropped->slot];
    slot.exists = false;
    if (!std::exchange(slot.is_invalidated, false))
      slot.loss = {
          &excuses::dropped_slot, Phrase("the slot {} was dropped", dropped->slot), {event.id}};
    return true;
  } else if (const auto* lost = event.as<postgres::SlotLost>()) {
    auto& slot = slots_[lost->slot];
    slot.is_invalidated = true;
    slot.loss = {
        &excuses::invalidated_slot,
        Phrase("the slot {} exceeded max_slot_wal_keep_size and was invalidated", lost->slot),
        {event.id}};
    return true;
  }
  return false;
}

void WalHistory::restart(const postgres::Started& started, sim::EventId fact,
                         bool has_damaged_disk) {
  const bool has_lost_disk = started.fresh && started_ != sim::EventId();
  Grant grant{&excuses::lost_wal,
              Phrase("{} restarted without data that it had flushed", primary_),
              {fact}};
  if (has_lost_disk || (has_damaged_disk && syncs_)) {
    const CauseEntry cause = has_lost_disk ? causes::lost_disk : causes::disk_fault;
    grant.allowed_by = Phrase::translatable(cause.text);
    grant.cause = cause.name;
  } else if (syncs_) {
    grant = {};
  }
  if (started_ != sim::EventId()) keep_slots(restored_, grant);
  fork({started.wal_end, fact, grant}, started.last_commit);
  restored_.clear();
  started_ = fact;
  syncs_ = started.fsync;
}

void WalHistory::promote(const postgres::Promoted& promoted, const sim::TraceEvent& event) {
  primary_ = event.node_name;
  for (auto& [name, slot] : slots_) {
    if (!slot.exists || !slot.is_failover || contains(promoted.slots, name)) continue;
    slot = {
        .loss = {&excuses::slot_not_on_standby,
                 Phrase("{} was promoted before it had a permanent copy of the failover slot {}",
                        primary_, name),
                 {event.id},
                 Phrase::translatable(causes::unsynchronized_slot.text),
                 causes::unsynchronized_slot.name}};
  }
  keep_slots(promoted.slots, {&excuses::slot_not_on_standby,
                              Phrase("{} was promoted without the replication slot", primary_),
                              {event.id}});
  fork({promoted.fork,
        event.id,
        {&excuses::ahead_of_standby,
         Phrase("{} was promoted without WAL that the connector had already read", primary_),
         {event.id}}},
       promoted.last_commit);
}

void WalHistory::fork(Fork fork, postgres::CommitNumber last) {
  forks_.push_back(std::move(fork));
  for (auto& commit : commits_) {
    if (commit.commit > last && commit.lost_in == nullptr) commit.lost_in = &forks_.back();
  }

  is_disk_full_ = false;
}

void WalHistory::keep_slots(const std::vector<std::string>& kept, const Grant& why) {
  for (auto& [name, slot] : slots_) {
    if (slot.exists && !contains(kept, name)) slot = {.loss = why};
  }
}

Grant WalHistory::why_held_back() const {
  const auto server = servers_.contains(primary_) ? servers_.at(primary_).lock() : nullptr;
  if (!server) return {};
  for (const auto& name : list_value(server->setting("synchronized_standby_slots"))) {
    const auto is_read = [&name](const postgres::SlotState& slot) {
      return slot.name == name && slot.database.empty() && slot.active_pid != 0;
    };
    if (std::ranges::none_of(server->slots(), is_read))
      return {
          &excuses::held_for_standby,
          Phrase("synchronized_standby_slots names {}, but no standby reads such a slot", name)};
  }
  return {};
}

const WalHistory::Slot& WalHistory::slot(const std::string& name) const {
  const auto found = slots_.find(name);
  return found == slots_.end() ? no_slot_ : found->second;
}

}  // namespace logquake::scenario
