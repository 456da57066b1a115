// What befalls the network, always on the direction from -> to.
// "*" is every node; a duration of zero lasts until healed.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/base/fields.h"
#include "sim/base/phrase.h"
#include "sim/base/time.h"
#include "sim/faults/fault_traits.h"
#include "sim/faults/field.h"
#include "sim/faults/field_trouble.h"
#include "sim/faults/target.h"
#include "sim/network/latency.h"

namespace logquake::sim {

class FaultContext;

/// Messages wait and come all at once when it is over, as on a clogged link.
struct Stall {
  static constexpr std::string_view key = "stall";
  static constexpr FaultTraits traits{
      .key = key, .family = FaultFamily::network, .undone_by = "heal_network", .swarm_place = 1};
  Target from, to;
  Duration duration{};
  template <class Io>
  void io(Io& io) {
    io(field::Sender("from"), from);
    io(field::Receiver("to"), to);
    io(field::Lasts("for"), duration);
  }
  std::string sentence() const;
  void strike(const FaultContext& context) const;
};

/// Segments vanish in silence: TCP sends them again after the end, connects time out meanwhile.
struct SilentDrop {
  static constexpr std::string_view key = "silent_drop";
  static constexpr FaultTraits traits{
      .key = key, .family = FaultFamily::network, .undone_by = "heal_network", .swarm_place = 2};
  Target from, to;
  Duration duration{};
  template <class Io>
  void io(Io& io) {
    io(field::Sender("from"), from);
    io(field::Receiver("to"), to);
    io(field::Lasts("for"), duration);
  }
  std::string sentence() const;
  void strike(const FaultContext& context) const;
};

/// Each message takes `by` longer.
struct Slow {
  static constexpr std::string_view key = "slow";
  static constexpr FaultTraits traits{
      .key = key, .family = FaultFamily::network, .undone_by = "heal_network", .swarm_place = 3};
  Target from, to;
  Duration by{};
  Duration duration{};
  template <class Io>
  void io(Io& io) {
    io(field::Sender("from"), from);
    io(field::Receiver("to"), to);
    io(field::Delay("by"), by);
    io(field::Lasts("for"), duration);
  }
  std::optional<FieldTrouble> trouble() const;
  std::string sentence() const;
  void strike(const FaultContext& context) const;
};

/// Connections between the two break at once, in both directions, and both ends notice.
struct Break {
  static constexpr std::string_view key = "break";
  static constexpr FaultTraits traits{
      .key = key, .family = FaultFamily::network, .undone_by = "heal_network", .swarm_place = 4};
  Target from, to;
  template <class Io>
  void io(Io& io) {
    io(field::Sender("from"), from);
    io(field::Receiver("to"), to);
  }
  std::string sentence() const;
  void strike(const FaultContext& context) const;
};

/// The connections that exist between the two carry nothing any more, and neither end is told, as
/// when a load balancer forgets them. New ones work. The forgotten ones are reset at the end.
struct HalfOpen {
  static constexpr std::string_view key = "half_open";
  static constexpr FaultTraits traits{
      .key = key, .family = FaultFamily::network, .undone_by = "heal_network"};
  Target from, to;
  Duration duration{};
  template <class Io>
  void io(Io& io) {
    io(field::Sender("from"), from);
    io(field::Receiver("to"), to);
    io(field::Lasts("for"), duration);
  }
  Phrase sentence() const;
  void strike(const FaultContext& context) const;
};

/// Ends every network fault.
struct HealNetwork {
  static constexpr std::string_view key = "heal_network";
  static constexpr FaultTraits traits{.key = key, .family = FaultFamily::network};
  template <class Io>
  void io(Io&) {}
  Phrase sentence() const;
  void strike(const FaultContext& context) const;
};

/// Ends the stalls, drops and partitions between two nodes, in both directions.
struct HealLink {
  static constexpr std::string_view key = "heal_link";
  static constexpr FaultTraits traits{.key = key, .family = FaultFamily::network};
  Target from, to;
  template <class Io>
  void io(Io& io) {
    io(field::Sender("from"), from);
    io(field::Receiver("to"), to);
  }
  Phrase sentence() const;
  void strike(const FaultContext& context) const;
};

/// The latency of each message is drawn from another distribution.
struct OddLatency {
  static constexpr std::string_view key = "latency";
  static constexpr FaultTraits traits{.key = key,
                                      .family = FaultFamily::slowness,
                                      .nature = FaultFamily::network,
                                      .undone_by = "heal_network",
                                      .swarm_place = 3};
  Target from, to;
  Latency latency;
  Duration duration{};
  template <class Io>
  void io(Io& io) {
    io(field::Sender("from"), from);
    io(field::Receiver("to"), to);
    latency.io(io);
    io(field::Lasts("for"), duration);
  }
  std::optional<FieldTrouble> trouble() const;
  std::string sentence() const;
  void strike(const FaultContext& context) const;
};

/// Messages share a narrow wire, one after the other; who sends more than the buffer takes waits.
struct NarrowWire {
  static constexpr std::string_view key = "bandwidth";
  static constexpr FaultTraits traits{.key = key,
                                      .family = FaultFamily::bandwidth,
                                      .nature = FaultFamily::network,
                                      .undone_by = "heal_network",
                                      .swarm_place = 1};
  Target from, to;
  std::int64_t bytes_per_second = 0;
  std::int64_t buffer_bytes = 0;
  Duration duration{};
  template <class Io>
  void io(Io& io) {
    io(field::Sender("from"), from);
    io(field::Receiver("to"), to);
    io("bytes_per_second", bytes_per_second);
    io(field::Buffer("buffer_bytes"), buffer_bytes);
    io(field::Lasts("for"), duration);
  }
  std::string sentence() const;
  void strike(const FaultContext& context) const;
};

/// Connects are refused although somebody listens.
struct RefuseConnects {
  static constexpr std::string_view key = "refuse";
  static constexpr FaultTraits traits{.key = key,
                                      .family = FaultFamily::refusal,
                                      .nature = FaultFamily::network,
                                      .undone_by = "heal_network",
                                      .swarm_place = 1};
  Target from, to;
  Duration duration{};
  template <class Io>
  void io(Io& io) {
    io(field::Sender("from"), from);
    io(field::Receiver("to"), to);
    io(field::Lasts("for"), duration);
  }
  std::string sentence() const;
  void strike(const FaultContext& context) const;
};

/// The next `count` replies vanish and their connections break: what `from` was asked for has been
/// done, but `to` never learns of it. A reply is what the end that accepted a connection sends once
/// it has received something.
struct LoseReply {
  static constexpr std::string_view key = "lose_reply";
  static constexpr FaultTraits traits{.key = key,
                                      .family = FaultFamily::refusal,
                                      .nature = FaultFamily::network,
                                      .undone_by = "heal_network",
                                      .swarm_place = 2};
  Target from, to;
  std::int32_t count = 1;
  Duration duration{};
  template <class Io>
  void io(Io& io) {
    io(field::Sender("from"), from);
    io(field::Receiver("to"), to);
    io(field::Count("count"), count);
    io(field::Lasts("for"), duration);
  }
  std::string sentence() const;
  void strike(const FaultContext& context) const;
};

/// All links of a keyed subset of the nodes are clogged, one node after the other every `gap`; once
/// the last has been clogged for the duration they are unclogged likewise, in another order.
struct Swizzle {
  static constexpr std::string_view key = "swizzle";
  static constexpr FaultTraits traits{
      .key = key, .family = FaultFamily::network, .undone_by = "heal_network"};
  Target node;
  Duration gap = std::chrono::milliseconds(500);
  Duration duration{};
  template <class Io>
  void io(Io& io) {
    io(field::Victim("node"), node);
    io(field::Interval("gap"), gap);
    io(field::Lasts("for"), duration);
  }
  std::optional<FieldTrouble> trouble() const;
  std::string sentence() const;
  void strike(const FaultContext& context) const;
};

}  // namespace logquake::sim
