#include "loader/net/udp.h"

#include <sys/socket.h>

#include <cerrno>
#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

#include "loader/base/channel.h"
#include "loader/base/text.h"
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
  const bool asks_for_ipv4 = query.substr(at + 1, 2) == "\0\1"sv;
  const auto address = machine.address_of(name);
  const bool has_answer = asks_for_ipv4 && address != 0;
  if (asks_for_ipv4 && !has_answer)
    refuse("lookup of the unknown host " + name + " (map it to a machine in `hosts`)", 0);

  std::string answer(query.substr(0, 2));
  answer += address != 0 ? "\x85\x80" : "\x85\x83";  // authoritative: no error, or no such name
  answer += has_answer ? "\0\1\0\1\0\0\0\0"sv : "\0\1\0\0\0\0\0\0"sv;  // the four section counts
  answer += query.substr(header_bytes, question_end - header_bytes);
  if (has_answer) {
    answer += "\xc0\x0c\0\1\0\1\0\0\0\x3c\0\4"sv;  // the question's name, A, IN, 60 s, 4 bytes
    answer += bytes_of(__builtin_bswap32(address));
  }
  return answer;
}

class UdpSocket final : public DatagramSocket {
 public:
  UdpSocket() : DatagramSocket(AF_INET) { local.port = 61000; }

  long bind(Endpoint endpoint) override {
    local = {endpoint.address, endpoint.port != 0 ? endpoint.port : local.port};
    return 0;
  }

  long connect(Endpoint endpoint) override {
    remote = endpoint;
    local.address = source_address_for(remote);
    return 0;
  }

  long write(std::string_view bytes, int /*flags*/) override {
    constexpr int dns_port = 53;
    if (remote.port == 0) return -EDESTADDRREQ;
    if (remote.port == dns_port) {
      reply(answer_dns_query(bytes));
    } else {
      refuse("UDP to port " + std::to_string(remote.port) + " (datagrams are dropped)", 0);
    }
    return std::ssize(bytes);
  }
};

}  // namespace

std::unique_ptr<Socket> make_udp_socket() { return std::make_unique<UdpSocket>(); }

}  // namespace logquake::loader
