#include <gtest/gtest.h>
#include <sys/wait.h>

#include <cstdint>
#include <string>

#include "harness/programs/program_testing.h"

namespace logquake::scenario {
namespace {

class SharedStartUp : public HostedProgram {
 protected:
  SharedStartUp() {
    launch.shares_start_up = true;
    write_file("setting", "one");
  }

  /// Prints a file and a random number, forks, and prints another random number.
  std::string output_in_new_run(std::uint64_t seed) {
    process.reset();
    host = hosts();
    launch.seed = seed;
    const std::string print_uuid = "read -r id </proc/sys/kernel/random/uuid; echo $id; ";
    return output_of(
        {"sh", "-c", "read -r word <setting; echo $word; " + print_uuid + "(:); " + print_uuid});
  }

  static constexpr std::size_t shared_bytes = 4 + 37;
  decltype(real_program_hosts()) hosts = real_program_hosts();
};

TEST_F(SharedStartUp, RunsOnceForAllSeeds) {
  const auto first = output_in_new_run(1);
  write_file("setting", "two");

  const auto second_output = output_in_new_run(2);

  EXPECT_EQ(second_output.substr(0, shared_bytes), first.substr(0, shared_bytes));
  EXPECT_NE(second_output, first);
}

TEST_F(SharedStartUp, ASeedGivesTheSameRunAlone) {
  output_in_new_run(1);
  output_in_new_run(2);
  const auto in_a_hunt = frames;
  hosts = real_program_hosts();

  output_in_new_run(2);

  EXPECT_TRUE(frames == in_a_hunt);
}

TEST_F(SharedStartUp, StartsOfOneRunHaveTheirOwnRandomNumbers) {
  const auto first = output_in_new_run(1).substr(0, shared_bytes);
  launch.disk_time = 4 * second;
  EXPECT_NE(output_in_new_run(1).substr(0, shared_bytes), first);
  launch.disk_time = 0;
  launch.machine = "app-2";
  EXPECT_NE(output_in_new_run(1).substr(0, shared_bytes), first);
}

TEST_F(SharedStartUp, VolumesBelongToOneRun) {
  for (int run = 0; run < 2; ++run) {
    process.reset();
    host = hosts();

    EXPECT_EQ(output_of(guest("CountStarts")), "x x x error ");
    EXPECT_EQ(output_of(guest("CountStarts")), "xx x x error ");
  }
}

TEST_F(SharedStartUp, LeavesNoProcessBehind) {
  for (; launch.disk_time < 10; ++launch.disk_time) output_in_new_run(1);

  process.reset();
  host.reset();
  hosts = nullptr;

  EXPECT_EQ(::waitpid(-1, nullptr, WNOHANG), -1);
}

}  // namespace
}  // namespace logquake::scenario
