#include "scenarios/user_programs/views/forbidden_exit.h"

#include <csignal>
#include <cstdint>
#include <map>

#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

constexpr std::int64_t by_signal = 128;

/// Empty if the exit is allowed.
Phrase objection_to(const ProgramExited& exit, const ProgramPlan& program) {
  const auto signal = exit.code - by_signal;
  if (exit.was_stopped && (exit.code == 0 || signal == SIGTERM || signal == SIGKILL)) return {};
  if (program.exits)
    return program.exits->contains(exit.code) ? "" : Phrase("`exits` does not list it");
  const std::map<std::int64_t, std::string> crashes{{SIGSEGV, "SIGSEGV"},
                                                    {SIGABRT, "SIGABRT"},
                                                    {SIGBUS, "SIGBUS"},
                                                    {SIGILL, "SIGILL"},
                                                    {SIGFPE, "SIGFPE"}};
  if (crashes.contains(signal)) return crashes.at(signal);
  // To exit on an error and rely on the restart is a valid design.
  return exit.code == 0 || program.restarts_after(exit.code, exit.was_stopped)
             ? ""
             : Phrase("it is not restarted");
}

}  // namespace

Phrase forbidden_exit_text(std::string_view machine, const ProgramExited& exit,
                           const ProgramPlan& program) {
  const auto why = objection_to(exit, program);
  if (why.empty()) return {};
  return Phrase("{} exited with code {} ({}){}{}", machine, exit.code, why,
                exit.last_line.empty() ? "" : Phrase("; it printed: "), exit.last_line);
}

}  // namespace logquake::scenario
