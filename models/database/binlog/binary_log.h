// A server's binary log: its files, as bytes in memory. Pure: the disk is its carrier's. Source:
// C-DB-47, 53, 63, 64.
#pragma once

#include <cstdint>
#include <deque>
#include <string>
#include <vector>

#include "models/database/binlog/event.h"
#include "models/database/values/sql_error.h"

namespace logquake::database {

struct BinlogSettings {
  std::string name = "mysqld-bin";        // log_bin: what its files are called before the number
  std::string format = "MIXED";           // binlog_format, as it is shown: rows are logged anyhow
  std::int64_t file_bytes = 1 << 30;      // max_binlog_size
  std::int64_t expire_seconds = 0;        // binlog_expire_logs_seconds; 0: never
  std::int64_t groups_between_syncs = 0;  // sync_binlog; 0: never
  bool has_gtid_sets = false;             // MySQL's gtid_mode=ON
};

struct BinlogPosition {
  std::string file{};
  std::int64_t offset = first_event_offset;
  auto operator<=>(const BinlogPosition&) const = default;
};

/// The events of one transaction or definition; the first is a GtidEvent.
using EventGroup = std::vector<BinlogEvent>;

class BinaryLog {
 public:
  struct File {
    std::string name{};
    Bytes bytes{};
    std::uint32_t last_time = 0;  // of its events
  };

  BinaryLog(BinlogSettings settings, std::uint32_t server);

  /// Takes the files that a start has found, oldest first. The last loses what comes behind its
  /// last whole group, and goes if it has not even a beginning.
  void take_up(std::vector<File> found);
  /// Begins a new file, as every start does.
  void open(std::uint32_t now);
  /// The group's bytes. A file that it fills is closed.
  Bytes append(const EventGroup& group, std::uint32_t now);
  /// FLUSH BINARY LOGS.
  void rotate(std::uint32_t now);
  /// PURGE BINARY LOGS TO. Errors: 1373.
  SqlStatus purge_before(const std::string& file);
  /// PURGE BINARY LOGS BEFORE: the files that were last written before that time.
  void purge_older_than(std::int64_t time);
  /// RESET MASTER; open() is next.
  void reset();

  const BinlogSettings& settings() const { return settings_; }
  const std::deque<File>& files() const { return files_; }
  /// The file, or null.
  const File* find(std::string_view name) const;
  BinlogPosition end() const { return {files_.back().name, std::ssize(files_.back().bytes)}; }
  /// Counts resets: files of the same name are others afterwards.
  std::int64_t resets() const { return resets_; }
  /// Counts what was appended since the start.
  std::int64_t groups() const { return groups_; }

  /// @@gtid_binlog_state: the last id of each domain and server, the newest last.
  const Gtids& state() const { return state_; }
  /// @@gtid_binlog_pos.
  Gtids position() const;
  std::uint64_t last_sequence() const { return state_.empty() ? 0 : state_.back().sequence; }
  /// Whether that group, or a later one of its server, was appended.
  bool has(const Gtid& gtid) const;

  /// Where a reader that asks for a file begins; without a name at the first. Errors: 1236.
  SqlResult<BinlogPosition> start_at(BinlogPosition asked) const;
  /// The start of the last file that a reader who has seen up to `seen` needs. Errors: 1236.
  SqlResult<BinlogPosition> start_after(const Gtids& seen) const;
  /// The same by MySQL's rules: the reader needs every transaction that is not in its set.
  SqlResult<BinlogPosition> start_after(const GtidSet& seen) const;
  /// @@gtid_purged.
  GtidSet purged() const;

 private:
  void begin_file(std::uint32_t now, bool is_after_start);
  std::string next_name() const;
  void add(const BinlogEvent& event);
  void note(const Gtid& gtid);

  BinlogSettings settings_;
  std::uint32_t server_;
  std::deque<File> files_;
  Gtids state_;
  std::int64_t resets_ = 0;
  std::int64_t groups_ = 0;
};

/// Error 1236, with which a server ends a reader's stream.
SqlError cannot_read_log(std::string why);

}  // namespace logquake::database
