#include "harness/process/crash_message.h"

#include <cxxabi.h>
#include <sys/mman.h>

#include <array>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <memory>
#include <optional>
#include <string_view>

#include "harness/process/message_writer.h"
#include "harness/process/watched_simulation.h"
#include "sim/base/check.h"
#include "sim/simulation.h"

namespace logquake::scenario {
namespace {

constexpr std::array<int, 5> fatal_signals{SIGSEGV, SIGBUS, SIGILL, SIGFPE, SIGABRT};
std::array<struct sigaction, fatal_signals.size()> actions_before{};

const char* phrase_of(int signal) {
  switch (signal) {
    case SIGSEGV:
      return "segmentation fault";
    case SIGBUS:
      return "bus error";
    case SIGILL:
      return "illegal instruction";
    case SIGFPE:
      return "arithmetic error";
    default:
      return "abort";
  }
}

void leave_message(int signal, siginfo_t* info, void*) {
  if (MessageWriter::has_blank_page()) {
    MessageWriter message;
    const auto* simulation = WatchedSimulation::current();
    std::optional<sim::Simulation::NamedTask> culprit;
    if (signal == SIGSEGV && simulation != nullptr) {
      culprit = simulation->task_overflowing_at(info->si_addr);
    }
    if (culprit) {
      message.say("overflow: the stack of ").say(*culprit).say(" ran over");
    } else if (const auto task = running_task()) {
      message.say(phrase_of(signal)).say(" in ").say(*task);
    } else {
      message.say(phrase_of(signal));
    }
  }
  // Let happen what would have happened: the faulting instruction runs again, under the old action.
  for (std::size_t at = 0; at < fatal_signals.size(); ++at) {
    if (fatal_signals[at] == signal) ::sigaction(signal, &actions_before[at], nullptr);
  }
  if (info->si_code <= 0) ::raise(signal);  // sent by somebody, not by an instruction
}

/// "path/logquake(_ZN3abcEv+0x12) [0x55d0]" as "abc() +0x12", or as it is without a name.
std::string readable(const std::string& frame) {
  const auto open = frame.find('(');
  const auto plus = frame.find('+', open);
  if (open == std::string::npos || plus == std::string::npos || plus == open + 1) return frame;
  const auto symbol = frame.substr(open + 1, plus - open - 1);
  int status = 0;
  const std::unique_ptr<char, decltype(&std::free)> name(
      abi::__cxa_demangle(symbol.c_str(), nullptr, nullptr, &status), &std::free);
  const auto offset = frame.substr(plus, frame.find(')', plus) - plus);
  return (status == 0 ? std::string(name.get()) : symbol) + " " + offset;
}

}  // namespace

CrashMessage::CrashMessage() {
  void* mapped = ::mmap(nullptr, bytes, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  LOGQUAKE_CHECK(mapped != MAP_FAILED, "no memory for a shared page");
  page_ = static_cast<char*>(mapped);
}

CrashMessage::~CrashMessage() { ::munmap(page_, bytes); }

std::string CrashMessage::read() const {
  const std::string_view all{page_, ::strnlen(page_, bytes)};
  auto end = all.find('\n');
  std::string words(all.substr(0, end));
  while (end != std::string_view::npos && end + 1 < all.size()) {
    const auto begin = end + 1;
    end = all.find('\n', begin);
    words += "\n    at " + readable(std::string(all.substr(begin, end - begin)));
  }
  return words;
}

void CrashMessage::clear() { page_[0] = '\0'; }

void CrashMessage::catch_signals() {
  MessageWriter::write_to(page_);
  provide_stack_for_handlers();
  struct sigaction action {};
  action.sa_sigaction = leave_message;
  action.sa_flags = static_cast<int>(SA_SIGINFO | SA_ONSTACK);
  for (std::size_t at = 0; at < fatal_signals.size(); ++at) {
    ::sigaction(fatal_signals[at], &action, &actions_before[at]);
  }
}

}  // namespace logquake::scenario
