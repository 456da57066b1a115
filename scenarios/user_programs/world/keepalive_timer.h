// When Linux gives up a silent TCP connection. Source: tcp(7).
#pragma once

#include <cstdint>
#include <optional>

#include "loader/protocol.h"
#include "sim/base/time.h"

namespace logquake::scenario {

/// What the peer's kernel does with a segment.
enum class PeerReply : std::uint8_t { acknowledgement, reset, silence };

/// A pure state machine for one connection.
class KeepaliveTimer {
 public:
  void set_options(const loader::KeepaliveOptions& options);
  bool is_enabled() const { return idle_ > 0s || has_user_timeout(); }
  bool has_user_timeout() const { return user_timeout_ > 0s; }

  /// The connection was established, or data has arrived.
  void received(Instant now);
  void sent(Instant now, PeerReply reply);

  /// When the next probe or retransmission is due. Only set_options() and sent() make that earlier.
  std::optional<Instant> due() const;
  /// At due(). Returns ETIMEDOUT or ECONNRESET if the connection ends, else 0.
  int expire(Instant now, PeerReply reply);

 private:
  Instant data_deadline(Instant first_sent) const;

  Duration idle_{};
  Duration interval_{};
  std::int64_t most_probes_ = 0;
  Duration user_timeout_{};

  Instant last_heard_;
  std::int64_t probes_ = 0;  // without an answer
  std::optional<Instant> unacknowledged_since_;
  Instant last_attempt_;  // probe or transmission
  Duration back_off_{};
};

}  // namespace logquake::scenario
