// A real TCP port that hands over who connects.
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <cstdint>
#include <functional>
#include <list>

#include "sim/base/result.h"

namespace logquake::scenario {

class ListeningPort {
 public:
  using Socket = boost::asio::ip::tcp::socket;

  ListeningPort(boost::asio::io_context& io, std::function<void(Socket)> take)
      : io_(io), take_(std::move(take)) {}

  /// At `wish`, or at any port where that is taken or zero. For 127.0.0.1 also at ::1, which
  /// "localhost" means first. Errors: invalid_argument.
  Status open(const boost::asio::ip::address& address, std::uint16_t wish);
  std::uint16_t port() const { return port_; }
  /// While it does not answer, who connects is refused; the port stays ours.
  void answer(bool answers);

 private:
  struct Ear {
    boost::asio::ip::address address;
    boost::asio::ip::tcp::acceptor acceptor;
    boost::asio::steady_timer rest;
  };
  boost::system::error_code bind(Ear& ear);
  boost::system::error_code listen(Ear& ear);
  void accept(Ear& ear);

  boost::asio::io_context& io_;
  std::function<void(Socket)> take_;
  std::list<Ear> ears_;
  std::uint16_t port_ = 0;
  bool answers_ = true;
};

}  // namespace logquake::scenario
