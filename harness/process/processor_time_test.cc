#include "harness/process/processor_time.h"

#include <gtest/gtest.h>
#include <sched.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>

namespace logquake::scenario {
namespace {

TEST(TimeWithoutProcessor, GrowsWhereAnotherHasTheProcessor) {
  if (::access("/proc/self/schedstat", R_OK) != 0) GTEST_SKIP() << "this system does not tell";
  cpu_set_t all;
  ASSERT_EQ(::sched_getaffinity(0, sizeof(all), &all), 0);
  cpu_set_t one;
  CPU_ZERO(&one);
  CPU_SET(::sched_getcpu(), &one);
  ASSERT_EQ(::sched_setaffinity(0, sizeof(one), &one), 0);
  const pid_t rival = ::fork();
  if (rival == 0) {
    while (true) ::sched_getcpu();
  }

  const auto before = time_without_processor();
  while (time_without_processor() < before + 10ms) {
  }

  ::kill(rival, SIGKILL);
  ::waitpid(rival, nullptr, 0);
  ::sched_setaffinity(0, sizeof(all), &all);
}

}  // namespace
}  // namespace logquake::scenario
