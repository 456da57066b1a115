// A binary log as replicas and Debezium read it over the client protocol. Source: MariaDB,
// "Replication Protocol".
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "models/database/values/byte_stream.h"
#include "models/database/wire/messages.h"

namespace logquake::database::door {

class BinlogStream {
 public:
  /// A reader says in variables of its session what its request has no room for.
  static constexpr std::string_view question =
      "select @slave_connect_state, @master_heartbeat_period, @@server_id, @master_binlog_checksum";

  /// From what follows the first byte of COM_BINLOG_DUMP.
  explicit BinlogStream(ByteReader in);
  /// With the answer to `question`.
  BinlogDump request(const Row& variables);
  /// The packets for what the server has sent.
  std::vector<Bytes> packets(ByteView events);
  /// A reader that does not wait for more is told the end instead of a heartbeat.
  bool is_over() const { return is_over_; }

 private:
  Bytes heartbeat() const;

  BinlogDump dump_;
  bool waits_ = true;
  bool is_over_ = false;
  bool expects_checksum_ = false;  // before the first file has said that it has them
  std::uint32_t server_ = 0;
  std::string file_;  // where the reader is
  std::int64_t offset_ = 0;
};

}  // namespace logquake::database::door
