// PG-INV-7, PG-SLOT-4, PG-SLOT-5, PG-WAL-7: the positions of replication slots, and the WAL that they need.
#include <algorithm>

#include "scenarios/postgres/checkers/server_check.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

class SlotsKeepWal : public ServerCheck {
 public:
  using ServerCheck::ServerCheck;

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<postgres::SlotMoved, postgres::StreamStarted, postgres::SlotCreated,
                       postgres::SlotStored, postgres::SlotRestored, postgres::WalRemoved,
                       postgres::Started, postgres::CommitLogged>();
    if (!follow(event) || servers().damage()) return;
    if (const auto fault = fault_of(event, slots_[event.node]); !fault.empty())
      findings.violation("PG-INV-7", Phrase("on {}, {}", event.node_name, fault));
  }

  void at_end(const Ending&, Findings& findings) override {
    if (moves_ > 0) findings.promise("PG-INV-7", Phrase("{} moves of slots", moves_));
  }

 private:
  struct Position {
    postgres::Lsn restart = 0;
    postgres::Lsn confirmed = 0;
    auto operator<=>(const Position&) const = default;
    Phrase text() const {
      return Phrase("restart_lsn {} and confirmed_flush_lsn {}", postgres::lsn_text(restart),
                    postgres::lsn_text(confirmed));
    }
  };
  struct Slot {
    Position now;
    std::set<Position> stored;
    bool has_risen = false;  // its restart_lsn, since its creation
  };

  /// Empty unless a transaction that the slot must still send began before its restart_lsn.
  Phrase passed_transaction(const sim::TraceEvent& event, const std::string& name, const Slot& slot,
                            std::size_t newest) const {
    if (!slot.has_risen || slot.now.confirmed == 0 || event.node_name != servers().primary() ||
        !servers().server(event.node_name).slots.contains(name))
      return {};
    const auto& commits = servers().commits();
    for (auto commit = commits.rbegin();
         commit != commits.rend() && newest > 0 && commit->lsn >= slot.now.confirmed;
         ++commit, --newest) {
      if (!commit->changes->empty() && commit->changes->front().lsn < slot.now.restart)
        return Phrase("slot {} has {}, but commit {} began at {}", name, slot.now.text(),
                      commit->commit, postgres::lsn_text(commit->changes->front().lsn));
    }
    return {};
  }

  Phrase fault_of(const sim::TraceEvent& event, std::map<std::string, Slot>& slots) {
    if (const auto* created = event.as<postgres::SlotCreated>()) {
      auto& slot = slots[created->slot];
      slot.now = {created->restart, created->confirmed};
      slot.stored.insert(slot.now);
      slot.has_risen = false;
    } else if (const auto* stored = event.as<postgres::SlotStored>()) {
      slots[stored->slot].stored.insert({stored->restart, stored->confirmed});
    } else if (const auto* moved = event.as<postgres::SlotMoved>()) {
      ++moves_;
      const auto before = std::exchange(slots[moved->slot].now, {moved->restart, moved->confirmed});
      // A physical slot follows its standby, also backwards.
      if (before.confirmed != 0 &&
          (moved->restart < before.restart || moved->confirmed < before.confirmed))
        return Phrase("slot {} moves back from {}", moved->slot, before.text());
      if (moved->restart == before.restart) return {};
      slots[moved->slot].has_risen = true;
      return passed_transaction(event, moved->slot, slots[moved->slot], servers().commits().size());
    } else if (event.as<postgres::CommitLogged>() != nullptr) {
      for (const auto& [name, slot] : slots) {
        if (auto fault = passed_transaction(event, name, slot, 1); !fault.empty()) return fault;
      }
    } else if (const auto* restored = event.as<postgres::SlotRestored>()) {
      auto& slot = slots[restored->slot];
      slot.now = {restored->restart, restored->confirmed};
      slot.has_risen = false;
      if (!restored->lost && !slot.stored.contains(slot.now))
        return Phrase("slot {} comes back with {}, which were never stored", restored->slot,
                      slot.now.text());
    } else if (const auto* started = event.as<postgres::StreamStarted>()) {
      const auto& now = slots[started->slot].now;
      if (started->from != std::max(started->requested, now.confirmed))
        return Phrase("slot {} with {} streams from {}", started->slot, now.text(),
                      postgres::lsn_text(started->from));
    } else if (event.as<postgres::WalRemoved>() != nullptr ||
               event.as<postgres::Started>() != nullptr) {
      const auto& server = servers().server(event.node_name);
      for (const auto& [name, slot] : server.slots) {
        if (!slot.database.empty() && slot.stored_restart != 0 &&
            slot.stored_restart < server.removed)
          return Phrase("the WAL before {} is removed, but the stored restart_lsn of slot {} is {}",
                        postgres::lsn_text(server.removed), name,
                        postgres::lsn_text(slot.stored_restart));
      }
    }
    return {};
  }

  std::map<sim::NodeId, std::map<std::string, Slot>> slots_;
  std::int64_t moves_ = 0;
};

}  // namespace

CheckerFactory postgres_slots_keep_wal(const KafkaPlan& plan) {
  return for_each_primary<SlotsKeepWal>("postgres-slots-keep-wal", plan);
}

}  // namespace logquake::scenario
