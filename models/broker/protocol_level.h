// How brokers talk to each other: inter.broker.protocol.version. Source: K-OPS-90 to 94, K-SIM-8.
#pragma once

#include <compare>
#include <optional>
#include <string_view>

namespace logquake::kafka {

struct ProtocolLevel {
  int major = 3;
  int minor = 7;
  int step = 4;  // the number after "-IV"

  /// Of "2.6", "2.6.3" or "2.7-IV1", as Kafka 3.7.0 reads them: a release means its last step.
  /// Nothing for what that does not know, and for what is older than `oldest_level`.
  static std::optional<ProtocolLevel> of(std::string_view text);

  auto operator<=>(const ProtocolLevel&) const = default;
  /// Whether followers learn from a fetch what to cut off (K-REP-30), or ask before (K-REP-32).
  bool truncates_by_fetch() const { return *this >= ProtocolLevel{2, 7, 1}; }
  /// Whether leaders ask the controller for another ISR (K-ISR-5), or store it themselves (K-ISR-8).
  bool alters_through_controller() const { return *this >= ProtocolLevel{2, 7, 2}; }
  /// Whether a log knows the id of its topic (K-LOG-20).
  bool stores_topic_ids() const { return *this >= ProtocolLevel{2, 8, 0}; }
};

/// The first that moves partitions as the controller here does (KIP-455).
inline constexpr std::string_view oldest_level = "2.4";

}  // namespace logquake::kafka
