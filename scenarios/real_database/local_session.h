// Connections to a real server from its own machine, which no network fault reaches.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>

#include "harness/programs/program_host.h"
#include "models/cluster.h"
#include "scenarios/real_database/sql_stream.h"
#include "sim/node.h"
#include "sim/schedule/sync.h"

namespace logquake::scenario::real_database {

/// The port of one process of the server.
class LocalPort {
 public:
  LocalPort(sim::Node& node, const ClusterDatabaseServer& server,
            std::function<void(ProgramFrame)> deliver)
      : node_(node), server_(server), deliver_(std::move(deliver)) {}

  /// False for a frame of the server that is not about this port.
  bool take(const ProgramFrame& frame);
  bool is_listening() const { return is_listening_; }

 private:
  friend class LocalSession;
  struct Socket {
    explicit Socket(sim::Node& node) : changed(node, "a real database's response") {}
    sim::Signal changed;
    std::string unread;
    bool is_open = true;
  };

  sim::Node& node_;
  const ClusterDatabaseServer& server_;
  std::function<void(ProgramFrame)> deliver_;
  std::map<std::int32_t, std::shared_ptr<Socket>> sockets_;
  std::int32_t last_id_ = 0;
  bool is_listening_ = false;
};

/// Stays open until close(), because nothing may reach the server while a crash unwinds its tasks.
class LocalSession {
 public:
  explicit LocalSession(LocalPort& port);

  SqlStream& stream() { return *stream_; }
  std::int32_t number() const { return -id_; }
  bool is_open() const { return socket_->is_open; }
  void close();

  /// Of bytes that stream() has had already.
  void forward(std::string bytes);
  void send(std::string bytes);
  /// Blocks for whole messages, and adds them to `response`. False at the end of the connection.
  bool receive(SqlResponse& response);
  /// Blocks until no request is waiting. A lost connection adds an error of class 08.
  SqlResponse await_response();

  database::SqlStatus login(const database::Hello& hello);
  /// The rows of the last statement, or the first error.
  database::SqlResult<TextRows> query(std::string_view sql);

 private:
  LocalPort& port_;
  std::int32_t id_;
  std::shared_ptr<LocalPort::Socket> socket_;
  std::unique_ptr<SqlStream> stream_;
};

std::optional<database::SqlError> first_error(const SqlResponse& response);

}  // namespace logquake::scenario::real_database
