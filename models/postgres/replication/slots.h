// Replication slots, and the WAL that they keep. Source: PG-SLOT-1 to 8, PG-REP-6.
#pragma once

#include "models/postgres/storage/backend.h"
#include "models/postgres/storage/data_directory.h"
#include "models/postgres/wire/messages.h"

namespace logquake::postgres {

struct ReplicationSlot : SlotState {
  Lsn stored_restart_lsn = 0;
  bool is_dirty = false;  // the next checkpoint stores it
  bool is_being_created = false;
};
using SlotPointer = std::shared_ptr<ReplicationSlot>;

/// Calls that store or remove a slot's file block.
class ReplicationSlots {
 public:
  ReplicationSlots(Engine& engine, DataDirectory& files, bool has_decoderbufs);

  void restore();
  std::vector<SlotState> states() const;
  /// Or null.
  SlotPointer find(const std::string& name) const;

  /// Waits for open writers, and exports the snapshot through `backend`.
  SqlResult<CreatedSlot> create_logical(Backend& backend, const CreateSlot& request);
  SqlResult<Lsn> create_physical(SlotState state, bool reserves);
  SqlStatus drop(const std::string& name, std::uint32_t pid);
  /// Errors: 42704, 55006.
  SqlResult<SlotPointer> acquire(const std::string& name, std::uint32_t pid);
  /// Also 55000 if the session cannot decode from it, and 58P01 if its WAL is gone.
  SqlResult<SlotPointer> acquire_logical(const std::string& name, const Login& login);
  void release(ReplicationSlot& slot);
  /// Those of a session that ends; with 0, a standby's unfinished copies.
  void drop_temporary(std::uint32_t pid);

  /// A reader has flushed up to `lsn`, and the server has read up to `read`.
  void confirm(const SlotPointer& slot, Lsn lsn, Lsn read, const std::string& host);
  /// On a standby: follows the primary's failover slots. Whether any copy changed.
  /// With `are_old`, no copy has to wait for its original to advance.
  bool synchronize(const std::vector<SlotState>& remote, bool are_old);

  Status store_all(bool only_dirty);
  /// Invalidates the slots beyond max_slot_wal_keep_size, and returns where the WAL may then begin.
  Lsn trim(Lsn checkpoint);
  std::optional<std::string> wal_status(const SlotState& slot) const;
  /// The slot with the lowest restart_lsn, or null.
  SlotPointer oldest() const;

 private:
  SqlStatus check_requirements(bool is_logical) const;
  SqlResult<SlotPointer> add(SlotState state);
  SqlStatus persist(const SlotPointer& slot);
  SqlResult<CreatedSlot> find_consistent_point(Backend& backend, ReplicationSlot& slot);
  Status store(const SlotPointer& slot);
  void erase(const SlotPointer& slot);
  void invalidate(const SlotPointer& slot);
  bool synchronize_one(const SlotState& remote, bool is_old);
  /// By max_slot_wal_keep_size and wal_keep_size; 0 without a limit.
  Lsn oldest_reserved() const;

  Engine& engine_;
  Wal& wal_;
  DataDirectory& files_;
  bool has_decoderbufs_;
  std::vector<SlotPointer> slots_;
  bool is_storing_ = false;
};

/// 58P01.
SqlError wal_removed_error(const Wal& wal, Lsn lsn);

}  // namespace logquake::postgres
