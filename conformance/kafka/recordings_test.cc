// The simulated brokers answer as the real ones did: see README.md.
#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "conformance/kafka/recording.h"

namespace logquake::kafka::conformance {
namespace {

Recording recorded(int seed) {
  return read_recording(std::string(LOGQUAKE_SOURCE_DIR) + "/conformance/kafka/testdata/seed-" +
                        std::to_string(seed) + ".txt");
}

class KafkaRecording : public testing::TestWithParam<int> {};

TEST_P(KafkaRecording, IsWhatTheSimulatedBrokersAnswer) {
  const auto real = recorded(GetParam());

  ASSERT_GE(real.lines.size(), real.operations);
  EXPECT_EQ(compare_with_simulation(real), "");
}
INSTANTIATE_TEST_SUITE_P(Seeds, KafkaRecording, testing::Values(1, 8));

TEST(KafkaRecordings, DoNotPassWithOneAnswerChanged) {
  auto real = recorded(1);
  real.operations = 100;
  real.lines.resize(real.operations);
  const auto answer = std::find_if(real.lines.begin(), real.lines.end(), [](const auto& line) {
    return line.find("base_offset=") != std::string::npos;
  });
  ASSERT_NE(answer, real.lines.end());
  answer->insert(answer->find("base_offset=") + 12, "9");

  EXPECT_NE(compare_with_simulation(real, 1).find(*answer), std::string::npos);
}

}  // namespace
}  // namespace logquake::kafka::conformance
