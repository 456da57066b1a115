// Trace events of Debezium's PostgreSQL connector, besides those of cdc/cdc_facts.h.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "models/connect/cdc/cdc_facts.h"

namespace logquake::connect {

/// What a task fails with if it cannot log in when it starts or restarts (PG-DBZ-24).
inline constexpr std::string_view server_unreachable = "Couldn't obtain encoding for database";

/// Stated at every start, before the snapshot or the stream (PG-DBZ-4, 6, 7).
struct SlotChosen {
  static constexpr std::string_view kind = "cdc.slot-chosen";
  static constexpr sim::Level level = sim::Level::info;
  std::string connector{};
  std::string server{};  // the node that it is connected to
  std::string slot{};    // empty with snapshot.mode=initial_only
  std::string offset{};  // the stored one, as JSON; "null" for none
  bool is_new = false;   // this start has created the slot
  LOGQUAKE_FIELDS(connector, server, slot, offset, is_new);
  std::string sentence() const {
    if (slot.empty()) return format("{} reads {} without a replication slot", connector, server);
    return format("{} uses the {} replication slot {} on {}", connector,
                  is_new ? "new" : "existing", slot, server);
  }
};

/// The slot is missing, or starts after the stored offset (PG-DBZ-14, 23).
struct OffsetUnavailable {
  static constexpr std::string_view kind = "cdc.offset-unavailable";
  static constexpr sim::Level level = sim::Level::warn;
  std::string connector{};
  std::string slot{};
  std::int64_t lsn = 0;
  std::string reaction{};  // "continues", "takes a snapshot", "fails"
  LOGQUAKE_FIELDS(connector, slot, lsn, reaction);
  std::string sentence() const {
    return format("{} finds that slot {} no longer has its offset {}, and {}", connector, slot,
                  lsn_text(lsn), reaction);
  }
};

/// Stated once per wait (PG-DBZ-13, 16).
struct SlotUnavailable {
  static constexpr std::string_view kind = "cdc.slot-unavailable";
  static constexpr sim::Level level = sim::Level::warn;
  std::string connector{};
  std::string slot{};
  std::string reason{};  // the server's error, or `invalidated`
  static constexpr auto invalidated = "it has been invalidated";
  LOGQUAKE_FIELDS(connector, slot, reason);
  std::string sentence() const {
    return format("{} waits for slot {}: {}", connector, slot, reason);
  }
};

/// Ends the wait of a SlotUnavailable for a slot that was active.
struct SlotAcquired {
  static constexpr std::string_view kind = "cdc.slot-acquired";
  static constexpr sim::Level level = sim::Level::debug;
  std::string connector{};
  std::string slot{};
  LOGQUAKE_FIELDS(connector, slot);
  std::string sentence() const { return format("{} now has slot {}", connector, slot); }
};

/// A snapshot has read a table, and has not yet made records of its rows.
struct TableScanned {
  static constexpr std::string_view kind = "cdc.table-scanned";
  static constexpr sim::Level level = sim::Level::debug;
  std::string connector{};
  std::string table{};
  std::int64_t seen_commit = 0;                // the last that was visible to the query
  std::int64_t position = 0;                   // the LSN from which it will stream
  std::vector<std::int64_t> hidden_commits{};  // lower ones that were not yet visible
  LOGQUAKE_FIELDS(connector, table, seen_commit, position, hidden_commits);
  std::string sentence() const {
    return format("{} scans {} for its snapshot at {}", connector, table, lsn_text(position));
  }
};

/// The result of the first pass after a restart (PG-DBZ-10).
struct ResumePositionFound {
  static constexpr std::string_view kind = "cdc.resume-position-found";
  static constexpr sim::Level level = sim::Level::info;
  std::string connector{};
  std::int64_t stored = 0;  // lsn_proc
  std::int64_t resume = 0;
  std::int64_t rule = 0;  // 1 to 3
  LOGQUAKE_FIELDS(connector, stored, resume, rule);
  std::string sentence() const {
    return format("{} has the offset {} and will skip changes until it sees {}", connector,
                  lsn_text(stored), lsn_text(resume));
  }
};

/// The second pass has dropped changes of one transaction as already sent (PG-DBZ-10 to 12).
struct ChangesSkipped {
  static constexpr std::string_view kind = "cdc.changes-skipped";
  static constexpr sim::Level level = sim::Level::debug;
  std::string connector{};
  std::int64_t xid = 0;
  std::int64_t changes = 0;
  LOGQUAKE_FIELDS(connector, xid, changes);
  std::string sentence() const {
    return format("{} skips {} changes of transaction {} as already sent", connector, changes, xid);
  }
};

/// The connector reports a new flush position to the server (PG-DBZ-9).
struct LsnConfirmed {
  static constexpr std::string_view kind = "cdc.lsn-confirmed";
  static constexpr sim::Level level = sim::Level::debug;
  std::string connector{};
  std::int64_t lsn = 0;
  LOGQUAKE_FIELDS(connector, lsn);
  std::string sentence() const { return format("{} confirms {}", connector, lsn_text(lsn)); }
};

/// A record has unavailable.value.placeholder for an unchanged TOAST value (PG-DBZ-19).
struct PlaceholderUsed {
  static constexpr std::string_view kind = "cdc.placeholder-used";
  static constexpr sim::Level level = sim::Level::debug;
  std::string connector{};
  std::string table{};
  std::string key{};
  std::string column{};
  LOGQUAKE_FIELDS(connector, table, key, column);
  std::string sentence() const {
    return format("{} writes a placeholder for the unchanged TOAST column {} of row {} in {}",
                  connector, column, key, table);
  }
};

using WalFacts =
    sim::FactList<SlotChosen, OffsetUnavailable, SlotUnavailable, SlotAcquired, TableScanned,
                  ResumePositionFound, ChangesSkipped, LsnConfirmed, PlaceholderUsed>;

}  // namespace logquake::connect
