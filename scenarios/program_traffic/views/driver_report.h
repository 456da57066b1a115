// The lines in which a driver reports its calls of a client library: see examples/clients/README.md.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/protocol/ids.h"
#include "sim/base/phrase.h"
#include "sim/trace/fact.h"

namespace logquake::scenario::traffic {

inline constexpr std::string_view driver_prefix = "client: ";

struct DriverReport {
  enum class Verb : std::uint8_t {
    send,
    copy,
    acked,
    failed,
    flushed,
    closed,
    begin,
    committing,
    committed,
    aborted,
    subscribed,
    autocommits,
    assigned,
    revoked,
    record,
    seek,
    stored,
    error,
    fatal,
  };

  Verb verb{};
  std::string id{};
  kafka::TopicPartition partition{};
  std::int64_t offset = -1;
  std::string text{};

  std::string machine{};
  sim::EventId fact{};
  Instant at{};
};

/// Reads what follows the prefix. Nothing if it is malformed.
std::optional<DriverReport> parse_driver_report(std::string_view line);

/// In the order of S-PRG-21 and the rules after it.
enum class ClientRule : std::uint8_t {
  lost,
  flush,
  duplicate,
  order,
  transaction,
  rewind,
  skip,
  read,
  commit,
  send_error,
  fatal_error,
  progress,
  handover,
};

struct ClientProblem {
  ClientRule rule{};
  Phrase message{};
  std::vector<sim::EventId> facts{};
  bool follows_sequence_gap = false;    // the broker caused it (K-LOG-43)
  Duration waited{};                    // of an error: how long the library had been trying
  std::optional<Instant> progressed{};  // of a backlog: when it last shrank
};
using ClientProblems = std::vector<ClientProblem>;

}  // namespace logquake::scenario::traffic
