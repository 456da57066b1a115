#include "commands/serve/listening_port.h"

#include <utility>

#include "sim/base/format.h"

namespace logquake::scenario {

namespace asio = boost::asio;
using boost::system::error_code;

Status ListeningPort::open(const asio::ip::address& address, std::uint16_t wish) {
  const auto add = [this](const asio::ip::address& where) {
    ears_.push_back({where, asio::ip::tcp::acceptor(io_), asio::steady_timer(io_)});
    auto trouble = bind(ears_.back());
    if (!trouble) trouble = listen(ears_.back());
    if (trouble) ears_.pop_back();
    return trouble;
  };
  port_ = wish;
  auto trouble = add(address);
  if (trouble == asio::error::address_in_use) {
    port_ = 0;
    trouble = add(address);
  }
  if (trouble) {
    return Error{ErrorCode::invalid_argument, format("cannot listen at {}, port {}: {}",
                                                     address.to_string(), wish, trouble.message())};
  }
  port_ = ears_.front().acceptor.local_endpoint().port();
  if (address == asio::ip::address_v4::loopback()) add(asio::ip::address_v6::loopback());
  return {};
}

error_code ListeningPort::bind(Ear& ear) {
  const asio::ip::tcp::endpoint endpoint(ear.address, port_);
  error_code trouble;
  ear.acceptor.close(trouble);
  if (ear.acceptor.open(endpoint.protocol(), trouble)) return trouble;
  // Only for the moment: while it is set, another program could bind a port that does not listen.
  ear.acceptor.set_option(asio::socket_base::reuse_address(true));
  ear.acceptor.bind(endpoint, trouble);
  ear.acceptor.set_option(asio::socket_base::reuse_address(false));
  if (trouble) ear.acceptor.close();
  return trouble;
}

error_code ListeningPort::listen(Ear& ear) {
  error_code trouble;
  ear.acceptor.set_option(asio::socket_base::reuse_address(true), trouble);
  if (!ear.acceptor.listen(asio::socket_base::max_listen_connections, trouble)) accept(ear);
  return trouble;
}

void ListeningPort::answer(bool answers) {
  if (answers == std::exchange(answers_, answers)) return;
  for (Ear& ear : ears_) {
    ear.rest.cancel();
    if (!answers || !ear.acceptor.is_open()) bind(ear);
    // Tried again the next time.
    if (answers && listen(ear) && &ear == &ears_.front()) {
      answers_ = false;
      return;
    }
  }
}

void ListeningPort::accept(Ear& ear) {
  ear.acceptor.async_accept([this, &ear](error_code trouble, Socket socket) {
    if (trouble == asio::error::operation_aborted || !answers_) return;
    if (!trouble) {
      take_(std::move(socket));
      return accept(ear);
    }
    // Mostly for want of descriptors, which come back when others hang up.
    ear.rest.expires_after(std::chrono::milliseconds(100));
    ear.rest.async_wait([this, &ear](error_code cancelled) {
      if (!cancelled) accept(ear);
    });
  });
}

}  // namespace logquake::scenario
