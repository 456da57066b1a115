// Follows the bytes of one connection to a real server, and writes those of logquake's own clients.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/database/wire/messages.h"
#include "models/postgres/wire/protocol.h"

namespace logquake::scenario::real_database {

using TextRows = std::vector<std::vector<std::optional<std::string>>>;

/// The most that statements may have changed, judged by their first words.
enum class Reach : std::uint8_t { nothing, inserts, rows, definitions };

/// Whole messages of the server.
struct SqlResponse {
  std::string bytes;
  std::vector<postgres::StatementSummary> statements;
  bool was_idle = false;  // a request has ended outside a transaction
  bool is_idle = false;   // the last one has
  // Only for logquake's own clients.
  std::string reply;  // that the login needs
  std::vector<std::string> columns;
  TextRows rows;
};

class SqlStream {
 public:
  virtual ~SqlStream() = default;

  virtual void from_client(std::string_view bytes) = 0;
  /// Moves the whole messages from the front of `unread` into `response`.
  virtual void from_server(std::string& unread, SqlResponse& response) = 0;
  /// Whether the login or a request lacks its response. A replication stream does not.
  virtual bool is_waiting() const = 0;

  /// Makes it a connection of logquake's own, and returns its first bytes.
  virtual std::string login(const database::Hello& hello) = 0;
  virtual std::string query(std::string_view sql) const = 0;

  /// Of the statements since the caller last reset it.
  struct Seen {
    Reach reach = Reach::nothing;
    bool truncates = false;
    bool commits_asynchronously = false;
  };
  Seen seen;
  std::string user;  // PostgreSQL: of the start-up message

 protected:
  /// Adds the statement to `seen`, and returns its verb as StatementSummary has it.
  std::string note(std::string_view sql);
};

std::unique_ptr<SqlStream> postgres_stream();
std::unique_ptr<SqlStream> mariadb_stream();

}  // namespace logquake::scenario::real_database
