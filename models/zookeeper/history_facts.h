// What tells a promise from a rumour: to whom a member has promised an epoch, and what its disk
// would give back.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "models/zookeeper/wire/ids.h"
#include "sim/base/format.h"
#include "sim/trace/fact.h"
#include "sim/trace/fact_list.h"

namespace logquake::zookeeper {

/// A learner tells the leader of that epoch what it stands on. Source: Z-DI-5.
struct EpochAcknowledged {
  static constexpr std::string_view kind = "zookeeper.epoch-acknowledged";
  static constexpr sim::Level level = sim::Level::debug;
  std::int64_t epoch = 0;
  bool counts = false;  // as a promise; false: it had promised the epoch before
  LOGQUAKE_FIELDS(epoch, counts);
  std::string sentence() const {
    return counts ? format("sends ACKEPOCH to the leader of epoch {}", epoch)
                  : format("had already accepted epoch {}, so its ACKEPOCH does not count", epoch);
  }
};

/// What a snapshot on a server's disk and the log above it lead to, read without the server: it
/// must be the state that was served at that zxid. Source: Z-ST-3, Z-INV-8.
struct HistoryReplayed {
  static constexpr std::string_view kind = "zookeeper.replayed";
  static constexpr sim::Level level = sim::Level::debug;
  std::string server;
  Zxid snapshot;
  Zxid zxid;  // of the state
  std::uint64_t digest = 0;
  LOGQUAKE_FIELDS(server, snapshot, zxid, digest);
  std::string sentence() const {
    return format("{} replays snapshot {} and its log up to {}", server, hex_of(snapshot),
                  hex_of(zxid));
  }
};

/// All that this file declares.
using HistoryFacts = sim::FactList<EpochAcknowledged, HistoryReplayed>;

}  // namespace logquake::zookeeper
