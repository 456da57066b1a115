// Ends TLS for one connection, so that the simulation and its journals have only the plain text.
#pragma once

#include <cstdint>
#include <ctime>
#include <memory>
#include <set>
#include <string>
#include <string_view>

#include "harness/tls/tls_authority.h"

namespace logquake::scenario {

/// A client that does not begin with TLS, or with PostgreSQL's request for it, passes unchanged.
/// With a seeded authority, the output depends only on this connection's input.
class TlsEdge {
 public:
  struct Server {
    TlsPort port{};
    std::set<std::string> hosts{};  // for its certificate, besides the one that the client names
    std::time_t now = 0;            // at which a client's certificate must be valid
  };
  struct Passed {
    std::string to_server{};
    std::string to_client{};
    std::string failure{};  // why TLS has failed; nothing passes afterwards
  };

  TlsEdge(std::shared_ptr<TlsAuthority> authority, Server server);
  TlsEdge(const TlsEdge&) = delete;
  TlsEdge& operator=(const TlsEdge&) = delete;
  ~TlsEdge();

  Passed from_client(std::string_view bytes);
  /// These two return the bytes for the client.
  std::string from_server(std::string_view bytes);
  std::string close();

  bool is_plain() const { return state_ == State::plain; }

 private:
  enum class State : std::uint8_t { undecided, plain, handshake, open, closed };

  void begin_handshake();
  void take_records(Passed& passed);
  void fail(Passed& passed);

  std::shared_ptr<TlsAuthority> authority_;
  Server server_;
  State state_ = State::undecided;
  ssl_st* connection_ = nullptr;  // Invariant: it is null exactly while undecided or plain.
  std::uint64_t seed_ = 0;
};

}  // namespace logquake::scenario
