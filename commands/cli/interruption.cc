#include "commands/cli/interruption.h"

namespace logquake::scenario {
namespace {

// The one thing that a signal may touch.
volatile std::sig_atomic_t interrupted = 0;

void interrupt(int signal) {
  // A closing terminal may send SIGHUP twice.
  if (interrupted != 0 && signal != SIGHUP) {
    ::signal(signal, SIG_DFL);
    ::raise(signal);
  }
  interrupted = signal;
}

}  // namespace

Interruption::Interruption() {
  interrupted = 0;
  struct sigaction action {};
  action.sa_handler = interrupt;
  ::sigaction(SIGINT, &action, &before_int_);
  ::sigaction(SIGTERM, &action, &before_term_);
  ::sigaction(SIGHUP, nullptr, &before_hup_);
  const bool is_under_nohup = before_hup_.sa_handler == SIG_IGN;
  if (!is_under_nohup) ::sigaction(SIGHUP, &action, nullptr);
}

Interruption::~Interruption() {
  ::sigaction(SIGINT, &before_int_, nullptr);
  ::sigaction(SIGTERM, &before_term_, nullptr);
  ::sigaction(SIGHUP, &before_hup_, nullptr);
}

bool Interruption::has_come() { return interrupted != 0; }

int Interruption::signal() { return interrupted; }

}  // namespace logquake::scenario
