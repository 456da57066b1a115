// WAL senders, for logical readers and standbys. Source: PG-SLOT-7, PG-SLOT-9, PG-REP-1 to 3, PG-REP-7.
#pragma once

#include "models/postgres/replication/slots.h"
#include "models/postgres/wire/physical.h"

namespace logquake::postgres {

/// As pg_stat_replication shows it.
struct SenderState {
  Backend& backend;
  bool is_logical = false;
  Lsn sent = 0;
  StatusUpdate reported{};
  bool has_caught_up = false;
  bool is_stopping = false;  // it ends once its reader has confirmed everything
  std::size_t priority = 0;
  std::string_view sync_state = "async";
};

/// A sender's end of its connection. This one passes the typed messages on, for simulated readers.
class SenderLink {
 public:
  explicit SenderLink(sim::Connection& connection) : connection_(connection) {}
  virtual ~SenderLink() = default;
  bool is_open() const { return connection_.is_open(); }
  virtual Status send(sim::Payload message) { return connection_.send(std::move(message)); }
  virtual Result<sim::Payload> receive(Duration timeout) { return connection_.receive(timeout); }
  /// Before `close`, if the server shuts down and the reader has confirmed everything.
  virtual void complete() {}
  virtual void close() { connection_.close(); }

 private:
  sim::Connection& connection_;
};

struct WalSenders {
  /// Both block until the stream ends, and then leave the link closed. An error means that the
  /// stream has not begun.
  SqlStatus stream(Backend& backend, SenderLink& link, const StartReplication& request);
  SqlStatus stream(Backend& backend, SenderLink& link, const StartPhysicalReplication& request);

  /// How far a logical slot may be read now.
  Lsn readable(const SlotState& slot) const;
  /// Chooses the synchronous standbys, and releases the commits that they have.
  void release_commits();
  /// Blocks until the logical or the physical senders have finished.
  void stop(bool logical);

  Engine& engine;
  ReplicationSlots& slots;
  std::vector<SenderState*> active{};
};

}  // namespace logquake::postgres
