// The fact of an answer: what Z-WT-9 orders against the events of watches.
#pragma once

#include "models/zookeeper/facts.h"
#include "sim/base/format.h"
#include "sim/trace/fact_list.h"

namespace logquake::zookeeper {

/// A server has sent the reply of a write to the client that asked for it.
struct WriteReplied {
  static constexpr std::string_view kind = "zookeeper.write-replied";
  static constexpr sim::Level level = sim::Level::trace;
  SessionId session;
  Zxid zxid;
  LOGQUAKE_FIELDS(session, zxid);
  std::string sentence() const {
    return format("answers session {}: written as {}", hex_of(session), hex_of(zxid));
  }
};

/// All that this file declares.
using ReplyFacts = sim::FactList<WriteReplied>;

}  // namespace logquake::zookeeper
