#include "app/service_test/speed_defaults.h"

#include <gtest/gtest.h>

namespace logquake::scenario::service_test {
namespace {

TEST(FinalExec, ReplacesTheShellByTheLastCommandOfAChain) {
  EXPECT_EQ(with_final_exec("java ${JAVA_OPTS} -jar app.jar"),
            "exec java ${JAVA_OPTS} -jar app.jar");
  EXPECT_EQ(with_final_exec("./migrate && node 'a b.js' 2>&1"),
            "./migrate && exec node 'a b.js' 2>&1");
}

TEST(FinalExec, LeavesWhatWouldChangeItsMeaning) {
  for (const auto* script :
       {"", "a &&", "exec java", "a && exec b", "A=1 java", "a & b", "a | tee log", "a || b",
        "a; b", "trap stop TERM && a", "echo 'a && b'", ". ./start.sh", "a # b && c"})
    EXPECT_EQ(with_final_exec(script), script);
}

}  // namespace
}  // namespace logquake::scenario::service_test
