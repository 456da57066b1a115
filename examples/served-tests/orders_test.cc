// A test with a real Kafka client (kcat), a fault and a verdict.
#include <gtest/gtest.h>

#include <array>
#include <cstdio>
#include <string>

#include "harness/serve/served_platform.h"

namespace {

using logquake::scenario::ServedPlatform;

/// What the command prints.
std::string shell(const std::string& command) {
  std::FILE* pipe = ::popen(command.c_str(), "r");
  std::string printed;
  std::array<char, 256> line{};
  while (std::fgets(line.data(), line.size(), pipe) != nullptr) printed += line.data();
  EXPECT_EQ(::pclose(pipe), 0) << command;
  return printed;
}

TEST(Orders, OutliveTheirLeader) {
  const auto platform = ServedPlatform::start({.program = LOGQUAKE_PROGRAM,
                                               .arguments = {"--speed", "max-while-idle"}})
                            .value();
  const auto kcat = "kcat -b " + platform->address("kafka") + " -t orders ";

  shell("echo before | " + kcat + "-P");
  ASSERT_TRUE(platform->ctl("kill leader-of:orders-0").ok());
  ASSERT_TRUE(platform->ctl("wait isr of orders-0 = 2").ok());
  shell("echo after | " + kcat + "-P");

  EXPECT_EQ(shell(kcat + "-C -e -q"), "before\nafter\n");
  EXPECT_TRUE(platform->end().has_passed()) << platform->end().why;
}

}  // namespace
