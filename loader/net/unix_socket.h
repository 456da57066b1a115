// Unix domain sockets among the machine's own processes. The host's are out of reach.
#pragma once

#include <sys/socket.h>

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "loader/files/volume.h"
#include "loader/net/socket.h"

namespace logquake::loader {

class UnixSocket final : public Socket {
 public:
  using Rights = std::vector<DescriptionReference>;

  explicit UnixSocket(int socket_type);
  ~UnixSocket() override;

  void join(UnixSocket& peer);

  /// A name is a path or, if it starts with a null byte, an abstract one.
  long bind_name(std::string_view name);
  long connect_name(std::string_view name);

  long listen() override;
  long accept(int flags) override;
  long shutdown(int how) override;
  bool is_connected() const override { return peer_ != nullptr || input_ended_; }
  bool is_listening() const override { return is_listening_; }

  long read(std::span<char> to, int flags) override;
  long write(std::string_view bytes, int flags) override;
  unsigned readiness() const override;
  long readable_bytes() const override;

  std::string own_name;
  std::string peer_name;
  int peer_process = 0;
  Rights rights_to_send;   // with the next write
  Rights rights_received;  // with the last read

 private:
  struct Message {
    std::string bytes;
    Rights rights;
  };

  long room() const;

  int process_;
  InodeReference file_;  // that it is bound to
  UnixSocket* peer_ = nullptr;
  std::vector<Message> input_;
  long queued_bytes_ = 0;
  long awaited_ = 0;  // by a reader with MSG_WAITALL
  bool input_ended_ = false;
  bool output_ended_ = false;
  bool is_listening_ = false;
  std::vector<DescriptionReference> backlog_;
};

}  // namespace logquake::loader
