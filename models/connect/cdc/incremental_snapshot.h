// A snapshot beside the stream: chunk by chunk, each read between two marks in the log. Source:
// C-DBZ-70 to 76; Debezium 2.7.0.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "models/connect/cdc/capture.h"

namespace logquake::connect {

/// How far it has come is in the offset of the capture's events. All calls may block. Errors: as
/// failure_of() has them.
class IncrementalSnapshot {
 public:
  /// `capture` is lent for its life.
  explicit IncrementalSnapshot(Capture& capture);

  /// Reads the next chunk, if a table waits for that.
  Status read_chunk();
  /// Before a streamed change becomes a record: obeys a signal, or takes the row out of the window.
  Status see(const database::TableSchema& table, const database::LoggedRow& row);

 private:
  struct Mistakes {
    bool keeps_stale_rows = false;
  };
  Status obey(const std::string& id, const std::string& type, const std::string& data);
  Status begin(const std::string& id, const Json& request);
  Status refresh_structure(const std::string& name);
  Status read_blocking(const std::string& name, const std::string& filter);
  Status close_window();
  /// False where the first table has no more rows.
  Result<bool> fill_window(const database::TableSchema& table);
  void end_table();
  Status mark(std::string_view edge, const std::string& data);
  database::SqlResult<std::vector<database::Row>> ask(const std::string& sql);
  const database::TableSchema* structure_of(const std::string& name) const;

  Capture& capture_;
  IncrementalProgress& progress_;
  const Mistakes mistakes_;
  std::optional<database::DatabaseClient> client_;  // the capture's own is the stream
  std::string chunk_;
  database::TableSchema table_;  // as it was when the window was filled
  std::vector<database::Row> window_;
  std::string window_end_;  // the last key that was read, as SQL
  bool is_open_ = false;
  int refusals_ = 0;  // in a row
};

}  // namespace logquake::connect
