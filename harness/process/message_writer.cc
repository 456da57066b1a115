#include "harness/process/message_writer.h"

#include <execinfo.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstring>

#include "harness/process/crash_message.h"
#include "harness/process/watched_simulation.h"

namespace logquake::scenario {

void MessageWriter::write_to(char* page) {
  page_ = page;
  scratch_file_ = ::memfd_create("crash-message", MFD_CLOEXEC);
}

MessageWriter& MessageWriter::say(const char* text) {
  if (page_ == nullptr) {
    static_cast<void>(::write(STDERR_FILENO, text, std::strlen(text)));
    return *this;
  }
  while (*text != '\0' && at_ + 1 < CrashMessage::bytes) page_[at_++] = *text++;
  page_[at_] = '\0';
  return *this;
}

MessageWriter& MessageWriter::say(std::int64_t number) {
  std::array<char, 24> digits{};
  auto* first = digits.data() + digits.size() - 1;
  do {
    *--first = static_cast<char>('0' + number % 10);
    number /= 10;
  } while (number > 0);
  return say(first);
}

MessageWriter& MessageWriter::say(Duration duration) {
  const auto milliseconds = duration / 1ms;
  if (milliseconds % 1000 == 0) return say(milliseconds / 1000).say("s");
  return say(milliseconds).say("ms");
}

MessageWriter& MessageWriter::say(const sim::Simulation::NamedTask& task) {
  return say("the task ").say(task.node).say("/").say(task.task);
}

void MessageWriter::say_where(const void* interrupted_at) {
  std::array<void*, 32> frames{};
  auto left = ::backtrace(frames.data(), static_cast<int>(frames.size()));
  auto* innermost = frames.data();
  const auto interrupted = std::find(frames.begin(), frames.begin() + left, interrupted_at);
  if (interrupted != frames.begin() + left) {
    left -= static_cast<int>(interrupted - frames.begin());
    innermost = &*interrupted;
  }
  say("\n");
  if (page_ == nullptr) {
    ::backtrace_symbols_fd(innermost, left, STDERR_FILENO);
    return;
  }
  if (scratch_file_ < 0) return;
  ::backtrace_symbols_fd(innermost, left, scratch_file_);
  const auto room = CrashMessage::bytes - at_ - 1;
  const auto got = ::pread(scratch_file_, page_ + at_, room, 0);
  if (got > 0) at_ += static_cast<std::size_t>(got);
  page_[at_] = '\0';
}

std::optional<sim::Simulation::NamedTask> running_task() {
  const auto* simulation = WatchedSimulation::current();
  if (simulation == nullptr) return std::nullopt;
  return simulation->running_task();
}

void provide_stack_for_handlers() {
  constexpr std::size_t alternate_bytes = 64 * 1024;
  static std::array<char, alternate_bytes> alternate;
  stack_t stack{};
  stack.ss_sp = alternate.data();
  stack.ss_size = alternate.size();
  ::sigaltstack(&stack, nullptr);
}

}  // namespace logquake::scenario
