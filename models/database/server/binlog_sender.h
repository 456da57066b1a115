// Streams the binary log to one reader: the server's "Binlog Dump" thread. Source: C-DB-63,
// C-DBZ-45, 48.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "models/database/server/binlog_files.h"
#include "models/database/wire/messages.h"
#include "sim/network/connection.h"

namespace logquake::database {

class BinlogSender {
 public:
  /// All must outlive it.
  BinlogSender(sim::Node& node, const BinaryLog& log, BinlogFiles& files, sim::Connection& reader,
               BinlogDump dump);

  /// Blocks until the stream is over: why. `is_replaced` is asked whenever the files' progress() is
  /// notified.
  std::string run(const std::function<bool()>& is_replaced);

 private:
  SqlStatus begin();
  /// What is published and not yet sent, up to the end of a file or a message's size.
  SqlResult<Bytes> take_news();
  bool is_wanted(const BinlogEvent& event);
  std::string end_with(SqlError error);

  sim::Node& node_;
  const BinaryLog& log_;
  BinlogFiles& files_;
  sim::Connection& reader_;
  const BinlogDump dump_;
  const std::int64_t resets_;
  BinlogPosition next_;
  Gtids seen_;
  std::optional<GtidSet> seen_set_;  // A MySQL reader has this instead.
  bool is_file_told_ = false;
  bool is_skipping_ = false;  // a group that the reader has seen
};

}  // namespace logquake::database
