// One end of a byte stream inside the program: a pipe, a socket pair, or the base of TCP.
#pragma once

#include <sys/socket.h>
#include <sys/stat.h>

#include <span>
#include <string>
#include <string_view>

#include "loader/net/socket.h"

namespace logquake::loader {

class Stream : public Socket {
 public:
  /// A pipe has the family AF_UNSPEC.
  explicit Stream(int socket_family) : Socket(socket_family, SOCK_STREAM) {}
  ~Stream() override;

  void join(Stream& peer);

  DescriptionKind kind() const override { return is_pipe() ? DescriptionKind::other : own_kind; }
  struct stat status() const override {
    return is_pipe() ? status_with_mode(S_IFIFO | 0600) : Socket::status();
  }
  long read(std::span<char> to, int flags) override;
  long write(std::string_view bytes, int flags) override;
  unsigned readiness() const override;
  long readable_bytes() const override { return std::ssize(input_) - consumed_; }
  long shutdown(int how) override;
  bool is_connected() const override { return true; }

 protected:
  void deliver(std::string_view bytes);
  void end_input();

  bool input_ended_ = false;
  bool output_ended_ = false;
  Stream* peer_ = nullptr;

 private:
  bool is_pipe() const { return family == AF_UNSPEC; }
  long room() const;

  std::string input_;
  long consumed_ = 0;  // of input_
  long awaited_ = 0;   // by a reader with MSG_WAITALL
};

}  // namespace logquake::loader
