#include "commands/serve/stop_signals.h"

#include <fcntl.h>
#include <unistd.h>

#include <atomic>
#include <string_view>
#include <utility>

namespace logquake::scenario {
namespace {

volatile std::sig_atomic_t is_stop_pending = 0;
std::atomic<const StopSignals::Farewell*> current_farewell = nullptr;

void write_from_handler(int file, std::string_view text) {
  while (!text.empty()) {
    const auto put = ::write(file, text.data(), text.size());
    if (put <= 0) return;
    text.remove_prefix(static_cast<std::size_t>(put));
  }
}

void on_stop_signal(int signal) {
  if (signal != SIGALRM) {
    if (is_stop_pending == 0) ::alarm(StopSignals::grace_seconds);
    is_stop_pending = 1;
    return;
  }
  const auto& farewell = *current_farewell.load();
  write_from_handler(::open(farewell.verdict_path.c_str(), O_WRONLY | O_CREAT | O_EXCL, 0644),
                     farewell.verdict);
  for (const auto& path : farewell.obsolete_files) ::unlink(path.c_str());
  write_from_handler(STDERR_FILENO, farewell.message);
  ::_exit(farewell.exit_code);
}

}  // namespace

StopSignals::StopSignals(Farewell farewell) : farewell_(std::move(farewell)) {
  is_stop_pending = 0;
  current_farewell = &farewell_;
  struct sigaction action {};
  action.sa_handler = on_stop_signal;
  action.sa_flags = SA_RESTART;
  for (std::size_t at = 0; at < handled.size(); ++at) {
    ::sigaction(handled[at], nullptr, &before_[at]);
    const bool is_under_nohup = handled[at] == SIGHUP && before_[at].sa_handler == SIG_IGN;
    if (!is_under_nohup) ::sigaction(handled[at], &action, nullptr);
  }
}

StopSignals::~StopSignals() {
  is_stop_pending = 1;  // so that no signal sets the alarm again
  ::alarm(0);
  for (std::size_t at = 0; at < handled.size(); ++at)
    ::sigaction(handled[at], &before_[at], nullptr);
  current_farewell = nullptr;
}

bool StopSignals::take() {
  if (is_stop_pending == 0) return false;
  ::alarm(0);
  is_stop_pending = 0;
  return true;
}

}  // namespace logquake::scenario
