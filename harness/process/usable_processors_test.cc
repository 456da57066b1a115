#include "harness/process/usable_processors.h"

#include <gtest/gtest.h>
#include <sched.h>

#include <fstream>

#include "sim/testing/scratch_folder.h"

namespace logquake::scenario {
namespace {

TEST(UsableProcessors, FollowTheAffinity) {
  cpu_set_t before;
  ASSERT_EQ(::sched_getaffinity(0, sizeof before, &before), 0);
  std::size_t first = 0;
  while (!CPU_ISSET(first, &before)) ++first;
  cpu_set_t one;
  CPU_ZERO(&one);
  CPU_SET(first, &one);
  ASSERT_EQ(::sched_setaffinity(0, sizeof one, &one), 0);

  EXPECT_EQ(usable_processors(), 1);

  ::sched_setaffinity(0, sizeof before, &before);
}

TEST(UsableProcessors, FollowTheTightestQuota) {
  const sim::testing::ScratchFolder root("cgroup");
  const auto put = [&root](const char* name, const char* text) {
    std::filesystem::create_directories((root.path() / name).parent_path());
    std::ofstream(root.path() / name) << text;
  };
  put("proc/self/cgroup", "0::/pod/job\n");
  put("sys/fs/cgroup/pod/job/cpu.max", "max 100000\n");
  EXPECT_EQ(processor_quota(root.path()), std::nullopt);

  put("sys/fs/cgroup/cpu.max", "800000 100000\n");
  put("sys/fs/cgroup/pod/cpu.max", "250000 100000\n");
  EXPECT_EQ(processor_quota(root.path()), 3);

  put("proc/self/cgroup", "5:cpuset:/\n4:cpu,cpuacct:/docker/a\n");
  put("sys/fs/cgroup/cpu/cpu.cfs_quota_us", "50000\n");
  put("sys/fs/cgroup/cpu/cpu.cfs_period_us", "100000\n");
  EXPECT_EQ(processor_quota(root.path()), 1);
}

}  // namespace
}  // namespace logquake::scenario
