// Where a served platform is, told to programs and to people.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "harness/endpoint/door.h"

namespace logquake::scenario {

struct Addresses {
  struct Opened {
    Door door;
    std::uint16_t port = 0;
  };
  std::string host;
  std::vector<Opened> doors{};
  std::uint16_t control_port = 0;
  std::string session{};                           // its directory
  std::map<std::string, std::string> tls_files{};  // for clients, by their keys in the ready file

  /// "127.0.0.1:9092".
  std::string at(std::uint16_t port) const;
  /// The ready file, in one line.
  std::string json() const;
  /// The same as lines of NAME=VALUE, which a shell and Compose's `env_file` take.
  std::string environment() const;
  /// A few lines that tell what to type next.
  std::string welcome(const std::string& program) const;
};

}  // namespace logquake::scenario
