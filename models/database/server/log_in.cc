#include "models/database/server/log_in.h"

#include <algorithm>

#include "models/database/wire/messages.h"
#include "models/database/wire/native_password.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

/// Users come from the settings and from statements such as CREATE USER. The user "*" admits everybody.
bool may_log_in(const LogIn& hello, const ServerSettings& settings, const Engine& engine) {
  const auto& accounts = engine.accounts();
  if (settings.users.empty() && accounts.empty()) return true;
  return std::any_of(settings.users.begin(), settings.users.end(),
                     [&hello](const User& user) {
                       return user.name == "*" ||
                              (user.name == hello.user && hello.knows(user.password));
                     }) ||
         std::any_of(accounts.begin(), accounts.end(), [&hello](const auto& account) {
           return account.first.first == hello.user && hello.knows(account.second);
         });
}

}  // namespace

Result<LogIn> greet(sim::Connection& connection, std::uint32_t id) {
  constexpr Duration connect_timeout = 10s;  // MariaDB's own
  const auto first = connection.receive(connect_timeout);
  if (!first) return first.error();
  if (const auto* hello = first->as<Hello>()) {
    return LogIn{
        hello->user, hello->database, !hello->password.empty(),
        [said = hello->password](const std::string& password) { return said == password; }};
  }
  if (first->as<Knock>() == nullptr)
    return Error{ErrorCode::invalid_argument, "the client does not speak the MySQL protocol"};
  // Always the same, so that a recorded client is let in under any seed and as any connection.
  const std::string salt(salt_bytes, 's');
  if (auto sent = connection.send(Greeting{id, salt}); !sent.ok()) return sent.error();
  const auto second = connection.receive(connect_timeout);
  if (!second) return second.error();
  const auto* hello = second->as<ProvedHello>();
  LOGQUAKE_CHECK(hello != nullptr, "who has knocked proves who it is");
  return LogIn{hello->user, hello->database, !hello->proof.empty(),
               [salt, proof = hello->proof](const std::string& password) {
                 return proof == native_proof(password, salt);
               },
               hello->collation};
}

std::optional<SqlError> refusal_of(const LogIn& hello, const std::string& host,
                                   const ServerSettings& settings, const Engine& engine,
                                   std::int64_t sessions) {
  if (sessions >= settings.max_connections) {
    return SqlError{
        .code = SqlErrorCode{1040}, .sqlstate = "08004", .message = "Too many connections"};
  }
  if (!may_log_in(hello, settings, engine)) {
    return SqlError::of(SqlErrorCode::access_denied,
                        format("Access denied for user '{}'@'{}' (using password: {})", hello.user,
                               host, hello.has_password ? "YES" : "NO"));
  }
  if (!hello.database.empty() && !engine.has_database(hello.database))
    return unknown_database(hello.database);
  return std::nullopt;
}

}  // namespace logquake::database
