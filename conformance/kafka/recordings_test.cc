// The simulated brokers answer as the real ones did: see README.md.
#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "conformance/kafka/recording.h"

namespace logquake::kafka::conformance {
namespace {

Recording recorded(const std::string& name) {
  return read_recording(std::string(LOGQUAKE_SOURCE_DIR) + "/conformance/kafka/testdata/" + name +
                        ".txt.zst");
}

class KafkaRecording : public testing::TestWithParam<std::string> {};

TEST_P(KafkaRecording, IsWhatTheSimulatedBrokersAnswer) {
  const auto real = recorded(GetParam());

  ASSERT_GE(real.lines.size(), real.plan.operations);
  EXPECT_EQ(compare_with_simulation(real), "");
}
INSTANTIATE_TEST_SUITE_P(Files, KafkaRecording,
                         testing::Values("3.7.0-mixed-1", "3.7.0-mixed-8", "4.3.1-logs-1",
                                         "4.3.1-transactions-1", "4.3.1-transactions-77",
                                         "3.7.0-transactions-2", "4.3.1-classic-groups-1",
                                         "4.3.1-consumer-groups-1", "4.3.1-share-groups-1"));

TEST(KafkaRecordings, DoNotPassWithOneAnswerChanged) {
  auto real = recorded("3.7.0-mixed-1");
  real.plan.operations = 100;
  real.lines.resize(real.plan.operations);
  const auto answer = std::find_if(real.lines.begin(), real.lines.end(), [](const auto& line) {
    return line.find("base_offset=") != std::string::npos;
  });
  ASSERT_NE(answer, real.lines.end());
  answer->insert(answer->find("base_offset=") + 12, "9");

  EXPECT_NE(compare_with_simulation(real, 1).find(*answer), std::string::npos);
}

}  // namespace
}  // namespace logquake::kafka::conformance
