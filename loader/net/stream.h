// The buffer of a TCP socket, and its link to a peer on the same machine.
#pragma once

#include <sys/socket.h>

#include <span>
#include <string>
#include <string_view>

#include "loader/net/socket.h"

namespace logquake::loader {

class Stream : public Socket {
 public:
  explicit Stream(int socket_family) : Socket(socket_family, SOCK_STREAM) {}
  ~Stream() override;

  void join(Stream& peer);

  long read(std::span<char> to, int flags) override;
  long write(std::string_view bytes, int flags) override;
  unsigned readiness() const override;
  long readable_bytes() const override { return std::ssize(input_) - consumed_; }
  long shutdown(int how) override;

 protected:
  void deliver(std::string_view bytes);
  void end_input();
  /// Whether closing it resets the connection: it has unread input, or SO_LINGER with no time.
  bool closes_with_reset() const;

  bool input_ended_ = false;
  bool output_ended_ = false;
  Stream* peer_ = nullptr;

 private:
  long room() const;

  std::string input_;
  long consumed_ = 0;  // of input_
  long awaited_ = 0;   // by a reader with MSG_WAITALL
};

}  // namespace logquake::loader
