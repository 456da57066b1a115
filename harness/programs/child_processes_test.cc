// The promises of the sandbox, for programs that fork.
#include <gtest/gtest.h>
#include <netinet/in.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <fstream>
#include <string>
#include <vector>

#include "harness/programs/loader_child.h"
#include "harness/programs/program_testing.h"

namespace logquake::scenario {
namespace {

using ChildProcesses = HostedProgram;

bool has_real_children() { return ::waitpid(-1, nullptr, WNOHANG) >= 0; }

TEST_F(ChildProcesses, AreScheduledByTheSeed) {
  const auto first = output_of(guest("RacingChildren"));
  EXPECT_EQ(output_of(guest("RacingChildren")), first);
  ++launch.seed;

  EXPECT_NE(output_of(guest("RacingChildren")), first);
}

TEST_F(ChildProcesses, AForkBombMeetsTheLimit) {
  start(guest("ForkBomb"));
  advance();
  EXPECT_EQ(text_of(Kind::unsupported), "more than 256 processes");

  process.reset();

  EXPECT_FALSE(has_real_children());
}

TEST_F(ChildProcesses, EndWithTheMainProcess) {
  start(guest("Family"));
  advance();
  EXPECT_EQ(advance({{Kind::signal, SIGTERM, now}}).id, 128 + SIGTERM);

  process.reset();

  EXPECT_FALSE(has_real_children());
}

TEST_F(ChildProcesses, EndWithAKilledWorker) {
  ::prctl(PR_SET_CHILD_SUBREAPER, 1);
  if (::fork() == 0) {
    start(guest("Family"));
    advance();
    std::raise(SIGKILL);
  }
  int ended = 0;
  while (::wait(nullptr) > 0) ++ended;
  ::prctl(PR_SET_CHILD_SUBREAPER, 0);

  EXPECT_EQ(ended, 4);
}

TEST_F(ChildProcesses, HaveNoPrivilegesAndSignalNoRealProcess) {
  launch.environment["OUTSIDER"] = std::to_string(::getpid());

  output_of(guest("ChildPrivileges"));
}

TEST_F(ChildProcesses, ReachNoRealSocket) {
  const LoaderFd tcp(::socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0));
  sockaddr_in port{AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
  socklen_t size = sizeof port;
  ASSERT_EQ(::bind(tcp.get(), reinterpret_cast<sockaddr*>(&port), size), 0);
  ::getsockname(tcp.get(), reinterpret_cast<sockaddr*>(&port), &size);
  const LoaderFd local(::socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0));
  sockaddr_un path{AF_UNIX, {}};
  (folder.path() / "real").string().copy(path.sun_path, sizeof path.sun_path - 1);
  ASSERT_EQ(::bind(local.get(), reinterpret_cast<sockaddr*>(&path), sizeof path), 0);
  for (const auto* listener : {&tcp, &local}) ASSERT_EQ(::listen(listener->get(), 1), 0);
  launch.environment = {{"REAL_PORT", std::to_string(ntohs(port.sin_port))},
                        {"REAL_SOCKET", path.sun_path}};

  start(guest("ChildConnectsOutside"));
  advance();
  finish({{Kind::end, last_of(Kind::connect).id, now, ECONNREFUSED}});

  for (const auto* listener : {&tcp, &local})
    EXPECT_EQ(::accept(listener->get(), nullptr, nullptr), -1);
}

}  // namespace
}  // namespace logquake::scenario
