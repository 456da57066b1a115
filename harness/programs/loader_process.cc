#include "harness/programs/loader_process.h"

#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>

#include "harness/programs/same_processor.h"
#include "sim/base/format.h"

namespace logquake::scenario {

using loader::FrameKind;

std::vector<ProgramFrame> LoaderProcess::turn(const std::vector<ProgramFrame>& input) {
  const auto now = input.empty() ? 0 : input.back().at;
  std::optional<SameProcessor> together;
  if (child_) {
    together.emplace(child_->group(), processor_);
    if (++turns_ % turns_per_reaping == 0 && killed_by_ == 0) killed_by_ = child_->reap();
    send(input);
  } else {
    auto first_input = input;
    auto started = start_(first_input);
    if (!started)
      return {{.kind = FrameKind::failure, .at = now, .bytes = started.error().message}};
    child_.emplace(std::move(*started));
    send(first_input);
  }
  std::vector<ProgramFrame> output;
  for (;;) {
    auto& frame = output.emplace_back();
    if (!receive(frame))
      return {{.kind = FrameKind::failure, .at = now, .bytes = cause_of_death()}};
    if (frame.kind == FrameKind::wait || frame.kind == FrameKind::exit ||
        frame.kind == FrameKind::failure)
      return output;
  }
}

void LoaderProcess::send(const std::vector<ProgramFrame>& frames) {
  outgoing_.clear();
  for (const auto& frame : frames) {
    const bool is_stop = frame.kind == FrameKind::signal && frame.id == SIGTERM;
    const loader::FrameHeader header{frame.kind, is_stop ? stop_signal_ : frame.id, frame.at,
                                     frame.value, std::ssize(frame.bytes)};
    outgoing_.append(reinterpret_cast<const char*>(&header), sizeof header).append(frame.bytes);
  }
  for (std::string_view rest = outgoing_; !rest.empty();) {
    const auto count = ::send(child_->channel(), rest.data(), rest.size(), MSG_NOSIGNAL);
    if (count < 0 && errno != EINTR) return;  // receive() finds out why
    if (count > 0) rest.remove_prefix(static_cast<std::size_t>(count));
  }
}

bool LoaderProcess::receive(ProgramFrame& frame) {
  constexpr std::int64_t max_frame_bytes = 1 << 28;
  loader::FrameHeader header{};
  if (!read(reinterpret_cast<char*>(&header), sizeof header)) return false;
  is_garbled_ = header.kind < FrameKind::connect || header.kind > loader::last_loader_frame ||
                header.size < 0 || header.size > max_frame_bytes;
  if (is_garbled_) return false;
  frame = {header.kind, header.id, header.at, header.value};
  frame.bytes.resize(static_cast<std::size_t>(header.size));
  return read(frame.bytes.data(), frame.bytes.size());
}

bool LoaderProcess::read(char* to, std::size_t size) {
  for (std::size_t done = 0; done < size;) {
    if (unread_.empty()) {
      const auto count = ::read(child_->channel(), incoming_.data(), incoming_.size());
      const bool is_late = count < 0 && (errno == EINTR || errno == EAGAIN);
      if (is_late && killed_by_ == 0) killed_by_ = child_->reap();
      if (is_late && killed_by_ == 0) continue;
      if (count <= 0) return false;
      unread_ = {incoming_.data(), static_cast<std::size_t>(count)};
    }
    const auto copied = unread_.copy(to + done, size - done);
    unread_.remove_prefix(copied);
    done += copied;
  }
  return true;
}

std::string LoaderProcess::cause_of_death() {
  if (is_garbled_) return "the program overwrote the loader's memory";
  if (killed_by_ == 0) {
    const int status = child_->wait();
    killed_by_ = WIFSIGNALED(status) ? WTERMSIG(status) : child_->reap();
  }
  if (killed_by_ == 0) return "the program's process ended unexpectedly";
  return format("the program's process was ended by signal {} from outside the simulation{}",
                killed_by_, killed_by_ == SIGKILL ? "; this computer may be out of memory" : "");
}

}  // namespace logquake::scenario
