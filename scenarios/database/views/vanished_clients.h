// Sessions that a database keeps for clients that are gone: a machine that loses its power says no
// goodbye, and its open transaction holds its locks until TCP's keepalive or somebody ends it.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "models/database/facts.h"
#include "sim/base/phrase.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

/// One that others wait for (C-DB-91).
struct VanishedClient {
  std::string server;  // the database's machine
  std::uint32_t connection = 0;
  Phrase why;                         // in words
  std::vector<sim::EventId> facts{};  // that say so
};

class VanishedClients {
 public:
  static constexpr bool is_selective = true;

  void on_fact(const sim::TraceEvent& event);

  /// Whom statements wait for in vain now, in the order of servers and connections.
  std::vector<VanishedClient> present() const;
  /// Those whose session somebody had to end.
  const std::vector<VanishedClient>& ended() const { return ended_; }

 private:
  /// A server's machine and the connection's number there.
  using Name = std::pair<std::string, std::uint32_t>;
  struct Obstruction {
    std::string host;   // of the client
    std::string table;  // that others wait for
    sim::EventId wait;
  };
  bool is_vanished(const Name& name, const std::string& host) const;
  VanishedClient describe(const Name& name, const Obstruction& obstruction) const;
  void forget_server(const std::string& server);

  std::map<Name, sim::EventId> opened_;
  std::map<std::string, sim::EventId> power_losses_;  // the last of each machine
  std::map<Name, Obstruction> obstructions_;
  std::vector<VanishedClient> ended_;
};

}  // namespace logquake::scenario
