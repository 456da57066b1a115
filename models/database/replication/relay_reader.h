// A replica's I/O thread: brings its primary's binary log into the relay log. Source: C-DB-70, 72.
#pragma once

#include <cstdint>
#include <optional>

#include "models/database/client/database_client.h"
#include "models/database/storage/engine.h"
#include "sim/node.h"
#include "sim/schedule/sync.h"

namespace logquake::database {

/// One life of the thread, from START SLAVE to STOP SLAVE or a fatal error.
class RelayReader {
 public:
  /// All must outlive it. `changed` is notified when the relay log grows.
  RelayReader(sim::Node& node, Engine& engine, sim::Signal& changed)
      : node_(node), engine_(engine), state_(engine.replication()), changed_(changed) {}

  /// Blocks for all of that life.
  void run();
  /// From here on it changes nothing, and run() returns as soon as it can.
  void stop();
  bool is_stopped() const { return is_stopped_; }

 private:
  SqlStatus connect();
  SqlError read();
  void take(BinlogEvent event);
  void tell(std::int32_t number, std::string message, bool stops);

  sim::Node& node_;
  Engine& engine_;
  ReplicationState& state_;
  sim::Signal& changed_;
  std::optional<DatabaseClient> primary_;
  EventGroup open_;  // of which the end is yet to come
  bool acknowledges_ = false;
  bool is_stopped_ = false;
};

}  // namespace logquake::database
