// How far back checkers remember, so that a long run needs no more memory than a short one.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "models/zookeeper/wire/ids.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

/// The zxid that every server had come to a whole stride of transactions ago. Checkers forget what
/// is below it, and do not judge the rare fact that speaks of it: that of a server which lost its
/// disk and catches up, or of a client that stood still for so long. A server that is away holds
/// the horizon back, for it will tell of all that it missed.
class Horizon {
 public:
  static constexpr bool is_selective = true;

  /// Chosen: more than most runs have in all, and some megabytes.
  static constexpr std::int64_t stride = 4096;

  void on_fact(const sim::TraceEvent& event);

  zookeeper::Zxid zxid() const { return zxid_; }
  bool is_forgotten(zookeeper::Zxid zxid) const {
    return zxid < zxid_ && zxid_ != zookeeper::Zxid();
  }
  /// Whether the last fact has moved it: the moment to forget.
  bool has_moved() const { return has_moved_; }
  /// With that move: the sessions that their own clients closed below it.
  const std::vector<zookeeper::SessionId>& ended() const { return ended_; }

 private:
  struct Server {
    zookeeper::Zxid reached;
    bool is_member = false;  // and so tells what it applies; a standalone one tells what it syncs
  };
  struct Closed {
    zookeeper::SessionId session;
    zookeeper::Zxid zxid;
  };

  void reach(Server& server, zookeeper::Zxid zxid);
  void move_to(zookeeper::Zxid zxid);

  std::map<std::string, Server> servers_;
  zookeeper::Zxid newest_;
  std::int64_t steps_ = 0;  // of newest_
  zookeeper::Zxid next_;    // where all were when this stride began
  zookeeper::Zxid zxid_;
  bool has_moved_ = false;
  std::vector<Closed> closed_;
  std::vector<zookeeper::SessionId> ended_;
};

}  // namespace logquake::scenario
