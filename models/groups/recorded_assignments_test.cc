// The assignors beside those of Apache Kafka 3.7.0, whose answers conformance/kafka/record has
// written down.
#include <gtest/gtest.h>

#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <vector>

#include "models/groups/assignors.h"
#include "models/groups/member_memory.h"
#include "sim/base/text.h"
#include "sim/testing/hex.h"

namespace logquake::kafka {
namespace {

std::vector<std::string> parts(const std::string& text, char between) {
  std::vector<std::string> parts;
  std::istringstream in(text);
  for (std::string part; std::getline(in, part, between);) parts.push_back(part);
  return parts;
}

std::string as_recorded(const Assignments& assignments) {
  std::string text;
  for (const auto& [member, partitions] : assignments) {
    std::vector<std::string> names;
    for (const auto& partition : partitions) names.push_back(to_string(partition));
    text += (text.empty() ? "" : " ") + member + ":" + joined(names, ",");
  }
  return text;
}

// K-ASG-4, K-ASG-6.
TEST(Assignors, AnswerAsThoseOfTheJavaClient) {
  std::ifstream file(std::string(LOGQUAKE_SOURCE_DIR) + "/models/groups/testdata/assignments.tsv");
  std::map<std::string, int> asked;
  for (std::string line; std::getline(file, line);) {
    SCOPED_TRACE(line);
    const auto columns = parts(line, '\t');
    ASSERT_EQ(columns.size(), 4U);
    const auto* assignor = find_assignor(columns[0]);
    ASSERT_NE(assignor, nullptr);
    std::map<std::string, std::int32_t> topics;
    for (const auto& topic : parts(columns[1], ' '))
      topics[topic.substr(0, topic.find(':'))] = std::stoi(topic.substr(topic.find(':') + 1));
    std::vector<GroupMember> members;
    for (const auto& member : parts(columns[2], ' ')) {
      const auto fields = parts(member, ':');
      const auto bytes = sim::testing::from_hex(fields.at(2));
      const auto subscription = decode_subscription(bytes).value();
      if (subscription.generation != no_generation) {
        EXPECT_EQ(to_hex(encode(subscription)), fields[2]);
      }
      const auto instance = fields[1].empty() ? std::nullopt : std::optional(fields[1]);
      members.push_back(read_member(*assignor, fields[0], instance, subscription));
    }

    EXPECT_EQ(as_recorded(assignor->assign(topics, members)), columns[3]);
    ++asked[columns[0]];
  }

  EXPECT_EQ(asked.size(), assignors().size());
}

}  // namespace
}  // namespace logquake::kafka
