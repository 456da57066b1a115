#include "loader/net/udp.h"

#include <sys/socket.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "loader/base/channel.h"
#include "loader/base/text.h"
#include "loader/net/addresses.h"
#include "loader/net/datagram_socket.h"

namespace logquake::loader {
namespace {

// Source: RFC 1035, section 4.1. Empty for a malformed query.
std::string answer_dns_query(std::string_view query) {
  using namespace std::string_view_literals;
  constexpr std::size_t header_bytes = 12;
  std::string name;
  std::size_t at = header_bytes;
  while (at < query.size() && query[at] != 0) {
    const auto label = query.substr(at + 1, static_cast<unsigned char>(query[at]));
    name.append(name.empty() ? "" : ".").append(label);
    at += 1 + label.size();
  }
  const auto question_end = at + 5;  // the root label, the type and the class
  if (question_end > query.size()) return {};
  const bool has_answer = query.substr(at + 1, 2) == "\0\1"sv;  // it asks for IPv4
  const auto address = resolve_host(name);

  std::string answer(query.substr(0, 2));
  answer += "\x85\x80";  // authoritative, and no error
  answer += has_answer ? "\0\1\0\1\0\0\0\0"sv : "\0\1\0\0\0\0\0\0"sv;  // the four section counts
  answer += query.substr(header_bytes, question_end - header_bytes);
  if (has_answer) {
    answer += "\xc0\x0c\0\1\0\1\0\0\0\x3c\0\4"sv;  // the question's name, A, IN, 60 s, 4 bytes
    answer += bytes_of(__builtin_bswap32(address));
  }
  return answer;
}

class UdpSocket;
std::vector<UdpSocket*> udp_sockets;
int udp_ports_taken = 0;

class UdpSocket final : public DatagramSocket {
 public:
  explicit UdpSocket(int socket_family) : DatagramSocket(socket_family) {
    local.port = static_cast<std::uint16_t>(61000 + udp_ports_taken++ % 4000);
    udp_sockets.push_back(this);
  }
  ~UdpSocket() override { std::erase(udp_sockets, this); }

  long bind(Endpoint endpoint) override {
    local = {endpoint.address, endpoint.port != 0 ? endpoint.port : local.port};
    return 0;
  }

  long connect(Endpoint endpoint) override {
    remote = target_ = endpoint;
    local.address = source_address_for(remote);
    return 0;
  }

  long write(std::string_view bytes, int /*flags*/) override {
    constexpr int dns_port = 53;
    if (target_.port == 0) return -EDESTADDRREQ;
    const auto receiver = std::ranges::find(udp_sockets, target_.port,
                                            [](const UdpSocket* each) { return each->local.port; });
    if (target_.port == dns_port) {
      receive(answer_dns_query(bytes), target_);
    } else if (is_own(target_) && receiver != udp_sockets.end()) {
      (*receiver)->receive(std::string(bytes), local);
    } else {
      give_notice("UDP to port " + std::to_string(target_.port) + " (datagrams are dropped)");
    }
    return std::ssize(bytes);
  }

 private:
  Endpoint target_;
};

}  // namespace

std::unique_ptr<Socket> make_udp_socket(int family) { return std::make_unique<UdpSocket>(family); }

}  // namespace logquake::loader
