#include "scenarios/real_database/local_session.h"

#include <utility>

#include "models/database/values/engine_kind.h"
#include "scenarios/real_database/real_engine.h"

namespace logquake::scenario::real_database {

bool LocalPort::take(const ProgramFrame& frame) {
  using Kind = loader::FrameKind;
  if (frame.kind == Kind::listen || frame.kind == Kind::unlisten) {
    if (frame.value == server_.port) is_listening_ = frame.kind == Kind::listen;
    return true;
  }
  // Positive ids are of connections that the server has opened.
  if (frame.id >= 0 || (frame.kind != Kind::send && frame.kind != Kind::close)) return false;
  const auto found = sockets_.find(frame.id);
  if (found == sockets_.end()) return true;
  auto& socket = *found->second;
  socket.unread += frame.bytes;
  socket.is_open = frame.kind == Kind::send;
  socket.changed.notify_all();
  if (!socket.is_open) sockets_.erase(found);
  return true;
}

LocalSession::LocalSession(LocalPort& port)
    : port_(port),
      id_(--port.last_id_),
      socket_(std::make_shared<LocalPort::Socket>(port.node_)),
      stream_(real_engine_of(*port.server_.engine).make_stream()) {
  socket_->is_open = port.is_listening_;
  if (!is_open()) return;
  port.sockets_[id_] = socket_;
  port.deliver_({.kind = loader::FrameKind::incoming, .id = id_, .value = port.server_.port});
}

void LocalSession::close() {
  if (!std::exchange(socket_->is_open, false)) return;
  port_.sockets_.erase(id_);
  port_.deliver_({.kind = loader::FrameKind::end, .id = id_});
  socket_->changed.notify_all();
}

void LocalSession::forward(std::string bytes) {
  if (is_open() && !bytes.empty())
    port_.deliver_({.kind = loader::FrameKind::data, .id = id_, .bytes = std::move(bytes)});
}

void LocalSession::send(std::string bytes) {
  stream_->from_client(bytes);
  forward(std::move(bytes));
}

bool LocalSession::receive(SqlResponse& response) {
  const auto before = response.bytes.size();
  socket_->changed.wait_until([&] {
    stream_->from_server(socket_->unread, response);
    return response.bytes.size() > before || !is_open();
  });
  return response.bytes.size() > before;
}

SqlResponse LocalSession::await_response() {
  SqlResponse response;
  while (stream_->is_waiting() && receive(response)) send(std::exchange(response.reply, {}));
  if (stream_->is_waiting())
    response.statements.push_back(
        {"", 0, database::SqlError{{}, "08006", "the server has closed the connection"}});
  return response;
}

database::SqlStatus LocalSession::login(const database::Hello& hello) {
  send(stream_->login(hello));
  const auto error = first_error(await_response());
  if (!error) return {};
  close();
  return *error;
}

database::SqlResult<TextRows> LocalSession::query(std::string_view sql) {
  send(stream_->query(sql));
  auto response = await_response();
  if (const auto error = first_error(response)) return *error;
  return std::move(response.rows);
}

std::optional<database::SqlError> first_error(const SqlResponse& response) {
  for (const auto& statement : response.statements) {
    if (statement.error) return statement.error;
  }
  return std::nullopt;
}

}  // namespace logquake::scenario::real_database
