// What log-based connectors state. Kinds and field names are an interface.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "sim/base/format.h"
#include "sim/trace/fact.h"
#include "sim/trace/fact_list.h"

namespace logquake::connect {

/// What a task fails of that has an offset and no schema history.
inline constexpr std::string_view missing_history =
    "The db history topic is missing. You may attempt to recover it by reconfiguring the connector "
    "to recovery.";
/// And one whose history lacks a table, as where a snapshot ended between DROP and CREATE.
inline constexpr std::string_view unknown_schema = "whose schema isn't known to this connector";
/// And one whose history has another definition of the table than the row event.
inline constexpr std::string_view wrong_row_size = "internal schema size";
/// And one that cannot read or write its history.
inline constexpr std::string_view history_unreachable = "The schema history cannot be reached";
/// And one that is told to recover its history, but has no offset.
inline constexpr std::string_view nothing_to_recover =
    "Could not find existing binlog information while attempting schema only recovery snapshot";

/// A position in PostgreSQL's WAL: "0/1517630".
inline std::string lsn_text(std::int64_t lsn) {
  return format("{:X}/{:X}", lsn >> 32, lsn & 0xffff'ffff);
}

/// The connector has read structures and rows; what the log has from that place on, it will stream.
struct SnapshotTaken {
  static constexpr std::string_view kind = "cdc.snapshot-taken";
  static constexpr sim::Level level = sim::Level::info;
  std::string connector{};
  std::string file{};
  std::int64_t position = 0;
  std::int64_t tables = 0;
  std::int64_t rows = 0;
  std::string gtids{};  // where it has them it goes by these, which without a lock may be later
  LOGQUAKE_FIELDS(connector, file, position, tables, rows, gtids);
  std::string sentence() const {
    return format("{} completes a snapshot of {} rows in {} tables, at {}", connector, rows, tables,
                  file.empty() ? lsn_text(position) : format("{}:{}", file, position));
  }
};

struct StreamingBegan {
  static constexpr std::string_view kind = "cdc.streaming-began";
  static constexpr sim::Level level = sim::Level::info;
  std::string connector{};
  std::string file{};  // empty: from the binary log's beginning, or `position` is an LSN
  std::int64_t position = 0;
  LOGQUAKE_FIELDS(connector, file, position);
  std::string sentence() const {
    if (file.empty() && position > 4)
      return format("{} streams the WAL from {}", connector, lsn_text(position));
    return format("{} reads the binary log from {}", connector,
                  file.empty() ? "its beginning" : format("{}:{}", file, position));
  }
};

/// The task begins anew from its stored offset, after retriable.restart.connector.wait.ms (C-DBZ-55).
struct CaptureInterrupted {
  static constexpr std::string_view kind = "cdc.interrupted";
  static constexpr sim::Level level = sim::Level::warn;
  std::string connector{};
  std::string reason{};
  /// PostgreSQL ended the stream for that reason. Not in the fingerprint, which has `reason`.
  bool lacks_publication = false;
  LOGQUAKE_FIELDS(connector, reason);
  std::string sentence() const { return format("{} will restart: {}", connector, reason); }
};

/// A signal has had all rows of a table read (C-DBZ-70, 76).
struct TableSnapshotted {
  static constexpr std::string_view kind = "cdc.table-snapshotted";
  static constexpr sim::Level level = sim::Level::info;
  std::string connector{};
  std::string table{};
  LOGQUAKE_FIELDS(connector, table);
  std::string sentence() const {
    return format("{} completes the snapshot of {}", connector, table);
  }
};

/// The real connector says so in its log alone.
struct SignalIgnored {
  static constexpr std::string_view kind = "cdc.signal-ignored";
  static constexpr sim::Level level = sim::Level::warn;
  std::string connector{};
  std::string signal{};
  std::string reason{};
  LOGQUAKE_FIELDS(connector, signal, reason);
  std::string sentence() const {
    return format("{} ignores the signal {}: {}", connector, signal, reason);
  }
};

/// All that this file declares.
using CdcFacts = sim::FactList<SnapshotTaken, StreamingBegan, CaptureInterrupted, TableSnapshotted,
                               SignalIgnored>;

}  // namespace logquake::connect
