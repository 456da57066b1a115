// A replication slot, as pg_replication_slots shows it. Source: PG-SLOT-1.
#pragma once

#include <string>

#include "models/postgres/lsn.h"
#include "sim/base/fields.h"

namespace logquake::postgres {

struct SlotState {
  std::string name{};
  std::string plugin{};  // empty: a physical slot
  std::string database{};
  Lsn restart_lsn = 0;          // 0: lost, or a physical slot that was never used
  Lsn confirmed_flush_lsn = 0;  // 0 while it is being created
  std::uint32_t active_pid = 0;
  bool is_lost = false;
  bool failover = false;
  bool is_synced = false;  // a standby's copy of a failover slot
  bool is_indirect = false;
  LOGQUAKE_FIELDS(name, plugin, database, restart_lsn, confirmed_flush_lsn, active_pid, is_lost,
                  failover, is_synced, is_indirect);

  bool is_logical() const { return !plugin.empty(); }
};

}  // namespace logquake::postgres
