// Something that a program asked for and that is not simulated.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "sim/base/fields.h"

namespace logquake::scenario {

struct ProgramObstacle {
  enum class Kind : std::uint8_t {
    call,      // a system call
    host,      // `host` is a name that no node has
    address,   // nothing stands for the IPv4 address `host` and `port`
    protocol,  // the server `host` has hung up on the program's bytes
    sql,       // a real database may accept the statement
  };
  /// What is known beyond the kind, and changes the advice.
  enum class Reason : std::uint8_t {
    unknown,
    missing_server,  // the port is that of a server which the scenario could have
    tls,
    other_service,  // the request was not meant for the schema registry
    failed_tls,
  };

  Kind kind = Kind::call;
  Reason reason = Reason::unknown;
  std::string host{};
  std::uint16_t port = 0;  // 0 if it is not known
  std::string subject{};   // the call, or the SQL error: "ERROR 1064"
  std::string detail{};
  LOGQUAKE_FIELDS(kind, reason, host, port, subject, detail);
  bool operator==(const ProgramObstacle&) const = default;

  /// What `tolerate` calls it.
  std::string name() const;
  /// "name (detail)". Trace events record it, so it is part of fingerprints.
  std::string text() const;
};

/// Decodes the bytes of an `unsupported` frame, as the loader sends and journals store them.
ProgramObstacle obstacle_in_frame(std::string_view bytes);

}  // namespace logquake::scenario
