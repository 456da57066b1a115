// The first messages of a connection: who the client is, and whether the server admits it.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "models/database/execution/session.h"
#include "models/database/server/server.h"

namespace logquake::database {

struct LogIn {
  std::string user;
  std::string database;
  bool has_password = false;
  std::function<bool(const std::string&)> knows;  // this password
  int collation = 0;
};

Result<LogIn> greet(sim::Connection& connection, std::uint32_t id);

/// `sessions` is the number of clients that are logged in.
std::optional<SqlError> refusal_of(const LogIn& hello, const std::string& host,
                                   const ServerSettings& settings, const Engine& engine,
                                   std::int64_t sessions);

}  // namespace logquake::database
