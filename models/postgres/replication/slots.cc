#include "models/postgres/replication/slots.h"

#include "models/postgres/facts.h"
#include "models/postgres/storage/backend_state.h"
#include "sim/base/ascii.h"
#include "sim/base/packing.h"

namespace logquake::postgres {

SqlError wal_removed_error(const Wal& wal, Lsn lsn) {
  return sql_error("58P01",
                   format("requested WAL segment {} has already been removed", wal.file_name(lsn)));
}

ReplicationSlots::ReplicationSlots(Engine& engine, DataDirectory& files, bool has_decoderbufs)
    : engine_(engine),
      wal_(engine.storage().wal),
      files_(files),
      has_decoderbufs_(has_decoderbufs) {
  files.retaining_slot = [this] {
    const SlotPointer slot = oldest();
    return slot && wal_.segment_start(slot->restart_lsn) <= wal_.oldest ? slot->name : "";
  };
}

void ReplicationSlots::restore() {
  for (const Bytes& file : files_.load_all("pg_replslot")) {
    SlotState state = unpacked<SlotState>(logquake::text_of(file)).value();
    state.active_pid = 0;
    slots_.push_back(std::make_shared<ReplicationSlot>(ReplicationSlot{state, state.restart_lsn}));
    engine_.record(SlotRestored{state.name, state.database, state.plugin, state.restart_lsn,
                                state.confirmed_flush_lsn, state.failover, state.is_lost});
  }
}

std::vector<SlotState> ReplicationSlots::states() const {
  std::vector<SlotState> states;
  for (const SlotPointer& slot : slots_) states.push_back(*slot);
  return states;
}

SlotPointer ReplicationSlots::find(const std::string& name) const {
  const auto found = std::ranges::find(slots_, name, &SlotState::name);
  return found != slots_.end() ? *found : nullptr;
}

SlotPointer ReplicationSlots::oldest() const {
  SlotPointer found;
  for (const SlotPointer& slot : slots_) {
    if (slot->restart_lsn != 0 && (!found || slot->restart_lsn < found->restart_lsn)) found = slot;
  }
  return found;
}

SqlStatus ReplicationSlots::check_requirements(bool is_logical) const {
  const std::string_view level = engine_.settings().text("wal_level");
  if (engine_.settings().number("max_replication_slots") == 0)
    return sql_error("55000",
                     "replication slots can only be used if \"max_replication_slots\" > 0");
  if (level == "minimal")
    return sql_error("55000", R"(replication slots can only be used if "wal_level" >= "replica")");
  if (is_logical && level != "logical")
    return sql_error("55000", R"(logical decoding requires "wal_level" >= "logical")");
  return {};
}

SqlResult<SlotPointer> ReplicationSlots::add(SlotState state) {
  if (auto possible = check_requirements(state.is_logical()); !possible) return possible.error();
  const std::string& name = state.name;
  if (name.empty()) return sql_error("42602", "replication slot name \"\" is too short");
  if (name.size() > 63)
    return sql_error("42622", format("replication slot name \"{}\" is too long", name));
  if (!std::ranges::all_of(name, [](char c) { return is_lower(c) || is_digit(c) || c == '_'; }))
    return sql_error("42602",
                     format("replication slot name \"{}\" contains invalid character", name));
  if (find(name)) return sql_error("42710", format("replication slot \"{}\" already exists", name));
  if (std::ssize(slots_) >= engine_.settings().number("max_replication_slots"))
    return sql_error("53400", "all replication slots are in use");
  slots_.push_back(std::make_shared<ReplicationSlot>(ReplicationSlot{std::move(state)}));
  slots_.back()->is_being_created = true;
  return slots_.back();
}

SqlStatus ReplicationSlots::persist(const SlotPointer& slot) {
  slot->is_being_created = false;
  engine_.record(SlotCreated{slot->name, slot->database, slot->plugin, slot->restart_lsn,
                             slot->confirmed_flush_lsn, slot->failover});
  const Status stored = store(slot);
  release(*slot);
  if (stored) return {};
  erase(slot);
  return sql_error(stored.is(ErrorCode::no_space) ? "53100" : "58030",
                   format("could not write to file \"pg_replslot/{}/state.tmp\": {}", slot->name,
                          name_of(stored.error().code)));
}

SqlResult<CreatedSlot> ReplicationSlots::find_consistent_point(Backend& backend,
                                                               ReplicationSlot& slot) {
  Storage& storage = engine_.storage();
  const auto wait_for = [&](const std::function<bool(const OpenTransaction&)>& is_awaited) {
    const Blockers writers = [&] {
      std::vector<Backend*> owners;
      for (const auto& [xid, transaction] : storage.transactions) {
        if (is_awaited(transaction)) owners.push_back(transaction.owner);
      }
      return owners;
    };
    return writers().empty() ? SqlStatus()
                             : wait_for_blockers(backend, writers, nullptr, "transaction");
  };
  slot.restart_lsn = storage.log_running_transactions();
  // The real server also waits twice: for the open writers, then for those that began meanwhile.
  for (int round = 0; round < 2 && !storage.transactions.empty() &&
                      !engine_.storage().mistakes.slot_starts_mid_transaction;
       ++round) {
    const Xid next = storage.next_xid;
    if (auto waited = wait_for([next](const auto& open) { return open.xid < next; }); !waited)
      return waited.error();
    storage.log_running_transactions();
  }
  const CommitNumber last = storage.last_commit;
  CreatedSlot created{wal_.end, export_snapshot(backend, {last})};
  wal_.flush(created.consistent_point);
  // The snapshot must not show a commit that still waits for a standby.
  if (auto waited = wait_for([last](const auto& open) {
        return open.commit != CommitNumber() && open.commit <= last;
      });
      !waited)
    return waited.error();
  return created;
}

SqlResult<CreatedSlot> ReplicationSlots::create_logical(Backend& backend,
                                                        const CreateSlot& request) {
  if (engine_.storage().is_standby) return unsupported("logical decoding on a standby");
  if (request.failover && engine_.major_version() < 17)
    return sql_error("42601", "unrecognized option: failover", "It needs PostgreSQL 17.");
  if (request.failover && request.is_indirect)
    return sql_error("0A000", "cannot enable failover for a temporary replication slot");
  if (backend.state().writing != nullptr)
    return sql_error(
        "25001", "cannot create logical replication slot in transaction that has performed writes");
  if (auto possible = check_requirements(true); !possible) return possible.error();
  if (request.plugin != "pgoutput" && request.plugin != "test_decoding" &&
      !(request.plugin == "decoderbufs" && has_decoderbufs_))
    return sql_error(
        "58P01", format("could not access file \"{}\": No such file or directory", request.plugin));
  const auto slot = add({.name = request.name,
                         .plugin = request.plugin,
                         .database = backend.login().database,
                         .active_pid = backend.login().pid,
                         .failover = request.failover,
                         .is_indirect = request.is_indirect});
  if (!slot) return slot.error();
  auto created = find_consistent_point(backend, **slot);
  if (created && (*slot)->is_lost) created = terminated_error();
  if (!created) {
    erase(*slot);
    return created;
  }
  (*slot)->confirmed_flush_lsn = created->consistent_point;
  if (auto persisted = persist(*slot); !persisted) return persisted.error();
  return created;
}

SqlResult<Lsn> ReplicationSlots::create_physical(SlotState state, bool reserves) {
  if (reserves) state.restart_lsn = wal_.flushed;
  const auto slot = add(state);
  if (!slot) return slot.error();
  if (auto persisted = persist(*slot); !persisted) return persisted.error();
  return state.restart_lsn;
}

SqlResult<SlotPointer> ReplicationSlots::acquire(const std::string& name, std::uint32_t pid) {
  SlotPointer slot = find(name);
  if (!slot) return sql_error("42704", format("replication slot \"{}\" does not exist", name));
  if (slot->active_pid != 0 && slot->active_pid != pid)
    return sql_error(
        "55006", format("replication slot \"{}\" is active for PID {}", name, slot->active_pid));
  if (slot->is_synced && engine_.storage().is_standby)
    return sql_error("55000",
                     format("cannot use replication slot \"{}\" for logical decoding", name),
                     "This replication slot is being synchronized from the primary server.");
  slot->active_pid = pid;
  return slot;
}

SqlResult<SlotPointer> ReplicationSlots::acquire_logical(const std::string& name,
                                                         const Login& login) {
  if (auto possible = check_requirements(true); !possible) return possible.error();
  auto acquired = acquire(name, login.pid);
  if (!acquired) return acquired;
  ReplicationSlot& slot = **acquired;
  if (!slot.is_logical()) {
    acquired = sql_error("55000", "cannot use physical replication slot for logical decoding");
  } else if (slot.database != login.database) {
    acquired = sql_error("55000",
                         format("replication slot \"{}\" was not created in this database", name));
  } else if (slot.is_lost) {
    acquired =
        sql_error("55000", format("can no longer get changes from replication slot \"{}\"", name),
                  "This slot has been invalidated because it exceeded the maximum reserved size.");
  } else if (slot.restart_lsn < wal_.oldest) {
    acquired = wal_removed_error(wal_, slot.restart_lsn);
  }
  if (!acquired) release(slot);
  return acquired;
}

void ReplicationSlots::release(ReplicationSlot& slot) {
  if (!slot.is_indirect) slot.active_pid = 0;
  engine_.notify();
}

SqlStatus ReplicationSlots::drop(const std::string& name, std::uint32_t pid) {
  const auto slot = acquire(name, pid);
  if (!slot) return slot.error();
  erase(*slot);
  return {};
}

void ReplicationSlots::drop_temporary(std::uint32_t pid) {
  for (const SlotPointer& slot : std::vector(slots_)) {
    if (slot->is_indirect && slot->active_pid == pid) erase(slot);
  }
}

void ReplicationSlots::erase(const SlotPointer& slot) {
  const ExclusiveSection storing(engine_, is_storing_);
  if (std::erase(slots_, slot) == 0 || slot->is_being_created) return;
  engine_.record(SlotDropped{slot->name});
  files_.remove("pg_replslot/" + slot->name);
}

Status ReplicationSlots::store(const SlotPointer& slot) {
  const ExclusiveSection storing(engine_, is_storing_);
  if (slot->is_indirect || slot->is_being_created || find(slot->name) != slot) return {};
  const SlotState state = *slot;
  slot->is_dirty = false;
  Status stored = files_.store("pg_replslot/" + state.name, view_of(packed(state)), [&] {
    engine_.record(SlotStored{state.name, state.restart_lsn, state.confirmed_flush_lsn});
  });
  if (stored) slot->stored_restart_lsn = state.restart_lsn;
  if (!stored) slot->is_dirty = true;
  return stored;
}

Status ReplicationSlots::store_all(bool only_dirty) {
  for (const SlotPointer& slot : std::vector(slots_)) {
    if (only_dirty && !slot->is_dirty) continue;
    if (auto stored = store(slot); !stored) return stored;
  }
  return {};
}

void ReplicationSlots::confirm(const SlotPointer& slot, Lsn lsn, Lsn read,
                               const std::string& host) {
  if (lsn == 0 || (slot->is_lost && slot->is_logical())) return;
  Lsn restart = std::max(lsn, wal_.oldest);
  Lsn confirmed = 0;
  if (slot->is_logical()) {
    confirmed = std::max(lsn, slot->confirmed_flush_lsn);
    const auto beyond = wal_.restart_points.lower_bound(std::min(lsn, read));
    restart = beyond != wal_.restart_points.begin() ? std::prev(beyond)->second : 0;
  }
  const bool restart_moves = restart > slot->restart_lsn;
  if (!restart_moves && confirmed == slot->confirmed_flush_lsn) return;
  slot->restart_lsn = std::max(restart, slot->restart_lsn);
  slot->confirmed_flush_lsn = confirmed;
  slot->is_dirty |= restart_moves;
  engine_.record(SlotMoved{slot->name, slot->restart_lsn, confirmed, host});
  engine_.notify();
  if (restart_moves && slot->is_logical() &&
      !engine_.storage().mistakes.removes_wal_by_unsaved_slot)
    static_cast<void>(store(slot));
}

Lsn ReplicationSlots::oldest_reserved() const {
  const std::int64_t limit = engine_.settings().number("max_slot_wal_keep_size");
  if (limit < 0) return 0;
  return wal_.segment_start(wal_.end) -
         wal_.segment_start(std::max(limit, engine_.settings().number("wal_keep_size")));
}

void ReplicationSlots::invalidate(const SlotPointer& slot) {
  if (!slot->is_being_created) engine_.record(SlotLost{slot->name, slot->restart_lsn});
  slot->is_lost = true;
  slot->restart_lsn = 0;
  if (slot->active_pid != 0) interrupt_backend(engine_, slot->active_pid, true);
  static_cast<void>(store(slot));
}

Lsn ReplicationSlots::trim(Lsn checkpoint) {
  Lsn keep = std::min(wal_.segment_start(checkpoint),
                      wal_.segment_start(wal_.end) -
                          wal_.segment_start(engine_.settings().number("wal_keep_size")));
  for (const SlotPointer& slot : std::vector(slots_)) {
    if (slot->restart_lsn != 0 && slot->restart_lsn < std::min(keep, oldest_reserved()))
      invalidate(slot);
  }
  const ExclusiveSection storing(engine_, is_storing_);  // no file is between two states
  for (const SlotPointer& slot : slots_) {
    for (const Lsn needed :
         {slot->restart_lsn,
          engine_.storage().mistakes.removes_wal_by_unsaved_slot ? 0 : slot->stored_restart_lsn}) {
      if (needed != 0) keep = std::min(keep, wal_.segment_start(needed));
    }
  }
  return keep;
}

std::optional<std::string> ReplicationSlots::wal_status(const SlotState& slot) const {
  if (slot.is_lost) return "lost";
  if (slot.restart_lsn == 0) return std::nullopt;
  if (slot.restart_lsn < oldest_reserved()) return "unreserved";
  const Lsn usual =
      wal_.segment_start(wal_.end) - engine_.settings().number("max_wal_size") - wal_.segment_size;
  return slot.restart_lsn < usual ? "extended" : "reserved";
}

bool ReplicationSlots::synchronize(const std::vector<SlotState>& remote, bool are_old) {
  for (const SlotPointer& copy : std::vector(slots_)) {
    const auto original = std::ranges::find(remote, copy->name, &SlotState::name);
    if (copy->is_synced &&
        (original == remote.end() || !original->failover || (copy->is_lost && !original->is_lost)))
      erase(copy);
  }
  bool has_changed = false;
  for (const SlotState& original : remote) {
    if (original.failover && original.confirmed_flush_lsn != 0 &&
        original.confirmed_flush_lsn <= wal_.flushed)
      has_changed |= synchronize_one(original, are_old);
  }
  return has_changed;
}

bool ReplicationSlots::synchronize_one(const SlotState& remote, bool is_old) {
  SlotPointer copy = find(remote.name);
  const bool is_new = copy == nullptr;
  if (is_new && !remote.is_lost) {
    // The real standby can only promise the catalogue as of the last commit that it has replayed.
    auto after = wal_.from(wal_.replayed);
    while (after != wal_.records.begin() && after[-1]->kind != WalRecord::Kind::commit) --after;
    const Lsn earliest = after != wal_.records.begin() ? after[-1]->end : wal_.oldest;
    if (auto added = add({.name = remote.name,
                          .plugin = remote.plugin,
                          .database = remote.database,
                          .restart_lsn = earliest,
                          .failover = true,
                          .is_synced = true,
                          .is_indirect = true}))
      copy = *added;
  }
  if (!copy || !copy->is_synced || copy->is_lost) return false;
  if (remote.is_lost) {
    invalidate(copy);
    return true;
  }
  if (is_old && copy->is_indirect) copy->restart_lsn = remote.restart_lsn;
  if (remote.restart_lsn < copy->restart_lsn ||
      remote.confirmed_flush_lsn < copy->confirmed_flush_lsn)
    return is_new;
  if (remote.restart_lsn == copy->restart_lsn &&
      remote.confirmed_flush_lsn == copy->confirmed_flush_lsn)
    return false;
  copy->restart_lsn = remote.restart_lsn;
  copy->confirmed_flush_lsn = remote.confirmed_flush_lsn;
  if (std::exchange(copy->is_indirect, false)) return persist(copy).ok();
  engine_.record(SlotMoved{copy->name, copy->restart_lsn, copy->confirmed_flush_lsn, ""});
  return store(copy).ok();
}

}  // namespace logquake::postgres
