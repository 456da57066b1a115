// steps: carries the lines of StepProtocol over standard input and output.
#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <filesystem>
#include <iostream>

#include "commands/cli/commands.h"
#include "commands/cli/steps_scenario.h"
#include "harness/scenario/step.h"
#include "harness/shrink/counterexample.h"
#include "harness/shrink/shrink.h"
#include "harness/steps/step_protocol.h"

namespace logquake::scenario {
namespace {

Result<StepProtocol::Saved> save_steps(const SteppedRun& run, const std::string& path,
                                       bool shrinks) {
  if (!path.ends_with(".toml"))
    return Error{ErrorCode::invalid_argument, "path: expected a name that ends with .toml"};
  const auto saved = save_counterexample(run.document(), run.catalog(),
                                         {.path = std::filesystem::absolute(path),
                                          .seed = run.options().seed,
                                          .shrink_runs = shrinks ? ShrinkRequest{}.most_runs : 0});
  if (!saved) return saved.error();
  return StepProtocol::Saved{saved->scenario.asked_for, saved->report.name,
                             printable_steps(saved->scenario.document), saved->text};
}

/// A client that is killed during a long step must leave no process. PR_SET_PDEATHSIG would also fire
/// when only the thread that started this program ends, as those of a JVM's pool do.
void exit_when_nobody_reads() {
  struct stat output {};
  if (::fstat(STDOUT_FILENO, &output) != 0 || !S_ISFIFO(output.st_mode)) return;
  struct sigaction action {};
  action.sa_flags = SA_RESTART | SA_ONSTACK;
  action.sa_handler = [](int) {
    const int interrupted_errno = errno;
    pollfd pipe{.fd = STDOUT_FILENO, .events = 0, .revents = 0};
    if (::poll(&pipe, 1, 0) > 0) ::_exit(0);
    errno = interrupted_errno;
  };
  ::sigaction(SIGIO, &action, nullptr);
  ::fcntl(STDOUT_FILENO, F_SETOWN, ::getpid());
  ::fcntl(STDOUT_FILENO, F_SETFL, ::fcntl(STDOUT_FILENO, F_GETFL) | O_ASYNC);
}

}  // namespace

int steps_command(const Settings& /*settings*/, const Catalog& catalog) {
  StepsScenarios scenarios(catalog);
  StepProtocol protocol(
      {.load = [&scenarios](const auto& request) { return scenarios.load(request); },
       .save = save_steps});
  exit_when_nobody_reads();
  print(StepProtocol::greeting() + "\n");
  for (std::string line; is_output_whole() && std::getline(std::cin, line);) {
    if (line.find_first_not_of(" \t\r") != std::string::npos) print(protocol.reply_to(line) + "\n");
  }
  return 0;
}

}  // namespace logquake::scenario
