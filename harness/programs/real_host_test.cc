#include "harness/programs/real_host.h"

#include <gtest/gtest.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <string>

#include "harness/programs/program_testing.h"

namespace logquake::scenario {
namespace {

class SystemCalls : public HostedProgram, public ::testing::WithParamInterface<std::string> {};

TEST_P(SystemCalls, BehaveAsOnLinuxAndRepeatTheirFrames) {
  for (launch.seed = 1; launch.seed <= 3; ++launch.seed) {
    std::array<Frames, 2> runs;
    for (auto& run : runs) {
      process.reset();
      host = real_program_hosts()();
      output_of(guest(GetParam()));
      run = frames;
    }

    EXPECT_TRUE(runs[0] == runs[1]);
    for (const auto& frame : frames)
      EXPECT_FALSE(frame.kind == Kind::unsupported && frame.value == 0) << frame.bytes;
  }
}

INSTANTIATE_TEST_SUITE_P(Families, SystemCalls,
                         ::testing::Values("Clocks", "Threads", "Signals", "RestartedCalls",
                                           "Memory", "Randomness", "Pipes", "Readiness",
                                           "TimerDescriptors", "OwnPorts", "Interfaces",
                                           "FileContents", "Directories", "SparseFiles",
                                           "FileWatches", "ProcessFiles", "TimersAndLimits",
                                           "Forks", "Spawns", "ProcessGroups", "SharedMemory",
                                           "FileLocks", "NamedPipes", "UnixSockets", "SharedPorts"),
                         [](const auto& each) { return each.param; });

TEST_F(HostedProgram, TheSeedChoosesScheduleAndRandomBytes) {
  for (const auto* name : {"Threads", "Randomness"}) {
    const auto first = output_of(guest(name));
    ++launch.seed;

    EXPECT_NE(output_of(guest(name)), first);
  }
}

TEST_F(HostedProgram, ConnectsThroughTheSimulator) {
  start(guest("TcpClient"));
  advance();
  EXPECT_EQ(last_of(Kind::connect).value, std::int64_t{0x0a000001} << 16 | 9092);
  advance({{Kind::end, 1, now, ECONNREFUSED}});
  advance({{Kind::connected, 2, now}});
  EXPECT_EQ(text_of(Kind::send), "ping");
  finish({{Kind::data, 2, now, 0, "pong"}, {Kind::end, 2, now, ECONNRESET}});
}

TEST_F(HostedProgram, AcceptsConnectionsOnlyOnItsPorts) {
  start(guest("TcpServer"));
  advance({{Kind::incoming, -1, now, 9999}});
  EXPECT_EQ(last_of(Kind::close).id, -1);
  EXPECT_EQ(last_of(Kind::listen).value, 8080);

  finish({{Kind::incoming, -2, now, 8080}, {Kind::data, -2, now, 0, "hello"}});

  EXPECT_EQ(text_of(Kind::send), "hello!");
  EXPECT_EQ(last_of(Kind::close).id, -2);
  EXPECT_EQ(last_of(Kind::unlisten).value, 8080);
}

TEST_F(HostedProgram, FollowsAStepOfTheWallClock) {
  start(guest("SleepOnWallClock"));
  EXPECT_EQ(turn().value, 100 * second);
  wall_offset += 30 * second;

  EXPECT_EQ(turn().value, 70 * second);
}

TEST_F(HostedProgram, FlushesLinesAndHandlesSigterm) {
  start(guest("GracefulStop"));
  advance();

  EXPECT_EQ(text_of(Kind::print), "ready\n");
  finish({{Kind::signal, SIGTERM, now}});
}

TEST_F(HostedProgram, DiesOfUnhandledSignals) {
  start(guest("TcpServer"));
  advance();
  EXPECT_EQ(advance({{Kind::signal, SIGTERM, now}}).id, 128 + SIGTERM);
  start(guest("Abort"));
  EXPECT_EQ(advance().id, 128 + SIGABRT);
}

TEST_F(HostedProgram, PassesOnKeepaliveAndResets) {
  start(guest("KeepaliveThenReset"));
  advance();
  const loader::KeepaliveOptions options{5 * second, 75 * second, 9, 0};
  EXPECT_EQ(text_of(Kind::keepalive),
            std::string(reinterpret_cast<const char*>(&options), sizeof options));

  finish({{Kind::connected, 1, now}});

  EXPECT_EQ(last_of(Kind::close).value, ECONNRESET);
}

TEST_F(HostedProgram, MetricsOverUdpAreHarmless) {
  output_of(guest("UdpMetrics"));

  EXPECT_EQ(text_of(Kind::unsupported), "UDP to port 8125 (datagrams are dropped)");
  EXPECT_EQ(last_of(Kind::unsupported).value, 1);
}

TEST_F(HostedProgram, AFileWriteDoesNotOvertakeEarlierFrames) {
  for (const auto* name : {"PrintThenWrite", "PrintThenStore"}) {
    launch.machine = name;
    start(guest(name));
    while (text_of(Kind::print).empty())
      ASSERT_EQ(turn({{Kind::quiet, 0, now, loader::never}}).kind, Kind::wait);

    EXPECT_EQ(output_of(guest(name)), "[]");
    EXPECT_EQ(output_of(guest(name)), "[x]");
  }
}

TEST_F(HostedProgram, DoesNotSeeOutputFoldersAppear) {
  for (const auto* name : {"out/hunt.jsonl", "store/run-1/trace.jsonl", "__pycache__/a.pyc"})
    write_file(name, "");
  EXPECT_EQ(output_of(guest("List")), ". .. ");

  write_file("store/__init__.py", "");
  EXPECT_EQ(output_of(guest("List")), ". .. store ");
}

TEST_F(HostedProgram, ReportsEachRefusalOnceByName) {
  output_of(guest("UnsupportedCalls"));
  EXPECT_EQ(text_of(Kind::unsupported), "ptracemsgget");
  output_of(guest("UnknownHost"));
  EXPECT_TRUE(
      text_of(Kind::unsupported).starts_with("lookup of the unknown host payments.invalid ("));
  output_of(guest("FillDisk"));
  EXPECT_TRUE(text_of(Kind::unsupported).starts_with("disk full ("));
}

TEST_F(HostedProgram, FailsInABusyLoop) {
  launch.environment["LOGQUAKE_BUSY_SECONDS"] = "1";
  start(guest("BusyLoop"));
  advance();

  EXPECT_TRUE(text_of(Kind::failure).starts_with("busy loop: "));
}

TEST_F(HostedProgram, HasBoundedTurns) {
  start(guest("Flood"));

  EXPECT_EQ(turn({{Kind::quiet, 0, now, loader::never}}).kind, Kind::wait);
  EXPECT_LT(text_of(Kind::print).size(), 2U << 20);
}

// Makes this process look like one on a kernel without the option.
void refuse_prctl(unsigned option) {
  auto rules = std::to_array<sock_filter>({
      {BPF_LD | BPF_W | BPF_ABS, 0, 0, offsetof(seccomp_data, nr)},
      {BPF_JMP | BPF_JEQ, 0, 3, SYS_prctl},
      {BPF_LD | BPF_W | BPF_ABS, 0, 0, offsetof(seccomp_data, args)},
      {BPF_JMP | BPF_JEQ, 0, 1, option},
      {BPF_RET, 0, 0, SECCOMP_RET_ERRNO | EINVAL},
      {BPF_RET, 0, 0, SECCOMP_RET_ALLOW},
  });
  const sock_fprog filter{rules.size(), rules.data()};
  ::prctl(PR_SET_NO_NEW_PRIVS, 1L, 0L, 0L, 0L);
  ::prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter);
}

TEST_F(HostedProgram, NamesWhatTheKernelLacks) {
  const auto problem_without = [this](unsigned option) {
    refuse_prctl(option);
    std::fputs(launch_problem(launch).c_str(), stderr);
    ::_exit(0);
  };

  EXPECT_EXIT(problem_without(PR_SET_TSC), ::testing::ExitedWithCode(0), "needs prctl.PR_SET_TSC");
  EXPECT_EXIT(problem_without(PR_SET_SECCOMP), ::testing::ExitedWithCode(0),
              "needs a seccomp filter");
}

}  // namespace

}  // namespace logquake::scenario
