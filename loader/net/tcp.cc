#include "loader/net/tcp.h"

#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "loader/base/channel.h"
#include "loader/base/text.h"
#include "loader/io/transfer.h"
#include "loader/net/addresses.h"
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
  explicit TcpSocket(int socket_family) : Stream(socket_family) { tcp_sockets.push_back(this); }
  ~TcpSocket() override {
    close_in_simulator(closes_with_reset() ? ECONNRESET : 0);
    std::erase(tcp_sockets, this);
  }

  static std::vector<TcpSocket*> listeners_on(long port) {
    std::vector<TcpSocket*> listeners;
    for (auto* socket : tcp_sockets) {
      if (socket->is_listening() && socket->local.port == port) listeners.push_back(socket);
    }
    return listeners;
  }

  /// One of the sockets that share the port, by chance. Null if none listens.
  static TcpSocket* listener_for_connection(long port) {
    const auto listeners = listeners_on(port);
    if (listeners.empty()) return nullptr;
    return listeners[listeners.size() > 1 ? machine.entropy.next() % listeners.size() : 0];
  }

  bool is_listening() const override { return phase_ == Phase::listening; }
  bool is_connected() const override { return phase_ == Phase::open; }

  unsigned readiness() const override {
    if (phase_ == Phase::listening) return backlog_.empty() ? 0 : POLLIN;
    if (phase_ == Phase::fresh) return POLLOUT | POLLHUP;
    return phase_ == Phase::connecting ? 0 : Stream::readiness();
  }

  long bind(Endpoint endpoint) override {
    if (local.port != 0) return -EINVAL;
    if (!is_own(endpoint)) return -EADDRNOTAVAIL;
    if (is_taken(endpoint)) return -EADDRINUSE;
    local = {endpoint.address, endpoint.port != 0 ? endpoint.port : ephemeral_port()};
    return 0;
  }

  long listen() override {
    if (phase_ != Phase::fresh) return phase_ == Phase::listening ? 0 : -EINVAL;
    if (local.port == 0) local.port = ephemeral_port();
    if (is_taken(local)) return -EADDRINUSE;
    if (listeners_on(local.port).empty()) emit(FrameKind::listen, 0, local.port);
    phase_ = Phase::listening;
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
    auto* socket = backlog_.emplace_back(std::make_unique<TcpSocket>(family)).get();
    socket->phase_ = Phase::open;
    socket->id_ = id;
    socket->local = {source_address_for(from), local.port};
    socket->remote = from;
    socket->options = options;
    socket->apply_options();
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

  void apply_options() override {
    const bool probes = option(SOL_SOCKET, SO_KEEPALIVE) != 0;
    const KeepaliveOptions wanted{probes ? option(IPPROTO_TCP, TCP_KEEPIDLE) * second : 0,
                                  probes ? option(IPPROTO_TCP, TCP_KEEPINTVL) * second : 0,
                                  probes ? option(IPPROTO_TCP, TCP_KEEPCNT) : 0,
                                  option(IPPROTO_TCP, TCP_USER_TIMEOUT) * millisecond};
    if (id_ == 0 || bytes_of(wanted) == bytes_of(keepalive_)) return;
    keepalive_ = wanted;
    emit(FrameKind::keepalive, id_, 0, bytes_of(wanted));
  }

  static std::uint16_t ephemeral_port() {
    for (;;) {
      const auto port = static_cast<std::uint16_t>(first_ephemeral_port +
                                                   ephemeral_ports_taken++ % ephemeral_port_count);
      if (listeners_on(port).empty()) return port;
    }
  }

 private:
  enum class Phase { fresh, listening, connecting, open, failed };

  // Servers bind 0.0.0.0 and ::, or 127.0.0.1 and ::1, with a socket for each.
  bool is_taken(Endpoint endpoint) const {
    const auto takes_ipv4 = [](const TcpSocket& socket, Endpoint at) {
      return socket.family == AF_INET ||
             (at.address == 0 && socket.option(IPPROTO_IPV6, IPV6_V6ONLY) == 0);
    };
    return std::ranges::any_of(listeners_on(endpoint.port), [&](const TcpSocket* other) {
      if (option(SOL_SOCKET, SO_REUSEPORT) != 0 && other->option(SOL_SOCKET, SO_REUSEPORT) != 0)
        return false;
      if (endpoint.address != 0 && other->local.address != 0 &&
          endpoint.address != other->local.address)
        return false;
      return family == other->family ||
             (takes_ipv4(*this, endpoint) && takes_ipv4(*other, other->local));
    });
  }

  void start_connecting(Endpoint endpoint) {
    remote = {endpoint.address != 0 ? endpoint.address : loopback_address, endpoint.port};
    local = {source_address_for(remote), local.port != 0 ? local.port : ephemeral_port()};
    phase_ = Phase::connecting;
    owes_connect_result_ = true;
    is_closed_by_peer_ = false;
    auto* listener = is_own(remote) ? listener_for_connection(remote.port) : nullptr;
    if (const auto name = unknown_host_at(remote.address); !name.empty()) {
      // Each attempt is reported, because `logquake test` asks whether each input makes one.
      emit(FrameKind::unsupported, 0, 0,
           unknown_host_prefix + std::string(name) + " (" + unknown_host_port_prefix +
               std::to_string(remote.port) + "; map it to a machine in `hosts`)");
      end_with_error(EHOSTUNREACH);
    } else if (!listener) {
      id_ = ++last_connection_id;
      emit(FrameKind::connect, id_, long{remote.address} << 16 | remote.port);
      keepalive_ = {};
      apply_options();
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

  void close_in_simulator(int error = 0) {
    if (is_listening() && listeners_on(local.port).size() == 1)
      emit(FrameKind::unlisten, 0, local.port);
    if (id_ != 0) emit(FrameKind::close, std::exchange(id_, 0), error);
  }

  Phase phase_ = Phase::fresh;
  int id_ = 0;                    // zero unless the simulator knows the connection
  KeepaliveOptions keepalive_{};  // as the simulator knows them
  bool owes_connect_result_ = false;
  bool is_closed_by_peer_ = false;
  std::vector<std::unique_ptr<TcpSocket>> backlog_;
};

}  // namespace

std::unique_ptr<Socket> make_tcp_socket(int family) { return std::make_unique<TcpSocket>(family); }

void receive_tcp_frame(const FrameHeader& header, std::string_view bytes) {
  if (header.kind == FrameKind::incoming) {
    auto* listener = TcpSocket::listener_for_connection(header.value);
    if (!listener || !listener->admit({client_address, TcpSocket::ephemeral_port()}, header.id))
      emit(FrameKind::close, header.id);
    return;
  }
  // The program may have closed the connection meanwhile.
  const auto found = std::ranges::find(tcp_sockets, header.id, &TcpSocket::id);
  if (found != tcp_sockets.end()) (*found)->receive(header, bytes);
}

}  // namespace logquake::loader
