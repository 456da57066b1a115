// The binary log on disk. Source: C-DB-49, 60 to 64.
#pragma once

#include <cstdint>
#include <string>

#include "models/database/binlog/binary_log.h"
#include "sim/base/result.h"
#include "sim/disk/disk.h"
#include "sim/node.h"
#include "sim/schedule/sync.h"

namespace logquake::database {

/// Keeps the files in the folder `binlog` as a BinaryLog has them in memory. An I/O error ends the
/// process.
class BinlogFiles {
 public:
  /// `log` must outlive it.
  BinlogFiles(sim::Node& node, BinaryLog& log);

  /// Gives the log what the disk has; with `is_fresh` the disk loses it instead.
  void recover(bool is_fresh);
  /// Blocks until all that the log has now is written, and synced if that is asked for or
  /// sync_binlog says so. One write serves all who wait.
  void write(bool syncs);

  /// Up to where readers get the log.
  const BinlogPosition& published() const { return published_; }
  /// Notified when that moves.
  sim::Signal& progress() { return progress_; }

 private:
  struct Mistakes {
    bool syncs_late = false;
  };

  void remove_purged();
  void write_file(const std::string& name, std::int64_t end);
  void expect(std::string_view deed, const Status& status);

  sim::Node& node_;
  BinaryLog& log_;
  const Mistakes mistakes_;
  sim::Signal progress_;
  sim::File file_;
  std::string name_;    // of file_; empty before the first
  std::string oldest_;  // that the disk has
  BinlogPosition published_;
  std::int64_t resets_ = 0;
  std::int64_t written_groups_ = 0;
  std::int64_t synced_groups_ = 0;
  bool is_busy_ = false;
};

}  // namespace logquake::database
