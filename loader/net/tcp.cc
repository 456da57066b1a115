#include "loader/net/tcp.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/socket.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "loader/base/channel.h"
#include "loader/io/transfer.h"
#include "loader/net/stream.h"

namespace logquake::loader {
namespace {

constexpr int first_ephemeral_port = 32768;
constexpr int ephemeral_port_count = 28000;
constexpr std::size_t max_backlog = 4096;
constexpr std::uint32_t client_address = 0x0afffffe;  // `incoming` does not say who connects

class TcpSocket;
std::vector<TcpSocket*> tcp_sockets;
int last_connection_id = 0;
long ephemeral_ports_taken = 0;

class TcpSocket final : public Stream {
 public:
  TcpSocket() : Stream(AF_INET) { tcp_sockets.push_back(this); }
  ~TcpSocket() override {
    close_in_simulator();
    std::erase(tcp_sockets, this);
  }

  static TcpSocket* listener_on(long port) {
    for (auto* socket : tcp_sockets) {
      if (socket->phase_ == Phase::listening && socket->local.port == port) return socket;
    }
    return nullptr;
  }

  bool is_connected() const override { return phase_ == Phase::open; }

  unsigned readiness() const override {
    if (phase_ == Phase::listening) return backlog_.empty() ? 0 : POLLIN;
    if (phase_ == Phase::fresh) return POLLOUT | POLLHUP;
    return phase_ == Phase::connecting ? 0 : Stream::readiness();
  }

  long bind(Endpoint endpoint) override {
    if (local.port != 0) return -EINVAL;
    if (!is_own(endpoint)) return -EADDRNOTAVAIL;
    if (listener_on(endpoint.port)) return -EADDRINUSE;
    local = {endpoint.address, endpoint.port != 0 ? endpoint.port : ephemeral_port()};
    return 0;
  }

  long listen() override {
    if (phase_ != Phase::fresh) return phase_ == Phase::listening ? 0 : -EINVAL;
    if (local.port == 0) local.port = ephemeral_port();
    if (listener_on(local.port)) return -EADDRINUSE;
    phase_ = Phase::listening;
    emit(FrameKind::listen, 0, local.port);
    return 0;
  }

  long accept(int flags) override {
    if (phase_ != Phase::listening) return -EINVAL;
    if (backlog_.empty()) return -EAGAIN;
    auto socket = std::move(backlog_.front());
    backlog_.erase(backlog_.begin());
    return add_descriptor(std::move(socket), flags | O_RDWR);
  }

  long connect(Endpoint endpoint) override {
    if (phase_ == Phase::fresh) {
      start_connecting(endpoint);
      if (open_flags & O_NONBLOCK) return -EINPROGRESS;
    }
    if (phase_ == Phase::connecting) {
      if (open_flags & O_NONBLOCK) return -EALREADY;
      const long result = wait_until_ready(*this, send_timeout);
      return result == -EAGAIN ? -EINPROGRESS : result;
    }
    if (phase_ != Phase::failed) return std::exchange(owes_connect_result_, false) ? 0 : -EISCONN;
    // As on Linux, the socket can now try again.
    close_in_simulator();
    phase_ = Phase::fresh;
    input_ended_ = output_ended_ = false;
    return error_ != 0 ? -take_error() : -ECONNABORTED;
  }

  long read(std::span<char> to, int flags) override {
    return phase_ == Phase::fresh || phase_ == Phase::listening ? -ENOTCONN
                                                                : Stream::read(to, flags);
  }

  long write(std::string_view bytes, int flags) override {
    if (phase_ == Phase::connecting) return -EAGAIN;
    if (error_ != 0) return -take_error();
    if (phase_ != Phase::open || output_ended_) return -EPIPE;
    if (peer_) return Stream::write(bytes, flags);
    if (bytes.empty()) return 0;
    if (id_ != 0 && !is_closed_by_peer_) {
      emit(FrameKind::send, id_, 0, bytes);
    } else {
      output_ended_ = true;  // the first write to a closed peer succeeds, and draws a reset
      notify();
    }
    return std::ssize(bytes);
  }

  long shutdown(int how) override {
    if (phase_ == Phase::fresh || phase_ == Phase::failed) return -ENOTCONN;
    if (peer_ || (phase_ == Phase::open && how == SHUT_RD)) return Stream::shutdown(how);
    // The simulated network has no half-closed connections.
    close_in_simulator();
    backlog_.clear();
    if (phase_ != Phase::open) phase_ = Phase::failed;
    return Stream::shutdown(SHUT_RDWR);
  }

  /// Queues a connection on this listener. Null if the backlog is full.
  TcpSocket* admit(Endpoint from, int id) {
    if (backlog_.size() == max_backlog) return nullptr;
    auto* socket = backlog_.emplace_back(std::make_unique<TcpSocket>()).get();
    socket->phase_ = Phase::open;
    socket->id_ = id;
    socket->local = {source_address_for(from), local.port};
    socket->remote = from;
    notify();
    return socket;
  }

  void receive(const FrameHeader& header, std::string_view bytes) {
    if (header.kind == FrameKind::connected) phase_ = Phase::open;
    if (header.kind == FrameKind::data) deliver(bytes);
    if (header.kind == FrameKind::end) end_with_error(static_cast<int>(header.value));
    notify();
  }

  int id() const { return id_; }

  static std::uint16_t ephemeral_port() {
    for (;;) {
      const auto port = static_cast<std::uint16_t>(first_ephemeral_port +
                                                   ephemeral_ports_taken++ % ephemeral_port_count);
      if (!listener_on(port)) return port;
    }
  }

 private:
  enum class Phase { fresh, listening, connecting, open, failed };

  static bool is_own(Endpoint endpoint) {
    return is_loopback(endpoint.address) || endpoint.address == own_address();
  }

  void start_connecting(Endpoint endpoint) {
    remote = {endpoint.address != 0 ? endpoint.address : loopback_address, endpoint.port};
    local = {source_address_for(remote), local.port != 0 ? local.port : ephemeral_port()};
    phase_ = Phase::connecting;
    owes_connect_result_ = true;
    is_closed_by_peer_ = false;
    auto* listener = is_own(remote) ? listener_on(remote.port) : nullptr;
    if (!listener) {
      id_ = ++last_connection_id;
      emit(FrameKind::connect, id_, long{remote.address} << 16 | remote.port);
    } else if (auto* accepted = listener->admit(local, 0)) {
      join(*accepted);
      phase_ = Phase::open;
      notify();
    } else {
      end_with_error(ECONNREFUSED);
    }
  }

  void end_with_error(int error) {
    if (phase_ == Phase::connecting) phase_ = Phase::failed;
    error_ = phase_ == Phase::failed && error == 0 ? ECONNREFUSED : error;
    if (error_ != 0) output_ended_ = true;
    is_closed_by_peer_ = true;
    end_input();
  }

  void close_in_simulator() {
    if (phase_ == Phase::listening) emit(FrameKind::unlisten, 0, local.port);
    if (id_ != 0) emit(FrameKind::close, std::exchange(id_, 0));
  }

  Phase phase_ = Phase::fresh;
  int id_ = 0;  // zero unless the simulator knows the connection
  bool owes_connect_result_ = false;
  bool is_closed_by_peer_ = false;
  std::vector<std::unique_ptr<TcpSocket>> backlog_;
};

}  // namespace

std::unique_ptr<Socket> make_tcp_socket() { return std::make_unique<TcpSocket>(); }

void receive_tcp_frame(const FrameHeader& header, std::string_view bytes) {
  if (header.kind == FrameKind::incoming) {
    auto* listener = TcpSocket::listener_on(header.value);
    if (!listener || !listener->admit({client_address, TcpSocket::ephemeral_port()}, header.id))
      emit(FrameKind::close, header.id);
    return;
  }
  // The program may have closed the connection meanwhile.
  const auto found = std::ranges::find(tcp_sockets, header.id, &TcpSocket::id);
  if (found != tcp_sockets.end()) (*found)->receive(header, bytes);
}

}  // namespace logquake::loader
