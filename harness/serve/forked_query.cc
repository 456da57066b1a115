#include "harness/serve/forked_query.h"

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <string_view>

namespace logquake::scenario {
namespace {

/// Ends with a zero byte, so that the parent can tell a complete text from a truncated one.
void send_to_parent(const std::string& text) {
  for (std::string_view rest(text.c_str(), text.size() + 1); !rest.empty();) {
    const auto written = ::write(0, rest.data(), rest.size());
    if (written <= 0) ::_exit(1);
    rest.remove_prefix(static_cast<std::size_t>(written));
  }
}

[[noreturn]] void answer_query(int pipe, const std::function<std::string()>& compute) {
  // The parent's handlers would write a verdict, and its sockets must close when it closes them.
  for (int number = 1; number < NSIG; ++number) std::signal(number, SIG_DFL);
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  ::dup2(pipe, 0);
  ::closefrom(1);
  try {
    send_to_parent("");
    send_to_parent(compute());
  } catch (...) {
    ::_exit(1);  // never unwind into the parent's code
  }
  ::_exit(0);
}

}  // namespace

ForkedQuery::ForkedQuery(const std::function<std::string()>& compute) {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) return;
  child_ = ::fork();
  if (child_ == 0) answer_query(ends[1], compute);
  ::close(ends[1]);
  pipe_ = ends[0];
  // The first byte says that the copy has released the sockets.
  char released = 0;
  while (::read(pipe_, &released, 1) < 0 && errno == EINTR) {
  }
  ::fcntl(pipe_, F_SETFL, O_NONBLOCK);
}

ForkedQuery::~ForkedQuery() {
  if (pipe_ >= 0) ::close(pipe_);
  if (child_ <= 0 || ::waitpid(child_, nullptr, WNOHANG) != 0) return;
  ::kill(child_, SIGKILL);
  ::waitpid(child_, nullptr, 0);
}

std::optional<std::string> ForkedQuery::poll() {
  std::array<char, 4096> buffer{};
  while (true) {
    const auto got = ::read(pipe_, buffer.data(), buffer.size());
    if (got < 0 && errno == EAGAIN) return std::nullopt;
    if (got <= 0) break;
    received_.append(buffer.data(), static_cast<std::size_t>(got));
  }
  return received_.ends_with('\0') ? received_.substr(0, received_.size() - 1) : std::string();
}

}  // namespace logquake::scenario
