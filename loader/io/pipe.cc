#include "loader/io/pipe.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "loader/base/calls.h"
#include "loader/io/descriptors.h"
#include "loader/threads/scheduler.h"

namespace logquake::loader {
namespace {

class PipeEnd;

/// Its ends own it together.
struct Pipe {
  InodeReference fifo{};
  ino_t identity = 0;
  std::string bytes{};
  std::vector<PipeEnd*> ends{};
  long readers_ever = 0;
  long writers_ever = 0;
};

std::vector<Pipe*> open_fifos;
ino_t last_pipe_identity = 1 << 20;

class PipeEnd final : public Description {
 public:
  PipeEnd(Pipe& pipe, int flags) : pipe_(pipe) {
    open_flags = flags;
    pipe_.ends.push_back(this);
    if (reads()) ++pipe_.readers_ever;
    if (writes()) ++pipe_.writers_ever;
    peers_before_ = peers_ever();
    if (pipe_.fifo.get()) notify_ends();
  }
  ~PipeEnd() override {
    std::erase(pipe_.ends, this);
    notify_ends();
    if (!pipe_.ends.empty()) return;
    std::erase(open_fifos, &pipe_);
    delete &pipe_;
  }

  bool reads() const { return (open_flags & O_ACCMODE) != O_WRONLY; }
  bool writes() const { return (open_flags & O_ACCMODE) != O_RDONLY; }
  bool has_reader() const { return std::ranges::any_of(pipe_.ends, &PipeEnd::reads); }
  bool has_writer() const { return std::ranges::any_of(pipe_.ends, &PipeEnd::writes); }

  /// Also if the other end was closed again before this one looked.
  bool has_met_peer() const {
    return (reads() ? has_writer() : has_reader()) || peers_ever() > peers_before_;
  }

  struct stat status() const override {
    auto result = status_with_mode(S_IFIFO | 0600);
    result.st_ino = pipe_.identity;
    return result;
  }
  long readable_bytes() const override { return std::ssize(pipe_.bytes); }

  unsigned readiness() const override {
    unsigned ready = 0;
    if (reads() && readable_bytes() > 0) ready |= POLLIN;
    if (reads() && pipe_.writers_ever > 0 && !has_writer()) ready |= POLLHUP;
    if (writes() && room() > 0) ready |= POLLOUT;
    return writes() && !has_reader() ? POLLOUT | POLLERR : ready;
  }

  long read(std::span<char> to, int /*flags*/) override {
    if (pipe_.bytes.empty()) return has_writer() && !to.empty() ? -EAGAIN : 0;
    const bool was_full = room() <= 0;
    const auto count = pipe_.bytes.copy(to.data(), to.size());
    pipe_.bytes.erase(0, count);
    if (was_full) notify_ends();
    return count;
  }

  long write(std::string_view bytes, int flags) override {
    if (!has_reader()) return -EPIPE;
    if (room() <= 0) return -EAGAIN;
    // A blocking write is taken whole, and so is one of at most PIPE_BUF bytes.
    if (flags & MSG_DONTWAIT) bytes = bytes.substr(0, std::max(room(), page_bytes));
    pipe_.bytes.append(bytes);
    notify_ends();
    return std::ssize(bytes);
  }

 private:
  long room() const { return pipe_bytes - readable_bytes(); }

  long peers_ever() const { return reads() ? pipe_.writers_ever : pipe_.readers_ever; }

  void notify_ends() {
    for (auto* end : pipe_.ends) end->notify();
  }

  Pipe& pipe_;
  long peers_before_ = 0;
};

long sys_pipe2(int* fds, int flags) {
  auto& pipe = *new Pipe{.identity = ++last_pipe_identity};
  auto writer = std::make_unique<PipeEnd>(pipe, O_WRONLY);
  fds[0] = static_cast<int>(add_descriptor(std::make_unique<PipeEnd>(pipe, O_RDONLY), flags));
  fds[1] = static_cast<int>(add_descriptor(std::move(writer), flags | O_WRONLY));
  if (fds[1] >= 0) return 0;
  close_descriptor(fds[0]);
  return -EMFILE;
}

}  // namespace

long open_fifo(Inode& fifo, int flags) {
  call_cost = Cost::normal;
  // While the call waits, its end counts as open.
  auto& waiting = current->call.opening;
  const auto found =
      std::ranges::find(open_fifos, &fifo, [](Pipe* each) { return each->fifo.get(); });
  auto& pipe = found != open_fifos.end()
                   ? **found
                   : *open_fifos.emplace_back(new Pipe{InodeReference(&fifo), fifo.identity});
  if (!waiting.get())
    waiting = DescriptionReference(new PipeEnd(pipe, flags & (O_ACCMODE | O_NONBLOCK)));
  auto& end = static_cast<PipeEnd&>(*waiting.get());
  if (end.has_met_peer() || (end.reads() && (flags & O_NONBLOCK)))
    return share_description(end, flags);
  return flags & O_NONBLOCK ? -ENXIO : block_on_io(never);
}

void install_pipe_calls() {
  handle(SYS_pipe, [](int* fds) { return sys_pipe2(fds, 0); });
  handle(SYS_pipe2, sys_pipe2);
}

}  // namespace logquake::loader
